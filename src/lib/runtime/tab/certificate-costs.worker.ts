/// <reference lib="webworker" />
/** A worker that measures certificates, because a check can take so long that it would freeze the page. */
import { certificateCosts } from '#runtime/host/crypto/certificate-costs.ts';
import { browserSubtle } from '#runtime/host/crypto/ed25519.ts';

const scope = self as unknown as DedicatedWorkerGlobalScope;

/** Enough for a median, but not too much for a phone. */
const times = 3;

scope.onmessage = ({ data: n }: MessageEvent<number>) => {
  const measured = certificateCosts(n, { times, subtle: browserSubtle() });
  measured.then(
    (costs) => scope.postMessage(costs),
    (error: unknown) => scope.reportError(error),
  );
};
