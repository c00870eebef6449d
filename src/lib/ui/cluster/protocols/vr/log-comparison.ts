/** The logs of VR side by side: as the newest primary compared them, or as they are now. */
import { batchText } from '#ui/cluster/model/batch-text.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import { type VrDetail, shownOpsMax } from '#protocols/vr/summary.ts';
import { highestCorroboratedNumber } from '#runtime/membership/corroboration.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { valueLabelsOf, type ValueLabel } from '#ui/cluster/model/value-labels.ts';

type Seat = Pick<SeatView, 'id' | 'name' | 'summary' | 'condition' | 'confirmationsNeeded'>;
type Log = VrDetail['compared'][number];

export interface CandidateLog {
  readonly id: string;
  readonly name: string;
  /** The next view in which this replica is the primary, counting the current one. */
  readonly turn: number;
  /** The replica's log. If it is `null`, `absence` gives the reason. */
  readonly log: Log | null;
  readonly absence: string;
  /** Whether the log has the highest last normal view, and then whether it is the longest. `null` if not compared. */
  readonly isNewest: boolean | null;
  readonly isLongest: boolean | null;
  readonly wins: boolean;
}

export interface LogComparison {
  readonly view: number;
  readonly stage: 'first view' | 'changing' | 'chosen';
  readonly columns: readonly CandidateLog[];
  readonly text: string;
}

const detailOf = ({ summary }: Seat) => summary?.detail as VrDetail | undefined;
const isUp = ({ condition }: Seat): boolean => condition === 'running' || condition === 'frozen';

/** Gives each operation in the logs a label, keyed by its `batchText`. Labels are short, so five logs fit on a phone. */
export function operationLabelsOf(
  columns: readonly CandidateLog[],
): ReadonlyMap<string, ValueLabel> {
  const entries = columns.flatMap(({ log }) => log?.tail ?? []).sort((a, b) => a.index - b.index);
  const batches = new Map(entries.map(({ batch }) => [batchText(batch), batch]));
  const values = valueLabelsOf([...batches.values()], { charactersMax: 5, empty: 'no-op' });
  return new Map([...batches.keys()].map((text, i) => [text, values[i] as ValueLabel]));
}

export function logComparisonOf(seats: readonly Seat[]): LogComparison | null {
  const summaries = seats.flatMap(({ summary }) => summary ?? []);
  const voters = summaries[0]?.configuration.voters ?? [];
  if (voters.length === 0) return null;
  const views = summaries.map(({ term }) => term);
  const view =
    highestCorroboratedNumber(seats, ({ summary }) => summary?.term) ?? Math.min(...views);
  const inTurn = voters.flatMap((id) => seats.find((seat) => seat.id === id) ?? []);
  const primary = inTurn.find(({ id }) => id === voters[view % voters.length]);
  const compared = (primary?.summary?.term === view && detailOf(primary)?.compared) || [];
  const [winner] = compared;
  const columns = inTurn.map((seat): CandidateLog => {
    const { id, name } = seat;
    const log = winner ? (compared.find(({ from }) => from === id) ?? null) : logOf(seat);
    const isNewest = winner && log ? log.lastNormal === winner.lastNormal : null;
    const ahead = voters.indexOf(id) - (view % voters.length);
    return {
      id,
      name,
      log,
      isNewest,
      turn: view + ((ahead + voters.length) % voters.length),
      absence: winner ? 'not used' : seat.summary?.isRecovering ? 'recovering' : 'no log',
      isLongest: isNewest ? log?.op === winner?.op : null,
      wins: winner?.from === id,
    };
  });
  const name = primary?.name ?? 'The next primary';
  if (winner) return { view, stage: 'chosen', columns, text: choiceText(name, columns) };
  const label =
    'The label of a log is the last view in which its replica took it over from a primary.';
  if (view === 0)
    return {
      view,
      stage: 'first view',
      columns,
      text: `The replicas are the primary in turn. ${label}`,
    };
  return {
    view,
    stage: 'changing',
    columns,
    text: `${name} needs the logs of a majority to start view ${view}. ${label}`,
  };
}

function logOf(seat: Seat): Log | null {
  const { id: from, summary } = seat;
  const detail = detailOf(seat);
  if (!summary || !detail || !isUp(seat) || summary.isRecovering) return null;
  const { lastIndex: op, commitIndex: commit, log } = summary;
  return { from, lastNormal: detail.lastNormal, op, commit, tail: log.slice(-shownOpsMax) };
}

function choiceText(primary: string, columns: readonly CandidateLog[]): string {
  const { name, log } = columns.find(({ wins }) => wins) ?? {};
  const namesOf = (is: (other: Log) => boolean): string[] =>
    columns.flatMap((one) => (one.log && is(one.log) ? one.name : []));
  const label = log?.lastNormal ?? 0;
  const op = log?.op ?? 0;
  const chose = `${primary} chose ${name === primary ? 'its own log' : `the log of ${name}`}`;
  const newer = namesOf(({ lastNormal }) => lastNormal > label);
  if (newer.length > 0)
    return `${chose}, although ${joinNames(newer)} had a newer label. That breaks the rule.`;
  const older = namesOf((other) => other.lastNormal < label && other.op > op);
  const why = `${chose}: no log had a newer label than view ${label}`;
  if (older.length === 0) return `${why}, and none with this label was longer.`;
  return `${why}. ${joinNames(older)} had more operations, but with an older label. The newest label wins, not the longest log.`;
}
