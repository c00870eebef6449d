/** For a wall: the logs among which a new primary chooses. */
import { eraColour } from '#ui/base/kit/graphics/colours.ts';
import {
  wallBatchCell,
  wallTextCell,
  type WallCell,
  type WallTableBuilder,
} from '#ui/cluster/protocols/wall-table.ts';
import { logComparisonOf, type CandidateLog } from './log-comparison.ts';

export const buildWallTable: WallTableBuilder = ({ seats }) => {
  const comparison = logComparisonOf(seats);
  if (comparison?.stage !== 'changing') return null;
  const fact = (head: string, cellOf: (offered: CandidateLog) => WallCell | null) => ({
    head,
    cells: seats.map(({ id }) => {
      const offered = comparison.columns.find((column) => column.id === id);
      return offered ? cellOf(offered) : null;
    }),
  });
  const labelOf = (view: number): WallCell => ({
    text: `view ${view}`,
    state: 'done',
    colour: eraColour(view, 0),
  });
  const facts = [
    fact('Ends with', ({ log }) => {
      const last = log?.tail.at(-1);
      return last ? wallBatchCell(last.batch, 'open') : null;
    }),
    fact('Length', ({ log }) => log && wallTextCell(`${log.op}`)),
    fact('Label', ({ log, absence }) => (log ? labelOf(log.lastNormal) : wallTextCell(absence))),
    fact('Chosen', ({ wins }) => (wins ? wallTextCell('this log', 'done') : null)),
  ];
  return { title: 'Whose log goes on?', facts, note: comparison.text };
};
