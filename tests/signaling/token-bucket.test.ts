import { expect, test } from 'vitest';
import {
  rateLimitKeyOfAddress,
  addressBucketsMax,
  createAddressBuckets,
  createTokenBucket,
  pruneAddressBuckets,
  messageTokenCost,
  spendWithDebt,
  spendTokens,
  takeAddressToken,
} from '#signaling/rules/token-bucket.ts';

const shape = { burst: 3, perSecond: 2 };

test('a burst passes, one more does not, and tokens come back with time', () => {
  const bucket = createTokenBucket(shape, 0);
  const taken = [0, 0, 0, 0, 499, 500, 501].map((now) => spendTokens(bucket, shape, now));
  expect(taken).toEqual([true, true, true, false, false, true, false]);
});

test('a bucket never holds more than its burst', () => {
  const bucket = createTokenBucket(shape, 0);
  const hour = 3_600_000;
  expect([1, 2, 3, 4].map(() => spendTokens(bucket, shape, hour))).toEqual([
    true,
    true,
    true,
    false,
  ]);
});

test('a clock that is set back gives no tokens', () => {
  const bucket = createTokenBucket(shape, 1_000);
  for (let i = 0; i < 3; i += 1) spendTokens(bucket, shape, 1_000);
  expect(spendTokens(bucket, shape, 0)).toBe(false);
});

test('a large message costs more than a small one', () => {
  expect(messageTokenCost(10)).toBe(1);
  expect(messageTokenCost(65_536)).toBe(17);
});

test('tokens can be overspent, and the time to pay them back is returned', () => {
  const bucket = createTokenBucket(shape, 0);
  expect([3, 1, 1].map((cost) => spendWithDebt(bucket, shape, 0, cost))).toEqual([0, 500, 1_000]);
  expect(spendWithDebt(bucket, shape, 1_000, 0)).toBe(0);
});

test('one address does not use up the tokens of another', () => {
  const all = createAddressBuckets({ burst: 1, perSecond: 1 });
  const taken = ['a', 'a', 'b'].map((address) => takeAddressToken(all, address, 0));
  expect(taken).toEqual([true, false, true]);
});

test('quiet addresses are forgotten, busy ones are not', () => {
  const all = createAddressBuckets({ burst: 2, perSecond: 1 });
  takeAddressToken(all, 'quiet', 0);
  takeAddressToken(all, 'busy', 900);
  pruneAddressBuckets(all, 1_000);
  expect([...all.buckets.keys()]).toEqual(['busy']);
});

test('beyond a limit, new addresses share one bucket', () => {
  const all = createAddressBuckets({ burst: 1, perSecond: 1 });
  for (let i = 0; i < addressBucketsMax; i += 1) takeAddressToken(all, `a${i}`, 0);
  expect(takeAddressToken(all, 'one more', 0)).toBe(true);
  expect(takeAddressToken(all, 'yet another', 0)).toBe(false);
  expect(all.buckets.size).toBe(addressBucketsMax + 1);
});

test('an address is an IPv4 address, however written, or a /64 network of IPv6', () => {
  expect(rateLimitKeyOfAddress('::ffff:192.0.2.1')).toBe('192.0.2.1');
  expect(rateLimitKeyOfAddress('192.0.2.1')).toBe('192.0.2.1');
  expect(rateLimitKeyOfAddress('2001:db8:1:2:3:4:5:6')).toBe('2001:db8:1:2::/64');
  expect(rateLimitKeyOfAddress('2001:db8:1:2::9')).toBe('2001:db8:1:2::/64');
  expect(rateLimitKeyOfAddress('fe80::1%eth0')).toBe('fe80:0:0:0::/64');
  expect(rateLimitKeyOfAddress('::1')).toBe('0:0:0:0::/64');
  expect(rateLimitKeyOfAddress(undefined)).toBe('unknown');
});
