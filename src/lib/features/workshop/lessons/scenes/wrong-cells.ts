/** Marks committed entries that are forged or contradicted as wrong, since their check mark would suggest all is well. */
import { shortCommand } from '#protocols/shared/contract/service/command-text.ts';
import { forgedCommand } from '#protocols/shared/contract/service/forged-command.ts';
import type { SceneCell, SceneTable } from '#runtime/hall/cluster-scene.ts';
import { formatLogEntry } from './step-picture.ts';

const forgedText = formatLogEntry(shortCommand(forgedCommand));
const isFinal = (cell: SceneCell | null): cell is SceneCell => cell?.state === 'done';

/** The committed cells that are wrong: the forged ones, or all of them in a conflict without a forged entry. */
function wrongCellsOf({ cells, isConflict }: SceneTable['rows'][number]): readonly SceneCell[] {
  const final = cells.filter(isFinal);
  const forged = final.filter(({ text }) => text === forgedText);
  return isConflict && forged.length === 0 ? final : forged;
}

/**
 * Marks the wrong cells of a table. They must still read as committed: the legend says so, or a note on each cell if
 * the table also has correct committed cells.
 */
export function withWrongCells(table: SceneTable): SceneTable {
  const wrong = table.rows.flatMap(wrongCellsOf);
  if (wrong.length === 0) return table;
  const hasTicks = table.rows.flatMap(({ cells }) => cells.filter(isFinal)).length > wrong.length;
  const note = hasTicks ? table.key.find(isFinal)?.text : undefined;
  const asWrong = (cell: SceneCell): SceneCell => ({
    ...(note && { note }),
    ...cell,
    isWrong: true,
  });
  return {
    ...table,
    key: table.key.map((cell) => (!hasTicks && isFinal(cell) ? asWrong(cell) : cell)),
    rows: table.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell) => (cell && wrong.includes(cell) ? asWrong(cell) : cell)),
    })),
  };
}
