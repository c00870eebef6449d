/** For a wall: the logs among which a new primary chooses. */
import { eraColour } from '#ui/base/kit/colours.ts';
import {
  batchCell,
  wordCell,
  type WallCell,
  type WallTableOf,
} from '#ui/cluster/protocols/wall-table.ts';
import { comparisonOf, type OfferedLog } from './logs.ts';

export const wallTable: WallTableOf = ({ seats, knows, isAsked }) => {
  const comparison = comparisonOf(seats);
  if (!comparison || !(isAsked || comparison.stage === 'changing')) return null;
  const fact = (head: string, cellOf: (offered: OfferedLog) => WallCell | null) => ({
    head,
    cells: seats.map(({ id }) => {
      const offered = comparison.columns.find((column) => column.id === id);
      return offered ? cellOf(offered) : null;
    }),
  });
  const newest = Math.max(...comparison.columns.map(({ log }) => log?.lastNormal ?? 0));
  const labelOf = (view: number): WallCell => ({
    text: knows('view') ? `view ${view}` : view === newest ? 'newest' : 'older',
    state: 'done',
    colour: eraColour(view, 0),
  });
  const facts = [
    fact('Ends with', ({ log }) => {
      const last = log?.tail.at(-1);
      return last ? batchCell(last.batch, 'open') : null;
    }),
    fact('Length', ({ log }) => log && wordCell(`${log.op}`)),
    fact('Label', ({ log, absence }) => (log ? labelOf(log.lastNormal) : wordCell(absence))),
    fact('Chosen', ({ wins }) => (wins ? wordCell('this log', 'done') : null)),
  ];
  return { title: 'Whose log goes on?', facts, note: comparison.text };
};
