/** What a wall shows of a running cluster. */
import { describe, expect, test } from 'vitest';
import { quietWorld, stepsAt, type Script } from '#protocols/shared/checking/schedule.ts';
import { logTailMax, type ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { simulatedPicture } from '#ui/screens/alone/views/simulated-picture.ts';
import { disputedEntryOf } from '#ui/cluster/headline/dispute.ts';
import { representativeSeatOf } from '#ui/cluster/model/confirmed-state.ts';
import { emptyPeopleDirectory } from '#ui/cluster/model/people-context.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';
import { voteMatrixOf } from '#ui/cluster/protocols/pbft/vote-matrix.ts';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
import { describeKnownLie, wallTimelineMarksOf } from '#ui/cluster/wall/lies-and-marks.ts';
import { wallLogsTable, wallGridOf } from '#ui/cluster/wall/tables.ts';
import { wallSeatStatusOf } from '#ui/cluster/wall/wall-text.ts';
import { playTimeline, putAction } from '../../screens/alone/timeline-helpers.ts';
import {
  logEntryFixture,
  linkFaultFixture,
  testMemberId,
  seatFixture,
  summaryFixture,
} from '../model/fixtures.ts';
import { noVotes, pbftSummary, slotFixture } from '../protocols/pbft/fixtures.ts';
import { logProtocols } from '../../../protocols/fixtures/harnesses.ts';
import { sampleProtocols } from '../../../protocols/fixtures/protocol-rows.ts';
import { nonEmpty, present } from '../../../setup/present.ts';

const namesOf = (sides: readonly (readonly SeatView[])[]) =>
  sides.map((side) => side.map(({ name }) => name).join(' '));
const cutTo = (...peers: number[]) => ({
  faults: peers.map((peer) => linkFaultFixture(peer, { cut: 'both' })),
});

/** The pictures of four replicas. */
async function picturesOf(protocol: ProtocolName, steps: Script['steps'], until: number) {
  const world = { ...quietWorld, nodes: 4, clients: 4, pace: 'wifi' } as const;
  const timeline = await playTimeline({ title: '', protocol, bug: null, world, steps, until });
  const cast = { genesis: timeline.genesis, name: timeline.observer.name, self: null };
  return timeline.frames.map((frame) => ({ at: frame.at, picture: simulatedPicture(frame, cast) }));
}

/** They get one command. With `lie`, the first one tells it. */
async function momentsOf(protocol: ProtocolName, lie?: string) {
  const behaviour = { what: lie ?? '', to: [2], with: [], when: null };
  const steps = [
    ...(lie ? stepsAt(0, { type: 'turn', machine: 0, behaviour }) : []),
    ...stepsAt(100, putAction(2, 'pizza')),
  ];
  const pictures = await picturesOf(protocol, steps, 6_000);
  return pictures.map(({ picture }, at) => ({ at, picture }));
}

async function tablesOf(protocol: ProtocolName, seats: readonly SeatView[]) {
  const screen = protocolUiOf(protocol);
  const facts = { seats, people: emptyPeopleDirectory, switches: [] };
  return [
    wallLogsTable(facts, screen),
    (await screen.wall?.())?.buildWallTable(facts) ?? [],
  ].flat();
}

describe('sides', () => {
  test('are the seats that reach each other, whichever end has cut the links', () => {
    const seats = [
      seatFixture(0, cutTo(1, 3)),
      seatFixture(1, cutTo(2)),
      seatFixture(2),
      seatFixture(3, cutTo(2)),
    ];
    expect(namesOf(partitionSidesOf(seats))).toEqual(['Ana Cleo', 'Ben Dan']);
  });

  test('stay one while somebody reaches both, unless that seat is down', () => {
    const ends = [seatFixture(0, cutTo(1)), seatFixture(1)];
    expect(namesOf(partitionSidesOf([...ends, seatFixture(2)]))).toEqual(['Ana Ben Cleo']);
    const crashed = seatFixture(2, { condition: 'crashed' });
    expect(namesOf(partitionSidesOf([...ends, crashed]))).toEqual(['Ana Cleo', 'Ben']);
  });
});

describe('words', () => {
  test.each(sampleProtocols(logProtocols))(
    '%s: no state and no table says “no-op”',
    async (protocol) => {
      const texts = new Set<string>();
      for (const { picture } of await momentsOf(protocol)) {
        const { seats } = picture;
        for (const seat of seats)
          texts.add(wallSeatStatusOf(seat, seats, protocolUiOf(protocol)).text);
        for (const { title, facts, note } of await tablesOf(protocol, seats)) {
          texts.add(`${title} ${note}`);
          for (const { head, cells } of facts) {
            texts.add(`${head} ${cells.map((cell) => cell?.text).join(' ')}`);
          }
        }
      }
      expect([...texts].join()).toContain('pizza');
      expect([...texts].filter((text) => text.includes('no-op'))).toEqual([]);
    },
  );

  test('in a crowd, seats with equal cells share a line', () => {
    const names = Array.from({ length: 31 }, (_, i) => `S${i}`);
    const cells = names.map((_, i) =>
      i === 4 ? null : ({ text: 'soup', state: 'done' } as const),
    );
    const { lines } = wallGridOf({ title: '', note: '', facts: [{ head: '1', cells }] }, names);
    expect(lines.map(({ head }) => head)).toEqual(['30 replicas', 'S4']);
  });
});

describe('the table', () => {
  // The pause lets a checkpoint become stable before the next command. Then the logs of PBFT have no entry left.
  test.each(sampleProtocols(logProtocols))(
    '%s: is never empty once a command is final, also just after a checkpoint',
    async (protocol) => {
      const steps = stepsAt(100, { type: 'writer', client: 0, pauseTicks: 500 });
      const later = (await picturesOf(protocol, steps, 20_000)).filter(({ at }) => at > 5_000);
      for (const { at, picture } of nonEmpty(later)) {
        for (const { facts } of nonEmpty(await tablesOf(protocol, picture.seats))) {
          expect(facts, `at tick ${at}`).not.toEqual([]);
        }
      }
    },
  );

  const logsOf = (...summaries: readonly Partial<ReplicaSummary>[]) => {
    const seats = summaries.map((one, i) => seatFixture(i, { summary: summaryFixture(one) }));
    const facts = { seats, people: emptyPeopleDirectory, switches: [] };
    return wallLogsTable(facts, protocolUiOf('raft'));
  };

  test('says who has replaced its whole log with a snapshot', () => {
    const compacted = { log: [], lastIndex: 16, commitIndex: 16, snapshotIndex: 16 };
    const { facts, note } = logsOf(compacted, compacted, { log: [], lastIndex: 0 });
    const snapshot = { text: 'snapshot', state: 'done' };
    expect(facts.map(({ cells }) => cells)).toEqual([[snapshot, snapshot, null]]);
    expect(note).toContain('A snapshot keeps only the result');
  });

  describe('of two logs that differ at index 2', () => {
    const entry = (index: number, value: string | null) =>
      value === null
        ? ({ ...logEntryFixture(index, 1), kind: 'noop', batch: {} } as const)
        : ({
            ...logEntryFixture(index, 1),
            batch: { command: { op: 'put', key: 'x', value } },
          } as const);
    function tableOf(later: number, fork: SeatView['fork']) {
      const seats = [
        [null, 'pizza'],
        [null, null, ...Array<string>(later).fill('soup')],
      ].map((values, i) => {
        const log = values.map((value, at) => entry(at + 1, value));
        const summary = summaryFixture({ log, lastIndex: log.length, commitIndex: log.length });
        return seatFixture(i, { summary, fork });
      });
      const header = {
        epoch: 1,
        protocol: 'raft',
        quorum: 2,
        switches: [],
        partition: null,
      } as const;
      const picture = { header, seats, convictions: [], lie: null, isForked: false };
      const { title, facts } = wallLogsTable(
        { seats, people: emptyPeopleDirectory, switches: [] },
        protocolUiOf('raft'),
        disputedEntryOf({ picture, history: null })?.row,
      );
      return {
        title,
        rows: facts.map(({ head, cells }) => [head, ...cells.map((cell) => cell?.text ?? '')]),
      };
    }

    test('leaves no taken place empty, and [T4] claims no conflict without a fork', () => {
      expect(tableOf(1, null)).toEqual({
        title: 'The log of each replica',
        rows: [
          ['2', 'pizza', 'no command'],
          ['3', '', 'soup'],
        ],
      });
    });

    test('keeps the row of a fork in sight, and names it', () => {
      const sides = [0, 1].map((i) => ({ digest: `${i}`, seats: [testMemberId(i)] }));
      const { title, rows } = tableOf(5, { of: 'command', index: 1, sides });
      expect(title).toBe('The committed entries in row 2 differ');
      expect(rows.map(([head]) => head)).toEqual(['2 ≠', '5', '6', '7']);
      expect(rows[0]).toEqual(['2 ≠', 'pizza', 'no command']);
    });
  });

  test('says “No command yet” only if it sees the whole log', () => {
    const noopsUpTo = (lastIndex: number) => {
      const noop = (index: number) =>
        ({ ...logEntryFixture(index, 1), kind: 'noop', batch: {} }) as const;
      const log = Array.from({ length: lastIndex }, (_, i) => noop(i + 1)).slice(-logTailMax);
      return logsOf({ log, lastIndex }).note;
    };
    expect(noopsUpTo(logTailMax)).toBe('No command yet.');
    expect(noopsUpTo(logTailMax + 1)).toBe('No new command.');
  });
});

describe('a liar', () => {
  test('is never the representative seat, nor is a crashed seat', () => {
    const liar = seatFixture(0, { liar: 'declared', mine: true });
    const seats = [liar, seatFixture(1, { condition: 'crashed' }), seatFixture(2)];
    expect(present(representativeSeatOf(seats)).name).toBe('Cleo');
  });

  test('as the primary of PBFT makes no honest backup look guilty', () => {
    const slot = slotFixture({ prepares: { ...noVotes, conflicting: [2] } });
    const seats = [
      seatFixture(0, { liar: 'convicted' }),
      seatFixture(1),
      seatFixture(2),
      seatFixture(3),
    ];
    expect(voteMatrixOf(slot, pbftSummary([slot]), seats).rows[2]?.marks.prepare).toBe('misled');
  });

  test('[PB1] the wall says who told what to whom until the end, and marks no honest seat', async () => {
    const moments = await momentsOf('pbft', 'PB1');
    const { picture } = present(moments.at(-1));
    expect(describeKnownLie(picture, moments)).toMatch(/^S1 told S.*, and told S/);
    expect(describeKnownLie(picture, moments)).toContain('“x = pizza”');
    const tables = await Promise.all(moments.map((one) => tablesOf('pbft', one.picture.seats)));
    const honest = tables
      .flat()
      .flatMap(({ facts }) => facts.flatMap(({ cells }) => cells.slice(1)));
    expect(new Set(honest.flatMap((cell) => cell?.state ?? []))).toEqual(new Set(['open', 'done']));
    expect(wallTimelineMarksOf(moments).map(({ text }) => text)).toContain('S1 lying');
  });

  test('without evidence is exposed by the logs of its followers', () => {
    const follower = (n: number, value: string) => {
      const log = [
        { ...logEntryFixture(1, 1), batch: { command: { op: 'put', key: 'x', value } } as const },
      ];
      return seatFixture(n, {
        summary: summaryFixture({ term: 1, leader: testMemberId(0), log, lastIndex: 1 }),
      });
    };
    const others = [follower(1, 'tea'), follower(2, 'soup'), follower(3, 'tea')];
    const sentenceFor = (liar: SeatView['liar']) =>
      describeKnownLie({ seats: [seatFixture(0, { liar }), ...others], convictions: [] }, []);
    expect(sentenceFor('declared')).toBe(
      'Ana told Ben and Dan “x = tea”, and told Cleo “x = soup”.',
    );
    expect(sentenceFor(null)).toBe('');
  });
});
