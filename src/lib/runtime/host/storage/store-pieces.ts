/** Splits the store that one epoch hands to the next into chunks, which a tab can verify one by one. */
import type { StoreSnapshot } from '#protocols/shared/contract/service/state-machine.ts';
import {
  cutIntoChunks,
  chunkedStateOf,
  type ChunkedState,
} from '#protocols/shared/kit/certified-state.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';

/** Splits a snapshot into chunks with their digests. Equal stores give equal chunks. */
export const storePiecesOf = ({ store, shares, holders }: StoreSnapshot): ChunkedState =>
  chunkedStateOf(cutIntoChunks({ store, shares, holders }));

/** The digest that identifies a store's contents in a genesis, as 64 lowercase hex digits. */
export const storeDigestOf = ({ chunkDigests }: Pick<ChunkedState, 'chunkDigests'>): string =>
  sha256Hex(`synod/store/2 ${chunkDigests.join(' ')}`);
