import { expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { clientId } from '#protocols/shared/contract/ids.ts';
import { ChangeFeed, KeyWatch } from '#protocols/shared/programs/watch.ts';
import { r } from '../../fixtures/ids.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { PrinterFixture } from '../../../features/printer/printer-fixture.ts';
import { testService } from '../../fixtures/service.ts';
import { encodeFreeLock } from '#features/printer/program/lock-encoding.ts';

const put = (key: string, value: string): Command => ({ op: 'put', key, value });
const apply = (index: number) => ({ type: 'apply', index });

/** A service whose steps a test plays, and the events of a watch of `w` in words. */
function watched() {
  const service = testService();
  const watch = new KeyWatch();
  const told: string[] = [];
  const execute = (index: number, command: Command, seq = index): void =>
    void service.execute(
      { client: clientId(r(0), '00000001'), seq, ackedBelow: 0, command },
      index,
    );
  const feed = (committed = 0) =>
    new ChangeFeed(service, { prefixes: ['w'], committed }, (changes) => {
      for (const event of watch.applyUpdate(changes)) {
        const what = event.type === 'gap' ? `gap ${event.values}` : `${event.key}=${event.value}`;
        told.push(`${event.index} ${what}`);
      }
    });
  return { service, watch, told, execute, feed };
}

test('[WT2] a repeated request, a mismatch, an equal value and another key are no events', () => {
  const { told, execute, feed, watch } = watched();
  const fed = feed();
  execute(1, { op: 'append', key: 'w', value: 'a' });
  execute(2, { op: 'append', key: 'w', value: 'a' }, 1);
  execute(3, { op: 'cas', key: 'w', expected: 'x', value: 'y' });
  execute(4, put('w', 'a'));
  execute(5, put('other', 'a'));
  execute(6, { op: 'delete', key: 'w' });
  fed.afterStep([1, 2, 3, 4, 5, 6, 7].map(apply));
  expect([watch.index, told]).toEqual([7, ['0 gap ', '1 w=a', '6 w=null']]);
});

test('[WT2] a tentative change is told only if it commits', () => {
  const { service, told, execute, feed } = watched();
  const fed = feed();
  const checkpoint = service.checkpoint();
  execute(1, put('w', 'first'));
  execute(2, put('w', 'undone'));
  fed.afterStep([apply(1)]);
  service.restoreCheckpoint(checkpoint);
  execute(1, put('w', 'first'));
  execute(2, put('w', 'second'), 3);
  fed.afterStep([{ type: 'restore', index: 1 }]);
  expect(told).toEqual(['0 gap ', '1 w=first']);
  fed.afterStep([apply(2)]);
  expect(told).toEqual(['0 gap ', '1 w=first', '2 w=second']);
});

test('[WT2] a watch that begins during a tentative batch waits for its commit', () => {
  const { told, execute, feed } = watched();
  execute(1, put('w', 'a'));
  execute(2, put('w', 'b'));
  const fed = feed(1);
  expect(told).toEqual([]);
  fed.afterStep([apply(2)]);
  expect(told).toEqual(['2 gap w,b']);
});

const catchingUp = [
  ['raft', 'a snapshot', 4, ['gap', 'gap']],
  ['raft', 'the log', 0, ['gap']],
  ['pbft', 'a snapshot', 4, ['gap', 'gap']],
] as const;

test.each(bySuiteSize({ quick: catchingUp.slice(0, 1), full: [...catchingUp] }))(
  '[WT3, WT4] under %s, a crashed watcher catches up from %s',
  (protocol, _, every, gaps) => {
    const fixture = new PrinterFixture({
      protocol,
      world: { nodes: 4, snapshots: { every, kept: 0 } },
    });
    const watcher = (fixture.simulation.leader() + 1) % 4;
    const other = (watcher + 1) % 4;
    const hasToken = (token: number) => () =>
      fixture.printClient(watcher).lockView.watch.values.get('printer') === encodeFreeLock(token);
    fixture.print(watcher);
    fixture.until(hasToken(1));
    fixture.inject({ type: 'crash', machine: watcher, write: 'lost' });
    fixture.print(other);
    fixture.until(() => fixture.printClient(other).phase === 'done');
    // PBFT keeps up to 2 MB of old decisions for a replica that is behind.
    for (let i = 0; i < (protocol === 'pbft' ? 30 : 0); i++) {
      const long = put('other', 'x'.repeat(16_000));
      fixture.simulation.clients.ask(other, ...Array<Command>(8).fill(long));
      fixture.pass(50);
    }
    fixture.inject({ type: 'restart', machine: watcher });
    fixture.print(watcher);
    fixture.until(hasToken(3));
    const recentEvents = fixture.printClient(watcher).view.watch?.recentEvents ?? [];
    expect(recentEvents.flatMap(({ type }) => (type === 'gap' ? type : []))).toEqual(gaps);
    expect(fixture.violated).toBeNull();
  },
);
