/** The types of a protocol's table on the wall, which shows a few facts about each seat. `ui/cluster/wall` draws it. */
import type { BatchSummary } from '#protocols/shared/contract/display/summary.ts';
import { batchText, noCommandLabel, putValueOf } from '#ui/cluster/model/batch-text.ts';
import type { PeopleDirectory } from '#ui/cluster/model/people-context.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { filteredValueColour, type ValueLabel } from '#ui/cluster/model/value-labels.ts';

export interface WallCell {
  /** The cell's text: one or two words. */
  readonly text: string;
  /** The cell's style: `open` if its content is not final yet, `done` if it is, and `fault` for a lie or a loss. */
  readonly state: 'plain' | 'open' | 'done' | 'fault';
  /** The value's colour, if the text is a value. */
  readonly colour?: string;
}

export interface WallRow {
  readonly head: string;
  /** One cell for each seat; `null` leaves the cell empty. */
  readonly cells: readonly (WallCell | null)[];
}

export interface WallTable {
  readonly title: string;
  /** The rows, oldest first. If they do not all fit, the oldest are omitted. */
  readonly facts: readonly WallRow[];
  /** The text below the table. It is the first thing to be omitted when space is short. */
  readonly note: string;
  /** Says what a liar has told honest seats, if neither evidence nor logs would show it; otherwise empty. */
  readonly lie?: string;
}

export interface WallTableInput {
  readonly seats: readonly SeatView[];
  readonly people: PeopleDirectory;
  /** The names of the epoch's switches that are on. */
  readonly switches: readonly string[];
}

/** Builds a protocol's table. If it returns `null`, the wall shows the logs instead. */
export type WallTableBuilder = (facts: WallTableInput) => WallTable | null;

/** Builds a protocol's warning for the top of the wall; empty if none. It replaces the usual text about lies and forks. */
export type WallWarningBuilder = (seats: readonly SeatView[]) => string;

/** What the file `wall.ts` of a protocol exports. */
export interface ProtocolWallModule {
  readonly buildWallTable: WallTableBuilder;
  readonly buildWallWarning?: WallWarningBuilder;
}

export const wallTextCell = (text: string, state: WallCell['state'] = 'plain'): WallCell => ({
  text,
  state,
});

/** A short label for a batch: `soup` for `put lunch = soup`. */
export const batchLabel = (batch: BatchSummary): string =>
  putValueOf(batch) ?? (batch.command ? batchText(batch) : noCommandLabel);

export const wallBatchCell = (batch: BatchSummary, state: WallCell['state']): WallCell => ({
  text: batchLabel(batch),
  state,
  colour: filteredValueColour(
    batch.command?.op === 'put' ? putValueOf({ command: batch.command }) : null,
  ),
});

/** The cell for a value. A wall has no legend, so the cell shows the full text instead of a letter. */
export const wallValueCell = (
  { name, letter, text, colour }: ValueLabel,
  state: WallCell['state'],
): WallCell => ({ text: name === letter ? text : name, state, colour });
