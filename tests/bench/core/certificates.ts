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
    const { quorum, list, aggregate } = await certificateCosts(n, {
      times,
      subtle: crypto.subtle,
    });
    yield {
      n,
      quorum,
      'list, bytes': list.bytes,
      'check, WebCrypto, ms': ms(list.checkMs),
      'aggregate, bytes': aggregate.bytes,
      'check, BLS, ms': ms(aggregate.checkMs),
    };
  }
}
