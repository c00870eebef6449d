import { describe, expect, it } from 'vitest';
import { countActiveLiars, faultBudgetUsageOf } from '#ui/cluster/lies/fault-budget.ts';
import { testMemberId, seatFixture, summaryFixture } from '../model/fixtures.ts';

const seats = [0, 1, 2, 3].map((n) => seatFixture(n));
type Declared = { name: string; id: number; what: string };
const budgetOf = (f: number, ...declared: Declared[]) => ({
  f,
  crashes: f,
  declared: declared.map(({ id, ...rest }) => ({ id: testMemberId(id), ...rest })),
});
const dan = { name: 'Dan', id: 3, what: 'lies (PB1)' };

it('counts declared liars and absent replicas, nobody twice', () => {
  expect(faultBudgetUsageOf(budgetOf(1), seats, 'PBFT')).toMatchObject({
    spent: [],
    text: '1 may fail or lie (f = 1). Nobody is faulty now.',
  });
  const away = seats.with(3, seatFixture(3, { condition: 'crashed' }));
  expect(faultBudgetUsageOf(budgetOf(1, dan), away, 'PBFT')).toMatchObject({
    spent: ['declared'],
    isPast: false,
    text: '1 may fail or lie (f = 1). Dan lies (PB1).',
  });
});

it('counts a former liar against the tolerated liars, and leaves room for a crash', () => {
  const afterLie = seats.with(1, seatFixture(1, { hasLied: true }));
  const afterCrash = afterLie.with(2, seatFixture(2, { condition: 'crashed' }));
  expect(faultBudgetUsageOf(budgetOf(1), afterCrash, 'PBFT').text).toBe(
    '1 may fail or lie (f = 1). Ben lied earlier and Cleo is away.',
  );
  expect(faultBudgetUsageOf(budgetOf(1, dan), afterLie, 'PBFT').text).toMatch(
    /errors are now possible\.$/,
  );
});

it('tells a replica that has stopped voting from one that is away', () => {
  const summary = summaryFixture({ role: 'stopped', assumptionBroken: 'x' });
  const stopped = seats.with(1, seatFixture(1, { summary }));
  expect(faultBudgetUsageOf(budgetOf(1), stopped, 'PBFT').text).toContain('Ben has stopped voting');
});

it('does not count replicas as away before they were ever heard', () => {
  const unheard = { summary: null, condition: 'unknown', heardAgoMs: null } as const;
  const starting = [seatFixture(0), ...[1, 2, 3].map((n) => seatFixture(n, unheard))];
  expect(faultBudgetUsageOf(budgetOf(1), starting, 'PBFT')).toMatchObject({
    spent: [],
    isPast: false,
  });
});

it('counts a replica as lying if it says so and is heard', () => {
  const away = seats.with(3, seatFixture(3, { condition: 'crashed' }));
  expect([
    countActiveLiars(budgetOf(1, dan), seats),
    countActiveLiars(budgetOf(1, dan), away),
  ]).toEqual([1, 0]);
});

describe('past what is tolerated', () => {
  const past = (of: Parameters<typeof faultBudgetUsageOf>[0], title: string, ...away: number[]) => {
    const some = seats.map((seat, i) =>
      away.includes(i) ? seatFixture(i, { stale: true }) : seat,
    );
    const { text, isPast } = faultBudgetUsageOf(of, some, title);
    return [isPast, text.split(`More than ${title} tolerates: `)[1]];
  };
  const cleo = { name: 'Cleo', id: 2, what: 'lies (PB5)' };

  it('liars may cause errors, and replicas that are only away cause none', () => {
    expect(past(budgetOf(1, dan, cleo), 'PBFT')).toEqual([true, 'errors are now possible.']);
    expect(past(budgetOf(1), 'PBFT', 1, 2)).toEqual([
      true,
      'it stands still until somebody is back, and loses nothing.',
    ]);
    expect(past(budgetOf(1, dan), 'PBFT', 2)).toEqual([
      true,
      'it may stand still until somebody is back, and loses nothing.',
    ]);
  });

  it('a protocol that tolerates only crashes has no budget for lies', () => {
    const raft = { ...budgetOf(0), crashes: 1 };
    const away = seats.with(2, seatFixture(2, { stale: true }));
    expect(faultBudgetUsageOf(raft, away, 'Raft')).toEqual({
      tolerated: 1,
      spent: ['away'],
      isPast: false,
      text: '1 may crash, none may lie. Cleo is away.',
    });
    expect(past(raft, 'Raft', 1, 2)[1]).toMatch(/^it stands still/);
    expect(past({ ...raft, declared: budgetOf(0, dan).declared }, 'Raft')).toEqual([
      true,
      'errors are now possible.',
    ]);
  });
});
