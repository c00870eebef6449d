/**
 * Flow control for catching up (K24). A core sees a reply only when all of it has arrived, so a large reply on a slow
 * link looks lost. A request for history therefore limits the size of its reply. The limit begins small, and grows while
 * replies come in time, as in TCP's slow start. A *size* is the length of a JSON text, which is about its bytes.
 */

/** The size limit of the first catch-up reply. At 30 kB/s it arrives within one retry period of the Wi-Fi pace. */
export const firstAnswerSize = 20_000;

const sizeCache = new WeakMap<object, number>();

/** The length of `value` as JSON. It is cached, so repeated requests are cheap (K11); `value` must never change. */
export function jsonSizeOf(value: object): number {
  const size = sizeCache.get(value) ?? JSON.stringify(value).length;
  sizeCache.set(value, size);
  return size;
}

/** The first of `items` that fit into `size` together; at least one, if there are any. */
export function prefixWithin<T extends object>(items: readonly T[], size: number): readonly T[] {
  let sum = 0;
  for (const [i, item] of items.entries()) {
    sum += jsonSizeOf(item);
    if (i > 0 && sum > size) return items.slice(0, i);
  }
  return items;
}
