/** The form and the size of the banks' panel, in em. */
import type { SceneBanks } from '#features/banks/panel-schema.ts';
import type { PanelContext } from '#ui/cluster/scene/panels/panel-sizes.ts';
import { cellSizeOf, largest, sum } from '#ui/cluster/scene/sizes.ts';
import type { Size } from '#ui/cluster/stage/ring/geometry.ts';

/**
 * `beside`: the banks stand side by side. `stacked`: one stands above the other, for a phone. `lines`: each account also
 * has only one line, so that half of a wall has large type. A count needs its reads below the accounts, side by side.
 */
export const banksFormOf = ({ count }: SceneBanks, { room }: PanelContext) =>
  count ? 'beside' : ({ wide: 'beside', phone: 'stacked', half: 'lines' } as const)[room];

/** There is always room for a payment, so that the picture keeps its size when one begins. */
export function banksSizeOf(panel: SceneBanks, context: PanelContext): Size {
  const heightsFrom = (bankHeight: number) =>
    panel.banks.map(
      ({ records }) => bankHeight + sum(records.map((cell) => cellSizeOf(cell).height + 0.3)),
    );
  switch (banksFormOf(panel, context)) {
    case 'beside':
      return { width: 30, height: largest(heightsFrom(11.3)) + (panel.count ? 4.6 : 0) };
    case 'stacked':
      return { width: 17, height: sum(heightsFrom(11.3)) };
    case 'lines':
      return { width: 19, height: sum(heightsFrom(6.2)) };
  }
}
