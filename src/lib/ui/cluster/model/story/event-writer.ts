/** Turns the events of a session into lines of the event log. */
import { isTrueClock } from '#protocols/shared/contract/device-clock.ts';
import type { Tone } from '#protocols/shared/contract/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { timingOf } from '#protocols/shared/contract/timing.ts';
import { list } from '#protocols/shared/contract/words.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import { type Door, type SignedOrder, signerOf } from '#signaling/rules/authority.ts';
import { otherSide, type Sides } from '#runtime/room/config/room-config.ts';
import type { Adopted } from '#runtime/room/config/config-store.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import type { SessionEvent } from '#runtime/room/session-events.ts';
import type { Cut } from './causal-order.ts';
import { declaredWords } from './verdicts.ts';
import { placeWords, type ReportedFork } from '../forks.ts';
import type { Condition } from '../seat.ts';
import type { SeatFold } from '../seat-fold.ts';
import { CommitLines } from './commit-lines.ts';
import type { EventBook } from './event-book.ts';
import { NoteLines } from './note-lines.ts';
import { Speakers } from './speakers.ts';
import { isBacked, ownReplica } from '#runtime/room/witnesses.ts';
import { pathWords } from '../link-words.ts';
import { clockNews, diskNews } from '../seat-words.ts';
import { paceNews } from '../slowness.ts';

/** Changes of a replica's delays within this time, in ms, get one line. */
const oneChangeMs = 1_000;

const conditions: Readonly<Record<Condition, string | null>> = {
  running: 'runs',
  crashed: 'crashed: only its disk is left',
  paused: 'is paused: its clock and inbox have stopped',
  frozen: null,
  wiped: null,
  removed: null,
  starting: 'starts and reads its disk',
  halted: 'halted: it cannot continue; its own screen says why',
  unknown: null,
};

type SeatState = Pick<SeatFold, 'condition' | 'pace' | 'settings'>;

const entryWords: Readonly<Record<Door['entry'], string>> = {
  open: 'unlocked the room',
  approval: 'now approves each newcomer',
  locked: 'locked the room',
};

export class EventWriter {
  readonly speakers: Speakers;
  readonly #book: EventBook;
  readonly #name: (id: ReplicaId) => string;
  /** For this epoch. */
  #notes: NoteLines;
  #commits: CommitLines;
  /** One line reports the facilitator's partition, so its single cuts get none. */
  #partition: Sides | null = null;
  readonly #delayToldAt = new Map<ReplicaId, number>();

  /** @param witness how far a member's reports are trusted; absent: the page simulates or plays all replicas */
  constructor(
    book: EventBook,
    name: (id: ReplicaId) => string,
    witness: Speakers['witness'] = () => ownReplica,
  ) {
    this.speakers = new Speakers(name, witness, book.now);
    this.#notes = new NoteLines(book, this.speakers);
    this.#commits = new CommitLines(book, witness);
    this.#book = book;
    this.#name = name;
  }

  /** The highest index that was logged as committed. */
  get committed(): number {
    return this.#commits.told;
  }

  newEpoch(genesis: Genesis): void {
    this.#notes = new NoteLines(this.#book, this.speakers);
    this.#commits = new CommitLines(this.#book, this.speakers.witness);
    const names = list(genesis.roster.map(({ id }) => this.#name(id)));
    const state = genesis.carried
      ? 'It starts with the data of the epoch before.'
      : 'It starts empty.';
    const hasClients = !protocolNamed(genesis.protocol).instances;
    const text = `Epoch ${genesis.epoch} begins with ${names}${hasClients ? `. ${state}` : ''}`;
    this.#book.add(text, 'room', []);
    const on = protocolNamed(genesis.protocol).switches.filter(({ name }) =>
      genesis.switches.includes(name),
    );
    for (const { title, gives, costs } of on) {
      this.#book.add(`${title} is on. ${gives} ${costs}`, 'room', []);
    }
    if (genesis.bug) {
      const lab = `This epoch is a lab: every replica has the bug “${genesis.bug}”`;
      this.#book.add(lab, 'warning', []);
    }
  }

  /** Logs the steps of replicas. */
  tell(cut: Cut, name: RoomProtocolName): void {
    const protocol = protocolNamed(name);
    this.#notes.addCut(cut, protocol);
    this.#commits.addCut(cut, protocol.terms);
  }

  /** Drops everything that only `member` has reported. */
  forget(member: ReplicaId): void {
    this.#notes.forget(member);
    this.#commits.forget(member);
    this.#book.forget(member);
  }

  /** Adds a line that only its first member reports, unless that member is over its rate limit. */
  #report(
    text: string,
    tone: Tone,
    about: readonly [ReplicaId, ...ReplicaId[]],
    at?: number,
  ): void {
    const [saidBy] = about;
    if (this.speakers.mayTell(saidBy)) this.#book.add({ text, saidBy }, tone, about, at);
  }

  /** Logs declarations, convictions, doubtful claims and forks. */
  forensics(
    news: Extract<SessionEvent, { type: 'declared' | 'convicted' | 'doubt' | 'forked' }>,
  ): void {
    switch (news.type) {
      case 'declared': {
        const { from, declaration } = news;
        const words = declaredWords(declaration);
        const text = words === '' ? 'says it is honest again' : `declares: it ${words}`;
        return this.#report(`${this.#name(from)}'s replica ${text}`, 'fault', [from]);
      }
      case 'convicted': {
        const { accused, kind, claim } = news.evidence;
        const text = `${this.#name(accused)} is convicted (${kind}): ${claim}`;
        return void this.#book.add(text, 'warning', [accused]);
      }
      case 'doubt': {
        const { replica, slot } = news;
        const claim = `${this.#name(replica)} claims a different decision for slot ${slot} than yours`;
        const text = `${claim}. No votes prove it`;
        return this.#report(text, 'warning', [replica]);
      }
      case 'forked': {
        const { what, verdict } = news.fork;
        const named = [...new Set(verdict.evidence.map(({ accused }) => accused))];
        const found =
          verdict.verdict === 'liars'
            ? `the evidence names ${list(named.map(this.#name))}`
            : 'the evidence cannot tell who lied';
        return void this.#book.add(`Fork: ${what} is decided twice; ${found}`, 'warning', named);
      }
    }
  }

  /** Logs a fork for which there are only digests. Without two backed sides, it relies on the report of one seat. */
  reportedFork(fork: ReportedFork): void {
    const about = [...new Set(fork.sides.flatMap(({ seats }) => seats))];
    const weak = fork.sides.filter(({ seats }) => !isBacked(seats.map(this.speakers.witness)));
    const isSure = fork.sides.length - weak.length > 1;
    const saidBy = isSure ? null : (weak[0]?.seats[0] ?? null);
    const doubt = saidBy ? `, if ${this.#name(saidBy)} tells the truth` : '';
    const text = `Replicas report different digests for ${placeWords(fork)}: the log has forked${doubt}`;
    this.#book.add({ text, saidBy }, 'warning', about);
  }

  /** Logs unusual changes of the machine, the lag and the settings of `from`, as its tab reports them. */
  seat(from: ReplicaId, before: SeatState, after: SeatState, at: number): void {
    const text = before.condition === after.condition ? null : conditions[after.condition];
    const tone = ['running', 'starting'].includes(after.condition) ? 'plain' : 'fault';
    if (text) this.#report(`${this.#name(from)}'s replica ${text}`, tone, [from], at);
    const pace = paceNews(this.#name(from), before.pace, after.pace);
    if (pace) this.#report(pace, 'plain', [from], at);
    this.#faults(from, before.settings.faults, after.settings.faults, at);
    const { clock, disk } = after.settings;
    if (!isSame(before.settings.clock, clock)) {
      const news = `${this.#name(from)}'s ${clockNews(clock)}`;
      this.#report(news, isTrueClock(clock) ? 'plain' : 'fault', [from], at);
    }
    if (!isSame(before.settings.disk, disk)) {
      this.#report(`${this.#name(from)}'s ${diskNews(disk)}`, disk ? 'fault' : 'plain', [from], at);
    }
  }

  #faults(
    from: ReplicaId,
    before: readonly LinkFault[],
    after: readonly LinkFault[],
    at: number,
  ): void {
    const cut = (faults: readonly LinkFault[]): string[] =>
      faults.filter(({ cut }) => cut).map(({ peer }) => peer);
    const cutNow = cut(after).filter((peer) => !cut(before).includes(peer)) as ReplicaId[];
    const healed = cut(before).filter((peer) => !cut(after).includes(peer)) as ReplicaId[];
    const who = this.#name(from);
    const names = (ids: readonly ReplicaId[]): string => list(ids.map(this.#name));
    if (cutNow.some((peer) => !otherSide(this.#partition, from).includes(peer))) {
      this.#report(`${who} cuts the link to ${names(cutNow)}`, 'fault', [from, ...cutNow], at);
    }
    if (healed.length > 0) {
      this.#report(`${who} heals the link to ${names(healed)}`, 'plain', [from, ...healed], at);
    }
    const other = (faults: readonly LinkFault[]): string =>
      JSON.stringify(faults.map((fault) => ({ ...fault, cut: null })));
    if (cutNow.length + healed.length === 0 && other(before) !== other(after)) {
      // A tab reports its links one by one.
      const isTold = at - (this.#delayToldAt.get(from) ?? -Infinity) < oneChangeMs;
      if (isTold) return;
      this.#delayToldAt.set(from, at);
      this.#report(`${who} changes the delay or loss of its links`, 'fault', [from], at);
    }
  }

  /** Logs a change of this tab's link to the tab of `peer`. */
  link({ peer, state, why, path, deviceAnswers }: LinkStatus): void {
    if (state === 'connecting' || !this.speakers.mayTell(peer)) return;
    const name = this.#name(peer);
    if (state === 'down') this.#book.add(`The link to ${name} is gone: ${why}`, 'fault', [peer]);
    if (state === 'suspect') {
      const what = deviceAnswers
        ? 'says nothing, but its device still answers: slow, not dead'
        : 'is silent: asleep, slow or cut off';
      this.#book.add(`${name}'s tab ${what}`, 'fault', [peer]);
    }
    const how = path === null ? '' : ` ${pathWords[path]}`;
    if (state === 'up') this.#book.add(`Linked with ${name}${how}`, 'plain', [peer]);
  }

  /** Logs an epoch that a concurrent room config has undone. Returns that sentence; empty if there is none. */
  lostEpoch({ before, roomConfig }: Adopted): string {
    const ended = before?.genesis;
    const goesOn = roomConfig.genesis;
    // Two facilitators may sign the same genesis, and one that waits again comes back with its disks.
    if (!ended || isSame(ended.genesis, goesOn?.genesis)) return '';
    if (isSame({ ...ended.genesis, carried: null }, roomConfig.next?.draft)) return '';
    if (goesOn && goesOn.genesis.epoch > ended.genesis.epoch) return '';
    const loss = `Two facilitators gave orders at the same time, and epoch ${ended.genesis.epoch} was undone. What was written in it may be lost.`;
    this.#book.add(loss, 'warning', []);
    return loss;
  }

  roomConfig({ before, roomConfig: after, order, orderBefore }: Adopted): void {
    const say = (text: string): void => {
      this.#book.add(`${this.#name(signerOf(order))} ${text}`, 'room', []);
    };
    if (after.frozen && !before?.frozen) say('froze the room: all clocks stand still');
    if (after.byHand && !before?.byHand) say('handed time to the people: they take each step');
    if (after.frozen && !after.byHand && before?.byHand) say('took time back');
    if (!after.frozen && before?.frozen) say('let time go on');
    if (before && after.heals !== before.heals) say('healed all links, clocks and disks');
    this.#partition = after.partition;
    if (before && after.partition && after.partition.join('|') !== before.partition?.join('|')) {
      const sides = after.partition.map((side) => list(side.map(this.#name)));
      say(`cut the network in two: ${sides.join(' | ')}`);
    }
    const { heartbeatTicks } = timingOf(after.profile);
    if (before && timingOf(before.profile).heartbeatTicks !== heartbeatTicks) {
      say(`set the pace: heartbeat ${heartbeatTicks} ms`);
    }
    if (orderBefore) for (const text of this.#rightsChanged(orderBefore, order)) say(text);
  }

  /** What the signer of `after` did about the door and the deputies. */
  #rightsChanged(before: SignedOrder, after: SignedOrder): readonly string[] {
    const added = (old: readonly ReplicaId[], now: readonly ReplicaId[]): string[] =>
      now.filter((id) => !old.includes(id)).map((id) => this.#name(id));
    const { entry, removed } = after.door;
    const { deputies } = after.delegation;
    return [
      ...(entry === before.door.entry ? [] : [entryWords[entry]]),
      ...added(before.door.removed, removed).map(() => 'removed a guest'),
      ...added(before.delegation.deputies, deputies).map((name) => `made ${name} a deputy`),
      ...added(deputies, before.delegation.deputies).map((name) => `made ${name} a guest again`),
    ];
  }
}
