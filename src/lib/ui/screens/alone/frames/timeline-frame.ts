/** The whole state of a simulated cluster at one tick, as plain values. Frames share the parts that did not change. */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { convictionIdOf } from '#protocols/shared/kit/evidence/evidence.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { AnyProtocol } from '#protocols/registry.ts';
import { replicaSettingsOf, type ReplicaSettings } from '#runtime/controls/actions.ts';
import { isLinkFaulty, noLinkFault, type LinkFault } from '#runtime/controls/link-fault.ts';
import type { DeskState } from '#runtime/desk/desk.ts';
import type { UnstoredWrites } from '#runtime/host/storage/disk-cache.ts';
import type { LeaderChange } from '#runtime/host/trace/leader-change-tally.ts';
import {
  sumMessageTotals,
  MessageTally,
  type MessageTotals,
} from '#runtime/host/trace/message-tally.ts';
import type { RunningTimer } from '#runtime/host/time/timers.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { SimulatedMachine } from '#runtime/simulator/machine.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { StorePublisher } from '#runtime/tab/replica/store-publisher.ts';
import { lieReportsMax, type LieReport, type NumberedLie } from '#runtime/tab/worker-messages.ts';
import {
  emptyLieSchedule,
  type LieSchedule,
  nextLieSchedule,
  provenLie,
  reportedLie,
} from '#ui/cluster/lies/told/drawn-lie.ts';
import type { StoreView } from '#ui/cluster/model/stage-picture.ts';
import type { ProposalReports } from '#ui/cluster/model/events/proposal-index.ts';
import { ObjectInterner } from '#ui/cluster/time/object-interner.ts';
import type { CommandHistoryEntry } from '#ui/cluster/model/events/command-history.ts';
import { FirstLies, toldLiesOf } from '#ui/cluster/lies/told/told-lies.ts';
import type { ClusterState } from '#runtime/cluster/cluster-model.ts';

export interface ReplicaFrame extends ReplicaSettings {
  readonly id: ReplicaId;
  /** The tick of the replica's last change. `timers` are as of that tick. */
  readonly at: Ticks;
  /** `unknown`: the run continues a room, and has no recording of this replica. */
  readonly condition: 'running' | 'paused' | 'crashed' | 'wiped' | 'unknown';
  /** The replica's state. While the replica is down, this is its last state before the crash. */
  readonly summary: ReplicaSummary | null;
  readonly timers: readonly RunningTimer[];
  readonly store: Omit<StoreView, 'holder'>;
  /** The clock's drift in parts per million. During a freeze, it keeps the value from before the freeze. */
  readonly driftMillionths: number;
  readonly unstored: UnstoredWrites | null;
  readonly hasLostWrites: boolean;
  readonly lying: readonly Behaviour[];
  /** The replica's latest lies, oldest first. */
  readonly lies: readonly NumberedLie[];
  /** The first report of each lie in `lying` that the replica has actually told. */
  readonly firstLies: readonly NumberedLie[];
  /** Counts the messages that the replica has sent, over all its incarnations. */
  readonly sent: MessageTotals;
  readonly leaderChanges: readonly LeaderChange[];
}

export interface TimelineFrame {
  readonly at: Ticks;
  /** The event that caused this frame, as a sentence: `S2 gets RequestVote from S1`. */
  readonly cause: string;
  /** The state of each replica, indexed by machine number. */
  readonly replicas: readonly ReplicaFrame[];
  /** The packets in flight between machines. `arrived` has those that a running replica received since the last frame. */
  readonly transit: readonly PacketInTransit[];
  readonly arrived: readonly PacketInTransit[];
  /** Whether clocks stand still and packets wait. */
  readonly isFrozen: boolean;
  /** Whether “Deliver all” is in progress: pending packets arrive in the next tick, unless a script step comes first. */
  readonly isFlowing: boolean;
  /** The message desk of each machine; `null` while it is down, and in a timeline without desks. */
  readonly desks: readonly (DeskState | null)[];
  /** The machines whose desks have stopped the clocks. */
  readonly holders: readonly number[];
  /** The commands of all clients except the automatic `writer`. */
  readonly commands: readonly CommandHistoryEntry[];
  /** The client that sent each command, by the command's id. */
  readonly senders: ReadonlyMap<number, number>;
  /** The client that keeps writing, and its last command; `null` in a run without one. */
  readonly writer: {
    readonly client: number;
    readonly isOn: boolean;
    readonly last: CommandHistoryEntry | null;
  } | null;
  /** The clients that wait for an answer. */
  readonly waiting: readonly number[];
  /** The seats, the convictions and the forks, as every screen's model has them. */
  readonly cluster: ClusterState;
  readonly lieSchedule: LieSchedule;
  /** What the replicas reported about the proposals that the convictions and the fork refer to. */
  readonly reports: ProposalReports;
  /** The status of the last operator request to a leader, as a sentence; empty if there was none. */
  readonly requestStatus: string;
}

/** Hashes a frame's replicas, timers and packets to 16 hex digits. Equal runs give equal digests in every browser. */
export function timelineFrameDigest({ replicas, transit }: TimelineFrame): string {
  const states = replicas.map(({ at, condition, summary, timers, store }) => [
    at,
    condition,
    summary,
    timers,
    store,
  ]);
  return sha256Hex(JSON.stringify([states, transit])).slice(0, 16);
}

/** Updates the schedule that decides which lie is drawn, for the frame that follows `before`. */
export function lieScheduleAfter(
  before: TimelineFrame | undefined,
  frame: Pick<TimelineFrame, 'at' | 'replicas' | 'cluster' | 'commands'>,
  protocol: AnyProtocol,
): LieSchedule {
  const { at, replicas, cluster, commands } = frame;
  const proven = cluster.convictions.map((one) => {
    const subjects = one.parts.map(({ body }) => protocol.accountability?.subjectOf(body) ?? null);
    return provenLie({ ...one, id: convictionIdOf(one) }, subjects);
  });
  const told = replicas.flatMap(({ id, firstLies }) =>
    firstLies.map((one) => reportedLie(id, one)),
  );
  return nextLieSchedule(before?.lieSchedule ?? emptyLieSchedule, [...proven, ...told], {
    now: at,
    protocol,
    seats: replicas.map((replica) => ({
      ...replica,
      hasLied: replica.lies.length > 0,
      fork: cluster.reportedFork,
    })),
    presses: commands.at(-1)?.id ?? 0,
  });
}

/** The state of each machine's desk. It shares all that has not changed with `before`. */
export function desksAfter(
  before: TimelineFrame['desks'] | undefined,
  machines: readonly SimulatedMachine[],
): TimelineFrame['desks'] {
  const desks = machines.map(({ desk }, i) => {
    const old = before?.[i];
    const state = desk?.state;
    if (!old || !state) return state ?? null;
    const keys = Object.keys(state) as (keyof DeskState)[];
    return keys.every((key) => state[key] === old[key]) ? old : state;
  });
  return before?.every((old, i) => old === desks[i]) ? before : desks;
}

export function machineConditionOf({
  isUnrecorded,
  lost,
  isUp,
  paused,
}: SimulatedMachine): ReplicaFrame['condition'] {
  if (isUnrecorded) return 'unknown';
  if (lost) return 'wiped';
  if (!isUp) return 'crashed';
  return paused ? 'paused' : 'running';
}

/** Observes one simulated machine, and builds a snapshot of its state for each timeline frame. */
export class ReplicaFrameBuilder {
  readonly #simulation: Simulation;
  readonly #protocol: AnyProtocol;
  readonly #index: number;
  readonly #machine: SimulatedMachine;
  readonly #sharing = new ObjectInterner();
  #store: StorePublisher | null = null;
  readonly #tallies: MessageTally<unknown>[] = [];
  #lies: ReplicaFrame['lies'] = [];
  readonly #firstLies = new FirstLies();
  #summaryText = '';
  #hasStepped = false;

  constructor(simulation: Simulation, protocol: AnyProtocol, index: number) {
    this.#simulation = simulation;
    this.#protocol = protocol;
    this.#index = index;
    this.#machine = simulation.machines[index] as SimulatedMachine;
  }

  add(event: TraceEvent<unknown, unknown>): void {
    const { service } = this.#machine;
    if (event.cause.type === 'start' && service) {
      this.#store = new StorePublisher(service, 0);
      this.#tallies.push(new MessageTally(this.#protocol.messageCounts));
    }
    this.#store?.add(event);
    this.#tallies.at(-1)?.add(event);
    this.#hasStepped = true;
  }

  lied(lie: LieReport): void {
    const number = (this.#lies.at(-1)?.number ?? 0) + 1;
    const numbered = { ...lie, number };
    this.#lies = [...this.#lies.slice(1 - lieReportsMax), numbered];
    const lying = this.#simulation.liars.of(this.#machine.self);
    const { machines, network } = this.#simulation;
    const unreached = machines.filter(
      (machine, index) =>
        machineConditionOf(machine) !== 'running' || network.faultsOf(this.#index, index).cut,
    );
    const told = toldLiesOf(
      [numbered],
      unreached.map(({ self }) => self),
    );
    this.#firstLies.update(lying, told);
  }

  /**
   * Builds the replica's next frame, or returns `before` if nothing changed.
   * @param after what happened since: `a step` of the script may change anything; `events` change only the replicas
   * that handled them
   */
  next(before: ReplicaFrame | undefined, after: 'a step' | 'events'): ReplicaFrame {
    const same = after === 'events' ? before : undefined;
    const { unstored, hasLostWrites } = this.#machine;
    // Compare the unstored writes too, because a repaired disk flushes them without a step of the replica.
    if (same && !this.#hasStepped && same.unstored?.writes === unstored?.writes) return same;
    this.#hasStepped = false;
    const { queue, liars } = this.#simulation;
    const { self: id, timers, driftMillionths } = this.#machine;
    const shown = this.#store?.nextReport(queue.now);
    const entries = shown?.entries.map(([key, value]) => ({ key, value })) ?? [];
    const lying = same?.lying ?? liars.of(id);
    if (!same) this.#firstLies.update(lying);
    const changes = this.#tallies.flatMap(({ leaderChanges }) => leaderChanges);
    return {
      id,
      at: queue.now,
      condition: machineConditionOf(this.#machine),
      summary: this.#newSummary() ?? before?.summary ?? null,
      timers,
      store: !shown && before ? before.store : { entries, total: shown?.total ?? 0 },
      ...(same ? replicaSettingsOf(same) : this.#readSettings()),
      driftMillionths,
      unstored,
      hasLostWrites,
      lying,
      lies: this.#lies,
      firstLies: this.#firstLies.reports,
      sent: sumMessageTotals(this.#tallies.map(({ totals }) => totals)),
      // A copy, because late messages add to a change. Frames share it while it stays the same.
      leaderChanges:
        before && isSame(before.leaderChanges, changes)
          ? before.leaderChanges
          : structuredClone(changes),
    };
  }

  /** The replica's summary if it has changed; `null` if it is unchanged or the machine is down. */
  #newSummary(): ReplicaSummary | null {
    const summary = this.#simulation.summary(this.#index);
    const text = JSON.stringify(summary);
    if (!summary || text === this.#summaryText) return null;
    this.#summaryText = text;
    // A copy, because a summary may contain parts of the core's state.
    return this.#sharing.share(JSON.parse(text) as ReplicaSummary);
  }

  #readSettings(): ReplicaSettings {
    const faults = this.#simulation.machines.map(({ self }, other) => this.#faultOf(self, other));
    return {
      faults: faults.filter(isLinkFaulty),
      clock: this.#machine.deviceClock,
      disk: this.#machine.diskFault,
    };
  }

  /** Returns the faults of this machine's link to `peer`, whose machine index is `other`. */
  #faultOf(peer: ReplicaId, other: number): LinkFault {
    const { network } = this.#simulation;
    const outgoing = network.faultsOf(this.#index, other);
    const incoming = network.faultsOf(other, this.#index);
    const cut = cutOf(outgoing, incoming);
    if (!outgoing.faults) return { ...noLinkFault(peer), cut };
    const { delay, jitter, loss, duplicate, reorder } = outgoing.faults;
    return { peer, cut, delayMs: delay, jitterMs: jitter, loss, duplicate, reorder };
  }
}

function cutOf(outgoing: { cut: boolean }, incoming: { cut: boolean }): LinkFault['cut'] {
  if (outgoing.cut) return incoming.cut ? 'both' : 'out';
  return incoming.cut ? 'in' : null;
}
