/**
 * A duplicated tab's request to the tab that holds the seat. `let go`: release the seat, so that the replica moves to
 * the duplicate. `twin`: run as two replicas with one key, like a cloned disk.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSeatHeld } from '../entry/seat-claim.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { delay } from '#runtime/platform/clock.ts';

export type HandoverRequest = 'let go' | 'twin';

const channelName = 'synod-handover';

/** How long the holding tab usually takes to act on a request. */
const answerMs = 400;
/** How long a busy tab may take to release its seat, in ms. A tab that the browser has frozen never releases it. */
const letGoMsMax = 10_000;

/** Asks the tab that holds `id`, and gives it time to act. */
export async function requestHandover(
  platform: PagePlatform,
  id: MemberId,
  request: HandoverRequest,
): Promise<void> {
  const channel = platform.openChannel(channelName);
  channel?.postMessage({ id, request });
  const until = platform.clock.now() + (request === 'let go' ? letGoMsMax : 0);
  do await delay(platform.clock, answerMs);
  while (platform.clock.now() < until && (await isSeatHeld(platform, id)));
  channel?.close();
}

/** Calls `grant` when another tab has a request for the holder of `id`. Returns a function that stops listening. */
export function onHandoverRequest(
  platform: PagePlatform,
  id: MemberId,
  grant: (request: HandoverRequest) => void,
): () => void {
  const channel = platform.openChannel(channelName);
  if (!channel) return () => undefined;
  channel.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (typeof data !== 'object' || data === null || !('id' in data) || data.id !== id) return;
    if ('request' in data && (data.request === 'let go' || data.request === 'twin'))
      grant(data.request);
  };
  return () => channel.close();
}
