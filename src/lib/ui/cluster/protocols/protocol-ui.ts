/** What a protocol adds to the screen, besides its summaries. */
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { InstanceSpec } from '#protocols/shared/contract/instances.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import type { AnyOutline, RoomProtocolName } from '#protocols/registry.ts';
import type { Component } from 'svelte';
import type { LieVersion } from '#ui/cluster/lies/told/lie-versions.ts';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import type { PeopleDirectory } from '#ui/cluster/model/people-context.ts';
import type { SeatView, SeatProgress } from '#runtime/cluster/seat-view.ts';
import type { ProtocolWallModule } from './wall-table.ts';

export interface ProtocolUiParts {
  /** Loads the protocol's detailed picture, which is shown above the table of logs. */
  readonly closeUp: () => Promise<{ readonly default: Component<ProtocolDetailProps> }>;
  /** The name of that picture in *Save the picture*. Without a name, it cannot be saved. */
  readonly closeUpName?: string;
  /** Loads the table that replaces the logs. Only for a protocol with clients but no log. */
  readonly copies: () => Promise<{ readonly default: Component<StoreCopiesProps> }>;
  /** Loads the finder of lost writes, whose writers are notified. Only for a protocol with clients but no log. */
  readonly losses: () => Promise<{ readonly lostWrites: LostWritesFinder }>;
  /** A replica's newest writes; a `null` value is a delete. Only for a protocol with clients but no log. */
  readonly newestWrites: (
    summary: ReplicaSummary,
  ) => readonly { readonly key: string; readonly value: string | null; readonly time: number }[];
  /** Loads the protocol's table for the wall, which shows fewer details and no abbreviations. */
  readonly wall: () => Promise<ProtocolWallModule>;
  /** Loads the status and controls of this tab's replica, shown below the input. Only for a protocol without clients. */
  readonly mine: () => Promise<{ readonly default: Component<OwnReplicaProps> }>;
  /** The progress of the replica's current work: `prepares 2 of 3`; `null` if there is none. */
  readonly progress: (summary: ReplicaSummary) => SeatProgress | null;
  readonly waitingSlot: WaitingSlotFinder;
}

export interface ProtocolUi extends Pick<ProtocolUiParts, 'progress' | 'closeUpName'> {
  readonly name: RoomProtocolName;
  readonly terms: Terms;
  /** Describes the protocol's single-decision instances; `null` for a protocol with clients. */
  readonly instances: InstanceSpec | null;
  /** Whether the protocol has clients, but neither a log nor terms. */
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

/** Finds the vote counts of the slot that a convicted replica lied about; `null` if that slot is no longer pending. */
export type WaitingSlotFinder = (
  conviction: ConvictionView,
  seats: readonly SeatView[],
) => {
  /** The slot's label, such as `slot 7`. */
  readonly name: string;
  readonly quorum: number;
  /** The kinds of votes, in the plural. */
  readonly phases: readonly string[];
  readonly rows: readonly (Pick<SeatView, 'id' | 'name'> & {
    readonly accepted: Omit<LieVersion, 'to'>;
    /** For each phase, the number of votes that match the value which this replica accepted. */
    readonly votes: readonly number[];
  })[];
  readonly note: string;
} | null;

export interface OwnReplicaProps extends Pick<ProtocolDetailProps, 'seats' | 'switches'> {
  readonly seat: SeatView;
  readonly operate: (operation: OperatorRequest) => void;
}

/** A write that was acknowledged, and then overwritten by a writer who had not seen it. */
export interface LostWrite {
  /** The loss in a sentence: `lunch: Your “soup” lost to Ana’s “pizza”.` */
  readonly text: string;
  readonly isMine: boolean;
  /** The key and the value of the lost write, truncated with `…` if long. A `null` value is a delete. */
  readonly key: string;
  readonly value: string | null;
  /** An id of the lost write, unique among one client's writes. It has at most 40 characters. */
  readonly id: string;
  /** The write that won, always named by its writer and never as "your": `Ana’s “pizza”`. */
  readonly winner: string;
}

/** Finds the lost writes that the seats report, newest first. */
export type LostWritesFinder = (
  seats: readonly SeatView[],
  people: PeopleDirectory,
) => readonly LostWrite[];

export interface StoreCopiesProps {
  readonly seats: readonly SeatView[];
  readonly rowsMax: number;
  /** The table's name for screen readers, needed if a page has several such tables. */
  readonly label: string | undefined;
}

export interface ProtocolDetailProps {
  readonly seats: readonly SeatView[];
  /** The history of the cluster's pictures, and the clock that says which moment is shown. */
  readonly time: { readonly run: StageHistory; readonly clock: StageClock };
  /** The names of the epoch's switches that are on. */
  readonly switches: readonly string[];
  /** The slot to show, until the person chooses another. */
  readonly wantedSlot?: number | undefined;
  /** Whether the picture is drawn for a file. It then has no buttons, marks no choice, and does not scroll. */
  readonly isSaved?: boolean;
  /** A component that renders a sentence with clickable glossary terms. */
  readonly Explained: Component<{ readonly text: string }>;
}
