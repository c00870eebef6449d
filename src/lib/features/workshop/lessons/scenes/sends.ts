/** Shows how often a client has sent one request. The client reports this count together with the answer. */
import type { SceneTally } from '#runtime/hall/cluster-scene.ts';
import type { ReportedReplica } from '../lesson.ts';
import { formatLogEntry, textCell, valueCell } from './step-picture.ts';

/** The most cells that fit on one line of a tally. */
const cellsMax = 5;

export const formatSends = (sends: number): string =>
  ['once', 'twice'][sends - 1] ?? `${sends} times`;

/** A row with one cell for each time that a replica's client has sent its last command. */
export function sendsRow({ name, commands, answer }: ReportedReplica): SceneTally['rows'][number] {
  const value = formatLogEntry(commands.at(-1) ?? '');
  const label = `Sent by ${name}`;
  if (!answer) return { label, cells: [textCell(`${value} waits`, 'waits')] };
  const cells = Array.from({ length: Math.min(cellsMax, answer.sends) }, (_, i) =>
    i === cellsMax - 1 && answer.sends > cellsMax
      ? textCell(`+${answer.sends - i}`, 'sent')
      : valueCell(value, 'sent'),
  );
  return { label: `${label}: ${answer.sends}×`, cells };
}
