/** The page's interface to the worker that measures certificates on this machine. */
import type { CertificateCosts } from '#runtime/host/crypto/certificate-costs.ts';
import { watchLoading } from '#runtime/version/missing-parts.ts';

/** Measures certificates of `n` replicas. Rejects if the worker cannot be loaded. */
export function measureCertificates(n: number): Promise<CertificateCosts> {
  // One expression, because otherwise the bundler does not find the worker's program.
  const worker = watchLoading(
    new Worker(new URL('./certificate-costs.worker.ts', import.meta.url), { type: 'module' }),
  );
  return new Promise<CertificateCosts>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<CertificateCosts>) => resolve(data);
    worker.onerror = (event) => reject(new Error(event.message || 'its program failed to load'));
    worker.postMessage(n);
  }).finally(() => worker.terminate());
}
