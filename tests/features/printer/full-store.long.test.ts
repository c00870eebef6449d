/** The lock and the sessions in a store that takes no further byte from a person. */
import { expect, test } from 'vitest';
import {
  encodeFreeLock,
  encodeHeldLock,
  lockHolderIdOf,
  lockTokenMax,
  printerLockKey,
  ttlMsMax,
} from '#features/printer/program/lock-encoding.ts';
import { fillStore, runLoneHolder } from '#features/printer/simulation/lone-holder.ts';
import { describeLackOfRoom } from '#features/printer/ui/view.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { present } from '../../setup/present.ts';
import { PrinterFixture } from './printer-fixture.ts';

test('[LK17] the shortest and the longest text have one length', () => {
  const holder = lockHolderIdOf(r(0), 1 - Number.EPSILON);
  const longest = encodeHeldLock({
    holder,
    token: lockTokenMax,
    beat: lockTokenMax,
    ttl: ttlMsMax,
  });
  expect(longest).toHaveLength(encodeFreeLock(0).length);
});

test('[LKI8] people who have filled the store print, also the first page, and keep their sessions', () => {
  const outcome = runLoneHolder(harnessOf('raft'), {
    seed: 1,
    nodes: 3,
    pace: 'wifi',
    switches: [],
    crashed: [],
    crashesAfter: 0,
    people: [0, 1],
    fillsStore: true,
  });
  expect(outcome).toMatchObject({ violation: null, pages: 2 });
});

test.each([
  ['openSession', 'your session'],
  ['print', 'the lock'],
] as const)(
  '[LK17] without room for its key, %s says so, and goes on once there is room',
  (type, key) => {
    const fixture = new PrinterFixture();
    const { simulation } = fixture;
    const sentence = (): string => describeLackOfRoom(fixture.printClient(1).view);
    const remove = (name: string): void =>
      fixture.inject({ type: 'request', client: 1, command: { op: 'delete', key: name } });
    remove(printerLockKey);
    fixture.pass(500);
    fillStore(simulation, 1);
    fixture.printClient(1).perform({ type });
    fixture.pass(5_000);
    expect(sentence()).toContain(`The store has no room for ${key}.`);
    const [junk] = simulation.clients.history.flatMap(({ command }) =>
      command.op === 'put' ? command.key : [],
    );
    remove(present(junk));
    fixture.pass(10_000);
    expect(sentence()).toBe('');
    expect(fixture.printing.printServer.board).toMatchObject(
      type === 'print' ? { paper: { pages: 1 } } : { here: [r(1)] },
    );
  },
);
