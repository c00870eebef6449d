/**
 * All that can happen to a cluster. A room, the simulator, a saved run and a group's reporter translate what they know
 * into these events, and `ClusterModel` derives the rest. Their types follow from their schema (event-schema.ts). This
 * file adds only what no saved run may state.
 */
import type * as v from 'valibot';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { convictionIdOf, type Evidence } from '#protocols/shared/kit/evidence/evidence.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import type { ExecutedDigest } from '#runtime/host/trace/executed-digests.ts';
import type { TraceBatch } from '#runtime/host/trace/trace-wire.ts';
import type { eventSchemaOf } from './event-schema.ts';
import type { ObservedReplica } from './seat-tracker.ts';

type AnyStoredEvent = Readonly<v.InferOutput<ReturnType<typeof eventSchemaOf>>>;

/** The events of these types, as a saved run has them. */
export type StoredEvent<Type extends AnyStoredEvent['type']> = Extract<
  AnyStoredEvent,
  { type: Type }
>;

export type EpochStart = StoredEvent<'epoch'>;
export type OperationsEvent = StoredEvent<'operations'>;
export type SettledAnswer = Readonly<StoredEvent<'answer'>['answer']>;

export type StepBatch = Readonly<StoredEvent<'steps'>['batch']> &
  Pick<TraceBatch<unknown>, 'leaderChanges'> & {
    /** Set by a migration while the recording goes on. The replica is then idle until its next batch, and not silent. */
    readonly isOngoing?: boolean;
    /** The messages that never arrived, which only a migration knows: the number of their step, and their receiver. */
    readonly lost?: readonly (readonly [step: number, to: ReplicaId])[];
  };

/** What a seat reports of itself. It may be false (T4). */
export type SeatUpdate =
  | (Omit<StoredEvent<'steps'>, 'batch'> & { readonly batch: StepBatch })
  | StoredEvent<'machine' | 'faults' | 'store'>;

export type ClusterEvent =
  | Exclude<AnyStoredEvent, { type: SeatUpdate['type'] | 'tab' | 'convicted' | 'forked' }>
  | SeatUpdate
  /** `name` lets the chronicle name a seat that the tab has forgotten since. A file has it only in its first line. */
  | (StoredEvent<'tab'> & { readonly name?: string })
  /** The model gets only proofs that are verified. */
  | (StoredEvent<'convicted'> & { readonly evidence: Evidence })
  | (Omit<StoredEvent<'forked'>, 'fork'> & { readonly fork: ProvedFork })
  /** The exact state of a replica that the driver runs itself. It replaces the seat's reports. */
  | { readonly type: 'observed'; readonly from: ReplicaId; readonly replica: ObservedReplica }
  | {
      readonly type: 'executed';
      readonly from: ReplicaId;
      readonly digests: readonly ExecutedDigest[];
    };

export const isSeatUpdate = (event: ClusterEvent): event is SeatUpdate =>
  ['steps', 'machine', 'faults', 'store'].includes(event.type);

/** Names the fact that `event` states. It holds until an event with the same key replaces it. `null`: none lasts. */
export function factKeyOf(event: ClusterEvent): string | null {
  if (['doubt', 'deed', 'operations', 'sent', 'answer', 'notice'].includes(event.type)) return null;
  if (event.type === 'convicted') return convictionIdOf(event.evidence);
  if (event.type === 'proposal') return event.digest;
  return 'from' in event ? `${event.type} ${event.from}` : event.type;
}
