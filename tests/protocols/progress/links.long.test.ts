/** Cut and slow links cost time, but leave nobody without service. */
import { describe, expect, test } from 'vitest';
import { quietWorld, type ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { type ProtocolName, seatsForOneFault } from '#protocols/registry.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { logProtocols } from '../fixtures/harnesses.ts';
import { sampleProtocols } from '../fixtures/protocol-rows.ts';
import { crashFaultProtocols, ProgressCluster, range } from './cluster.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

/** Two seats, counted from the leader's. */
type Link = readonly [from: number, to: number];

interface Pattern {
  readonly cuts: readonly Link[];
  /** The seats that belong to a majority without a cut in it. */
  readonly served: readonly number[];
}

function subsetsOf<T>(items: readonly T[]): T[][] {
  return range(2 ** items.length).map((bits) => items.filter((_, i) => (bits >> i) & 1));
}

/** All sets of cuts that leave a majority fully linked. */
function patternsOf(nodes: number, cut: 'both' | 'out'): Pattern[] {
  const pairs = range(nodes).flatMap((from) => range(nodes).map((to): Link => [from, to]));
  const links = pairs.filter(([from, to]) => (cut === 'both' ? from < to : from !== to));
  const majorities = subsetsOf(range(nodes)).filter(({ length }) => length === majority(nodes));
  return subsetsOf(links).flatMap((cuts) => {
    const linked = majorities.filter(
      (seats) => !cuts.some((link) => link.every((seat) => seats.includes(seat))),
    );
    return linked.length > 0 ? [{ cuts, served: [...new Set(linked.flat())] }] : [];
  });
}

function someOf<T>(items: readonly T[], count: number): T[] {
  const random = new SeededRandom(1, 'patterns');
  return range(count).map(() => items[random.between(0, items.length - 1)] as T);
}

const families = [
  ['every pattern of cuts', 3, 'both', patternsOf(3, 'both')],
  ['every pattern of cuts', 4, 'both', patternsOf(4, 'both')],
  [
    'drawn patterns of cuts',
    5,
    'both',
    someOf(patternsOf(5, 'both'), bySuiteSize({ quick: 5, full: 40 })),
  ],
  ['every pattern of one-way cuts', 3, 'out', patternsOf(3, 'out')],
  [
    'drawn patterns of one-way cuts',
    4,
    'out',
    someOf(patternsOf(4, 'out'), bySuiteSize({ quick: 5, full: 30 })),
  ],
] as const;

describe.each(sampleProtocols(crashFaultProtocols))('%s', (name) => {
  test.each(families)('[K16] under %s among %i, a linked majority serves', (_, nodes, cut, all) => {
    const results = all.map(({ cuts, served }, seed) => {
      const cluster = new ProgressCluster(name, { nodes, seed, pace: 'fast' });
      cluster.write(0);
      const seats = cluster.seats.map((places) => cluster.afterLeader(places));
      for (const [from, to] of cuts) {
        // A client is cut off together with its seat.
        const ends = (place: number) => [0, nodes].map((first) => first + (seats[place] as number));
        cluster.act({ type: 'cut', from: ends(from), to: ends(to), bothWays: cut === 'both' });
      }
      // The second writes show that the service lasts.
      const waits = [1, 2].flatMap(() =>
        served
          .map((place) => cluster.ask(seats[place] as number))
          .map((one) => cluster.waitFor(one)),
      );
      return { cuts: cuts.join(' '), seed, timeouts: Math.max(...waits) / cluster.timeout };
    });
    expect(results.filter(({ timeouts }) => timeouts > 5)).toEqual([]);
  });
});

interface Absence {
  readonly world: Partial<ScriptWorld>;
  readonly writesPerSecond: number;
  /** The length of each value; the keys repeat after 100 writes. */
  readonly characters: number;
  readonly secondsAway: number;
  /** How much slower than the others its links are when it is back. */
  readonly delay: number;
  readonly lossPerMille?: number;
}

const absences: Record<string, Absence> = {
  'over a slow link': { world: {}, writesPerSecond: 10, characters: 10, secondsAway: 8, delay: 80 },
  'to a large state with frequent snapshots': {
    world: { network: { ...quietWorld.network, delayMin: 100 }, snapshots: { every: 16, kept: 0 } },
    writesPerSecond: 25,
    characters: 4_800,
    secondsAway: 4,
    delay: 0,
  },
  'over a very slow link to a large state': {
    world: { snapshots: { every: 8, kept: 0 } },
    writesPerSecond: 10,
    characters: 16_000,
    secondsAway: 3,
    delay: 200,
  },
  'over a link that loses every tenth packet': {
    world: { snapshots: { every: 8, kept: 0 } },
    writesPerSecond: 10,
    characters: 8_000,
    secondsAway: 3,
    delay: 40,
    lossPerMille: 100,
  },
};

/**
 * The seconds until a replica that comes back is level: for three seconds in a row it has all that the others had a second
 * before, and needs no new state for that. The others must commit meanwhile, but not in each second: if the slow replica
 * leads, one view of basic HotStuff takes almost two.
 */
function secondsUntilLevel(name: ProtocolName, absence: Absence): number {
  const { world, writesPerSecond, characters, secondsAway, delay, lossPerMille } = absence;
  const restored = new Set<string>();
  const cluster = new ProgressCluster(
    name,
    { ...world, nodes: seatsForOneFault(name) },
    {
      checkers: 'off',
      trace({ replica, effects }) {
        if (effects.some(({ type }) => type === 'restore')) restored.add(replica);
      },
    },
  );
  const writer = cluster.afterLeader(0);
  const away = cluster.afterLeader(2);
  let written = 0;
  function writeForASecond(): void {
    for (let i = 0; i < writesPerSecond; i++) {
      cluster.ask(writer, `k${written++ % 100}`, characters);
      cluster.run(1_000 / writesPerSecond);
    }
  }

  cluster.setAway(away, 'both');
  for (let i = 0; i < secondsAway; i++) writeForASecond();
  cluster.delay(away, cluster.others(away), delay, lossPerMille);
  for (const other of cluster.others(away)) cluster.delay(other, [away], delay, lossPerMille);
  let levelSince = 0;
  let committedThen = cluster.commitIndex(writer);
  for (let second = 1; second <= 20; second++) {
    const before = cluster.commitIndex(writer);
    restored.clear();
    writeForASecond();
    const committed = cluster.commitIndex(writer);
    const isBehind =
      cluster.commitIndex(away) < before || restored.has(cluster.simulation.idOf(away));
    const isDue = second === levelSince + 3;
    if (isDue && !isBehind && committed > committedThen) return levelSince;
    if (isBehind || isDue) {
      levelSince = second;
      committedThen = committed;
    }
  }
  return Infinity;
}

describe.each(sampleProtocols(logProtocols))('%s', (name) => {
  const all = Object.entries(absences);
  test.each(bySuiteSize({ quick: all.slice(0, 1), full: all }))(
    '[K18] a replica that comes back %s gets level while people write',
    (_, absence) => {
      const seconds = secondsUntilLevel(name, absence);
      expect(seconds).toBeLessThanOrEqual(10);
    },
  );

  test.each([0, 4])(
    '[K18] it also gets level if the others sleep in the middle (snapshots: %i)',
    (every) => {
      const nodes = seatsForOneFault(name);
      const cluster = new ProgressCluster(name, { nodes, snapshots: { every, kept: 0 } });
      const writer = cluster.afterLeader(0);
      const away = cluster.afterLeader(2);
      cluster.setAway(away, 'both');
      for (const i of range(12)) cluster.waitFor(cluster.ask(writer, `k${i}`, 16_000));
      const committed = cluster.commitIndex(writer);
      // The first answers are lost, and have used up its quota of this period.
      let isAnswered = false;
      cluster.onEnvelope = ({ to }, messages) => {
        isAnswered ||= to === away && JSON.stringify(messages).length > 16_000;
        if (isAnswered) cluster.crash(away);
      };
      cluster.setAway(away, null);
      cluster.ask(writer);
      cluster.run(4 * cluster.timeout, () => isAnswered);
      cluster.onEnvelope = undefined;
      for (const machine of cluster.others(away)) cluster.act({ type: 'pause', machine });
      cluster.run(cluster.timeout);
      for (const machine of cluster.others(away)) cluster.act({ type: 'wake', machine });
      cluster.act({ type: 'restart', machine: away });
      cluster.run(4 * cluster.timeout, () => cluster.commitIndex(away) >= committed);
      expect(isAnswered).toBe(true);
      expect(cluster.commitIndex(away)).toBeGreaterThanOrEqual(committed);
    },
  );

  test.each([
    { who: 'a seat that sends 100 ms late', place: 3, isSlowBothWays: false, rivals: 1 },
    { who: 'a seat that is 100 ms away', place: 1, isSlowBothWays: true, rivals: 3 },
    { who: 'a leader that sends 100 ms late', place: 0, isSlowBothWays: false, rivals: 1 },
  ])('[K19] $who is served within ten of its round trips', ({ place, isSlowBothWays, rivals }) => {
    const cluster = new ProgressCluster(name, { nodes: 4 }, { checkers: 'off' });
    cluster.write(0);
    const slow = cluster.afterLeader(place);
    cluster.delay(slow, cluster.others(slow), 100);
    if (isSlowBothWays) for (const other of cluster.others(slow)) cluster.delay(other, [slow], 100);
    const roundTrip = cluster.roundTrip + (isSlowBothWays ? 200 : 100);

    // Each rival writes one command after the other.
    const rivalSeats = cluster.others(slow).slice(0, rivals);
    const open = new Map(rivalSeats.map((seat) => [seat, cluster.ask(seat)]));
    for (let i = 0; i < 4; i++) {
      const asked = cluster.ask(slow);
      cluster.run(10 * roundTrip, () => {
        for (const [seat, one] of open)
          if (one.answeredAt !== null) open.set(seat, cluster.ask(seat));
        return asked.answeredAt !== null;
      });
      expect(asked.answeredAt).not.toBeNull();
    }
  });
});
