/** K11: whatever a replica asks, it gets each thing once per period, so its questions cost the others little. */
import { describe, expect, test } from 'vitest';
import { measureAmplification } from './fixtures/amplification.ts';

/** The size of the longest answer, and of everything kept, for 200 values of 4,000 characters. */
const longest = 500_000;
const everything = 2_500_000;

describe.each(['pbft', 'tendermint', 'hotstuff', 'jolteon', 'basichotstuff'] as const)(
  '%s',
  (protocol) => {
    const brought = measureAmplification({
      protocol,
      writes: 200,
      characters: 4_000,
      bytes: 20_000,
    });

    test.each(brought)('[K11] 20 kB of questions for $question', ({ question, answeredBytes }) => {
      const isSame = question.startsWith('the same') || question.startsWith('blocks that');
      expect(answeredBytes).toBeLessThan(isSame ? longest : everything);
    });
  },
);
