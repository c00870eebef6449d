/**
 * Flow control between the page and a worker, by sender. The browser's queue of a worker has no limit and no fairness:
 * a flood would fill the memory, and everybody else's messages would wait behind it. So the page posts only a window of
 * each sender's bytes, and the worker confirms when it has read them. The rest waits at the page (room/guard/guard.ts).
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { unpackedSizeOf } from '#runtime/host/packing.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';

/** Unpacked bytes of one sender that may be unread. A worker checks them in about 10 ms. */
export const flowWindowBytes = 131_072;
/** The worker confirms this much at once. */
const receiptBytes = flowWindowBytes / 4;
/** A small message still costs a turn of the worker. */
const messageBytesMin = 256;

/** The worker has read `bytes` more of `from`. */
export interface ReadReceipt {
  readonly type: 'read';
  readonly from: MemberId;
  readonly bytes: number;
}

const weightOf = (message: Uint8Array): number =>
  Math.max(messageBytesMin, unpackedSizeOf(message));

/** The page's side. */
export class FlowWindows {
  readonly #unread = new MemberMap<number>();

  isOpen(from: MemberId): boolean {
    return (this.#unread.get(from) ?? 0) < flowWindowBytes;
  }

  /** Counts `message`, and returns the bytes to post. Posting copies the whole buffer of a view, so views are cut. */
  post(from: MemberId, message: Uint8Array): Uint8Array {
    this.#unread.set(from, (this.#unread.get(from) ?? 0) + weightOf(message));
    return message.buffer.byteLength > 2 * message.byteLength ? message.slice() : message;
  }

  confirm({ from, bytes }: ReadReceipt): void {
    this.#unread.set(from, Math.max(0, (this.#unread.get(from) ?? 0) - bytes));
  }
}

/** The worker's side. */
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

  /** A paused or frozen replica keeps what it gets, so it confirms nothing. */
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
