/** The form and the size of the banks' panel, in em. */
import type { SceneBanks } from '#features/banks/panel-schema.ts';
import type { PanelContext } from '#ui/cluster/scene/panels/panel-sizes.ts';
import { cellSizeOf, largest, sum } from '#ui/cluster/scene/sizes.ts';
import type { Size } from '#ui/cluster/stage/ring/geometry.ts';

/**
 * Chooses the layout of the two banks:
 * - `beside`: side by side. A panel with a count needs this, to show the values read below the accounts.
 * - `stacked`: one above the other, for a phone.
 * - `lines`: stacked with one line per account, so that the text stays large on half of a wall.
 */
export const banksFormOf = ({ count }: SceneBanks, { room }: PanelContext) =>
  count ? 'beside' : ({ wide: 'beside', phone: 'stacked', half: 'lines' } as const)[room];

/** The panel's size in em. It reserves space for a payment, so the layout does not shift when one starts. */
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
