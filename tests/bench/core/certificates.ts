/** Compares certificates of Ed25519 signatures with BLS aggregates, in Node. */
import { certificateCosts } from './certificate-costs.ts';
import type { BenchOptions, ResultRow } from './measure.ts';

const ms = (value: number): string => value.toFixed(2);

export async function* measureCertificates({
  repeat,
  progress,
}: BenchOptions): AsyncGenerator<ResultRow> {
  for (const n of [4, 7, 16, 31]) {
    progress(`n = ${n}`);
    const times = 3 * repeat;
    const noble = await certificateCosts(n, { times, subtle: null });
    const { quorum, list, aggregate, togetherMs, bisectionMs } = await certificateCosts(n, {
      times,
      subtle: crypto.subtle,
    });
    yield {
      n,
      quorum,
      'list, bytes': list.bytes,
      'as JSON': list.jsonBytes,
      'check, WebCrypto, ms': ms(list.checkMs),
      'check, noble, ms': ms(noble.list.checkMs),
      'aggregate, bytes': aggregate.bytes,
      'as JSON too': aggregate.jsonBytes,
      'check, ms': ms(aggregate.checkMs),
      'put together, ms': ms(togetherMs),
      'one of them false, ms': ms(bisectionMs),
    };
  }
}
