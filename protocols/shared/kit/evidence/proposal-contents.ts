/**
 * A signed statement names a proposal only by its digest. The content behind the digest travels beside a proof, and each
 * screen hashes it. So a screen shows only commands that the signatures cover.
 */
import type * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Batch } from '../requests/signed-batch.ts';

/** What a protocol's digests stand for: a batch, or a block. */
export interface ProposalContents<Content = unknown> {
  readonly schema: v.GenericSchema<unknown, Content>;
  /** The content that a message of the protocol carries; `null` if it has none, or it is encrypted. */
  contentIn(message: object): Content | null;
  digestOf(content: Content, voters: readonly MemberId[]): string;
  batchOf(content: Content): Batch;
}

/** A larger batch does not travel with a proof, because every member would download it. */
const provedRequestsMax = 32;

export const isSmallContent = (contents: ProposalContents, content: unknown): boolean =>
  contents.batchOf(content).length <= provedRequestsMax;
