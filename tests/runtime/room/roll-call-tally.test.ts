import { expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { parseRollCallCode, RollCallAnswer } from '#runtime/hall/roll-call.ts';
import { rollCallLimits, RollCallTally } from '#runtime/room/roll-call/tally.ts';

const idOf = (n: number): MemberId => n.toString(16).padStart(32, '0') as MemberId;
const ben = idOf(1);
const newTally = () => RollCallTally.draw(7, 0, () => 42);

test('a code has eight digits, however a person types them', () => {
  expect(newTally().code).toBe('00000042');
  const typed = ['0000 0042', '００００-００４２', '0000 004', ''];
  expect(typed.map(parseRollCallCode)).toEqual(['00000042', '00000042', null, null]);
});

test('[T7] a copy of an attempt costs no try, and gives no second guess', () => {
  const tally = newTally();
  for (let i = 0; i < 20; i++) tally.judge(ben, { attempt: 1, isRight: i === 19 }, 0);
  expect(tally.receiptOf(ben)?.verdict).toBe('wrong');
  tally.judge(ben, { attempt: 2, isRight: true }, 0);
  expect([...tally.answered]).toEqual([ben]);
});

test('[T7] the code expires, also after a reload', () => {
  const tally = new RollCallTally(newTally().stored);
  tally.judge(ben, { attempt: 1, isRight: true }, rollCallLimits.openMs);
  expect([tally.receiptOf(ben)?.verdict, tally.answered.size]).toEqual(['too late', 0]);
});

test('an answer that the counter has lost is sent again, and never in another roll call', () => {
  const answer = new RollCallAnswer();
  answer.call = 7;
  answer.give('00000042', 1);
  answer.receipt = { call: 7, attempt: 0, verdict: 'right' };
  expect([answer.step, answer.due]).toEqual(['right', null]);
  answer.receipt = null;
  expect(answer.due).toEqual({ call: 7, attempt: 1, code: '00000042' });
  answer.call = 8;
  expect([answer.step, answer.due]).toEqual(['asked', null]);
});
