/**
 * Feeds the model of each epoch, and keeps what a screen shows beside its state: the list of events, the diagram, the
 * messages in flight, the commands and the lie that is drawn. Updates from seats wait here for their causes.
 */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import { convictionIdOf } from '#protocols/shared/kit/evidence/evidence.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed } from '#protocols/registry.ts';
import {
  CausalOrderBuffer,
  causalWaitMsOf,
  type ConsistentCut,
  type ReceivedUpdate,
  type TracedStep,
} from '#runtime/cluster/causal-order.ts';
import {
  isSeatUpdate,
  type ClusterEvent,
  type EpochStart,
  type SeatUpdate,
} from '#runtime/cluster/cluster-events.ts';
import {
  claimSourceIn,
  ClusterModel,
  seatIn,
  type ClusterState,
} from '#runtime/cluster/cluster-model.ts';
import { sanitizeSeatUpdate } from '#runtime/cluster/sanitize-update.ts';
import { seatStaleMs } from '#runtime/cluster/seat-tracker.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { replicaSettingsOf } from '#runtime/controls/actions.ts';
import { isLinkCut } from '#runtime/controls/link-fault.ts';
import type { WireTraceEvent } from '#runtime/host/trace/trace-wire.ts';
import { isCorroborated, type ClaimSource } from '#runtime/membership/corroboration.ts';
import {
  convictedLie,
  drawnLieOf,
  emptyLieSchedule,
  nextLieSchedule,
  type KnownLie,
} from '#ui/cluster/lies/told/drawn-lie.ts';
import { withoutAbsentReceivers } from '#ui/cluster/lies/told/told-lies.ts';
import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
import type { ObservedEpoch, TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';
import type { CommandHistory } from './events/command-history.ts';
import type { EventLog } from './events/event-log.ts';
import { EventLogger } from './events/event-logger.ts';
import { LeaderRequestStatus } from './events/leader-request-status.ts';
import { ProposalIndex, type ProposalReports } from './events/proposal-index.ts';
import { SpaceTimeChart, type SpaceTimeView } from './events/space-time-chart.ts';
import { InFlightMessages } from './in-flight-messages.ts';
import { stagePictureOf } from './stage-picture.ts';

/** What outlasts an epoch, and what depends on the screen. */
export interface PresenterOptions {
  readonly eventLog: EventLog;
  readonly commands: CommandHistory;
  readonly timeline: TimelineRecorder;
  readonly name: (id: MemberId) => string;
  /** Whether a replica takes requests from this screen. */
  readonly isOurs: (id: ReplicaId) => boolean;
  /** Whether the updates of `id` arrive although its link to the observer is cut. */
  readonly seesAcross?: (id: MemberId) => boolean;
  /** Set by a driver that changes the model itself, and so must show each state to the timeline. */
  readonly hasFrames?: true;
  /** The maximum number of steps that the diagram keeps. The default suits a live screen. */
  readonly pointsMax?: number;
}

/** What only the liars' own screen knows. */
export interface OwnLies {
  /** The replicas that the screen's person controls. The first is the person's own. */
  readonly replicas: readonly ReplicaId[];
  /** The lies of the first, with their words. */
  readonly lying: readonly Behaviour[];
  readonly told: readonly KnownLie[];
}

export class ClusterPresenter {
  model: ClusterModel;
  /** What the timeline keeps of this epoch. */
  observed: ObservedEpoch;
  lieSchedule = emptyLieSchedule;
  readonly logger: EventLogger;
  readonly proposals: ProposalIndex;
  readonly requestStatus: LeaderRequestStatus;
  readonly #options: PresenterOptions;
  readonly #chart: SpaceTimeChart;
  readonly #flights = new InFlightMessages();
  #order: CausalOrderBuffer;
  #presses = 0;
  /** When the last sign of life of each seat arrived. */
  readonly #arrivedAt = new Map<ReplicaId, number>();

  constructor(epoch: Omit<EpochStart, 'type'>, options: PresenterOptions) {
    const { eventLog, name, isOurs, pointsMax, seesAcross } = options;
    const { protocol } = epoch.genesis;
    const { events } = protocolNamed(protocol);
    this.#options = options;
    this.model = new ClusterModel(epoch, eventLog.now());
    this.#order = new CausalOrderBuffer(epoch.self, 0, seesAcross);
    this.logger = new EventLogger(eventLog, name, this.#claimSource);
    this.proposals = new ProposalIndex(protocol, this.#claimSource);
    this.requestStatus = new LeaderRequestStatus(isOurs, name);
    this.#chart = new SpaceTimeChart(
      ({ effects }) => effects.some((one) => one.type === 'note' && !events.isRoutine(one.note)),
      eventLog.now,
      pointsMax,
    );
    this.observed = options.timeline.begin(this.state, this.#chart, eventLog.now());
  }

  /** Ends the epoch of `before`, and returns the presenter of `epoch`. After a reload, the diagram goes on. */
  static after(
    before: ClusterPresenter | null,
    epoch: EpochStart,
    options: PresenterOptions,
  ): ClusterPresenter {
    before?.advance(Infinity);
    options.timeline.lacksOperations ||= !epoch.hasOperations;
    if (before && isSame(before.state.genesis, epoch.genesis)) {
      before.model = new ClusterModel(epoch, options.eventLog.now());
      before.#order = new CausalOrderBuffer(epoch.self, 0, options.seesAcross);
      before.observed = options.timeline.begin(before.state, before.#chart, options.eventLog.now());
      options.commands.clear();
      return before;
    }
    options.commands.forgetWaiting();
    const presenter = new ClusterPresenter(epoch, options);
    presenter.logger.newEpoch(epoch.genesis);
    return presenter;
  }

  get state(): ClusterState {
    return this.model.state;
  }

  /** The space–time diagram so far. */
  get steps(): SpaceTimeView & { readonly chart: SpaceTimeChart } {
    return { chart: this.#chart, end: this.#chart.end };
  }

  /** What the replicas have reported about the proposals that the evidence refers to. */
  get reports(): ProposalReports {
    return this.proposals.about(this.state.convictions, this.state.fork);
  }

  /** Takes an event of this epoch. Returns `false` if it only confirms the picture, as a heartbeat does. */
  add(event: ClusterEvent): boolean {
    const { eventLog, commands, timeline } = this.#options;
    const now = eventLog.now();
    const before = this.state;
    if (isSeatUpdate(event)) return this.#buffer(event, now);
    this.#apply(event, now);
    switch (event.type) {
      case 'operations':
        timeline.addOperations(event, now);
        return false;
      case 'declared':
        if (isSame(seatIn(before, event.from).declaration, event.declaration)) break;
        this.logger.forensics({ ...event, before: seatIn(before, event.from).declaration });
        break;
      case 'convicted':
        if (!(convictionIdOf(event.evidence) in before.holders)) this.logger.forensics(event);
        break;
      case 'forked':
      case 'doubt':
        this.logger.forensics(event);
        break;
      case 'deed':
        this.logger.deed(event);
        break;
      case 'clockStop':
        this.logger.clockStop(before.clockHolders, event.holders);
        break;
      case 'proposal':
        this.proposals.addProved(event);
        break;
      case 'partition':
        this.logger.partition = event.sides;
        break;
      case 'removed':
        for (const id of event.members) if (!before.removed.includes(id)) this.#forget(id);
        break;
      case 'sent':
        this.goOn();
        commands.sent(event.id, event.command, now);
        break;
      case 'answer':
        commands.answered(event.answer, now);
        break;
      case 'notice':
        eventLog.add(event.text, event.tone, []);
    }
    return true;
  }

  /** Shows the buffered updates that have waited long enough at `until`, and returns their steps. */
  advance(until = this.#options.eventLog.now()): readonly TracedStep[] {
    const patienceMs = causalWaitMsOf(this.state.membership.voters.length);
    // Without an observer the updates come from a file, which has all causes, also in a large room.
    this.#order.patienceMs = this.state.self === null ? causalWaitMsOf(0) : patienceMs;
    const cut = this.#order.next(until);
    this.addCut(cut);
    this.#options.commands.settle(this.logger.committed, until, patienceMs);
    return cut.steps;
  }

  /** Shows updates and steps that are in causal order already. */
  addCut(cut: ConsistentCut): void {
    const { protocol } = this.state.genesis;
    for (const received of cut.updates) this.#show(received);
    this.#chart.addCut(cut);
    this.observed.addSteps(cut.steps);
    for (const { update } of cut.updates)
      if (!isCorroborated([this.#claimSource(update.from)])) this.#chart.limit(update.from);
    this.logger.addCut(cut, protocol);
    this.requestStatus.addCut(cut, protocolNamed(protocol));
  }

  /** Ends the picture of a lie, because the person has written or has closed it. */
  goOn(): void {
    this.#presses++;
  }

  /**
   * The picture of the present.
   * @param self the member whom the screen calls "you"
   * @param own `secret` draws no lie yet, because a neighbour could see the screen
   */
  picture(
    self: MemberId | null,
    seats: readonly SeatView[],
    own: OwnLies | 'secret' = { replicas: [], lying: [], told: [] },
  ): StagePicture {
    const { state } = this;
    const { eventLog, commands, name } = this.#options;
    const now = eventLog.now();
    const picture = {
      ...stagePictureOf(state, { self, name }, seats, this.reports),
      flights: this.#flights.at(now),
      commands: commands.lines,
    };
    if (own === 'secret') return picture;
    const known = [...picture.convictions.map(convictedLie), ...own.told];
    this.lieSchedule = nextLieSchedule(this.lieSchedule, known, {
      now,
      protocol: protocolNamed(state.genesis.protocol),
      seats: seats.map((seat) => {
        const { behaviours } = seatIn(state, seat.id).declaration;
        return { ...seat, lying: seat.id === own.replicas[0] ? own.lying : behaviours };
      }),
      presses: this.#presses,
    });
    const lie = drawnLieOf(this.lieSchedule, picture.convictions, now, own.replicas);
    return { ...picture, lie: withoutAbsentReceivers(lie, seats) };
  }

  readonly #claimSource = (id: ReplicaId): ClaimSource => claimSourceIn(this.state, id);

  #apply(event: ClusterEvent, now: number): void {
    const { reportedFork: before } = this.state;
    this.model.apply(event, now);
    if (!this.#options.hasFrames) this.observed.observe(this.state, now);
    const { reportedFork } = this.state;
    if (reportedFork && !before) this.logger.reportedFork(reportedFork);
  }

  /** Returns whether any buffered update would change the picture. */
  #buffer(update: SeatUpdate, now: number): boolean {
    if (!this.model.accepts(update)) return false;
    const { genesis, membership } = this.state;
    const roster = { protocol: protocolNamed(genesis.protocol), members: membership.members };
    this.#order.receive(sanitizeSeatUpdate(update, roster), now);
    if (this.#endsSilence(update, now)) return true;
    return !this.#order.waiting.every((one) => isRepeated(one, this.state));
  }

  /** Notes when `update` arrived. After a silence, even a repeated one changes the picture: its seat is no longer grey. */
  #endsSilence(update: SeatUpdate, now: number): boolean {
    const { type, from } = update;
    const agoMs = 'agoMs' in update ? (update.agoMs ?? 0) : 0;
    if (type === 'faults') return false;
    const silentMs = now - (this.#arrivedAt.get(from) ?? now);
    this.#arrivedAt.set(from, now - agoMs);
    return silentMs > seatStaleMs;
  }

  #show({ update, heardAt }: ReceivedUpdate): void {
    const { from } = update;
    const before = seatIn(this.state, from);
    this.#apply(update, heardAt);
    const { state } = this;
    const after = seatIn(state, from);
    if (update.type === 'machine' || update.type === 'faults')
      this.logger.seat(from, before, after, heardAt);
    if (update.type !== 'steps' || after === before) return;
    if (after.summary) this.proposals.addSummary(from, after.summary);
    const isCut = (id: ReplicaId, peer: ReplicaId, way: 'in' | 'out'): boolean =>
      seatIn(state, id).settings.faults.some((one) => one.peer === peer && isLinkCut(one, way));
    this.#flights.addSteps(from, update.batch, {
      now: this.#options.eventLog.now(),
      flightMs: state.timing.flightTicks,
      lost: (to) => isCut(from, to, 'out') || isCut(to, from, 'in'),
    });
  }

  #forget(id: MemberId): void {
    this.#order.forget(id);
    this.#flights.forget(id);
    this.#chart.clear(id);
    this.logger.forget(id);
  }
}

/** Whether `update` changes nothing on the screen: it has only heartbeats, or an unchanged machine report. */
function isRepeated(update: SeatUpdate, cluster: ClusterState): boolean {
  const { summary, condition, settings, waiting, held, unstored } = seatIn(cluster, update.from);
  if (update.type === 'steps') return summary !== null && update.batch.events.every(isHeartbeat);
  if (update.type !== 'machine' || (update.report.waiting ?? 0) !== waiting) return false;
  if ((update.report.held ?? 0) !== held) return false;
  if (!isSame(update.report.unstored ?? null, unstored)) return false;
  return (
    update.report.condition === condition && isSame(replicaSettingsOf(update.report), settings)
  );
}

/** Whether a step only sends light messages, such as heartbeats, and sets or cancels timers. */
const isHeartbeat = ({ effects }: WireTraceEvent<unknown>): boolean =>
  effects.every((effect) =>
    effect.type === 'send'
      ? !effect.message.heavy
      : effect.type === 'setTimer' || effect.type === 'cancelTimer',
  );
