/** The forecast of a crash says how long commands will wait. The simulator shows whether they do. */
import { describe, expect, test } from 'vitest';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { outageWaitMs } from '#ui/panels/controls/fault-forecast.ts';
import { injectStep, runUntil } from '../../../protocols/fixtures/simulation-driver.ts';
import { harnessOf } from '../../../protocols/fixtures/harnesses.ts';
import { put, r, roster } from '../../../protocols/fixtures/ids.ts';

const nodes = 7;
const inTurn = protocolNames.filter((name) => protocolNamed(name).outageDelayTicks);

/** Crashes the seats `gone`, and returns the forecast of the last crash and the longest wait of the next commands. */
function crash(protocol: ProtocolName, gone: readonly number[], switches: string[] = []) {
  const world = { ...quietWorld, nodes, clients: nodes, pace: 'wifi', switches } as const;
  const simulation = new Simulation({ harness: harnessOf(protocol), world, checkers: 'off' });
  const { queue, clients } = simulation;
  simulation.start();
  runUntil(simulation, 100);
  const last = gone.at(-1) as number;
  const outage = {
    self: r(last),
    summary: simulation.summary(last),
    voters: roster(nodes),
    present: roster(nodes).filter((_, i) => i === last || !gone.includes(i)),
  };
  const forecast = outageWaitMs(outage, { protocol, profile: 'wifi', switches });
  for (const machine of gone) injectStep(simulation, { type: 'crash', machine, write: 'lost' });
  const waits = Array.from({ length: nodes }, () => {
    const askedAt = queue.now;
    clients.ask(nodes - 1, put('x', String(askedAt)));
    while (clients.unanswered() > 0 && queue.now < askedAt + 60_000) {
      runUntil(simulation, queue.now + 50);
    }
    return queue.now - askedAt;
  });
  return { forecast, longest: Math.max(...waits) };
}

/** The time of the messages, which a forecast leaves out. */
const slack = profiles.wifi.heartbeatTicks;

function expectAbout({ forecast, longest }: ReturnType<typeof crash>): void {
  expect(longest).toBeLessThanOrEqual(forecast + slack);
  // The forecast is for the worst view and the longest timeouts, which are twice the shortest.
  expect(longest).toBeGreaterThanOrEqual(forecast / 3);
}

test('the protocols whose replicas lead in turn say how long they wait', () => {
  expect(inTurn).toEqual(expect.arrayContaining(['vr', 'pbft', 'tendermint', 'hotstuff']));
});

describe.each(inTurn)('the forecast of %s holds', (name) => {
  test.each([
    ['the first leader', [0]],
    ['the first leader, after its neighbour', [1, 0]],
    ['a later leader', [3]],
    ['two leaders that are not neighbours', [3, 0]],
  ])('for the crash of %s', (_, gone) => expectAbout(crash(name, gone)));
});

test('the forecast of HotStuff holds with steady leaders, and is an upper bound with reputation', () => {
  expectAbout(crash('hotstuff', [0], ['steady-leaders']));
  const { forecast, longest } = crash('hotstuff', [1], ['reputation']);
  expect(longest).toBeLessThanOrEqual(forecast + slack);
});

test.each(['hotstuff', 'basichotstuff'] as const)(
  'with the linear view change, the forecast of %s is shorter, and still an upper bound',
  (name) => {
    for (const gone of [[0], [1, 0], [3, 0]]) {
      const { forecast, longest } = crash(name, gone, ['linear-view-change']);
      expect(longest).toBeLessThanOrEqual(forecast + slack);
      expect(forecast).toBeLessThan(crash(name, gone).forecast);
      const inRoom = crash(name, gone, ['linear-view-change', 'skip-failed-leaders']);
      expect(inRoom.longest).toBeLessThanOrEqual(inRoom.forecast + slack);
    }
  },
);

test('where leaders are elected, only the crash of the leader makes commands wait', () => {
  const outage = { self: r(0), summary: null, voters: roster(3), present: roster(3) };
  const genesis = { protocol: 'raft', profile: 'wifi', switches: [] as string[] } as const;
  const leading = { role: 'leader' } as ReplicaSummary;
  expect(outageWaitMs(outage, genesis)).toBe(0);
  expect(outageWaitMs({ ...outage, summary: leading }, genesis)).toBe(3_000);
});
