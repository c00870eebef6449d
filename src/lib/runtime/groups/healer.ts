/**
 * A tab's part in *Heal all groups*. It ends the tab's faults, and then watches the outcome. It does not ask why a
 * replica fails to commit: the coordinator forms the group anew in any case.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import type { ClusterObserver } from './observer.ts';

/** How long a tab watches the outcome. A new cluster then still starts within 30 s of the press. */
const watchMs = 14_000;
/** The time in which the coordinator answers a failure. */
const answerMs = 5_000;
/** By then all tabs have ended their faults. An earlier commit may have been under way before the healing. */
const settleMs = 2_000;

interface Healing {
  readonly settledAt: number;
  /** The time for which the tab has been awake since the healing, in ms. */
  awakeMs: number;
  hasRecovered: boolean;
  /** Whether somebody has begun another lie. The harm of that lie must stay. */
  hasNewLie: boolean;
}

export class GroupHealer {
  readonly #handle: JoinedRoom;
  #healing: Healing | null = null;
  #failedAt: number | null = null;

  constructor(handle: JoinedRoom) {
    this.#handle = handle;
    handle.session.listen((event) => {
      if (event.type !== 'declared' || !this.#healing) return;
      this.#healing.hasNewLie ||=
        event.declaration.behaviours.length > event.before.behaviours.length;
    });
  }

  /** Whether the last healing has left this tab without a working cluster. */
  get hasFailed(): boolean {
    return this.#failedAt !== null;
  }

  get isHealing(): boolean {
    return this.#healing !== null;
  }

  heal(): void {
    const { session, bots } = this.#handle;
    for (const member of bots.sessions) endFaults(member);
    // An impatient second press must not put off the repair.
    if (this.#healing && !this.#healing.hasRecovered && !this.#healing.hasNewLie) return;
    if (this.#failedAt !== null && session.clock.now() - this.#failedAt < answerMs) return;
    this.#failedAt = null;
    const settledAt = session.clock.now() + settleMs;
    this.#healing = { settledAt, awakeMs: 0, hasRecovered: false, hasNewLie: false };
  }

  /** @param ms the interval of the calls */
  tick(ms: number, observer: ClusterObserver | null): void {
    const healing = this.#healing;
    if (!healing) return;
    healing.awakeMs += ms;
    if (healing.awakeMs < settleMs) return;
    healing.hasRecovered ||= observer !== null && this.#worksSince(healing.settledAt, observer);
    if (healing.awakeMs < watchMs) return;
    const hasFailed = observer?.harm ? !healing.hasNewLie : !healing.hasRecovered;
    if (hasFailed) this.#failedAt = this.#handle.session.clock.now();
    this.#healing = null;
  }

  #worksSince(time: number, observer: ClusterObserver): boolean {
    const { session, bots } = this.#handle;
    const { voters } = observer.run.setting;
    const commits = (id: MemberId): boolean => observer.hasCommittedSince(id, time);
    // Only the first member can give a seat to a bot, so nobody can replace it in this room.
    if (!voters.includes(session.id) || !session.links.isReachable(session.founder)) return false;
    return bots.sessions
      .filter(({ id }) => voters.includes(id))
      .every((member) => (isExcused(member) ? voters.some(commits) : commits(member.id)));
  }
}

/** Whether a replica still loads, or its person has given it a new fault. It is then enough that the others commit. */
function isExcused({ machine, controls }: ScreenSession): boolean {
  const condition = machine?.condition ?? 'starting';
  return condition === 'running' ? controls.settings.faults.length > 0 : condition !== 'halted';
}

/**
 * Ends all faults of this member. Unlike *Heal all*, it also restarts a crashed replica and stops lies, because a
 * lecturer cannot ask 200 people to do that by hand.
 */
function endFaults({ controls, machine }: ScreenSession): void {
  controls.stopLying();
  controls.perform({ type: 'healMine' });
  if (machine?.condition === 'paused') controls.perform({ type: 'wake' });
  if (machine?.condition === 'crashed') controls.perform({ type: 'restart' });
}
