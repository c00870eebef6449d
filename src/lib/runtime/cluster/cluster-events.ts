/**
 * All that can happen to a cluster. A room, the simulator, a saved run and a group's reporter translate what they know
 * into these events, and `ClusterModel` derives the rest. A saved run stores them (chronicle-format.ts), so a field may be
 * added, but never renamed or given another meaning.
 */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Timing } from '#protocols/shared/contract/timing.ts';
import { convictionIdOf, type Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { ExecutedDigest } from '#runtime/host/trace/executed-digests.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import type { CountedDeed } from '#runtime/reports/desk-deeds.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import type { MachineReport } from '#runtime/reports/machine.ts';
import type { FaultDeclaration } from '#runtime/reports/fault-declaration.ts';
import type { OperationsEvent } from '#runtime/reports/operations.ts';
import type { SettledCommand } from '#runtime/tab/client/client-machine.ts';
import type { ObservedReplica, SeatTab } from './seat-tracker.ts';
import type { ProvedProposal } from '#runtime/forks/proofs.ts';

/** A trace batch. In a saved run, `summary` is `null` where the replica's state was not recorded. */
export type StepBatch = Omit<TraceBatch<unknown>, 'summary'> & {
  readonly summary: ReplicaSummary | null;
  /** Set by a migration while the recording goes on. The replica is then idle until its next batch, and not silent. */
  readonly isOngoing?: boolean;
  /** The messages that never arrived, which only a migration knows: the number of their step, and their receiver. */
  readonly lost?: readonly (readonly [step: number, to: ReplicaId])[];
};

/** What a seat reports of itself. It may be false (T4). */
export type SeatUpdate = { readonly from: ReplicaId } & (
  | { readonly type: 'steps'; readonly batch: StepBatch }
  | { readonly type: 'machine'; readonly report: MachineReport }
  /** The faults that a member has set on its own links. A watcher may have some too. */
  | { readonly type: 'faults'; readonly faults: readonly LinkFault[] }
  | {
      readonly type: 'store';
      /** The latest entries, newest first. */
      readonly entries: readonly (readonly [key: string, value: string])[];
      readonly total: number;
    }
);

/** An epoch begins for the observer. After a reload, the same epoch begins again. */
export interface EpochStart {
  readonly type: 'epoch';
  readonly genesis: Genesis;
  readonly timing: Timing;
  /**
   * Whom to believe. The reports of this member count alone, and those of others only when enough seats confirm them
   * (corroboration.ts). With `null`, every report counts alone.
   */
  readonly self: MemberId | null;
  /** Set if clients report their operations. Older chronicles have only the observer's `sent` and `answer`. */
  readonly hasOperations?: true;
}

export type SettledAnswer = Pick<
  SettledCommand,
  'id' | 'result' | 'index' | 'latencyMs' | 'served' | 'tentative'
>;

export type ClusterEvent =
  | EpochStart
  | SeatUpdate
  /** The exact state of a replica that the driver runs itself. It replaces the seat's reports. */
  | { readonly type: 'observed'; readonly from: ReplicaId; readonly replica: ObservedReplica }
  | {
      readonly type: 'executed';
      readonly from: ReplicaId;
      readonly digests: readonly ExecutedDigest[];
    }
  /** What the observer knows of the tab of a seat. */
  | {
      readonly type: 'tab';
      readonly from: ReplicaId;
      readonly tab: SeatTab;
      /** Lets the chronicle name a seat that the tab has forgotten since. A file has it only in its first line. */
      readonly name?: string;
    }
  | { readonly type: 'membership'; readonly configuration: ReplicaSummary['configuration'] }
  /** All members that a facilitator has removed. Nothing that they have reported counts. */
  | { readonly type: 'removed'; readonly members: readonly MemberId[] }
  | { readonly type: 'partition'; readonly sides: PartitionSides | null }
  | { readonly type: 'freeze'; readonly isFrozen: boolean; readonly isByHand: boolean }
  /** The seats whose desks have stopped all clocks. Messages still travel. */
  | { readonly type: 'clockStop'; readonly holders: readonly ReplicaId[] }
  /** What a seat says that it has done at its message desk. */
  | { readonly type: 'deed'; readonly from: ReplicaId; readonly deed: CountedDeed }
  | { readonly type: 'declared'; readonly from: MemberId; readonly declaration: FaultDeclaration }
  /** Verified evidence, and the replicas that claim to have received all of it. It comes again for new holders. */
  | {
      readonly type: 'convicted';
      readonly evidence: Evidence;
      readonly holders: readonly MemberId[];
    }
  /** A verified fork. It comes again when more is known. */
  | { readonly type: 'forked'; readonly fork: ProvedFork }
  /** The commands behind a digest in a proof. The observer has hashed them. */
  | ({ readonly type: 'proposal' } & ProvedProposal)
  /** `replica` claims another decision of `slot` than the observer's replica, and has not shown votes for it. */
  | { readonly type: 'doubt'; readonly replica: ReplicaId; readonly slot: number }
  | OperationsEvent
  /** The observer's person sends a command, or gets its answer. */
  | { readonly type: 'sent'; readonly id: number; readonly command: ClientCommand }
  | { readonly type: 'answer'; readonly answer: SettledAnswer }
  /** Whether an automatic write of the observer waits for its answer. */
  | { readonly type: 'writing'; readonly isWaiting: boolean }
  /** A line for the list of events, such as a facilitator's order. */
  | { readonly type: 'notice'; readonly text: string; readonly tone: 'room' | 'warning' };

export const isSeatUpdate = (event: ClusterEvent): event is SeatUpdate =>
  ['steps', 'machine', 'faults', 'store'].includes(event.type);

/** Names the fact that `event` states. It holds until an event with the same key replaces it. `null`: none lasts. */
export function factKeyOf(event: ClusterEvent): string | null {
  if (['doubt', 'deed', 'operations', 'sent', 'answer', 'notice'].includes(event.type)) return null;
  if (event.type === 'convicted') return convictionIdOf(event.evidence);
  if (event.type === 'proposal') return event.digest;
  return 'from' in event ? `${event.type} ${event.from}` : event.type;
}
