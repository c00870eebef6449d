/** Nobody loads the programs or the simulator of two banks who does not play them. */
import { expect, test } from 'vitest';
import { importsReachableFrom } from '../setup/reachable-imports.ts';

test('a room loads only the schemas of two banks, and what draws their panel', () => {
  const loaded = importsReachableFrom('src/lib/app/room/member-bundle.ts', 'at once');
  expect(loaded.filter((path) => path.includes('/features/banks/')).sort()).toEqual([
    'src/lib/features/banks/activity.ts',
    'src/lib/features/banks/device/bank-client-report.ts',
    'src/lib/features/banks/device/messages.ts',
    'src/lib/features/banks/panel-schema.ts',
    'src/lib/features/banks/program/account-encoding.ts',
    'src/lib/features/banks/ui/BanksPanel.svelte',
    'src/lib/features/banks/ui/glossary.ts',
    'src/lib/features/banks/ui/panel-layout.ts',
    'src/lib/features/banks/ui/panel-ui.ts',
  ]);
});
