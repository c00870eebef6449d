/** The events that a session emits. */
import type { MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import type { GroupMessage } from './split/messages.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { SettledCommand } from '#runtime/tab/client/client-machine.ts';
import type { EntryWriters } from '#runtime/tab/worker-messages.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import type { RoomConfigUpdate } from './config/config-store.ts';
import type { CountedDeed } from '#runtime/reports/desk-deeds.ts';
import type { ReplicaControlsEvent } from './member-replica-controls.ts';
import type { EpochEvent, EpochRun } from './epoch/epoch-run.ts';
import type { SummarizedStep } from '#runtime/host/trace/trace.ts';
import type { LookBackMessage, StoreReport } from './messages.ts';
import type { MachineReport } from '#runtime/reports/machine.ts';
import type { FaultDeclaration } from '#runtime/reports/fault-declaration.ts';
import type { OperationsEvent } from '#runtime/cluster/cluster-events.ts';
import type { RollCallMessage } from './roll-call/messages.ts';

/** Events of a session, for screens and tests. */
export type SessionEvent =
  /**
   * Something has changed that listeners read again as a whole: members, links, room config, phase, machine or device.
   */
  | { readonly type: 'changed' }
  | ({ readonly type: 'roomConfig' } & RoomConfigUpdate)
  | { readonly type: 'steps'; readonly from: ReplicaId; readonly batch: TraceBatch<unknown> }
  /** All notes of this tab's replica up to its last `steps` event, which has only a sample when the replica is busy. */
  | { readonly type: 'noted'; readonly notes: readonly unknown[] }
  /** Emitted for every step of this tab's replica, once `ReplicaMachine.reportSteps` has turned that on. */
  | ({ readonly type: 'stepped' } & SummarizedStep)
  | { readonly type: 'machine'; readonly from: ReplicaId; readonly report: MachineReport }
  /** The link faults that a member declares. They may isolate that member from the cluster. */
  | { readonly type: 'faults'; readonly from: ReplicaId; readonly faults: readonly LinkFault[] }
  /** The store: of this tab's replica, or of a voter if this tab has no copy. */
  | {
      readonly type: 'store';
      readonly from: ReplicaId;
      readonly entries: readonly (readonly [key: string, value: string])[];
      /** Who wrote each of `entries`, as far as `from` knows. */
      readonly writers: readonly EntryWriters[];
      readonly total: number;
    }
  /** The store of another replica, although this tab has one. No screen shows it: a facilitator learns its writers. */
  | { readonly type: 'otherStore'; readonly from: ReplicaId; readonly report: StoreReport }
  /** The view of this member's message desk has changed. */
  | { readonly type: 'desk' }
  /** What a seat says that it has done at its desk. */
  | { readonly type: 'deed'; readonly from: ReplicaId; readonly deed: CountedDeed }
  | ReplicaControlsEvent
  | SettledCommand
  | OperationsEvent
  | Extract<EpochEvent, { type: 'watched' }>
  | { readonly type: 'epoch'; readonly run: EpochRun }
  | (LookBackMessage & { readonly from: MemberId })
  | { readonly type: 'rollCall'; readonly from: MemberId; readonly message: RollCallMessage }
  | { readonly type: 'groups'; readonly from: MemberId; readonly message: GroupMessage }
  | { readonly type: 'link'; readonly status: LinkStatus }
  /** What a member declares about the honesty of its replica. */
  | {
      readonly type: 'declared';
      readonly from: MemberId;
      readonly before: FaultDeclaration;
      readonly declaration: FaultDeclaration;
    }
  | { readonly type: 'convicted'; readonly evidence: Evidence }
  /** `replica` claims another decision of `slot` than this tab's replica, and has not shown votes for it. */
  | { readonly type: 'doubt'; readonly replica: ReplicaId; readonly slot: number }
  /** Two ledgers contradict each other. Sent again when more is known. */
  | { readonly type: 'forked'; readonly fork: ProvedFork };
