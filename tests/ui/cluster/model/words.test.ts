import { describe, expect, it } from 'vitest';
import { screenOf } from '#ui/cluster/protocols/registry.ts';
import { faultWords } from '#ui/cluster/model/link-words.ts';
import { isLeading } from '#ui/cluster/model/seat.ts';
import { paceWords, slowSentence } from '#ui/cluster/model/slowness.ts';
import { standing } from '#ui/cluster/model/seat-words.ts';
import { faultOf, seatOf, summaryOf } from './fixtures.ts';

const raft = screenOf('raft');
const pbft = screenOf('pbft');

describe('a seat in words', () => {
  const leading = summaryOf({ role: 'leader', term: 3 });

  it('says the condition before the role: a crashed leader leads nothing', () => {
    const crashed = seatOf(0, { condition: 'crashed', summary: leading });
    expect(standing(crashed, raft.terms)).toBe('crashed');
    expect(isLeading(crashed)).toBe(false);
  });

  it('says that a seat is stale instead of its last role', () => {
    expect(standing(seatOf(0, { stale: true, heardAgoMs: 12_400 }), raft.terms)).toBe('stale 12 s');
  });

  it('says “slow, not dead” if that was measured, and why', () => {
    const silent = { why: 'silent', ms: 4_230 } as const;
    const seat = seatOf(0, { stale: true, heardAgoMs: 4_230, slow: silent });
    expect(standing(seat, raft.terms)).toBe('slow, not dead: 4.2 s');
    expect(slowSentence(silent)).toContain('its device still answers: slow, not dead');
    const asleep = { why: 'asleep', ms: 12_000 } as const;
    const sleeping = seatOf(0, { slow: asleep });
    expect(standing(sleeping, raft.terms)).toBe('asleep, not dead: 12 s');
    expect(slowSentence(asleep)).toContain('said so 12 s ago');
  });

  it('keeps the role of a seat that is late, and never calls a crashed one slow', () => {
    const late = { why: 'late', ms: 1_240 } as const;
    expect(standing(seatOf(0, { slow: late }), raft.terms)).toBe('follower, slow 1.2 s');
    const crashed = seatOf(0, { slow: late, condition: 'crashed' });
    expect(standing(crashed, raft.terms)).toBe('crashed');
  });

  it('says how a tab runs, and that a slow page does not slow its replica', () => {
    const pace = { presence: 'visible', lagMs: 2, pageLagMs: 5, sleeps: 0, sleptMs: 0 } as const;
    expect(paceWords(pace)).toBe('in front, messages 2.0 ms late');
    const hidden = {
      ...pace,
      presence: 'hidden',
      pageLagMs: 760,
      sleeps: 1,
      sleptMs: 8_000,
    } as const;
    expect(paceWords(hidden)).toBe(
      'hidden, messages 2.0 ms late, its page’s timers 760 ms late (no replica waits for these), last slept for 8.0 s',
    );
  });

  it('keeps the role of a frozen seat', () => {
    const frozen = seatOf(0, { condition: 'frozen', summary: leading });
    expect(standing(frozen, raft.terms)).toBe('leader, frozen');
    expect(standing(frozen, pbft.terms)).toBe('primary, frozen');
  });
});

it('puts faults into words, and says nothing without a fault', () => {
  expect(faultWords(faultOf(1))).toBe('');
  const fault = faultOf(1, { cut: 'out', delayMs: 200, jitterMs: 50, loss: 50 });
  expect(faultWords(fault)).toBe('sends nothing, 200 ± 50 ms late, loses 5 %');
});
