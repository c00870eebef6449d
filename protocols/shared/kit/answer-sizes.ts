/**
 * K24: a core sees an answer only when all of it has arrived. So a large answer on a narrow link looks like a lost one.
 * A question for history therefore names the size of its answer. The size begins small, and grows while answers come in
 * time, as in TCP's slow start. A *size* is a length of JSON text in characters, which is about its bytes.
 */

/** The size of a first answer. At 30 kB/s it arrives within a period of the Wi-Fi pace. */
export const firstAnswerSize = 20_000;

const sizes = new WeakMap<object, number>();

/** `value` must never change: it is measured once, however often others ask for it (K11). */
export function sizeOf(value: object): number {
  const size = sizes.get(value) ?? JSON.stringify(value).length;
  sizes.set(value, size);
  return size;
}

/** The first of `items` that fit into `size` together; at least one, if there are any. */
export function firstThatFit<T extends object>(items: readonly T[], size: number): readonly T[] {
  let sum = 0;
  for (const [i, item] of items.entries()) {
    sum += sizeOf(item);
    if (i > 0 && sum > size) return items.slice(0, i);
  }
  return items;
}
