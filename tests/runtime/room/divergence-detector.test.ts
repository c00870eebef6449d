/** Ledgers are compared by one digest over all of them. A replica that differs is asked until the slot is found. */
import { describe, expect, test } from 'vitest';
import type { ExecutedSlot } from '#protocols/shared/contract/protocol.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { emptyHistoryDigest } from '#protocols/shared/slots/execution.ts';
import {
  DivergenceDetector,
  rememberedOwnSlotsMax,
  type DigestQuestion,
} from '#runtime/room/accountability/divergence-detector.ts';
import { testMemberId } from '../../ui/cluster/model/fixtures.ts';
import { present } from '../../setup/present.ts';

/** Slots 1 to `until`. Slot `forkedAt` has a command that only `branch` has. */
function ledger(until: number, forkedAt = 0, branch = ''): ExecutedSlot[] {
  const slots: ExecutedSlot[] = [];
  let history = emptyHistoryDigest;
  for (let n = 1; n <= until; n++) {
    const digest = sha256Hex(n === forkedAt ? `${n} ${branch}` : `${n}`);
    history = sha256Hex(`${history} ${digest}`);
    slots.push({ n, digest, history });
  }
  return slots;
}

/** The page of a replica with these slots. */
function pageOf(slots: readonly ExecutedSlot[]): DivergenceDetector {
  const page = new DivergenceDetector();
  page.executed(slots);
  return page;
}

const claimOf = (slots: readonly ExecutedSlot[]) => slots.at(-1) as ExecutedSlot;

/** Lets `other` answer all questions of `page`. Returns the slots whose votes are wanted. */
function pursue(
  page: DivergenceDetector,
  other: DivergenceDetector,
  questions: readonly DigestQuestion[],
): number[] {
  const slots: number[] = [];
  let open = [...questions];
  for (let round = 0; open.length > 0; round++) {
    if (round > 100) throw new Error('asks without end');
    const next = open.flatMap((question) => {
      if (question.about === 'slots') {
        return page.onAnswer(question.replica, other.from(question.first, question.count));
      }
      slots.push(question.slot);
      return [];
    });
    open = next;
  }
  return slots;
}

const other: ReplicaId = testMemberId(2);

describe('[PI1] two ledgers that differ', () => {
  test.each([
    [10, 10, 7],
    [10, 30, 7],
    [30, 10, 7],
    [1_000, 1_000, 3],
    [1_000, 990, 1],
    [1_000, 1_000, 1_000],
  ])('of %d and %d slots: the slot is found, %d', (own, theirs, at) => {
    const mine = ledger(own, at, 'a');
    const yours = ledger(theirs, at, 'b');
    const page = pageOf(mine);
    const found = pursue(page, pageOf(yours), page.compare(other, claimOf(yours)));
    // A replica that is ahead is compared once this one has caught up.
    if (theirs <= own) return expect(found).toEqual([at]);
    expect(found).toEqual([]);
    const further = ledger(theirs, at, 'a').slice(own);
    expect(pursue(page, pageOf(yours), page.executed(further))).toEqual([at]);
  });

  test('only long ago: one claim is enough', () => {
    const page = pageOf(ledger(3_000, 5, 'a'));
    const yours = ledger(3_000, 5, 'b');
    expect(pursue(page, pageOf(yours), page.compare(other, claimOf(yours)))).toEqual([5]);
  });

  test('and then one loads the others’ state: it asks for the slots before', () => {
    const page = pageOf(ledger(7, 6, 'a'));
    const yours = pageOf(ledger(100, 6, 'b'));
    page.compare(other, claimOf(ledger(100, 6, 'b')));
    const { history } = ledger(96, 6, 'b').at(-1) as ExecutedSlot;
    const questions = page.executed([{ n: 96, digest: null, history }]);
    expect(pursue(page, yours, questions)).toEqual([6]);
  });
});

describe('no false alarm', () => {
  test('equal ledgers, at whatever slots, ask nothing', () => {
    const page = pageOf(ledger(50));
    for (const n of [1, 20, 50, 80]) expect(page.compare(other, claimOf(ledger(n)))).toEqual([]);
    expect(page.executed(ledger(80).slice(50))).toEqual([]);
  });

  test('a replica that has loaded a state gets one slot from each other that agrees', () => {
    const all = ledger(200);
    const page = pageOf(all.slice(0, 100));
    page.compare(other, claimOf(all));
    const questions = page.executed([{ ...claimOf(all), digest: null }]);
    expect(questions).toEqual([{ about: 'slots', replica: other, first: 37, count: 1 }]);
    const answer = pageOf(all).from(37, 1);
    expect(answer).toEqual(all.slice(99, 100));
    expect(page.onAnswer(other, answer)).toEqual([]);
  });

  test('a restart that executes again, and a state that was fetched, change nothing', () => {
    const all = ledger(50);
    const page = pageOf(all);
    const { history } = all[31] as ExecutedSlot;
    page.executed([{ n: 32, digest: null, history }, ...all.slice(32)]);
    expect(page.from(31).map(({ n }) => n)).toEqual(all.slice(30).map(({ n }) => n));
    expect(page.from(32)[0]?.digest).toBe(present(all[31]).digest);
    expect(page.compare(other, claimOf(all))).toEqual([]);
  });

  test('a liar that only claims another history shows no slot that differs, and is asked for no votes', () => {
    const page = pageOf(ledger(50));
    const questions = page.compare(other, { n: 50, history: sha256Hex('a lie') });
    expect(questions).toEqual([{ about: 'slots', replica: other, first: 1, count: 64 }]);
    expect(page.onAnswer(other, ledger(50))).toEqual([]);
    expect(page.onAnswer(other, ledger(50, 3, 'unasked'))).toEqual([]);
  });
});

test('votes that were missing are asked for again soon', () => {
  const page = pageOf(ledger(10, 7, 'a'));
  const yours = ledger(10, 7, 'b');
  const asked = [1, 2, 3, 4, 5, 6, 7].map(() =>
    pursue(page, pageOf(yours), page.compare(other, claimOf(yours))),
  );
  expect(asked).toEqual([[7], [], [7], [], [], [], [7]]);
});

test('a liar that goes on claiming another history costs one question in 32 claims in the end', () => {
  const page = pageOf(ledger(100));
  const invented = ledger(100, 90, 'invented').slice(80);
  const asked: DigestQuestion[] = [];
  for (let i = 0; i < 640; i++) {
    asked.push(...page.compare(other, { n: 100, history: sha256Hex(`lie ${i}`) }));
    asked.push(...page.onAnswer(other, invented));
  }
  expect(asked).toHaveLength(48);
  expect(asked.at(-1)).toEqual({ about: 'votes', replica: other, slot: 90, times: 24 });
});

test('memory is bounded: the oldest slots go first', () => {
  const page = pageOf(ledger(rememberedOwnSlotsMax + 100));
  expect(page.from(1).length + page.from(64).length).toBe(27);
});
