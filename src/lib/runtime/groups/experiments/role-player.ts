/** Plays the roles that an experiment has dealt to the replicas of this tab: at a press, or when the time is up. */
import { dealtLies } from '#protocols/registry.ts';
import type { Behaviour, LieWords } from '#protocols/shared/checking/behaviour.ts';
import { offeredWords } from '#runtime/controls/sample-commands.ts';
import {
  experiments,
  type Deal,
  type ExperimentName,
  type WordPair,
} from '#runtime/hall/experiment-messages.ts';
import type { JoinedRoom, ScreenSession } from '#runtime/room/joined-room.ts';
import type { GroupMembership } from '#runtime/room/split/handles.ts';
import type { GroupReporter } from '../reporter.ts';
import { pressMsMax } from './trial.ts';

/** The one button of this tab. */
export interface OwnRole {
  readonly act: 'crash' | 'lie' | 'join the lie';
  /** The seat that acts. It is a bot's if a bot of this tab leads. */
  readonly seat: number;
  /** The seconds until the tab acts by itself; `null` after the press. */
  readonly secondsLeft: number | null;
  /** The words that the liar has chosen so far. */
  readonly words: WordPair;
}

/** A role, and the deal that it is from. */
interface Turn {
  readonly cluster: string;
  readonly act: OwnRole['act'];
  readonly seat: number;
  /** The time for which the tab has been awake with this role, in ms. */
  awakeMs: number;
  isPressed: boolean;
}

const votingForBoth = (accomplices: readonly number[]): Behaviour => ({
  what: dealtLies.voteForBoth,
  to: null,
  with: [...accomplices],
  when: null,
});

function liesOfLeader(experiment: ExperimentName, deal: Deal, pair: WordPair): Behaviour[] {
  const what = dealtLies.twoWords[experiments[experiment].protocol];
  const words = pair.map((index) => offeredWords[index]) as LieWords;
  const accomplices = [...deal.accomplices];
  const lie = { what, to: [...deal.victims], with: accomplices, when: null, words };
  return accomplices.length > 0 ? [lie, votingForBoth(accomplices)] : [lie];
}

/** A longer pause between two ticks is a sleep, in ms. */
const pauseMsMax = 1_500;

export class RolePlayer {
  /** Whether this tab has slept, reloaded or lost a link since the deal. Its replica may then have missed a message. */
  wasInterrupted = false;
  readonly #handle: JoinedRoom;
  readonly #group: GroupMembership;
  readonly #reporter: GroupReporter;
  #turn: Turn | null = null;
  /** The time of day at the last tick, in ms; `null` until this page has run a cluster. */
  #tickedAt: number | null = null;
  #words: WordPair = [0, 1];

  constructor(handle: JoinedRoom, group: GroupMembership, reporter: GroupReporter) {
    this.#handle = handle;
    this.#group = group;
    this.#reporter = reporter;
  }

  get role(): OwnRole | null {
    if (!this.#turn) return null;
    const { act, seat, awakeMs, isPressed } = this.#turn;
    const secondsLeft = isPressed ? null : Math.ceil((pressMsMax - awakeMs) / 1_000);
    return { act, seat, secondsLeft, words: this.#words };
  }

  /** Chooses the words of the lie. They also hold if the time runs out. */
  choose(words: WordPair): void {
    if (!this.#turn?.isPressed) this.#words = words;
  }

  press(): void {
    if (this.#turn) this.#turn.isPressed = true;
    this.tick(0);
  }

  /** @param ms the time since the last call, without a sleep of the device */
  tick(ms: number): void {
    const { order, place } = this.#group;
    const { experiment } = order;
    const deal = place.trial?.tries === order.tries ? place.trial.deal : null;
    const isOurs = deal?.cluster === this.#handle.session.run?.setting.cluster;
    this.#watchForInterruption(isOurs ? deal : null);
    if (!experiment || !deal || !isOurs) {
      this.#turn = null;
      return;
    }
    this.#turn = place.trial?.outcome ? null : this.#turnIn(experiment, deal);
    const turn = this.#turn;
    if (turn) {
      turn.awakeMs += ms;
      turn.isPressed ||= turn.awakeMs >= pressMsMax;
    }
    // A reload restarts a crashed replica.
    for (const seat of deal.crashed) this.#crash(seat);
    for (const seat of deal.accomplices)
      if (turn?.seat !== seat || turn.isPressed) this.#joinLie(seat, deal);
    if (turn?.isPressed && turn.act === 'crash') this.#crash(turn.seat);
    if (turn?.isPressed && turn.act === 'lie') this.#lie(turn.seat, experiment, deal);
  }

  /** A page whose cluster has a deal from the start has reloaded. */
  #watchForInterruption(deal: Deal | null): void {
    const { clock, run, links, id: self } = this.#handle.session;
    const now = clock.wallClock();
    const hasPaused = now - (this.#tickedAt ?? -Infinity) > pauseMsMax;
    const lacksLink = (run?.setting.voters ?? []).some(
      (id, seat) => id !== self && !deal?.away.includes(seat) && !links.isReachable(id),
    );
    this.wasInterrupted = deal !== null && (this.wasInterrupted || hasPaused || lacksLink);
    this.#tickedAt = run ? now : null;
  }

  /** A tab has one button. Its other accomplices, such as bots, need no press. */
  #turnIn(experiment: ExperimentName, { cluster, actor, accomplices }: Deal): Turn | null {
    const { session } = this.#handle;
    const own = session.run?.setting.voters.indexOf(session.id) ?? -1;
    const isActor = actor !== null && this.#memberAt(actor) !== undefined;
    if (!isActor && !accomplices.includes(own)) return null;
    const seat = isActor ? actor : own;
    const act = isActor ? experiments[experiment].fault : 'join the lie';
    const before = this.#turn;
    if (before?.cluster === cluster && before.seat === seat && before.isPressed) return before;
    if (act === 'crash' && !this.#leads(seat)) return null;
    if (before?.cluster === cluster && before.seat === seat) return before;
    // After a reload, the replica may have played its role already.
    return { cluster, act, seat, awakeMs: 0, isPressed: act !== 'crash' && this.#hasLied(seat) };
  }

  #crash(seat: number): void {
    const member = this.#memberAt(seat);
    if (member?.machine?.condition === 'running') member.controls.performRole({ type: 'crash' });
  }

  #joinLie(seat: number, { actor, accomplices }: Deal): void {
    const member = this.#memberAt(seat);
    if (!member || member.forensics.isLying) return;
    const others = [actor ?? seat, ...accomplices].filter((other) => other !== seat);
    member.controls.performRole({ type: 'behave', behaviours: [votingForBoth(others)] });
  }

  /** The words are told only once. So the lie waits until each accomplice has changed a message: then its code runs. */
  #lie(seat: number, experiment: ExperimentName, deal: Deal): void {
    const member = this.#memberAt(seat);
    if (!member || member.forensics.isLying || this.#hasLied(seat)) return;
    const isReady = (accomplice: number): boolean =>
      this.#hasLied(accomplice) && this.#declarationAt(accomplice)?.behaviours.length !== 0;
    if (!deal.accomplices.every(isReady)) return;
    const behaviours = liesOfLeader(experiment, deal, this.#words);
    member.controls.performRole({ type: 'behave', behaviours });
  }

  /** The member of this tab that has `seat`, if any. */
  #memberAt(seat: number): ScreenSession | undefined {
    const { session, bots } = this.#handle;
    const { voters = [], cluster } = session.run?.setting ?? {};
    return bots.sessions.find(
      ({ id, run }) => id === voters[seat] && run?.setting.cluster === cluster,
    );
  }

  #leads(seat: number): boolean {
    const id = this.#memberAt(seat)?.id;
    return id !== undefined && this.#reporter.observer?.summaryOf(id)?.leader === id;
  }

  #declarationAt(seat: number) {
    const { session } = this.#handle;
    const id = session.run?.setting.voters[seat];
    return id && (this.#memberAt(seat) ?? session).forensics.declarationOf(id);
  }

  #hasLied(seat: number): boolean {
    return this.#declarationAt(seat)?.hasLied ?? false;
  }
}
