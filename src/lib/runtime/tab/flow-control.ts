/**
 * Flow control between the page and a worker, by sender. The browser's queue of a worker has no limit and no fairness:
 * a flood would fill the memory, and everybody else's messages would wait behind it. So the page posts only a window of
 * each sender's bytes, and the worker confirms when it has read them. The rest waits at the page (room/guard/guard.ts).
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { unpackedSizeOf } from '#runtime/host/wire/packing.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';

/** The window: how many uncompressed bytes of one sender may be unread. A worker checks that many in about 10 ms. */
export const flowWindowBytes = 131_072;
/** The worker sends a receipt once it has read this many bytes of a sender. */
const receiptBytes = flowWindowBytes / 4;
/** Each message counts as at least this size, because even a small one costs the worker an event-loop turn. */
const messageBytesMin = 256;

/** Acknowledges that the worker has read `bytes` more bytes from the sender `from`. */
export interface ReadReceipt {
  readonly type: 'read';
  readonly from: MemberId;
  readonly bytes: number;
}

const weightOf = (message: Uint8Array): number =>
  Math.max(messageBytesMin, unpackedSizeOf(message));

/** The page's side of flow control: counts each sender's bytes that the worker has not acknowledged. */
export class FlowWindows {
  readonly #unread = new MemberMap<number>();

  isOpen(from: MemberId): boolean {
    return (this.#unread.get(from) ?? 0) < flowWindowBytes;
  }

  /**
   * Counts `message` against the window, and returns the bytes to post. `postMessage` would copy a view's whole buffer,
   * so a small view gets a buffer of its own.
   */
  post(from: MemberId, message: Uint8Array): Uint8Array {
    this.#unread.set(from, (this.#unread.get(from) ?? 0) + weightOf(message));
    return message.buffer.byteLength > 2 * message.byteLength ? message.slice() : message;
  }

  confirm({ from, bytes }: ReadReceipt): void {
    this.#unread.set(from, Math.max(0, (this.#unread.get(from) ?? 0) - bytes));
  }
}

/** The worker's side of flow control: acknowledges the bytes that it has read. */
export class ReadReceipts {
  readonly #post: (receipt: ReadReceipt) => void;
  readonly #unconfirmed = new MemberMap<number>();
  readonly #holds = new Set<'paused' | 'frozen'>();

  constructor(post: (receipt: ReadReceipt) => void) {
    this.#post = post;
  }

  read(from: MemberId, message: Uint8Array): void {
    this.#unconfirmed.set(from, (this.#unconfirmed.get(from) ?? 0) + weightOf(message));
    this.#confirm(from);
  }

  /** Withholds receipts while the replica is paused or frozen, because it then buffers its messages. */
  hold(why: 'paused' | 'frozen'): void {
    this.#holds.add(why);
  }

  release(why: 'paused' | 'frozen'): void {
    this.#holds.delete(why);
    for (const from of [...this.#unconfirmed.keys()]) this.#confirm(from);
  }

  #confirm(from: MemberId): void {
    const bytes = this.#unconfirmed.get(from) ?? 0;
    if (bytes < receiptBytes || this.#holds.size > 0) return;
    this.#unconfirmed.delete(from);
    this.#post({ type: 'read', from, bytes });
  }
}
