/** The copy of the replicated state that a screen shows. */
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import type { SeatUpdate } from '#runtime/cluster/causal-order.ts';
import { memberNameTag } from './untrusted/text-tags.ts';

export interface StoreView {
  /** The latest entries, newest first. */
  readonly entries: readonly { readonly key: string; readonly value: string }[];
  /** The number of entries in the whole store. */
  readonly total: number;
  /** Whose copy it is: `your replica`, or a name such as `Ana`. */
  readonly holder: string;
}

/** Builds the view of the store from `shown`, which is `null` until a copy has arrived. */
export function storeViewOf(
  session: ScreenSession,
  shown: Extract<SeatUpdate, { type: 'store' }> | null,
): StoreView {
  const { entries, total, from } = shown ?? { entries: [], total: 0, from: session.id };
  return {
    entries: entries.map(([key, value]) => ({ key, value })),
    total,
    holder: from === session.id ? 'your replica' : memberNameTag(from),
  };
}
