/** The form and the size of the banks' panel, in em. */
import type { SceneBanks } from '#features/banks/panel-schema.ts';
import type { PanelContext } from '#ui/cluster/scene/panels/panel-sizes.ts';
import { cellSizeOf, largest, sum } from '#ui/cluster/scene/sizes.ts';
import type { Size } from '#ui/cluster/stage/ring/geometry.ts';

/** On a phone, one bank stands above the other. With a count below them, that would be too high to gain anything. */
export const areBanksStacked = ({ count }: SceneBanks, { room }: PanelContext): boolean =>
  room === 'phone' && !count;

/** There is always room for a payment, so that the picture keeps its size when one begins. */
export function banksSizeOf(panel: SceneBanks, context: PanelContext): Size {
  const heights = panel.banks.map(
    ({ records }) => 11.3 + sum(records.map((cell) => cellSizeOf(cell).height + 0.3)),
  );
  if (areBanksStacked(panel, context)) return { width: 17, height: sum(heights) };
  return { width: 30, height: largest(heights) + (panel.count ? 4.6 : 0) };
}
