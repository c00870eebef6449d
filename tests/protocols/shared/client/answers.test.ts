/**
 * When a result is certain if replicas may lie: with four replicas, f + 1 final answers or a quorum of tentative ones.
 */
import { expect, test } from 'vitest';
import { ReplyCollector, type ReplyResult } from '#protocols/shared/client/answers.ts';
import { r } from '../../fixtures/ids.ts';

const needed = { finalRepliesNeeded: 2, quorum: 3 };
const final = (value = 'x', index = 7): ReplyResult => ({ index, result: { ok: true, value } });
const tentative = (view: number, value = 'x', index = 7): ReplyResult => {
  return { ...final(value, index), tentative: view };
};

/** How certain the result is after all `given` answers. */
function told(...given: readonly (readonly [from: number, answer: ReplyResult])[]) {
  const answers = new ReplyCollector();
  return given.map(([from, answer]) => answers.add(r(from), answer, needed)).at(-1);
}

test('[P1] f + 1 final answers, of distinct replicas', () => {
  expect(told([0, final()], [1, final()])).toBe('final');
  expect(told([0, final()], [0, final()])).toBeNull();
  expect(told([0, final()], [1, final('y')], [2, final('x', 8)])).toBeNull();
});

test('[PS34] [PB18] f + 1 tentative answers do not suffice: one may be a lie, and the other undone', () => {
  expect(told([0, tentative(0)], [1, tentative(0)])).toBeNull();
  expect(told([0, tentative(0)], [1, tentative(0)], [2, tentative(0)])).toBe('tentative');
  expect(told([0, tentative(0)], [1, tentative(0)], [2, tentative(0, 'y')])).toBeNull();
});

test('[P1] tentative answers of different views do not count together', () => {
  expect(told([0, tentative(0)], [1, tentative(1)], [2, tentative(1)])).toBeNull();
  expect(told([0, tentative(0)], [1, tentative(1)], [2, tentative(1)], [0, tentative(1)])).toBe(
    'tentative',
  );
});

test('[P1] a final answer counts with any view, and an older tentative one does not replace it', () => {
  expect(told([0, final()], [1, tentative(3)], [2, tentative(3)])).toBe('tentative');
  expect(told([0, final()], [0, tentative(3)], [1, final()])).toBe('final');
  expect(told([0, tentative(3)], [0, final()], [1, final()])).toBe('final');
});

test('[K11] only the last answer per replica is kept, so a replica that changes it cannot fill the memory', () => {
  const answers = new ReplyCollector();
  for (let i = 0; i < 100; i++) answers.add(r(0), tentative(i, String(i)), needed);
  expect(answers.size).toBe(1);
});

test('if no replica lies, one final answer suffices, but not a tentative one', () => {
  const answer = { index: 1, result: { ok: true, value: null } } as const;
  const needed = { finalRepliesNeeded: 1, quorum: 2 };
  expect(new ReplyCollector().add(r(0), answer, needed)).toBe('final');
  expect(new ReplyCollector().add(r(0), { ...answer, tentative: 0 }, needed)).toBeNull();
});
