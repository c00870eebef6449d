import { describe, expect, test } from 'vitest';
import type { SlotSummary } from '#protocols/pbft/summary.ts';
import { voteMatrixOf, pbftProgressOf } from '#ui/cluster/protocols/pbft/vote-matrix.ts';
import { voteTallyOf } from '#ui/cluster/protocols/vote-tally.ts';
import { seatFixture } from '../../model/fixtures.ts';
import { countedVotes, noVotes, pbftSummary, slotFixture } from './fixtures.ts';

const seats = [0, 1, 2, 3].map((n) => seatFixture(n, { mine: n === 1 }));
const matrix = (slot: SlotSummary) => voteMatrixOf(slot, pbftSummary([slot]), seats);
const marks = (slot: SlotSummary) =>
  matrix(slot).rows.map(({ marks: m }) => `${m.prePrepare} ${m.prepare} ${m.commit}`);

describe('the matrix of a slot', () => {
  test('[P6] [P7] has a row for each sender; the pre-prepare stands for the prepare of its primary', () => {
    const slot = slotFixture({ prepares: countedVotes(1, 2), commits: countedVotes(1) });
    expect(marks(slot)).toEqual([
      'counted implied none',
      'none counted counted',
      'none counted none',
      'none none none',
    ]);
    expect(matrix(slot).rows.map(({ name }) => name)).toEqual(['Ana', 'Ben', 'Cleo', 'Dan']);
    expect(matrix(slot).rows.findIndex(({ primary }) => primary)).toBe(0);
    expect(matrix(slot).rows.findIndex(({ mine }) => mine)).toBe(1);
  });

  test('the primary is that of the view in which the slot was proposed', () => {
    const rows = matrix(slotFixture({ view: 6 })).rows;
    expect(rows.findIndex(({ primary }) => primary)).toBe(2);
    expect(rows[2]?.marks.prePrepare).toBe('counted');
  });

  test('distinguishes votes that were received, counted or conflicting', () => {
    const slot = slotFixture({
      prepares: { ...noVotes, counted: [1], early: [2], conflicting: [3] },
      commits: { ...noVotes, late: [2], conflicting: [0] },
    });
    expect(marks(slot)).toEqual([
      'counted implied conflicting',
      'none counted none',
      'none early late',
      'none conflicting none',
    ]);
  });

  test('[P9] votes without a proposal are no progress, not even the primary’s', () => {
    const slot = slotFixture({
      prePrepared: false,
      digest: '',
      commits: { ...noVotes, early: [0, 2, 3] },
    });
    expect(matrix(slot).stage).toBe('unknown');
    expect(marks(slot)[0]).toBe('none none early');
    expect(matrix(slot).tallies.prepare).toMatchObject({ have: 0, text: '0 of 3, three more' });
  });
});

describe('what a slot still needs', () => {
  const steps: readonly (readonly [SlotSummary, string, string])[] = [
    [slotFixture(), 'proposed', 'a quorum agrees: 1 of 3, two more'],
    [slotFixture({ prepares: countedVotes(1) }), 'proposed', '2 of 3, one more'],
    [slotFixture({ prepares: countedVotes(1, 2) }), 'prepared', 'Prepared: 3 replicas agree'],
    [
      slotFixture({ prepares: countedVotes(1, 2), commits: countedVotes(1, 2) }),
      'prepared',
      '2 of 3, one more',
    ],
    [
      slotFixture({ prepares: countedVotes(1, 2), commits: countedVotes(0, 1, 2) }),
      'committed',
      'Committed',
    ],
    // Commits alone decide nothing while the slot is not prepared.
    [slotFixture({ commits: countedVotes(0, 1, 2) }), 'proposed', '1 of 3, two more'],
    [
      slotFixture({ prepares: countedVotes(1, 2), tentative: true }),
      'prepared',
      'Executed tentatively',
    ],
    [slotFixture({ executed: true }), 'executed', 'no view change can undo it'],
  ];
  test.each(steps)('[P7] [P9] [P10] %#: %2$s', (slot, stage, words) => {
    expect(matrix(slot).stage).toBe(stage);
    expect(matrix(slot).text).toContain(words);
  });

  test('is counted in words, and nothing is missing once the vote is over', () => {
    expect(voteTallyOf(2, 3).text).toBe('2 of 3, one more');
    expect(voteTallyOf(3, 3).text).toBe('3 of 3');
    expect(voteTallyOf(4, 3).text).toBe('4, 3 needed');
    expect(voteTallyOf(0, 3, true).text).toBe('0 of 3');
  });

  test('is shown under a node for the oldest slot that is not executed', () => {
    const rows = [
      slotFixture({ n: 4, executed: true }),
      slotFixture({ n: 5, prepares: countedVotes(1, 2), commits: countedVotes(1) }),
      slotFixture({ n: 6 }),
    ];
    expect(pbftProgressOf(pbftSummary(rows))).toEqual({
      brief: 'commits 1 of 3',
      text: 'slot 5: commits 1 of 3, two more',
    });
    expect(pbftProgressOf(pbftSummary(rows.slice(2)))?.brief).toBe('prepares 1 of 3');
    expect(pbftProgressOf(pbftSummary(rows.slice(0, 1)))).toBeNull();
    expect(pbftProgressOf(pbftSummary(rows, { role: 'candidate' }))).toBeNull();
  });
});
