/** A tick says that all is well. So no table has one on an entry that is forged, or that another replica contradicts. */
import { shortCommand } from '#protocols/shared/contract/service/command-text.ts';
import { forgedCommand } from '#protocols/shared/contract/service/forged-command.ts';
import type { SceneCell, SceneTable } from '#runtime/hall/cluster-scene.ts';
import { formatLogEntry } from './step-picture.ts';

const forgedText = formatLogEntry(shortCommand(forgedCommand));
const isFinal = (cell: SceneCell | null): cell is SceneCell => cell?.state === 'done';

/** In a conflict without a forged entry, no side is the right one. */
function wrongCellsOf({ cells, isConflict }: SceneTable['rows'][number]): readonly SceneCell[] {
  const final = cells.filter(isFinal);
  const forged = final.filter(({ text }) => text === forgedText);
  return isConflict && forged.length === 0 ? final : forged;
}

/** A wrong cell still says that it is final: by the key, or by a note if other cells need the key's tick. */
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
