/** K24: a replica does not ask again while an answer is arriving. */
import { describe, expect, test } from 'vitest';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import { harnessOf, logProtocols } from '../fixtures/harnesses.ts';
import { type CatchUpSetting, measureCatchUp } from './narrow-link.ts';

type Case = Omit<CatchUpSetting, 'protocol'> & { readonly missed: string };

const history: Case = { missed: 'a long history', seats: 4, writes: 30, characters: 8_000 };
const cases = bySuiteSize<readonly Case[]>({
  quick: [history],
  full: [
    history,
    { missed: 'a state', seats: 4, writes: 44, characters: 8_000, checkpointEvery: 16 },
    { missed: 'its own successor', seats: 7, writes: 12, characters: 2_000, wasLeader: true },
  ],
});

/** The bytes may be so many times those of a fast link, plus 50 kB. */
const usual = { kBPerSecond: 100, factor: 1.5 };
const links = bySuiteSize({ quick: [usual], full: [usual, { kBPerSecond: 30, factor: 2 }] });

function expectFewBytesTwice(setting: CatchUpSetting): void {
  const fast = measureCatchUp(setting, Infinity);
  expect(fast.ms).toBeLessThan(4_000);
  for (const { kBPerSecond, factor } of links) {
    const { bytes, ms } = measureCatchUp(setting, kBPerSecond);
    expect(bytes).toBeLessThanOrEqual(factor * fast.bytes + 50_000);
    expect(ms).toBeLessThanOrEqual(fast.ms + bytes / kBPerSecond + 1_000);
  }
}

// The small example of the tests has no flow control.
describe.each(logProtocols.filter((name) => name !== ('small' as string)))('%s', (protocol) => {
  test.each(cases)('[K24] a replica that has missed $missed gets few bytes twice', (one) => {
    expectFewBytesTwice({ protocol, ...one });
  });
});

if (isFullSize) {
  test.each(logProtocols.filter((name) => harnessOf(name).protocol.signed))(
    '[K24] %s: a replica fetches a certified state if that is cheaper than the history',
    (protocol) => {
      // HotStuff's first checkpoint comes after 512 blocks, and each of its forms needs other numbers for a write.
      const writes = protocol === 'basichotstuff' ? 530 : 180;
      const setting = { protocol, seats: 4, writes, characters: 500, keys: 3 };
      const { bytes, hasInstalled } = measureCatchUp(setting, Infinity);
      expect(hasInstalled).toBe(true);
      expect(bytes).toBeLessThan(writes * 500);
    },
  );

  test('[K24] 24 replicas of PBFT do not repeat a NEW-VIEW that is arriving', () => {
    expectFewBytesTwice({ protocol: 'pbft', seats: 25, writes: 2, characters: 8, wasLeader: true });
  });
}
