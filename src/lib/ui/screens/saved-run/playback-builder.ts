/** Keeps the pictures of a saved run. It gets each step of each replica, in the order in which things happened. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn } from '#protocols/registry.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import type { WireTraceEvent } from '#runtime/host/trace-wire.ts';
import { epochSettingOf, type Genesis } from '#runtime/room/epoch/genesis.ts';
import { emptyFaultDeclaration } from '#runtime/room/messages.ts';
import type { ReplayTracer } from '#runtime/replay/tracer.ts';
import {
  drawnLieOf,
  emptyLieSchedule,
  nextLieSchedule,
  provenLie,
} from '#ui/cluster/lies/drawn-lie.ts';
import { ClusterTracker } from '#ui/cluster/model/cluster-tracker.ts';
import type { ForkView } from '#ui/cluster/model/events/evidence-views.ts';
import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
import type { SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
import { messagesSentBy } from '#ui/cluster/model/events/message-matcher.ts';
import { LeaderRequestStatus } from '#ui/cluster/model/events/leader-request-status.ts';
import type { ReceivedUpdate, TracedStep } from '#ui/cluster/model/events/causal-order.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { EventLogger } from '#ui/cluster/model/events/event-logger.ts';
import type { HistoryMoment, StageHistory } from '#ui/cluster/time/stage-history.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import { PlaybackEvidence } from './playback-evidence.ts';
import { ObjectInterner } from '#ui/cluster/time/object-interner.ts';
import { PlaybackInFlightMessages } from './playback-in-flight-messages.ts';
import { playbackPicture } from './playback-picture.ts';

export interface RunPlayback extends StageHistory {
  /** The space–time diagram of each epoch. */
  readonly steps: ReadonlyMap<number, SpaceTimeView>;
  /** By epoch. */
  readonly forks: ReadonlyMap<number, ForkView | null>;
}

/** Pictures kept. If there are more, they are further apart. */
const momentsMax = 12_000;
/** Routine steps get a picture this often, in ms, and times without steps this often. */
const quietMs = 100;
const idleMs = 2_000;
/** Pictures of one time without steps: a false time may lie centuries ahead. */
const idlePicturesMax = 300;
/** The shortest time between two pictures, in ms. */
const instantMs = 0.001;
/** Dots in one picture: more are confusing. */
const flightsMax = 40;
/** Steps that a diagram keeps. */
const pointsMax = 100_000;

export class PlaybackBuilder {
  #now = 0;
  readonly #names = new Map<ReplicaId, string>();
  readonly #eventLog = new EventLog(() => this.#now);
  readonly #writer = new EventLogger(this.#eventLog, this.#name);
  readonly #sharing = new ObjectInterner();
  readonly #steps = new Map<number, ClusterTracker>();
  readonly #proofs = new Map<number, PlaybackEvidence>();
  #genesis: Genesis | null = null;
  #cluster = '';
  #tracker: ClusterTracker | null = null;
  #flights = new PlaybackInFlightMessages();
  /** The newest incarnation of each replica of this epoch, and since when its state is not known any more. */
  #tracers = new Map<ReplicaId, { readonly tracer: ReplayTracer; endedAt: number | null }>();
  readonly #lying = new Map<ReplayTracer, readonly Behaviour[]>();
  #lieSchedule = emptyLieSchedule;
  /** What the next picture will show for the first time. */
  #pendingSteps: TracedStep[] = [];
  #moments: HistoryMoment[] = [];
  #apartMs = 0;
  #sent = 0;

  /** `tracer` takes a step. All times are ms of `performance.now()`. */
  addStep(
    tracer: ReplayTracer,
    { event, isNotable }: { event: WireTraceEvent<unknown>; isNotable: boolean },
  ): void {
    const { genesis, member, name, incarnation } = tracer;
    this.#learnName(member, name);
    if (genesis.epoch > (this.#genesis?.epoch ?? 0)) this.#begin(genesis, event.at);
    if (genesis.epoch !== this.#genesis?.epoch) return;
    this.#pass(event.at);
    if (event.cause.type === 'start') this.#start(tracer);
    if (!this.#hasSeat(tracer)) return;
    this.#flights.add(member, incarnation, event);
    this.#sent += messagesSentBy(member, event).length;
    this.#pendingSteps.push({ from: member, incarnation, event, isLate: false });
    const sinceMs = this.#now - (this.#moments.at(-1)?.at ?? -Infinity);
    if (sinceMs >= Math.max(this.#apartMs, isNotable ? 0 : quietMs)) this.#draw();
  }

  /** From now on `tracer` has these lies. */
  lie(tracer: ReplayTracer, behaviours: readonly Behaviour[]): void {
    if (!this.#hasSeat(tracer)) return;
    const before = emptyFaultDeclaration;
    const declaration = { ...before, behaviours: [...behaviours] };
    this.#now = this.#after(this.#now);
    this.#writer.forensics({ type: 'declared', from: tracer.member, before, declaration });
    this.#lying.set(tracer, behaviours);
    this.#tracker?.forks.distrust(tracer.member);
    this.#draw([], true);
  }

  /** The page of `tracer` claims evidence or a fork. It is shown only if it is valid. */
  async prove({ member, genesis }: ReplayTracer, message: unknown): Promise<void> {
    for (const update of (await this.#proofs.get(genesis.epoch)?.offer(member, message)) ?? []) {
      this.#now = this.#after(this.#now);
      this.#writer.forensics(update);
      this.#draw([], true);
    }
  }

  /** The machine of `tracer` crashed, runs again, or runs with other settings. */
  report(tracer: ReplayTracer, condition: 'crashed' | 'running'): void {
    if (!this.#hasSeat(tracer)) return;
    const { member: from, incarnation, device } = tracer;
    this.#now = this.#after(this.#now);
    const report = {
      cluster: this.#cluster,
      condition,
      incarnation,
      ...noReplicaSettings,
      ...device,
      lag: null,
    };
    const update = { type: 'machine', from, report: { type: 'machine', ...report } } as const;
    this.#draw([{ update, heardAt: this.#now }]);
  }

  /** Nothing more is known of `tracer`. */
  end(tracer: ReplayTracer): void {
    const known = this.#tracers.get(tracer.member);
    if (known?.tracer === tracer) known.endedAt = this.#now;
  }

  run(): RunPlayback {
    this.#draw();
    this.#endEpoch();
    const steps = [...this.#steps].map(([epoch, tracker]) => [epoch, tracker.steps] as const);
    const moments = this.#moments;
    const events = this.#eventLog.lines;
    const forks = [...this.#proofs].map(([epoch, { shown }]) => [epoch, shown.fork] as const);
    return { moments, events, isExact: true, steps: new Map(steps), forks: new Map(forks) };
  }

  #begin(genesis: Genesis, at: number): void {
    this.#draw();
    this.#endEpoch();
    this.#now = at;
    this.#genesis = genesis;
    const setting = epochSettingOf(genesis);
    this.#cluster = setting.cluster;
    for (const { id, name } of genesis.roster) this.#learnName(id, name);
    const requestStatus = new LeaderRequestStatus(() => false, this.#name);
    this.#tracker = new ClusterTracker(setting, {
      eventLogger: this.#writer,
      requestStatus,
      pointsMax,
    });
    this.#steps.set(genesis.epoch, this.#tracker);
    this.#flights = new PlaybackInFlightMessages();
    this.#tracers = new Map();
    this.#lieSchedule = emptyLieSchedule;
    this.#proofs.set(
      genesis.epoch,
      new PlaybackEvidence(genesis, this.#name, this.#tracker.proposals),
    );
    this.#writer.newEpoch(genesis);
  }

  /** Only now it is known which messages of the epoch arrived. */
  #endEpoch(): void {
    const epoch = this.#genesis?.epoch;
    const flights = this.#flights.end();
    let first = 0;
    this.#moments = this.#moments.map((moment) => {
      if (moment.picture.header.epoch !== epoch) return moment;
      const { at } = moment;
      while ((flights[first]?.startedAt ?? Infinity) < at - longestMs) first++;
      const near: InFlightMessage[] = [];
      for (let i = first; near.length < flightsMax; i++) {
        const flight = flights[i];
        if (!flight || flight.startedAt > at) break;
        if (at < flight.startedAt + flight.durationMs) near.push(flight);
      }
      return { ...moment, picture: { ...moment.picture, flights: near } };
    });
  }

  /** A stage shows only the reports of seats (T4). */
  #hasSeat({ member, genesis }: ReplayTracer): boolean {
    const seats = [...genesis.roster, ...(this.#moments.at(-1)?.picture.seats ?? [])];
    return seats.some(({ id }) => id === member);
  }

  #start(tracer: ReplayTracer): void {
    const isBack = this.#tracers.has(tracer.member);
    this.#tracers.set(tracer.member, { tracer, endedAt: null });
    if (isBack) this.report(tracer, 'running');
    if (!tracer.hasLostWrites || !this.#hasSeat(tracer)) return;
    const declaration = { ...emptyFaultDeclaration, lostWrites: true };
    const { member: from } = tracer;
    this.#writer.forensics({ type: 'declared', from, before: emptyFaultDeclaration, declaration });
  }

  /** Time goes on to `at`. Long times without steps have pictures, too. */
  #pass(at: number): void {
    const last = this.#moments.at(-1);
    if (last) {
      const apartMs = Math.max(idleMs, this.#apartMs, (at - last.at) / idlePicturesMax);
      for (let i = 1; i <= idlePicturesMax && last.at + i * apartMs <= at; i++) {
        const then = last.at + i * apartMs;
        const lie = drawnLieOf(this.#lieSchedule, last.picture.convictions, then);
        const picture = lie || !last.picture.lie ? last.picture : { ...last.picture, lie };
        this.#keep({ ...last, at: then, picture });
      }
    }
    this.#now = this.#after(at);
  }

  /** `at`, or if there is a picture of that time already, a bit later. */
  #after(at: number): number {
    return Math.max(at, (this.#moments.at(-1)?.at ?? -Infinity) + instantMs);
  }

  /** Adds a picture with everything until now, and with these updates of machines. */
  #draw(updates: readonly ReceivedUpdate[] = [], isWarned = false): void {
    const genesis = this.#genesis;
    const tracker = this.#tracker;
    const now = this.#now;
    if (!genesis || !tracker || (this.#pendingSteps.length + updates.length === 0 && !isWarned))
      return;
    const steps = this.#pendingSteps;
    this.#pendingSteps = [];
    const tracers = [...this.#tracers.values()];
    const batches = tracers.flatMap(({ tracer }) => this.#batch(tracer, steps));
    tracker.addCut({ updates: [...batches, ...updates], steps }, now);
    tracker.checkForFork(!isBuiltIn(genesis.protocol));
    const endedAt = new Map(tracers.map(({ tracer, endedAt }) => [tracer.member, endedAt]));
    const { convictions, fork } = (this.#proofs.get(genesis.epoch) as PlaybackEvidence).shown;
    const lying = new Map(
      tracers.map(({ tracer }) => [tracer.member, this.#lying.get(tracer) ?? []]),
    );
    const forgetful = tracers.flatMap(({ tracer }) => (tracer.hasLostWrites ? tracer.member : []));
    this.#lieSchedule = nextLieSchedule(this.#lieSchedule, convictions.map(provenLie), now);
    const lie = drawnLieOf(this.#lieSchedule, convictions, now);
    const lies = { lying, forgetful, convictions, lie, isForked: fork !== null };
    const picture = playbackPicture(genesis, {
      tracker,
      now,
      endedAt,
      ...lies,
      nameOf: this.#name,
    });
    this.#keep({ at: now, picture: this.#sharing.share(picture), sent: this.#sent });
  }

  #keep(moment: HistoryMoment): void {
    this.#moments.push(moment);
    if (this.#moments.length < momentsMax) return;
    this.#moments = this.#moments.filter((_, i) => i % 2 === 1);
    this.#apartMs = Math.max(20, 2 * this.#apartMs);
  }

  /** The state of a replica after its part of `steps`; nothing if it took none, or if its state is not known. */
  #batch(tracer: ReplayTracer, steps: readonly TracedStep[]): readonly ReceivedUpdate[] {
    const { member: from, incarnation, store } = tracer;
    const events = steps.filter((step) => step.from === from).map(({ event }) => event);
    const last = events.at(-1);
    if (!last) return [];
    const { summary } = tracer;
    if (!summary) {
      this.end(tracer);
      return [];
    }
    const heardAt = this.#now;
    const moment = { cluster: this.#cluster, incarnation, at: heardAt, lamport: last.lamport };
    const batch = {
      ...moment,
      heard: {},
      summary,
      sent: {},
      events,
      digests: tracer.digests.nextReport(),
    };
    const state = store.nextReport(heardAt);
    return [
      { update: { type: 'steps', from, batch: { type: 'steps', ...batch } }, heardAt },
      ...(state ? [{ update: { ...state, from }, heardAt }] : []),
    ];
  }

  #learnName(id: ReplicaId, name: string): void {
    this.#names.set(id, name);
    addVerbatimName(name);
  }

  get #name(): (id: ReplicaId) => string {
    return (id) => this.#names.get(id) ?? 'somebody';
  }
}

/** Messages that travel longer are not looked for, in ms. */
const longestMs = 10_000;
