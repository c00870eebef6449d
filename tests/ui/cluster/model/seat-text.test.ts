import { describe, expect, it } from 'vitest';
import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
import { describeLinkFault } from '#ui/cluster/model/link-text.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { describeTabLag, describeSlowness } from '#ui/cluster/model/slowness-text.ts';
import { seatStatusText } from '#ui/cluster/model/seat-text.ts';
import { linkFaultFixture, seatFixture, summaryFixture } from './fixtures.ts';

const raft = protocolUiOf('raft');
const pbft = protocolUiOf('pbft');

describe('a seat in words', () => {
  const leading = summaryFixture({ role: 'leader', term: 3 });

  it('says the condition before the role: a crashed leader leads nothing', () => {
    const crashed = seatFixture(0, { condition: 'crashed', summary: leading });
    expect(seatStatusText(crashed, raft.terms)).toBe('crashed');
    expect(isLeading(crashed)).toBe(false);
  });

  it('does not say for ever that a silent seat is starting', () => {
    const seat = seatFixture(0, { condition: 'starting', stale: true, heardAgoMs: 12_400 });
    expect(seatStatusText(seat, raft.terms)).toBe('no news for 12 s');
  });

  it('says that there is no news of a seat instead of its last role', () => {
    expect(seatStatusText(seatFixture(0, { stale: true, heardAgoMs: 12_400 }), raft.terms)).toBe(
      'no news for 12 s',
    );
  });

  it('says “slow, not dead” if that was measured, and why', () => {
    const silent = { why: 'silent', ms: 4_230 } as const;
    const seat = seatFixture(0, { stale: true, heardAgoMs: 4_230, slow: silent });
    expect(seatStatusText(seat, raft.terms)).toBe('slow, not dead: 4.2 s');
    expect(describeSlowness(silent)).toContain('its device still answers: slow, not dead');
    const asleep = { why: 'asleep', ms: 12_000 } as const;
    const sleeping = seatFixture(0, { slow: asleep });
    expect(seatStatusText(sleeping, raft.terms)).toBe('asleep, not dead: 12 s');
    expect(describeSlowness(asleep)).toContain('said so 12 s ago');
  });

  it('keeps the role of a seat that is late, and never calls a crashed one slow', () => {
    const late = { why: 'late', ms: 1_240 } as const;
    expect(seatStatusText(seatFixture(0, { slow: late }), raft.terms)).toBe('follower, slow 1.2 s');
    const crashed = seatFixture(0, { slow: late, condition: 'crashed' });
    expect(seatStatusText(crashed, raft.terms)).toBe('crashed');
  });

  it('says how a tab runs, and that a slow page does not slow its replica', () => {
    const lag = { presence: 'visible', lagMs: 2, pageLagMs: 5, sleeps: 0, sleptMs: 0 } as const;
    expect(describeTabLag(lag)).toBe('in front, messages 2.0 ms late');
    const hidden = {
      ...lag,
      presence: 'hidden',
      pageLagMs: 760,
      sleeps: 1,
      sleptMs: 8_000,
    } as const;
    expect(describeTabLag(hidden)).toBe(
      'hidden, messages 2.0 ms late, its page’s timers 760 ms late (no replica waits for these), last slept for 8.0 s',
    );
  });

  it('keeps the role of a frozen seat', () => {
    const frozen = seatFixture(0, { condition: 'frozen', summary: leading });
    expect(seatStatusText(frozen, raft.terms)).toBe('leader, frozen');
    expect(seatStatusText(frozen, pbft.terms)).toBe('primary, frozen');
  });
});

it('puts faults into words, and says nothing without a fault', () => {
  expect(describeLinkFault(linkFaultFixture(1))).toBe('');
  const fault = linkFaultFixture(1, { cut: 'out', delayMs: 200, jitterMs: 50, loss: 50 });
  expect(describeLinkFault(fault)).toBe('sends nothing, 200 ± 50 ms late, loses 5 %');
});
