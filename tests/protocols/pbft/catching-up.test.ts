/** P12: a replica that was away catches up during 25 writes a second, with a state of 480,000 characters. */
import { expect, test } from 'vitest';
import { injectStep } from '../fixtures/simulation-driver.ts';
import { put, r } from '../fixtures/ids.ts';
import { liarThatRewrites, falseDigestsLiar, falseStateLiar } from './liars.ts';
import { PbftTestCluster, type PbftClusterOptions } from './test-cluster.ts';
import { isFullSize } from '../../setup/suite-size.ts';

const network = { delayMin: 20, delayMean: 0, lossPerMille: 0, repeatPerMille: 0, pathCapacity: 0 };

/** The last replica misses 150 writes and comes back during others. Returns its lag after one second and four. */
function comeBack(n: number, options: PbftClusterOptions = {}) {
  const cluster = new PbftTestCluster(n, { network, checkers: 'off', ...options });
  const away = n - 1;
  const lag = () => cluster.state(2).executed - cluster.state(away).executed;
  cluster.writeOn(75);
  cluster.cutOff(away);
  cluster.writeOn(150);
  cluster.mend();
  cluster.writeOn(25);
  const soon = lag();
  cluster.writeOn(75);
  return {
    soon,
    later: lag(),
    installed: cluster.noted(away, 'stateInstalled').length,
    world: cluster,
  };
}

if (isFullSize) {
  test.each([4, 7, 16])('%i replicas: it catches up within a second and fetches one state', (n) => {
    const { soon, later, installed } = comeBack(n);
    expect(soon).toBeLessThanOrEqual(1);
    expect(later).toBeLessThanOrEqual(1);
    expect(installed).toBe(1);
  });

  test('it catches up with all invariants checked', () => {
    const { later, installed } = comeBack(4, { checkers: 'on' });
    expect([later, installed]).toEqual([0, 1]);
  });
}

/** Repeatedly sends the proof of its stable checkpoint to every replica. */
const announcing = liarThatRewrites((send, { state }) => {
  const { checkpoints } = state.stable;
  if (send.message.type !== 'COMMIT' || checkpoints.length === 0) return [send];
  return [send, { ...send, message: { type: 'STABLE', checkpoints } }];
});

if (isFullSize) {
  test.each([
    ['gives false pieces', falseStateLiar],
    ['gives a false list', falseDigestsLiar],
    ['announces checkpoints', announcing],
  ])('it catches up if the first replica that it asks %s', (_, liar) => {
    const { later, installed } = comeBack(4, { liars: new Map([[r(0), liar]]) });
    expect(later).toBeLessThanOrEqual(1);
    expect(installed).toBe(1);
  });
}

/** Takes part in everything, but never helps others to catch up. */
const unhelpful = liarThatRewrites((send) =>
  ['DECIDED', 'STABLE', 'STATE', 'DATA'].includes(send.message.type) ? [] : [send],
);

if (isFullSize) {
  test('it catches up if the first f replicas that it asks do not answer', () => {
    const liars = new Map([0, 1].map((i) => [r(i), unhelpful]));
    const { later, installed } = comeBack(7, { liars });
    expect(later).toBeLessThanOrEqual(1);
    expect(installed).toBe(1);
  });
}

if (isFullSize) {
  test('it catches up if one message in a hundred is lost', () => {
    const { later } = comeBack(4, { network: { ...network, delayMean: 5, lossPerMille: 10 } });
    expect(later).toBeLessThanOrEqual(5);
  });
}

test.each([
  ['decisions', 200, 40, 400],
  ['a state, although an answer takes longer than a timeout', 100, 4_000, 300],
])('it catches up over a slow link with %s', (_, delay, characters, missed) => {
  const cluster = new PbftTestCluster(4, { checkers: 'off', pace: delay > 100 ? 'wifi' : 'fast' });
  const { simulation } = cluster;
  const writeOn = (count: number): void => {
    for (let i = 0; i < count; i++) {
      simulation.clients.ask(0, put(`k${i % 10}`, 'v'.repeat(characters)));
      cluster.run(25);
    }
  };
  cluster.cutOff(3);
  writeOn(missed);
  cluster.mend();
  const faults = { delay, jitter: 0, loss: 0, duplicate: 0, reorder: 0 };
  for (const machine of [0, 1, 2, 3]) {
    const peers = machine === 3 ? [0, 1, 2] : [3];
    injectStep(simulation, { type: 'link', machine, peers, cut: null, faults });
  }
  writeOn(200);
  // The decisions that are on their way to it.
  expect(cluster.state(2).executed - cluster.state(3).executed).toBeLessThanOrEqual(delay / 25 + 1);
});

if (isFullSize) {
  test('[K11] old states are kept only while a replica is away, and no more than two stretches', () => {
    const cluster = new PbftTestCluster(4, { network, checkers: 'off' });
    cluster.writeOn(100);
    expect(cluster.state(0).historySegments.map(({ decisions }) => decisions.size)).toEqual([0]);
    cluster.cutOff(3);
    cluster.writeOn(300);
    const { historySegments } = cluster.state(0);
    expect(historySegments.length).toBe(2);
    expect(historySegments.reduce((sum, { decisions }) => sum + decisions.size, 0)).toBeLessThan(
      150,
    );
  });
}
