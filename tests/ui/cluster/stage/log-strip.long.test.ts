import { describe, expect, test } from 'vitest';
import type { EntrySummary } from '#protocols/shared/contract/display/summary.ts';
import { protocolNamed, protocolNames, type RoomProtocolName } from '#protocols/registry.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import {
  copyCountText,
  describeStripCard,
  stripLogsOf,
  type StripCard,
} from '#ui/cluster/stage/log/log-strip.ts';
import { replicaLookOf } from '#ui/cluster/stage/ring/seat-look.ts';
import { clusterSetup } from '#ui/screens/alone/setups/scenarios.ts';
import { machineViewsOf } from '#ui/screens/alone/views/simulated-picture.ts';
import { logProtocols } from '../../../protocols/fixtures/harnesses.ts';
import { present } from '../../../setup/present.ts';
import { playTimeline } from '../../screens/alone/timeline-helpers.ts';
import { linkFaultFixture, seatFixture, summaryFixture, testMemberId } from '../model/fixtures.ts';

/** `7 x = tea ●●○? waits`. A second version is `◐`, and one that has lost is in brackets. */
function drawn({ place, versions, copies, state }: StripCard): string {
  const signs = { 0: '●', 1: '◐', none: '○', unknown: '?' };
  const dots = copies.map((copy) => signs[copy as keyof typeof signs]).join('');
  const texts = versions.map(({ text, hasLost }) => (hasLost ? `[${text}]` : text));
  return `${place} ${texts.join(' ≠ ')} ${dots} ${state}`;
}

function strip(seats: readonly SeatView[], cardsMax = 3, protocol: RoomProtocolName = 'raft') {
  const logs = stripLogsOf({ seats }, protocolUiOf(protocol), () => cardsMax);
  return Object.fromEntries(logs.map(({ title, cards }) => [title, cards.map(drawn)]));
}

/** Another tab's replica, of which two must agree. `log`: `tea! - rice`, where `!` is the commit index and `-` a no-op. */
function replica(n: number, log: string, over: Partial<SeatView> = {}): SeatView {
  const words = log.split(' ').filter(Boolean);
  const entries = words.map((word, i): EntrySummary => {
    const value = word.replace('!', '');
    const batch = value === '-' ? {} : { command: { op: 'put', key: 'x', value } as const };
    return { index: i + 1, term: 1, kind: value === '-' ? 'noop' : 'command', batch };
  });
  const commitIndex = 1 + words.findIndex((word) => word.endsWith('!'));
  const summary = summaryFixture({ log: entries, lastIndex: entries.length, commitIndex });
  return seatFixture(n, { confirmationsNeeded: 2, summary, ...over });
}

describe('with a log', () => {
  test('has the newest entries that fit, with a dot for each copy', () => {
    const seats = [replica(0, 'a b! c'), replica(1, 'a b!'), replica(2, 'a!')];
    expect(strip(seats, 2)).toEqual({ 'The log': ['2 x = b ●●○ committed', '3 x = c ●○○ waits'] });
  });

  test.each<Partial<SeatView>>([
    { stale: true },
    { condition: 'unknown' },
    { condition: 'starting', summary: null },
  ])('agrees with the ring that it has no news of a replica with %o', (change) => {
    const silent = replica(1, '', change);
    expect(strip([replica(0, 'a'), silent])).toEqual({ 'The log': ['1 x = a ●? waits'] });
    expect(replicaLookOf(silent, { screen: protocolUiOf('raft'), radius: 3 }).state).toBe(
      'unknown',
    );
  });

  test('shows both versions of an entry, and says in words who has which', () => {
    const seats = [replica(0, 'rice'), replica(1, 'pasta'), replica(2, 'rice'), replica(3, '')];
    const card = present(stripLogsOf({ seats }, protocolUiOf('pbft'), () => 1)[0]?.cards[0]);
    expect(drawn(card)).toBe('1 pasta ≠ rice ◐●◐○ waits');
    expect(describeStripCard(card, seats)).toContain('pasta at Ben; rice at Ana and Cleo');
    expect(copyCountText(card)).toBe('1 + 2 of 4');
  });

  test('[T4] takes no single trace, and no liar alone, as a commit', () => {
    const others = [replica(1, 'a'), replica(2, 'a')];
    const waits = { 'The log': ['1 x = a ●●● waits'] };
    expect(strip([replica(0, 'a!'), ...others])).toEqual(waits);
    const own = { confirmationsNeeded: 1, mine: true };
    expect(strip([replica(0, 'a!', { ...own, liar: 'declared' }), ...others])).toEqual(waits);
    expect(strip([replica(0, 'a!', own), ...others])['The log']).toEqual(['1 x = a ●●● committed']);
  });

  test('[T4] says which of two versions is committed', () => {
    const seats = ['junk!', 'tea!', 'tea!'].map((log, n) => replica(n, log));
    const card = present(stripLogsOf({ seats }, protocolUiOf('pbft'), () => 1)[0]?.cards[0]);
    expect(drawn(card)).toBe('1 [junk] ≠ tea ●◐◐ committed');
    expect(describeStripCard(card, seats)).toContain('junk at Ana, which has lost; tea at Ben');
  });

  test('[T4] lets no single trace push the others out', () => {
    const seats = ['a b c!', 'a b c!', 'a b c! v w x y z'].map((log, n) => replica(n, log));
    const places = (cardsMax: number) => strip(seats, cardsMax)['The log']?.map(([first]) => first);
    expect([1, 2, 4].map(places)).toEqual([['3'], ['3', '8'], ['2', '3', '7', '8']]);
  });

  describe('[T4] a side whose entry the others have long replaced by a snapshot', () => {
    const faults = [2, 3, 4].map((peer) => linkFaultFixture(peer, { cut: 'both' }));
    const summary = summaryFixture({ commitIndex: 40, lastIndex: 40, snapshotIndex: 40 });
    const needsThree = { confirmationsNeeded: 3 };
    const cardOf = (ana: string, ben: string, cleo?: string) =>
      strip([
        ...[ana, ben].map((log, n) => replica(n, log, { ...needsThree, faults })),
        replica(2, cleo ?? '', cleo ? needsThree : { ...needsThree, summary }),
        ...[3, 4].map((n) => replica(n, '', { ...needsThree, summary })),
      ])['Ana’s log'];

    test('has committed it if all of that side say so', () => {
      expect(cardOf('tea!', 'tea!')).toEqual(['1 x = tea ●●??? committed']);
    });

    test('gets neither a commit nor a fork from one false trace', () => {
      expect(cardOf('', 'junk!')).toEqual(['1 x = junk ○●??? waits']);
      expect(cardOf('tea', 'tea', 'tea!')).toEqual(['1 x = tea ●●●?? waits']);
      expect(cardOf('tea!', 'junk!')).toEqual(['1 junk ≠ tea ◐●??? waits']);
    });
  });

  test('calls two committed versions a fork', () => {
    const seats = ['a!', 'a!', 'b!', 'b!'].map((log, n) => replica(n, log));
    expect(strip(seats)['The log']).toEqual(['1 a ≠ b ●●◐◐ fork']);
  });

  test('treats the orders of the room like entries without a command', () => {
    const member = testMemberId(5);
    const seats = [0, 1].map((n) => {
      const seat = replica(n, 'a - b -!');
      const summary = present(seat.summary);
      const log = summary.log.map((entry): EntrySummary => {
        if (entry.kind !== 'noop') return entry;
        return { ...entry, kind: 'command', batch: { command: { op: 'grant', member } } };
      });
      return { ...seat, summary: { ...summary, log } };
    });
    expect(strip(seats, 1)['The log']).toEqual(['3 x = b ●● committed']);
    expect(strip(seats, 4)['The log']?.slice(1)).toEqual([
      '3 x = b ●● committed',
      '4 add a new writer ●● committed',
    ]);
  });

  describe.each(logProtocols)('%s', (name) => {
    /** Ana and Ben have `a`, and Cleo has `log`. */
    const cardWith = (log: string, ana: Partial<SeatView>, ben: Partial<SeatView> = {}) => {
      const seats = [replica(0, 'a!', ana), replica(1, 'a!', ben), replica(2, log), replica(3, '')];
      return strip(seats, 1, name)['The log'];
    };
    const hasLied = { hasLied: true };

    test('strikes out no version after more lies than it tolerates, or after a fork', () => {
      expect(cardWith('b!', hasLied, hasLied)).toEqual(['1 a ≠ b ●●◐○ fork']);
      expect(cardWith('b', hasLied, hasLied)).toEqual(['1 a ≠ b ●●◐○ differs']);
      const fork = { of: 'command', index: 1, sides: [] } as const;
      expect(cardWith('b!', { fork })).toEqual(['1 a ≠ b ●●◐○ fork']);
    });

    test('[T4] takes no single trace as a fork while it tolerates the liars', () => {
      const liar = protocolNamed(name).signed ? hasLied : {};
      expect(cardWith('b!', liar)).toEqual(['1 a ≠ [b] ●●◐○ committed']);
    });
  });

  test('does not claim that a silent replica lacks a copy', () => {
    const seats = [replica(0, 'a b!'), replica(1, 'a b!'), replica(2, 'a!', { stale: true })];
    expect(strip(seats)['The log']).toEqual(['1 x = a ●●● committed', '2 x = b ●●? committed']);
  });

  test('lets no entry without a command push a command out', () => {
    const seats = [0, 1].map((n) => replica(n, 'a - - - b - - -!'));
    const places = (cardsMax: number) => strip(seats, cardsMax)['The log']?.map(([first]) => first);
    expect([places(1), places(4)]).toEqual([['5'], ['1', '5', '8']]);
  });

  test('is not empty after a snapshot', () => {
    const summary = summaryFixture({ commitIndex: 16, lastIndex: 16, snapshotIndex: 16 });
    const seats = [0, 1].map((n) => replica(n, '', { summary }));
    expect(strip(seats)['The log']).toEqual(['1–16 in a snapshot ●● committed']);
  });

  test('does not name a side’s log after a crashed replica, which lacks its entries', () => {
    const faults = [1, 2].map((peer) => linkFaultFixture(peer, { cut: 'both' }));
    const crashed = replica(1, '', { condition: 'crashed' });
    const logs = strip([replica(0, 'a!', { faults }), crashed, replica(2, 'a!')]);
    expect(Object.keys(logs)).toEqual(['Ana’s log', 'Cleo’s log']);
  });

  test('has both logs of a partition, and a side without news is grey', () => {
    const faults = [1, 2].map((peer) => linkFaultFixture(peer, { cut: 'both' }));
    const majority = [replica(1, 'a b!'), replica(2, 'a b!')];
    expect(strip([replica(0, 'a! tea', { faults }), ...majority])).toEqual({
      'Ana’s log': ['1 x = a ●●● committed', '2 x = tea ●○○ waits'],
      'Ben’s log': ['1 x = a ●●● committed', '2 x = b ○●● committed'],
    });
    const seats = [replica(0, '', { faults }), ...majority];
    const partition: PartitionSides = [majority.map(({ id }) => id), [testMemberId(0)]];
    const ordered = stripLogsOf({ seats, partition }, protocolUiOf('raft'), () => 1);
    expect(ordered.map(({ title }) => title)).toEqual(['Ben’s log', 'Ana’s log']);
    const silent = replica(0, 'a! tea', { faults, stale: true });
    expect(strip([silent, ...majority], 1)['Ana’s log']).toEqual(['2 x = tea ●○○ no news']);
  });
});

test.each(protocolNames)(
  '%s: a settled cluster has a full card of its first work',
  async (name) => {
    const timeline = await playTimeline(clusterSetup(name).scenario.script);
    const { instances, isUnordered } = protocolNamed(name);
    const state = instances ? 'decided' : isUnordered ? 'equal' : 'committed';
    const work = instances ? `1 (${instances.values.join('|')})` : '(\\d+ hello =|hello) world';
    const settled = new RegExp(`^${work} ●{${timeline.last.replicas.length}} ${state}$`, 'm');
    const shown = (): string => {
      const context = { genesis: timeline.genesis, name: timeline.observer.name, self: null };
      return Object.values(strip(machineViewsOf(timeline.last, context), 6, name))
        .flat()
        .join('\n');
    };
    timeline.advance(60_000, () => settled.test(shown()));
    expect(shown()).toMatch(settled);
  },
);
