import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';

/** A digest of all events of a run: equal digests mean equal runs. */
export class TraceDigest {
  readonly #hash = sha256.create();

  add(event: TraceEvent<unknown, unknown>): void {
    this.#hash.update(utf8ToBytes(`${JSON.stringify(event)}\n`));
  }

  /** Returns the digest as 64 hex digits. No event can be added afterwards. */
  hex(): string {
    return bytesToHex(this.#hash.digest());
  }
}
