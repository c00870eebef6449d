/** Nobody loads two banks who does not play them. */
import { expect, test } from 'vitest';
import { reachedFrom } from '../setup/reached.ts';

const partsOf = (entry: string): string[] =>
  reachedFrom(entry, 'at once').filter((path) => /\/(bank|banks|banking)[/.]/.test(path));

test('a room loads only the schemas of two banks, and what loads the rest', () => {
  expect(partsOf('src/lib/ui/app/member-page.ts').sort()).toEqual([
    'src/lib/banking/messages.ts',
    'src/lib/ui/banks/BanksButton.svelte',
    'src/lib/ui/banks/BanksScreen.svelte',
    'src/lib/ui/banks/slot.svelte.ts',
  ]);
});
