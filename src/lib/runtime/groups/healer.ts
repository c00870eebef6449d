/**
 * A tab's part in *Heal all groups*. It ends the tab's faults, and then watches the outcome. It does not ask why a
 * replica fails to commit: the coordinator forms the group anew in any case.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import type { DiskValue } from '#runtime/room/seats/member-storage.ts';
import type { ClusterObserver } from './observer.ts';
import type { GroupReporter } from './reporter.ts';
import { groupQuorum } from './rules.ts';

/** How long a tab watches the outcome. A new cluster then still starts within 30 s of the press. */
const watchMs = 14_000;
/** The time in which the coordinator answers a failure. */
const answerMs = 5_000;
/** By then all tabs have ended their faults. An earlier commit may have been under way before the healing. */
const settleMs = 2_000;

interface Healing {
  readonly settledAt: number;
  /** The time for which the tab has been awake since the healing, in ms. It passes more slowly in a slow group. */
  awakeMs: number;
  hasRecovered: boolean;
  hasSeenHarm: boolean;
  /** Whether somebody has begun another lie. The harm of that lie must stay. */
  hasNewLie: boolean;
  /** The replicas that are crashed again. The healing has restarted all, so people want these crashes. */
  readonly crashed: Set<MemberId>;
}

export class GroupHealer {
  /** The outcome of the last healing, and when it became known; `null` before that. */
  outcome: { readonly hasFailed: boolean; readonly at: number } | null = null;
  readonly #handle: JoinedRoom;
  readonly #reporter: GroupReporter;
  /** Whether a healing waits for its outcome. People reload a page that seems stuck, so it is stored. */
  readonly #isPending: DiskValue<boolean>;
  #healing: Healing | null = null;
  /** The epoch in which somebody had lied at the last healing. */
  #liedIn: EpochRun | null = null;

  constructor(handle: JoinedRoom, reporter: GroupReporter) {
    this.#handle = handle;
    this.#reporter = reporter;
    this.#isPending = handle.session.storage.onDisk('healing', v.boolean());
    void this.#isPending.load().then((isPending) => isPending && this.#watch());
    handle.session.listen((event) => {
      if (event.type === 'machine' && event.report.condition === 'crashed')
        this.#healing?.crashed.add(event.from);
      else if (event.type === 'machine') this.#healing?.crashed.delete(event.from);
      if (event.type !== 'declared' || !this.#healing) return;
      this.#healing.hasNewLie ||=
        event.declaration.behaviours.length > event.before.behaviours.length;
    });
  }

  get isHealing(): boolean {
    return this.#healing !== null;
  }

  /** Whether the running epoch should end. A protocol counts the liars of a whole epoch, also the healed ones. */
  get wantsNewEpoch(): boolean {
    const { run, roomConfig } = this.#handle.session;
    return this.isHealing && run !== null && run === this.#liedIn && !roomConfig?.next;
  }

  heal(): void {
    const { session, bots } = this.#handle;
    for (const member of bots.sessions) endFaults(member);
    this.#liedIn = this.#reporter.observer?.liars ? session.run : null;
    // An impatient second press must not put off the repair.
    const running = this.#healing;
    if (running && !running.hasRecovered && !running.hasNewLie && !this.#isStoppedAgain(running))
      return;
    if (this.outcome?.hasFailed && session.clock.now() - this.outcome.at < answerMs) return;
    void this.#isPending.save(true);
    this.#watch();
  }

  /** @param ms the interval of the calls */
  tick(ms: number): void {
    const healing = this.#healing;
    const { observer } = this.#reporter;
    const { run, clock, stretcher } = this.#handle.session;
    if (!healing) return;
    // A slow group needs longer for a commit, and a new group would be as slow.
    healing.awakeMs += ms / stretcher.factor;
    healing.hasSeenHarm ||= Boolean(observer?.harm) && !healing.hasNewLie;
    if (healing.awakeMs < settleMs) return;
    healing.hasRecovered ||= observer !== null && this.#worksSince(healing.settledAt, observer);
    if (healing.awakeMs < watchMs) return;
    const isBrokenAgain = healing.hasNewLie && Boolean(observer?.harm);
    const works = (healing.hasRecovered || this.#isStoppedAgain(healing)) && run?.seated;
    this.outcome = { hasFailed: healing.hasSeenHarm || !(works || isBrokenAgain), at: clock.now() };
    this.#healing = null;
    void this.#isPending.save(false);
  }

  #watch(): void {
    const settledAt = this.#handle.session.clock.now() + settleMs;
    this.outcome = null;
    this.#healing = {
      settledAt,
      awakeMs: 0,
      hasRecovered: false,
      hasSeenHarm: false,
      hasNewLie: false,
      crashed: new Set(),
    };
  }

  /** Whether new crashes have taken the quorum. */
  #isStoppedAgain({ crashed }: Healing): boolean {
    const { run } = this.#handle.session;
    if (!run) return false;
    const { voters, protocol } = run.setting;
    return voters.filter((id) => !crashed.has(id)).length < groupQuorum(protocol, voters.length);
  }

  #worksSince(time: number, observer: ClusterObserver): boolean {
    const { session, bots } = this.#handle;
    const { voters } = observer.run.setting;
    const commits = (id: MemberId): boolean => observer.hasCommittedSince(id, time);
    // An epoch that is about to end proves nothing: its end may never come.
    if (!voters.includes(session.id) || session.roomConfig?.next) return false;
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
