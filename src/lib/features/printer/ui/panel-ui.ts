/** How a scene draws, sizes and describes the printer's paper. */
import type { ScenePrintout } from '#features/printer/panel-schema.ts';
import type { FeaturePanelUi } from '#ui/cluster/scene/panels/feature-panels.ts';
import type { FittedSize } from '#ui/cluster/scene/sizes.ts';
import type { Size } from '#ui/cluster/stage/ring/geometry.ts';
import { describePrintedPages, layoutPaper } from './printed-pages.ts';
import PrintedPages from './PrintedPages.svelte';

/** The panel's size: all columns side by side, or wrapped into two rows on a phone. */
function paperSizeOf(paper: ScenePrintout): FittedSize {
  const { sheets, refused, columnWidth, rows } = layoutPaper(paper);
  const columns = Math.max(1, sheets.length + Number(refused.length > 0));
  const sizeWith = (across: number): Size => ({
    width: across * (columnWidth + 0.5),
    height: Math.ceil(columns / across) * (1.5 * (rows + 1) + 1.1),
  });
  return { ...sizeWith(columns), wrapped: sizeWith(Math.ceil(columns / 2)) };
}

export const paperPanelUi: FeaturePanelUi<ScenePrintout> = {
  Drawing: PrintedPages,
  sizeOf: paperSizeOf,
  describe: describePrintedPages,
};
