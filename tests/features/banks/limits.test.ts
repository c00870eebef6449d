/** Nobody loads two banks who does not play them. */
import { expect, test } from 'vitest';
import { reachedFrom } from '../../setup/reached.ts';

const partsOf = (entry: string): string[] =>
  reachedFrom(entry, 'at once').filter((path) => /\/(bank|banks|banking)[/.]/.test(path));

test('a room loads only the schemas of two banks, and what loads the rest', () => {
  expect(partsOf('src/lib/app/shell/member-page.ts').sort()).toEqual([
    'src/lib/features/banks/activity.ts',
    'src/lib/features/banks/device/messages.ts',
    'src/lib/features/banks/ui/BanksButton.svelte',
    'src/lib/features/banks/ui/activity.ts',
  ]);
});
