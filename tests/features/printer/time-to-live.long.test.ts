/** T follows from the protocol, so that the crashes which it tolerates cost no page and no session. */
import { expect, test } from 'vitest';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { timingOf, roundTripMsMax, type PaceChoice } from '#protocols/shared/contract/timing.ts';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { ttlMsMax } from '#features/printer/program/lock-encoding.ts';
import { timeToLiveOf } from '#features/printer/program/time-to-live.ts';
import { runLoneHolder, type ToleratedFaults } from '#features/printer/simulation/lone-holder.ts';
import { describeTimeToLive } from '#features/printer/ui/view.ts';
import { whoHasThePrinterLesson } from '#features/workshop/lessons/content/practice/who-has-the-printer.ts';
import { whoIsHereLesson } from '#features/workshop/lessons/content/practice/who-is-here.ts';
import { harnessOf, logProtocols } from '../../protocols/fixtures/harnesses.ts';
import { roster } from '../../protocols/fixtures/ids.ts';
import { nonEmpty } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { PrinterFixture } from './printer-fixture.ts';

/** Each protocol with a log, without a switch and with each of its switches. */
const settings = logProtocols.flatMap((name) =>
  [[], ...protocolNamed(name).switches.map((one) => [one.name])].map((on) => [name, on] as const),
);

function ttlOf(name: ProtocolName, nodes: number, pace: PaceChoice, switches: string[] = []) {
  const cluster = { voters: roster(nodes), timing: timingOf(pace), switches };
  return timeToLiveOf(protocolNamed(name), cluster);
}

function subsetsOf(ids: readonly ReplicaId[], size: number): ReplicaId[][] {
  if (size === 0) return [[]];
  return ids.flatMap((id, i) => subsetsOf(ids.slice(i + 1), size - 1).map((rest) => [id, ...rest]));
}

test.each(settings.filter(([name]) => protocolNamed(name).outageDelayTicks))(
  'under %s %j, T allows for the timeouts of every choice of crashed replicas',
  (name, on) => {
    const protocol = protocolNamed(name);
    const switches = [...on];
    const timing = timingOf('wifi');
    for (let nodes = 4; nodes <= 11; nodes++) {
      const voters = roster(nodes);
      const waits = subsetsOf(voters, nodes - protocol.quorum(nodes, on)).map((down) => {
        const outage = {
          voters,
          failedVoters: new Set(down),
          leader: down[0] ?? null,
          timing,
          switches,
        };
        return protocol.outageDelayTicks?.(outage) ?? NaN;
      });
      expect(1.5 * Math.max(...waits)).toBeLessThan(ttlOf(name, nodes, 'wifi', switches).full);
    }
  },
);

test('the linear view change does not shorten T, because a false suspicion brings back the long timer', () => {
  expect(ttlOf('hotstuff', 7, 'wifi', ['linear-view-change'])).toEqual(
    ttlOf('hotstuff', 7, 'wifi'),
  );
});

test('the longest T fits into the text of a lock', () => {
  const slowest = { tripMs: roundTripMsMax };
  const all = settings.map(([name, on]) => ttlOf(name, limits.votersMax, slowest, [...on]).full);
  expect(Math.max(...all)).toBeLessThan(ttlMsMax);
});

test('the table of the README has the true figures', () => {
  const row = (name: ProtocolName, switches: string[] = []) =>
    [4, 7, 31].map((nodes) => ttlOf(name, nodes, 'wifi', switches).full / 1_000);
  expect([row('raft'), row('pbft'), row('hotstuff'), row('hotstuff', ['steady-leaders'])]).toEqual([
    [12, 12, 22],
    [12, 12, 47],
    [15, 24, 96],
    [24, 42, 186],
  ]);
});

test.each([whoHasThePrinterLesson, whoIsHereLesson])(
  'the 12 s that $id names are true for its largest cluster',
  ({ steps }) => {
    for (const cluster of nonEmpty(steps.flatMap((step) => step.cluster ?? []))) {
      const { protocol, seats, seatsMax = seats, profile = 'wifi' } = cluster;
      expect(ttlOf(protocol, seatsMax, profile)).toEqual({ short: 12_000, full: 12_000 });
    }
  },
);

test('a phone names both times if they differ', () => {
  expect(describeTimeToLive(ttlOf('raft', 3, 'wifi'))).toMatch(
    /a lock or a session ends after 12\ss/,
  );
  expect(describeTimeToLive(ttlOf('hotstuff', 7, 'wifi'))).toMatch(
    /a lock ends after 12\ss, or after 24\ss if the cluster is slow. A session ends after 24\ss/,
  );
});

function expectNoHarm(name: ProtocolName, faults: ToleratedFaults): void {
  const outcome = runLoneHolder(harnessOf(name), faults);
  expect(outcome).toMatchObject({ violation: null, pages: faults.people.length });
}

const quiet = { seed: 1, pace: 'wifi', switches: [], crashesAfter: 0, fillsStore: false } as const;

test.each([
  ['hotstuff', 4, [3]],
  ['hotstuff', 7, [3, 6]],
  ['hotstuff', 10, [3, 6, 9]],
  ['pbft', 13, [0, 1, 2, 3]],
] as const)(
  '[LKI7] %s with %i replicas loses nothing while %j are down',
  (name, nodes, crashed) => {
    const faults = { ...quiet, nodes, crashed, people: [0, 1, 2] };
    const { violation, pages, longestWaitTtls } = runLoneHolder(harnessOf(name), faults);
    expect([violation, pages]).toEqual([null, 3]);
    // The crashes have made commands wait, and T has allowed for it.
    expect(longestWaitTtls).toBeGreaterThan(0.25);
    expect(longestWaitTtls).toBeLessThan(0.75);
  },
);

if (isFullSize) {
  test('[LKI7] T allows for HoneyBadger’s coins at the pace Lecture', () => {
    const crashes = { crashed: [0], crashesAfter: 2_086 };
    const world = { seed: 3, nodes: 4, pace: 'lecture', switches: ['real-coins'] } as const;
    const faults = { ...quiet, ...world, ...crashes, people: [1, 0] };
    expectNoHarm('honeybadger', faults);
  });

  // Threshold cryptography and BLS only cost time here.
  const cheap = settings.filter(
    ([, [on]]) => on !== 'real-coins' && on !== 'aggregate-certificates',
  );
  test.each(cheap)(
    '[LKI7] holds under %s %j when leaders crash during a page',
    (name, switches) => {
      const down = 7 - protocolNamed(name).quorum(7, switches);
      for (const [pace, order] of [
        ['wifi', [0, 3, 6]],
        ['lecture', [0, 1, 2]],
      ] as const) {
        const crashes = { crashed: order.slice(0, down), crashesAfter: 2_000 };
        const faults = { ...quiet, ...crashes, nodes: 7, pace, switches, people: [5, 0] };
        expectNoHarm(name, faults);
      }
    },
  );
}

test('[LK15] in a healthy cluster, a sleeper blocks the lock only for the short time', () => {
  const world = { nodes: 7, switches: ['steady-leaders'] };
  const fixture = new PrinterFixture({ protocol: 'hotstuff', world });
  fixture.fallAsleep(0);
  fixture.print(1);
  expect(fixture.until(() => fixture.printClient(1).token === 2)).toBeLessThan(14_000);
  expect([fixture.ttl, fixture.violated]).toEqual([42_000, null]);
});

test('[LK15] in a slow cluster, people who print at once all get whole pages', () => {
  const fixture = new PrinterFixture({ protocol: 'hotstuff', world: { nodes: 10 } });
  for (const machine of [3, 6, 9]) fixture.inject({ type: 'crash', machine, write: 'lost' });
  const phases = () => [0, 1, 2].map((person) => fixture.printClient(person).phase);
  fixture.print(0, 1, 2);
  fixture.until(() => phases().every((phase) => phase === 'done' || phase === 'lost'));
  expect([phases(), fixture.violated]).toEqual([['done', 'done', 'done'], null]);
});

test('[LK16, LK18] a page and the sessions outlast a time without a quorum', () => {
  const fixture = new PrinterFixture();
  const { printClients, printServer } = fixture.printing;
  for (const printClient of printClients) printClient.perform({ type: 'openSession' });
  fixture.until(() => printServer.board.here.length === 3);
  fixture.fallAsleep(0);
  for (const machine of [1, 2]) fixture.inject({ type: 'crash', machine, write: 'lost' });
  fixture.pass(3 * fixture.ttl);
  fixture.printClient(0).perform({ type: 'wake' });
  fixture.pass(fixture.ttl);
  expect([fixture.printClient(0).phase, fixture.paper]).toEqual(['renewing', '0:1, 0:2, 0:3']);
  fixture.inject({ type: 'heal', core: [0, 1, 2] });
  fixture.pass(2 * fixture.ttl);
  expect(fixture.paper).toBe('0:1, 0:2, 0:3, 0:4, 0:5');
  const frees = fixture.simulation.clients.history.filter(
    ({ command }) =>
      command.op === 'cas' && command.key.startsWith('here/') && command.value?.startsWith('free'),
  );
  expect([frees, fixture.violated]).toEqual([[], null]);
});
