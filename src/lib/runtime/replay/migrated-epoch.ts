/**
 * Makes the events that a watcher would have got in one epoch, from the recordings of its replicas. Any recording may
 * be false, so each speaks only for its own seat, and the membership is the one that most of them have (T4).
 */
import * as v from 'valibot';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { ChronicleEntry } from '#runtime/chronicle/chronicle-format.ts';
import { faultlessDevice, type DeviceSettings } from '#runtime/controls/actions.ts';
import type { LogicalMoment } from '#runtime/host/trace/logical-clock.ts';
import { eventsPerBatchMax, type WireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import { clusterIdOf, epochTimingOf, type Genesis } from '#runtime/membership/genesis.ts';
import { roomMessageSchema } from '#runtime/room/messages.ts';
import {
  emptyFaultDeclaration,
  type FaultDeclaration,
} from '#runtime/reports/fault-declaration.ts';
import type { SavedRunHeader, SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import { ReceiptIndex } from './recorded-messages.ts';
import type { ReplayedIncarnation } from './replayed-incarnation.ts';
import { ReplayTracer } from './tracer.ts';

type Configuration = ReplicaSummary['configuration'];

export interface EpochRecordings {
  readonly run: SavedRunHeader;
  readonly incarnations: readonly ReplayedIncarnation[];
  readonly linesOf: (incarnation: ReplayedIncarnation) => AsyncIterator<SavedRunLine>;
}

interface Seat {
  /** The member's newest incarnation so far, as the first replay has left it, and its second replay. */
  readonly recording: ReplayedIncarnation;
  readonly tracer: ReplayTracer;
  /** How far the member's clock is ahead of the chronicle's, in ms. */
  aheadMs: number;
  /** The steps that are not reported yet. */
  steps: WireTraceEvent<unknown>[];
  /** The last reports. They outlast a restart. */
  declaration: FaultDeclaration;
  machine: DeviceSettings & { readonly condition: 'running' | 'crashed' };
}

/** Steps that change nothing but timers are reported within this time, in ms. */
const quietMs = 100;
/** After each so many reports, they come 1 ms further apart, because a player keeps only some thousand pictures. */
const reportsPerMs = 500;

export class MigratedEpoch {
  readonly genesis: Genesis;
  readonly #recordings: EpochRecordings;
  readonly #cluster: string;
  readonly #receipts: ReceiptIndex;
  readonly #seats = new Map<ReplicaId, Seat>();
  /** The members of which nothing is recorded so far. */
  readonly #missing = new Set<ReplicaId>();
  readonly #roster: Configuration;
  #configuration: Configuration;
  #events: ChronicleEntry[] = [];
  #now: number;
  #order = 0;
  /** The seats with something to report, since when, and whether it is more than heartbeats. */
  #pending = { seats: new Set<Seat>(), since: 0, isNotable: false };
  #reports = 0;
  /** The replica whose store is shown, and the index of its last command. */
  #shownStore: { readonly from: ReplicaId; readonly index: number } | null = null;
  #hasStoreGap = false;

  /** @param at when the epoch's first step was taken. All times are ms since 1970, and never decrease */
  constructor(genesis: Genesis, at: number, recordings: EpochRecordings) {
    this.genesis = genesis;
    this.#recordings = recordings;
    this.#cluster = clusterIdOf(genesis);
    this.#receipts = new ReceiptIndex(recordings.incarnations);
    this.#roster = { voters: genesis.roster.map(({ id }) => id), votersOld: [], learners: [] };
    this.#configuration = this.#roster;
    this.#now = at;
    this.#emit({ type: 'epoch', genesis, timing: epochTimingOf(genesis), self: null });
    this.#reportMissing();
  }

  /** Takes the next step of `recording`, and returns the events that are complete. */
  async step(recording: ReplayedIncarnation, at: number): Promise<ChronicleEntry[]> {
    await this.#changeLiesUntil(at);
    const known = this.#seats.get(recording.member);
    while (known?.tracer.next?.type === 'lies') await this.#changeLies(known, at);
    this.#passUntil(at);
    const seat = known?.recording === recording ? known : await this.#start(recording, known);
    const { tracer } = seat;
    while (tracer.next?.type === 'lies') await this.#changeLies(seat, at);
    seat.aheadMs = (tracer.next?.at ?? at) - at;
    const event = await tracer.play(at, ++this.#order);
    if (event) seat.steps.push(event);
    this.#addPending(seat);
    this.#pending.isNotable ||= event !== null && isNotable(event);
    const proofs = recording.proofs.get(tracer.replay.steps);
    if (proofs || !tracer.next || seat.steps.length >= eventsPerBatchMax) this.#report();
    this.#reportProofs(recording.member, proofs);
    return this.#events.splice(0);
  }

  /** Returns the remaining events. Those after the last step are at `at` or earlier. */
  async end(at: number): Promise<ChronicleEntry[]> {
    await this.#changeLiesUntil(Infinity, at);
    this.#report();
    return this.#events.splice(0);
  }

  async #start(recording: ReplayedIncarnation, before: Seat | undefined): Promise<Seat> {
    this.#report();
    const lines = this.#recordings.linesOf(recording);
    const tracer = new ReplayTracer(await recording.again(), lines, this.#receipts);
    await tracer.readAhead();
    const { declaration = emptyFaultDeclaration, machine = runningMachine } = before ?? {};
    const seat = { recording, tracer, aheadMs: 0, steps: [], declaration, machine };
    this.#seats.set(recording.member, seat);
    this.#reportProofs(recording.member, recording.proofs.get(0));
    return seat;
  }

  /** An idle replica takes no step when its lies change, so each change has its own time. */
  async #changeLiesUntil(until: number, latest = until): Promise<void> {
    for (;;) {
      let first: Seat | null = null;
      for (const seat of this.#seats.values()) {
        if (liesChangeAt(seat) < (first ? liesChangeAt(first) : until)) first = seat;
      }
      if (!first) return;
      await this.#changeLies(first, latest);
    }
  }

  async #changeLies(seat: Seat, latest: number): Promise<void> {
    this.#report();
    this.#passUntil(Math.min(liesChangeAt(seat), latest));
    await seat.tracer.play(this.#now, this.#order);
    this.#addPending(seat);
    this.#report();
  }

  #addPending(seat: Seat): void {
    if (this.#pending.seats.size === 0) this.#pending.since = this.#now;
    this.#pending.seats.add(seat);
  }

  #passUntil(at: number): void {
    const apartMs = Math.max(this.#reports / reportsPerMs, this.#pending.isNotable ? 0 : quietMs);
    if (at - this.#pending.since > apartMs) this.#report();
    this.#now = Math.max(this.#now, at);
  }

  /** Reports all pending seats at once, so that no step is shown before its cause. */
  #report(): void {
    const { seats: pending } = this.#pending;
    if (pending.size === 0) return;
    this.#pending = { seats: new Set(), since: this.#now, isNotable: false };
    this.#reports++;
    this.#reportMembership();
    const seats = [...pending].filter(({ recording }) => this.#hasSeat(recording.member));
    const reached = new Map<ReplicaId, LogicalMoment>();
    for (const { recording, steps } of seats) {
      const last = steps.at(-1);
      if (last) reached.set(recording.member, [recording.head.incarnation, last.lamport]);
    }
    for (const seat of seats) {
      this.#reportDeclaration(seat);
      if (seat.steps.length > 0) this.#reportMachine(seat, 'running');
      if (seat.steps.length > 0) this.#reportSteps(seat, reached);
      const hasCrashed = !seat.tracer.next && seat.recording.end === 'crashed';
      this.#reportMachine(seat, hasCrashed ? 'crashed' : 'running');
    }
    // The stores come last, when no batch waits for another any more, so that they keep their order.
    for (const seat of seats) this.#reportStore(seat);
    for (const seat of pending) seat.steps = [];
  }

  #hasSeat(member: ReplicaId): boolean {
    return isMemberIn(this.#roster, member) || isMemberIn(this.#configuration, member);
  }

  /** Adopts the configuration that most seats have. The roster wins a tie. */
  #reportMembership(): void {
    const seats = [...this.#seats.values()];
    if (this.#configuration === this.#roster && !seats.some(({ tracer }) => tracer.configuration))
      return;
    const tally = [{ configuration: this.#roster, votes: 0 }];
    for (const { recording, tracer } of seats) {
      if (!this.#hasSeat(recording.member)) continue;
      const configuration = tracer.configuration ?? this.#roster;
      const known = tally.find((one) => isSame(one.configuration, configuration));
      if (known) known.votes++;
      else tally.push({ configuration, votes: 1 });
    }
    const { configuration } = tally.reduce((most, one) => (one.votes > most.votes ? one : most));
    if (isSame(configuration, this.#configuration)) return;
    this.#configuration = configuration;
    this.#emit({ type: 'membership', configuration });
    this.#reportMissing();
  }

  /** A seat without a recording, or with one only from a restart on, has not been silent. Its state is just unknown. */
  #reportMissing(): void {
    const { voters, votersOld, learners } = this.#configuration;
    for (const from of [...voters, ...votersOld, ...learners]) {
      const first = this.#recordings.incarnations.find(({ member }) => member === from);
      if (this.#seats.has(from) || this.#missing.has(from) || (first && !first.isLater)) continue;
      this.#missing.add(from);
      const moment = { cluster: this.#cluster, incarnation: 0, at: this.#now, lamport: 0 };
      const nothing = { heard: {}, summary: null, sent: {}, events: [], isOngoing: true };
      this.#emit({ type: 'tab', from, tab: { ...plainTab, condition: 'unknown' } });
      this.#emit({ type: 'steps', from, batch: { type: 'steps', ...moment, ...nothing } });
    }
  }

  #reportDeclaration(seat: Seat): void {
    const { member: from, head, declared, hasLied } = seat.tracer.replay;
    const declaration = {
      ...seat.declaration,
      behaviours: [...declared],
      hasLied: seat.declaration.hasLied || hasLied,
      lostWrites: seat.declaration.lostWrites || head.hasLostWrites === true,
    };
    if (isSame(declaration, seat.declaration)) return;
    seat.declaration = declaration;
    this.#emit({ type: 'declared', from, declaration });
  }

  /** The recordings have the faults of clocks and disks, but not those of links. */
  #reportMachine(seat: Seat, condition: Seat['machine']['condition']): void {
    const machine = { ...seat.tracer.device, condition };
    if (isSame(machine, seat.machine)) return;
    seat.machine = machine;
    const { member: from, incarnation } = seat.recording.head;
    const report = { ...machine, cluster: this.#cluster, incarnation, faults: [], lag: null };
    this.#emit({ type: 'machine', from, report: { type: 'machine', ...report } });
  }

  /** @param reached the last step of each seat in this report */
  #reportSteps(seat: Seat, reached: ReadonlyMap<ReplicaId, LogicalMoment>): void {
    const { recording, tracer, steps } = seat;
    const { member: from, incarnation } = recording.head;
    const heard: Record<ReplicaId, LogicalMoment> = {};
    for (const { cause } of steps) {
      if (cause.type !== 'receive' || cause.from === from) continue;
      const moment = reached.get(cause.from);
      if (moment) heard[cause.from] = moment;
    }
    const batch = {
      type: 'steps',
      cluster: this.#cluster,
      incarnation,
      at: this.#now,
      lamport: steps.at(-1)?.lamport ?? 0,
      heard,
      summary: tracer.summary,
      // Today's protocol may sort messages into other kinds, and a player shows only their sum.
      sent: { all: tracer.sent },
      digests: tracer.nextDigests(),
      events: steps,
      lost: steps.flatMap((step) => this.#lostIn(step, recording)),
      isOngoing: tracer.replay.steps < recording.steps || !this.#isCutShort(recording),
    } as const;
    if (this.#missing.delete(from)) this.#emit({ type: 'tab', from, tab: plainTab });
    this.#emit({ type: 'steps', from, batch });
  }

  /** Whether the replica may have taken steps after the last recorded one. */
  #isCutShort({ member, end }: ReplayedIncarnation): boolean {
    if (end !== null) return end === 'full';
    return this.#recordings.run.missing.some((one) => one.member === member);
  }

  /** The receivers that did not get the messages of `step`. That is all that a recording shows of a cut link. */
  #lostIn({ number, at, effects }: WireTraceEvent<unknown>, { head }: ReplayedIncarnation) {
    const receipts = this.#receipts.of(head.member, [head.incarnation, number]);
    const receivers = new Set(effects.flatMap((one) => (one.type === 'send' ? one.to : [])));
    for (const { to } of receipts) receivers.delete(to);
    receivers.delete(head.member);
    return [...receivers].flatMap((to) => {
      // A receiver without a step so far may have lost its earlier recordings in a reload.
      const receiver = this.#seats.get(to);
      const isLost = receiver && this.#receipts.provesLoss(head.member, to, at + receiver.aheadMs);
      return isLost ? [[number, to] as const] : [];
    });
  }

  #reportStore(seat: Seat): void {
    const { store, storeReports, replay } = seat.tracer;
    const { member: from } = replay;
    if (this.#recordings.run.anonymous || storeReports.isUpToDate || !this.#showsStoreOf(seat))
      return;
    const { entries = [], total = 0 } = storeReports.nextReport(this.#now) ?? {};
    this.#shownStore = { from, index: store.index };
    this.#emit({ type: 'store', from, entries, total });
    if (store.isComplete || this.#hasStoreGap) return;
    this.#hasStoreGap = true;
    const text = 'Some commands were not recorded, so the store shows only what was written later';
    this.#emit({ type: 'notice', text, tone: 'warning' });
  }

  /** The store that has changed last is shown, unless the one that is shown is better. */
  #showsStoreOf({ tracer: { store, replay } }: Seat): boolean {
    const shown = this.#shownStore;
    if (!shown) return true;
    const others = [...this.#seats.values()].filter(({ tracer }) => tracer.store.isComplete);
    const indices = others.map(({ tracer }) => tracer.store.index);
    if (!store.isComplete) return !indices.some((index) => index >= store.index);
    // This replica is catching up. Two must be ahead of it, so that one false recording cannot hide all others.
    if (shown.index > store.index && indices.filter((index) => index > store.index).length > 1)
      return false;
    // A replica that has just restarted has not executed its log yet.
    if (replay.isLater && store.index === 0 && shown.index > 0) return false;
    // After a fork, show the copy that the saver's screen showed. Its recording comes first in the file.
    const isSavers = shown.from === this.#recordings.incarnations[0]?.member;
    return !isSavers || replay.member === shown.from || store.index !== shown.index || !shown.index;
  }

  /** The reader of the chronicle verifies each proof. */
  #reportProofs(from: ReplicaId, proofs: readonly unknown[] = []): void {
    for (const proof of proofs) {
      const { success, output } = v.safeParse(roomMessageSchema, proof, { abortEarly: true });
      if (success && output.type === 'evidence') {
        const holders = output.isHeld ? [from] : [];
        this.#emit({ type: 'convicted', evidence: output.evidence, holders, from });
      } else if (success && output.type === 'fork') {
        const fork = { sides: output.sides, verdict: { grounds: output.grounds } };
        this.#emit({ type: 'forked', fork, from });
      }
    }
  }

  #emit(event: ChronicleEntry['event']): void {
    this.#events.push({ at: this.#now, event });
  }
}

const plainTab = { isAway: false, deviceAnswers: false, botHost: null, condition: null };
const runningMachine = { ...faultlessDevice, condition: 'running' } as const;

const isMemberIn = ({ voters, votersOld, learners }: Configuration, id: ReplicaId): boolean =>
  voters.includes(id) || votersOld.includes(id) || learners.includes(id);

const liesChangeAt = ({ tracer: { next }, aheadMs }: Seat): number =>
  next?.type === 'lies' ? next.at - aheadMs : Infinity;

/** Whether a step deserves a picture of its own. A trace counts each write to the disk as `elided`. */
const isNotable = ({ effects, elided }: WireTraceEvent<unknown>): boolean =>
  elided > 0 || effects.some(({ type }) => type === 'apply' || type === 'note');
