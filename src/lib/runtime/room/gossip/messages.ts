/** The two messages of gossip.ts. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { clusterIdSchema } from '#runtime/host/wire/wire.ts';

/** 64 bits of a digest. They only tell versions apart: the message itself is verified when it arrives. */
export const gossipDigestOf = (text: string): string => sha256Hex(text).slice(0, 16);
const gossipDigestSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/));

/** Names the batches or blocks that come with a proof. */
const contentNamesSchema = v.pipe(v.array(gossipDigestSchema), v.maxLength(2));

/** Enough of a message for a peer to tell whether it needs that message. */
const summarySchema = v.variant('type', [
  v.strictObject({
    type: v.literal('roomConfig'),
    /** The rank of the policy. Two facilitators can sign the same rank, with different digests. */
    edition: integerSchema,
    number: integerSchema,
    digest: gossipDigestSchema,
    /** Names the signed genesis, whose signer counts this announcement as an echo; `null` in the lobby. */
    genesis: v.nullable(gossipDigestSchema),
  }),
  v.strictObject({
    type: v.literal('evidence'),
    cluster: clusterIdSchema,
    conviction: v.pipe(v.string(), v.maxLength(64)),
    /** Names the statements, if the sender claims that its own replica received them all. */
    held: v.nullable(gossipDigestSchema),
    contents: contentNamesSchema,
  }),
  v.strictObject({
    type: v.literal('fork'),
    cluster: clusterIdSchema,
    grounds: v.nullable(gossipDigestSchema),
    contents: contentNamesSchema,
  }),
  v.strictObject({ type: v.literal('fileOffer'), source: gossipDigestSchema }),
]);
export type GossipSummary = v.InferOutput<typeof summarySchema>;
export type GossipSummaryOf<Type extends GossipSummary['type']> = Extract<
  GossipSummary,
  { type: Type }
>;

export const gossipMessageSchemas = [
  /** The sender has this message, and sends it on request. */
  v.strictObject({ type: v.literal('announcement'), summary: summarySchema }),
  /** Asks for an announced message, or for the one that has replaced it. */
  v.strictObject({ type: v.literal('announcedWanted'), summary: summarySchema }),
] as const;
