/** The store that is rebuilt from a recording's lines is the one that its replica had. */
import { expect, test } from 'vitest';
import { more } from '#more-protocols';
import { protocolNames, protocols } from '#protocols/registry.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { RecordedStore } from '#runtime/replay/recorded-store.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { recordedStepsOf, recordIncarnations } from '../../protocols/fixtures/recordings.ts';
import { nonEmpty } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const released = protocolNames.filter((name) => !(name in more) && !protocols[name].instances);

test.each(sampleProtocols(released))(
  'in %s, also after snapshots, restarts and repeated requests',
  (name) => {
    const harness = harnessOf(name);
    const seeds = Array.from({ length: bySuiteSize({ quick: 1, full: 2 }) }, (_, i) => i + 1);
    let writes = 0;
    for (const incarnation of nonEmpty(
      seeds.flatMap((seed) => recordIncarnations(harness, seed)),
    )) {
      const [context, snapshots] = incarnation.createArgs;
      const service = new Service(incarnation.rights);
      const core = harness.create({ ...context, service }, snapshots);
      const store = new RecordedStore(null);
      for (const { event, effects } of nonEmpty(recordedStepsOf(incarnation))) {
        core.step(event);
        store.add(event, effects, null);
        if (!effects.some(({ type }) => ['apply', 'take', 'restore'].includes(type))) continue;
        expect(store.service.store.entries()).toEqual(service.store.entries());
        writes++;
      }
      expect(store.isComplete).toBe(true);
    }
    expect(writes).toBeGreaterThan(10);
  },
);

test('after commands that were not recorded, it has only the values that are certain', () => {
  const store = new RecordedStore({ store: [['old', '1']], shares: [], holders: [] });
  const apply = (index: number, command: StoreCommand): void => {
    const effect: Effect<never, never> = {
      type: 'apply',
      index,
      command,
      result: { ok: true, value: null },
    };
    store.add({ type: 'wake', elapsedTicks: 0 }, [effect], null);
  };
  apply(1, { op: 'append', key: 'old', value: '2' });
  expect(store.service.store.entries()).toEqual([['old', '12']]);
  apply(3, { op: 'append', key: 'old', value: '4' });
  apply(4, { op: 'put', key: 'new', value: 'a' });
  apply(5, { op: 'append', key: 'new', value: 'b' });
  expect(store.service.store.entries()).toEqual([['new', 'ab']]);
  expect(store.isComplete).toBe(false);
});
