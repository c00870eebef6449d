/** T10 in a whole cluster: Sybil identities cost only the seat that brings them, and one seat gives no order. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { keysPerBurst } from '#protocols/shared/byzantine/sybil.ts';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import { isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { Rights, commonQuota } from '#protocols/shared/contract/service/rights.ts';
import { Sessions } from '#protocols/shared/contract/service/sessions.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { AppliedEntry } from '#runtime/simulator/checks/invariant-monitor.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { harnessOf, logProtocols } from '../fixtures/harnesses.ts';
import { ProgressCluster } from './cluster.ts';

const protocolsForLiars = logProtocols.filter((name) => harnessOf(name).protocol.signed);

/** The seat whose client writes during an attack. The clients of seats 0 and 3 write only afterwards. */
const writer = 1;
/** More keys than the strangers' share has places. */
const fewKeys = 4 * keysPerBurst;

interface Attack {
  readonly name: ProtocolName;
  readonly switches?: string[];
  /** The liar's place after the leader. */
  readonly place?: number;
  readonly to?: Behaviour['to'];
}

function clusterWithLiar(what: string, { name, switches = [], place = 0, to = null }: Attack) {
  const cluster = new ProgressCluster(name, { nodes: 4, switches });
  const liar = cluster.afterLeader(place);
  cluster.act({ type: 'turn', machine: liar, behaviour: { what, to, with: [], when: null } });
  return { cluster, liar };
}

/** Somebody writes, and the liar follows each write with a burst. */
function provokeBursts(cluster: ProgressCluster, bursts: number): void {
  for (let i = 0; i < bursts; i++) {
    cluster.write(writer);
    cluster.run(cluster.timeout);
  }
}

/** How each of these commands ended, each outcome once. */
const outcomesOf = (entries: readonly Pick<AppliedEntry, 'result'>[]): string[] =>
  [...new Set(entries.map(({ result }) => (result.ok ? 'ok' : result.error)))].sort();

/** The outcomes of everything that honest clients have asked. */
function answersIn({ simulation }: ProgressCluster): string[] {
  const { history } = simulation.clients;
  const answered = history.flatMap(({ result }) => (result ? { result } : []));
  return answered.length < history.length ? ['no answer'] : outcomesOf(answered);
}

const ordersIn = ({ simulation }: ProgressCluster) =>
  simulation.monitor.applied.filter(({ command }) => command && isAdminCommand(command));

function expectKeysToCostNothing(attack: Attack, keys: number): void {
  const { cluster, liar } = clusterWithLiar('G22', attack);
  provokeBursts(cluster, keys / keysPerBurst);
  // Requests that only the liar has reach the others a few at a time (K25).
  cluster.run(4 * cluster.timeout);
  const { applied } = cluster.simulation.monitor;
  expect(applied.length).toBeGreaterThan(keys);
  // Only a long attack fills the seat's own quota too.
  const outcomes = outcomesOf(applied).filter((outcome) => outcome !== 'state-full');
  expect(outcomes).toEqual(['ok', 'too-many-clients']);

  cluster.crash(liar);
  cluster.write(3);
  cluster.act({ type: 'vanish', client: writer });
  cluster.write(writer);
  cluster.waitFor(cluster.ask(0, 'long', limits.valueCharactersMax));
  expect(answersIn(cluster)).toEqual(['ok']);
  expectSameViewAtRest(cluster);
}

const viewsIn = ({ seats, simulation }: ProgressCluster) =>
  seats.flatMap((seat) => simulation.summary(seat)?.term ?? []);

/** A refused request has no outcome, so a replica could wait for it in view after view. */
function expectSameViewAtRest(cluster: ProgressCluster): void {
  cluster.run(8 * cluster.timeout);
  const views = viewsIn(cluster);
  cluster.run(32 * cluster.timeout);
  expect(viewsIn(cluster)).toEqual(views);
}

function expectOrdersToBeRefused(attack: Attack): void {
  const { cluster } = clusterWithLiar('G23', attack);
  provokeBursts(cluster, 3);
  const orders = ordersIn(cluster);
  expect(new Set(orders.map(({ command }) => command?.op))).toEqual(
    new Set(['stop', 'grant', 'withdraw']),
  );
  expect(outcomesOf(orders)).toEqual(['not-authorized']);
  cluster.write(3);
  expect(answersIn(cluster)).toEqual(['ok']);
}

test('six protocols order signed requests', () => {
  expect(protocolsForLiars).toHaveLength(6);
});

describe.each(protocolsForLiars)('%s', (name) => {
  describe.each<[string, Attack, number]>([
    ['leads, and tells nobody before it proposes', { name, place: 0, to: [] }, 512],
    ['follows, and passes its requests on', { name, place: 2 }, 4_096],
  ])('a liar that %s', (_how, attack, keysAtFullSize) => {
    const keys = bySuiteSize({ quick: fewKeys, full: keysAtFullSize });
    test(`[T10, G22] takes nothing from the others with ${keys} keys`, () => {
      expectKeysToCostNothing(attack, keys);
    });

    test('[T10, G23] gives no order, under its own key or made-up ones', () => {
      expectOrdersToBeRefused(attack);
    });
  });

  const all = harnessOf(name).protocol.switches.map((one) => one.name);
  const few = all.filter((on) => on === 'no-encryption' || on === 'tentative-execution');
  test.each(bySuiteSize({ quick: few, full: all }))('[T10] the same with the switch %s', (on) => {
    expectKeysToCostNothing({ name, switches: [on] }, fewKeys);
    expectOrdersToBeRefused({ name, switches: [on] });
  });

  test('[G23] two liars of four end the epoch, as the forecast says', () => {
    const { cluster } = clusterWithLiar('G23', { name });
    cluster.turn(cluster.afterLeader(2), 'G23');
    provokeBursts(cluster, 2);
    expect(answersIn(cluster)).toEqual(['epoch-ended', 'ok']);
    const lie = harnessOf(name).behaviours.find(({ id }) => id === 'G23');
    expect(lie?.forecast({ n: 4, f: 1, liarCount: 2 })).toContain('the epoch ends');
  });
});

test.each([
  ['the backups', [1, 3]],
  ['one backup', [3]],
])(
  '[P3, G22] a busy pbft keeps its honest primary if a liar sends requests only to %s',
  (_, to) => {
    const { cluster } = clusterWithLiar('G22', { name: 'pbft', place: 2, to });
    // A backup that sees progress forwards nothing again.
    for (let i = 0; i < 20; i++) {
      cluster.write(writer);
      cluster.run(cluster.timeout / 10);
    }
    expect(cluster.simulation.liars.lies['G22']).toBeGreaterThan(0);
    expect(viewsIn(cluster)).toEqual([0, 0, 0, 0]);
  },
);

describe.each(bySuiteSize({ quick: protocolsForLiars.slice(0, 1), full: protocolsForLiars }))(
  '%s: the simulator finds a service',
  (name) => {
    afterEach(() => void vi.restoreAllMocks());

    const attackWith = (what: string) => () => {
      const { cluster } = clusterWithLiar(what, { name });
      provokeBursts(cluster, 12);
      cluster.write(3);
    };

    test('that gives each key a quota', () => {
      vi.spyOn(Rights.prototype, 'quotaOf').mockImplementation((member) => member);
      expect(attackWith('G22')).toThrow(/^T10: .*the quota of strangers has grown/);
    });

    test('that treats members like strangers', () => {
      vi.spyOn(Rights.prototype, 'quotaOf').mockReturnValue(commonQuota);
      expect(attackWith('G22')).toThrow(/^T10: .*has a grant, and was refused/);
    });

    test('that takes orders from anybody', () => {
      vi.spyOn(Rights.prototype, 'authorize').mockReturnValue(true);
      expect(attackWith('G23')).toThrow(/^T10: .*took effect/);
    });

    test('that forgets what Sybil identities have executed', () => {
      const { outcomeOf } = Sessions.prototype;
      vi.spyOn(Sessions.prototype, 'outcomeOf').mockImplementation(function (
        this: Sessions,
        client,
        seq,
      ) {
        return client.startsWith('f') ? null : outcomeOf.call(this, client, seq);
      });
      expect(attackWith('G22')).toThrow(/had two outcomes/);
    });
  },
);
