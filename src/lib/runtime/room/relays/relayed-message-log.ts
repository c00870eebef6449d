/** What a tab remembers of relayed messages: which it has read, and the newest of each author and type. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { evictOldest } from '#protocols/shared/kit/collections/bounded-map.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { MessageType } from '../guard/message-table.ts';
import type { RelayedMessage } from './relayed-message.ts';

/** Message numbers remembered per author. Older ones count as read. */
const numbersMax = 256;
/** The maximum number of authors tracked: enough for a full room in which everybody rejoins with a new key. */
const authorsMax = 256;

/** A version vector: the number of each retained message, by 64 bits of a digest of its author and type. */
export type RelayInventory = ReadonlyMap<bigint, number>;

interface Author {
  readonly numbers: Set<number>;
  /** All message numbers up to this one count as read. */
  floor: number;
}

export class RelayedMessageLog {
  readonly #authors = new Map<MemberId, Author>();
  readonly #last = new Map<bigint, RelayedMessage>();

  isRead({ author, number }: RelayedMessage): boolean {
    const known = this.#authors.get(author);
    return known !== undefined && (number <= known.floor || known.numbers.has(number));
  }

  /** Records a verified message, so that its copies are ignored. */
  read(message: RelayedMessage): void {
    const author = this.#authorOf(message.author);
    author.numbers.add(message.number);
    for (const [number] of evictOldest(author.numbers, numbersMax)) {
      author.floor = Math.max(author.floor, number);
    }
  }

  /** Keeps `message` for latecomers, and returns `true`, unless a newer one of its author and `type` came first. */
  retain(message: RelayedMessage, type: MessageType): boolean {
    const key = BigInt(`0x${sha256Hex(`${message.author} ${type}`).slice(0, 16)}`);
    if ((this.#last.get(key)?.number ?? -1) > message.number) return false;
    // Delete first, so that the entry moves to the end of the map and latecomers get it last.
    this.#last.delete(key);
    this.#last.set(key, message);
    return true;
  }

  inventory(): RelayInventory {
    return new Map([...this.#last].map(([key, { number }]) => [key, number]));
  }

  /** The retained messages that a peer with this inventory lacks, the newest last. */
  newerThan(inventory: RelayInventory): readonly RelayedMessage[] {
    return [...this.#last]
      .filter(([key, { number }]) => number > (inventory.get(key) ?? -1))
      .map(([, message]) => message);
  }

  #authorOf(id: MemberId): Author {
    const known = this.#authors.get(id);
    if (known) return known;
    const author = { numbers: new Set<number>(), floor: -1 };
    this.#authors.set(id, author);
    for (const [evicted] of evictOldest(this.#authors, authorsMax)) this.#forgetMessagesOf(evicted);
    return author;
  }

  #forgetMessagesOf(id: MemberId): void {
    for (const [key, { author }] of this.#last) if (author === id) this.#last.delete(key);
  }
}
