/** Rows of a tally that compare a number of replicas with a majority, and that show the state of a write. */
import { majority } from '#protocols/shared/contract/quorum.ts';
import type { SceneTally } from '#runtime/hall/cluster-scene.ts';
import type { ReportedReplica } from '../lesson.ts';
import { quorumRow } from './charts.ts';
import { formatLogEntry, markedCell, textCell, valueCell } from './step-picture.ts';

type TallyRow = SceneTally['rows'][number];

/**
 * A row of all `voters`, first those for which `counts` is true, with a bracket that marks a majority.
 * @param seats the number of voters, including any whose report is left out
 */
export function majorityRow(
  label: string,
  voters: readonly ReportedReplica[],
  counts: (one: ReportedReplica) => boolean,
  seats: number,
): TallyRow {
  const counted = voters.filter(counts);
  const others = voters.filter((one) => !counts(one));
  const row = quorumRow(counted, majority(seats), seats);
  const cells = row.cells.map((cell, i) => {
    const other = others[i - counted.length];
    return other ? textCell(other.name, 'missing') : cell;
  });
  return { ...row, label, cells };
}

/** A row with the writes of a replica's client, each shown as waiting or committed. */
export function writesRow({ name, commands, answers }: ReportedReplica): TallyRow {
  const cells = commands.map((command, i) =>
    markedCell({
      ...valueCell(formatLogEntry(command), answers[i] ? 'done' : 'waits'),
      note: answers[i] ? 'committed' : 'waits',
    }),
  );
  return { label: `Write of ${name}`, cells: cells.length > 0 ? cells : [textCell('', 'missing')] };
}
