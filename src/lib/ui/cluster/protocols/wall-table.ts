/** What a protocol shows on a wall: a few facts about each seat, in whole words. `ui/cluster/wall` draws them. */
import type { BatchSummary } from '#protocols/shared/contract/summary.ts';
import { batchText, putValueOf } from '#ui/cluster/model/batch-text.ts';
import type { People } from '#ui/cluster/model/people-context.ts';
import type { SeatView } from '#ui/cluster/model/seat.ts';
import { colourOf, type ShownValue } from '#ui/cluster/model/values.ts';

export interface WallCell {
  /** One or two words. */
  readonly text: string;
  /** `open`: not final yet. `done`: final. `fault`: a lie or a loss. */
  readonly state: 'plain' | 'open' | 'done' | 'fault';
  /** If the text is a value: its colour. */
  readonly colour?: string;
}

export interface WallFact {
  readonly head: string;
  /** By seat; `null`: there is nothing to say. */
  readonly cells: readonly (WallCell | null)[];
}

export interface HeardText {
  readonly name: string;
  readonly text: string;
}

export interface WallTable {
  readonly title: string;
  /** Oldest first. If they do not fit, the oldest are left out. */
  readonly facts: readonly WallFact[];
  /** Sentences below the table. They are left out first. */
  readonly note: string;
  /** What liars have told honest seats, if neither evidence nor logs would show it. */
  readonly told?: readonly { readonly liar: SeatView; readonly heard: readonly HeardText[] }[];
}

export interface WallFacts {
  readonly seats: readonly SeatView[];
  readonly people: People;
  /** The names of the epoch's switches that are on. */
  readonly switches: readonly string[];
  /** Whether the audience knows a word such as `ballot`. If not, the table shows no such number. */
  readonly knows: (word: string) => boolean;
  /** Whether a lesson's step focuses on this table. */
  readonly isAsked: boolean;
}

/** `null`: there is nothing to see now, and the wall shows the logs. */
export type WallTableOf = (facts: WallFacts) => WallTable | null;

/** Sentences for the top of the wall, in the place of those about lies and forks; empty if there is nothing to say. */
export type WallWarningOf = (seats: readonly SeatView[]) => string;

/** What the file `wall.ts` of a protocol exports. */
export interface WallPart {
  readonly wallTable: WallTableOf;
  readonly wallWarning?: WallWarningOf;
}

export const wordCell = (text: string, state: WallCell['state'] = 'plain'): WallCell => ({
  text,
  state,
});

/** `soup` for `put lunch = soup`; `nothing new` without a command. */
export const batchWord = (batch: BatchSummary): string =>
  putValueOf(batch) ?? (batch.command ? batchText(batch) : 'nothing new');

export const batchCell = (batch: BatchSummary, state: WallCell['state']): WallCell => ({
  text: batchWord(batch),
  state,
  colour: colourOf(batch.command?.op === 'put' ? putValueOf({ command: batch.command }) : null),
});

/** A wall has no key for letters, so it spells the value. */
export const valueCell = (
  { name, letter, text, colour }: ShownValue,
  state: WallCell['state'],
): WallCell => ({ text: name === letter ? text : name, state, colour });
