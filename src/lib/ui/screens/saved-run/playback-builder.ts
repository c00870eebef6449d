/** Keeps the pictures of a saved run. It gets each step of each replica, in the order in which things happened. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isBuiltIn, protocolNamed } from '#protocols/registry.ts';
import { noReplicaSettings } from '#runtime/controls/actions.ts';
import type { WireTraceEvent } from '#runtime/host/trace-wire.ts';
import { epochSettingOf, type Genesis } from '#runtime/room/epoch/genesis.ts';
import { emptyFaultDeclaration } from '#runtime/room/messages.ts';
import type { ReplayTracer } from '#runtime/replay/tracer.ts';
import {
  convictedLie,
  type DrawnLie,
  drawnLieOf,
  emptyLieSchedule,
  nextLieSchedule,
} from '#ui/cluster/lies/drawn-lie.ts';
import { ClusterTracker } from '#ui/cluster/model/cluster-tracker.ts';
import type { ForkView } from '#ui/cluster/model/events/evidence-views.ts';
import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
import type { SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
import { messagesSentBy } from '#ui/cluster/model/events/message-matcher.ts';
import { LeaderRequestStatus } from '#ui/cluster/model/events/leader-request-status.ts';
import type { ReceivedUpdate, TracedStep } from '#runtime/cluster/causal-order.ts';
import { EventLog } from '#ui/cluster/model/events/event-log.ts';
import { EventLogger } from '#ui/cluster/model/events/event-logger.ts';
import type { HistoryMoment, StageHistory, StagePicture } from '#ui/cluster/time/stage-history.ts';
import { addVerbatimName } from '#ui/base/translation/verbatim.ts';
import { PlaybackEvidence } from './playback-evidence.ts';
import { ObjectInterner } from '#ui/cluster/time/object-interner.ts';
import { PlaybackInFlightMessages } from './playback-in-flight-messages.ts';
import { playbackPicture } from './playback-picture.ts';

export interface RunPlayback extends StageHistory {
  /** The space–time diagram of each epoch. */
  readonly steps: ReadonlyMap<number, SpaceTimeView>;
  /** The proven fork of each epoch, or `null` if the epoch has none. */
  readonly forks: ReadonlyMap<number, ForkView | null>;
}

/** The most pictures that are kept. At this limit, every second one is dropped. */
const momentsMax = 12_000;
/** The interval between pictures during routine steps, in ms. `idleMs` is the interval while there are no steps. */
const quietMs = 100;
const idleMs = 2_000;
/** The most pictures for one idle period, because a false timestamp may lie centuries ahead. */
const idlePicturesMax = 300;
/** The shortest time between two pictures, in ms. */
const instantMs = 0.001;
/** The most messages in flight that one picture shows. More would be confusing. */
const flightsMax = 40;
/** The most steps that a space–time diagram keeps. */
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
  /** The newest incarnation of each replica in this epoch. `endedAt` is the time from which its state is unknown. */
  #tracers = new Map<ReplicaId, { readonly tracer: ReplayTracer; endedAt: number | null }>();
  readonly #lying = new Map<ReplayTracer, readonly Behaviour[]>();
  #lieSchedule = emptyLieSchedule;
  /** The steps since the last picture. */
  #pendingSteps: TracedStep[] = [];
  #moments: HistoryMoment[] = [];
  #apartMs = 0;
  #sent = 0;

  /** Records a step of the replica that `tracer` replays. All times are ms of `performance.now()`. */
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

  /** Records that the replica of `tracer` has the Byzantine `behaviours` from now on. */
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

  /** Verifies evidence or a fork that a replica's tab recorded, and shows it only if it is valid. */
  async prove({ member, genesis }: ReplayTracer, message: unknown): Promise<void> {
    for (const update of (await this.#proofs.get(genesis.epoch)?.offer(member, message)) ?? []) {
      this.#now = this.#after(this.#now);
      this.#writer.forensics(update);
      this.#draw([], true);
    }
  }

  /** Records that a replayed replica's machine has crashed, has restarted, or has changed its settings. */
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

  /** Marks the end of the recording of `tracer`. The replica's later state is unknown. */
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

  /** Adds the messages in flight to the epoch's pictures. Only at the epoch's end do we know which of them arrived. */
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

  /** Whether the recording's member has a seat. Recordings are untrusted, so those of other members are ignored (T4). */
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

  /** Advances time to `at`, and fills a long idle period with pictures. */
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

  /** Returns `at`, or a time just after the last picture if that is later, so that times strictly increase. */
  #after(at: number): number {
    return Math.max(at, (this.#moments.at(-1)?.at ?? -Infinity) + instantMs);
  }

  /** Adds a picture that includes the pending steps and the machine reports `updates`. */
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
    const lies = { lying, forgetful, convictions, isForked: fork !== null };
    const picture = playbackPicture(genesis, {
      tracker,
      now,
      endedAt,
      ...lies,
      nameOf: this.#name,
    });
    const lie = this.#drawnLieIn(picture, lying);
    this.#keep({ at: now, picture: this.#sharing.share({ ...picture, lie }), sent: this.#sent });
  }

  #drawnLieIn(
    { header, seats, convictions }: Omit<StagePicture, 'lie'>,
    lying: ReadonlyMap<ReplicaId, readonly Behaviour[]>,
  ): DrawnLie | null {
    this.#lieSchedule = nextLieSchedule(this.#lieSchedule, convictions.map(convictedLie), {
      now: this.#now,
      protocol: protocolNamed(header.protocol),
      seats: seats.map((seat) => {
        const lies = lying.get(seat.id) ?? [];
        return { ...seat, lying: lies, hasLied: lies.length > 0 };
      }),
      presses: 0,
    });
    return drawnLieOf(this.#lieSchedule, convictions, this.#now);
  }

  #keep(moment: HistoryMoment): void {
    this.#moments.push(moment);
    if (this.#moments.length < momentsMax) return;
    this.#moments = this.#moments.filter((_, i) => i % 2 === 1);
    this.#apartMs = Math.max(20, 2 * this.#apartMs);
  }

  /**
   * The updates that a live replica would publish for its part of `steps`; none if it took no step, or its state is
   * unknown.
   */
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

/** A picture shows only messages that were sent at most this long before it, in ms. */
const longestMs = 10_000;
