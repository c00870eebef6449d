/**
 * The types and helpers for a step's picture: cells and speech bubbles. Seats, faults, the leader and pending commands
 * are drawn automatically. tables.ts and charts.ts make the panels.
 */
import { seconds } from '#protocols/shared/contract/display/words.ts';
import type {
  SceneCell,
  SceneCellState,
  SceneFlow,
  ScenePanel,
  SceneTable,
} from '#runtime/hall/cluster-scene.ts';
import { memberMentionOf } from '../lesson-run.ts';
import type { ObservedCluster, ReportedReplica } from '../lesson.ts';
import type { StepFlow } from './flow.ts';

/**
 * A step's additions to the picture. Screens draw them while the step runs, and keep them at the result. So they must
 * be true at every moment, even in an unexpected run. Texts may name roles, such as `{L}`.
 */
export interface StepPicture {
  /** The tables and charts; at most two. */
  readonly panels?: readonly StepPanel[];
  /** The speech bubbles; at most two for each seat. */
  readonly facts?: readonly SeatFact[];
  readonly arrows?: readonly (readonly [from: ReportedReplica, to: ReportedReplica, SceneCell])[];
  /** The label under which each replica's term, view or ballot is shown. The lesson must have introduced this word. */
  readonly era?: string;
  /** Draws the seats in `far` a long way from the others. `sites`: the names of both places, the near one first. */
  readonly distance?: {
    readonly far: readonly ReportedReplica[];
    readonly sites: readonly [string, string];
    readonly label: string;
  };
  /** A label for a lie that breaks no protocol rule, such as `loaded coin`. It replaces the liar's mask icon. */
  readonly harmlessLie?: string;
  /** `false` hides convictions. Use it if the cluster lacks a rule, so that evidence would convict honest replicas. */
  readonly hasConvictions?: false;
  /**
   * `false` hides the ring at the result, and gives its space to the panels. While the step runs, the ring stays to
   * show messages, unless the cluster has an application.
   */
  readonly hasRing?: false;
  /** `false` hides the speech bubbles for pending commands. Use it if the step is not about them. */
  readonly hasWaits?: false;
}

/** A row of a table. The scene asks it for the cell of each seat, in the order of the ring. */
export interface SeatRow {
  readonly label: string;
  readonly cellOf: (one: ReportedReplica) => SceneCell | null;
  readonly isConflict?: boolean;
}

export interface StepTable extends Omit<SceneTable, 'rows'> {
  readonly rows: readonly SeatRow[];
}

export type StepPanel = StepTable | StepFlow | Exclude<ScenePanel, SceneTable | SceneFlow>;

/** A speech bubble at a seat. */
export interface SeatFact {
  readonly of: ReportedReplica;
  readonly cell: SceneCell;
}

export const textCell = (text: string, state: SceneCellState = 'plain'): SceneCell => ({
  text,
  state,
});

/** A cell that shows a value, in that value's colour. */
export const valueCell = (text: string, state: SceneCellState = 'plain'): SceneCell => ({
  text,
  state,
  isValue: true,
});

/** Highlights a cell that the result is about. The highlight appears only at the result. */
export const markedCell = (cell: SceneCell, isMarked = true): SceneCell =>
  isMarked ? { ...cell, isMarked } : cell;

/** Shortens a log entry for display: `put lunch=pizza` → `pizza`, and `put price=10` → `price = 10`. */
export const formatLogEntry = (entry: string): string =>
  entry.replace(/^put (lunch|x)=/, '').replace(/^put ([\w ]+)=/, '$1 = ');

/** Gives the speech bubble `cell` to each of `replicas` for which `holds` is true. */
export const seatFacts = (
  replicas: readonly ReportedReplica[],
  holds: (one: ReportedReplica) => unknown,
  cell: SceneCell,
): readonly SeatFact[] => replicas.filter(holds).map((of) => ({ of, cell }));

export interface AnswerFactOptions {
  /** The index of the command among the client's commands in this cluster; by default the last one. */
  readonly place?: number;
  /** Whether the answer is old or wrong. */
  readonly isWrong?: boolean;
  /** Adds how long the answer took. */
  readonly hasTime?: boolean;
}

/** A marked bubble with the answer that the client of `of` got, such as `reads 10`. Empty while the command waits. */
export function answerFact(
  of: ReportedReplica,
  options: AnswerFactOptions = {},
): readonly SeatFact[] {
  const { place = -1, isWrong = false, hasTime = false } = options;
  const answer = of.answers.at(place);
  const command = of.commands.at(place);
  if (!answer || !command || of.commands.length !== of.answers.length) return [];
  const key = /^get (\w+)/.exec(command)?.[1];
  const text = key
    ? `reads ${answer.value ?? `no ${key}`}`
    : `told: ${formatLogEntry(command)} is saved`;
  const cell = markedCell(textCell(text, isWrong ? 'fault' : 'done'));
  return [{ of, cell: hasTime ? { ...cell, note: `after ${seconds(answer.ms)}` } : cell }];
}

/** The latency of a client's last write of `value`, in ms; `undefined` until the answer arrives. */
export const writeMsOf = ({ commands, answers }: ReportedReplica, value: string) =>
  answers[commands.findLastIndex((command) => command.endsWith(`=${value}`))]?.ms;

/** Arrows to L from each replica that has acknowledged the write of `value`. Empty unless that is L's newest entry. */
export function confirmationArrows(
  { L, all }: ObservedCluster,
  value: string,
): NonNullable<StepPicture['arrows']> {
  const names = L.log.at(-1)?.endsWith(`=${value}`) ? L.confirmedBy.map(memberMentionOf) : [];
  return all
    .filter((one) => one !== L && names.includes(one.name))
    .map((one) => [one, L, textCell('OK', 'done')]);
}
