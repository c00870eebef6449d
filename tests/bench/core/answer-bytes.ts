/** Measures how many bytes one replica returns for 20 kB of requests (K11), after 600 values of 16,000 characters. */
import { measureAmplification } from '../../protocols/fixtures/amplification.ts';
import type { BenchOptions, ResultRow } from './measure.ts';

export function* measureAnswerBytes({ includes, progress }: BenchOptions): Generator<ResultRow> {
  for (const protocol of (['pbft', 'hotstuff', 'basichotstuff'] as const).filter(includes)) {
    progress(protocol);
    const answers = measureAmplification({
      protocol,
      writes: 600,
      characters: 16_000,
      bytes: 20_000,
    });
    yield* answers.map(({ question, questions, answeredBytes }) => ({
      protocol,
      'asked for': question,
      questions,
      'MB answered': Number((answeredBytes / 1_000_000).toFixed(2)),
    }));
  }
}
