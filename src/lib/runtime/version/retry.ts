/** Downloads that outlast a busy proxy. The page's start script has a copy of this file, so it must stay small. */

/**
 * The most files that a page asks for at a time. Cloudflare's tunnel allows 200 requests at a time, and a browser does not
 * retry a page that it refuses. With their WebSockets, thirty guests stay below that.
 */
const requestsMax = 5;
/** The mean pauses before each retry. */
const pausesMs = [500, 1_000, 2_000, 4_000, 8_000, 8_000, 8_000, 8_000];
/** Without any answer the server is probably gone, and the person should learn that soon. */
const unansweredMax = 2;

/** Whether a proxy or a CDN may answer like this for a server that is down or busy. */
export const isTemporaryFailure = (status: number): boolean =>
  status === 408 || status === 429 || status >= 500;

/** Spreads a pause, so that tabs that were refused together do not return together. `random` is in [0, 1). */
export const withJitter = (ms: number, random: number): number => ms * (0.5 + random);

let running = 0;
const queue: (() => void)[] = [];

/** Runs `request` as soon as fewer than {@link requestsMax} others run. */
export async function inTurn<T>(request: () => Promise<T>): Promise<T> {
  if (running < requestsMax) running++;
  else await new Promise<void>((resolve) => queue.push(resolve));
  try {
    return await request();
  } finally {
    const next = queue.shift();
    if (next) next();
    else running--;
  }
}

/** A file's bytes, or the status of its refusal. That is 0 if the network has failed. */
export const download = (url: string, options?: RequestInit): Promise<ArrayBuffer | number> =>
  inTurn(async () => {
    const response = await fetch(url, options);
    return response.ok ? response.arrayBuffer() : response.status;
  }).catch(() => 0);

/**
 * Downloads a file again after a failure, with growing pauses. Resolves to `null` if it is gone, or if the failure lasts.
 * @param onRefusal called each time that the server is busy or down
 */
export async function retryDownload(
  url: string,
  onRefusal?: () => void,
): Promise<ArrayBuffer | null> {
  let unanswered = 0;
  for (const ms of navigator.onLine ? pausesMs : []) {
    await new Promise((resolve) => setTimeout(resolve, withJitter(ms, Math.random())));
    const answer = await download(url);
    if (typeof answer !== 'number') return answer;
    if (isTemporaryFailure(answer)) onRefusal?.();
    else if (answer !== 0 || ++unanswered === unansweredMax) break;
  }
  return null;
}
