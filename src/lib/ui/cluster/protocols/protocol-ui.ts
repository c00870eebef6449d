/** What a protocol adds to the screen, besides its summaries. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Instances } from '#protocols/shared/contract/instances.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type { Component } from 'svelte';
import type { LieVersion } from '#ui/cluster/lies/lie-versions.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import type { PeopleDirectory } from '#ui/cluster/model/people-context.ts';
import type { SeatView, SeatProgress } from '#ui/cluster/model/seat-view.ts';
import type { ProtocolWallModule } from './wall-table.ts';

export interface ProtocolUiParts {
  /** Loads a picture of what its replicas work on, above the table of their logs. */
  readonly closeUp: () => Promise<{ readonly default: Component<ProtocolDetailProps> }>;
  /** With clients and no log: loads the table that takes the place of the logs. */
  readonly copies: () => Promise<{ readonly default: Component<StoreCopiesProps> }>;
  /** With clients and no log: loads what finds the lost writes, so that their writers can be notified. */
  readonly losses: () => Promise<{ readonly lostWrites: LostWritesFinder }>;
  /** With clients and no log: the writes with the highest stamps that a replica holds. `null` is a delete. */
  readonly newestWrites: (
    summary: ReplicaSummary,
  ) => readonly { readonly key: string; readonly value: string | null; readonly time: number }[];
  /** Loads the picture for a wall: fewer facts, in whole words. */
  readonly wall: () => Promise<ProtocolWallModule>;
  /** Without clients: loads what a person sees of the own replica, and does with it, below the input. */
  readonly mine: () => Promise<{ readonly default: Component<OwnReplicaProps> }>;
  /** The progress of the replica's current work: `prepares 2 of 3`; `null` if there is none. */
  readonly progress: (summary: ReplicaSummary) => SeatProgress | null;
  readonly waitingSlot: WaitingSlotFinder;
}

export interface ProtocolUi extends Pick<ProtocolUiParts, 'progress'> {
  readonly terms: Terms;
  /** `null` for a protocol with clients. */
  readonly instances: Instances | null;
  /** It has clients, but neither a log nor terms. */
  readonly isUnordered: boolean;
  readonly timing: AnyOutline['timing'];
  readonly closeUp: ProtocolUiParts['closeUp'] | null;
  readonly copies: ProtocolUiParts['copies'] | null;
  readonly losses: ProtocolUiParts['losses'] | null;
  readonly newestWrites: ProtocolUiParts['newestWrites'] | null;
  readonly wall: ProtocolUiParts['wall'] | null;
  readonly mine: ProtocolUiParts['mine'] | null;
  readonly waitingSlot: ProtocolUiParts['waitingSlot'] | null;
}

/** The votes that the slot of a proven lie has so far; `null` if it does not wait. */
export type WaitingSlotFinder = (
  conviction: ConvictionView,
  seats: readonly SeatView[],
) => {
  /** `slot 7`. */
  readonly name: string;
  readonly quorum: number;
  /** The kinds of votes, in the plural. */
  readonly phases: readonly string[];
  readonly rows: readonly (Pick<SeatView, 'id' | 'name'> & {
    readonly accepted: Omit<LieVersion, 'to'>;
    /** By phase: how many match what it accepted. */
    readonly votes: readonly number[];
  })[];
  readonly note: string;
} | null;

export interface OwnReplicaProps extends Pick<ProtocolDetailProps, 'seats' | 'switches'> {
  readonly seat: SeatView;
  readonly operate: (operation: OperatorRequest) => void;
}

/** A write that was answered, and then overwritten unseen. */
export interface LostWrite {
  /** `lunch: Your “soup” lost to Ana’s “pizza”.` */
  readonly text: string;
  readonly isMine: boolean;
  /** Long texts end with `…`. A `value` of `null` is a delete. */
  readonly key: string;
  readonly value: string | null;
  /** No other write of its client has it. At most 40 characters. */
  readonly id: string;
  /** What it lost to, for any reader: `Ana’s “pizza”`. */
  readonly winner: string;
}

/** The newest first. */
export type LostWritesFinder = (
  seats: readonly SeatView[],
  people: PeopleDirectory,
) => readonly LostWrite[];

export interface StoreCopiesProps {
  readonly seats: readonly SeatView[];
  readonly rowsMax: number;
  /** For screen readers, if a page has several such tables. */
  readonly label: string | undefined;
}

export interface ProtocolDetailProps {
  readonly seats: readonly SeatView[];
  /** The pictures so far, and the time of the stage. */
  readonly time: { readonly run: StageHistory; readonly clock: StageClock };
  /** The names of the epoch's switches that are on. */
  readonly switches: readonly string[];
  /** Shows a sentence, and explains its words. */
  readonly Explained: Component<{ readonly text: string }>;
}
