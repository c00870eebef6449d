/** How a scene draws, sizes and describes two banks. */
import type { SceneBanks } from '#features/banks/panel-schema.ts';
import type { FeaturePanelUi } from '#ui/cluster/scene/panels/feature-panels.ts';
import { joinParts, sceneCellText } from '#ui/cluster/scene/scene-text.ts';
import BanksPanel from './BanksPanel.svelte';
import { banksSizeOf } from './panel-layout.ts';

function describeBanks({ banks, count }: SceneBanks): readonly string[] {
  const sentences = banks.map(({ name, note, accounts, records }) => {
    const parts = accounts.map(({ name, balance, isHeld, freedBy, transfer, read }) =>
      joinParts([
        `${name} has ${balance ?? 'an unknown balance'}`,
        isHeld && 'blocked',
        freedBy && `freed by ${freedBy}`,
        transfer && joinParts([transfer.text, transfer.note], ': '),
        read !== null && `read as ${read}`,
      ]),
    );
    return `${name} (${note}): ${[...parts, ...records.map(({ text }) => text)].join('; ')}.`;
  });
  return count ? [...sentences, `${count.label}: ${sceneCellText(count.sum)}.`] : sentences;
}

export const banksPanelUi: FeaturePanelUi<SceneBanks> = {
  Drawing: BanksPanel,
  sizeOf: banksSizeOf,
  describe: describeBanks,
};
