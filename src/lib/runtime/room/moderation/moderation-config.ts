/**
 * What the facilitator has ordered about names and values. It is part of the room config, and has no text of a guest.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { nameSchema } from '#signaling/rules/names.ts';
import { truncateText } from './writer-index.ts';

/** The most entries in each list. A guest can create keys and values for free, and a room config must stay small. */
export const moderationEntriesMax = 256;

/** The most texts in one review. It equals the number of keys and values that a screen shows of the store. */
export const reviewedTextsMax = 400;
/** The most proxies, and the most reviews, in a room config: twice the maximum number of deputies. */
const facilitatorsMax = 8;

const fingerprintDigits = 16;
const fingerprintSchema = v.pipe(v.string(), v.length(fingerprintDigits), v.hexadecimal());
const upToMax = <T>(item: v.GenericSchema<unknown, T>) =>
  v.pipe(v.array(item), v.maxLength(moderationEntriesMax));

const reviewedSchema = v.pipe(v.array(fingerprintSchema), v.maxLength(reviewedTextsMax));

/** What one facilitator's tab has decided about keys and values after a removal: see text-reviewer.ts. */
const textReviewSchema = v.pipe(
  v.strictObject({
    id: replicaIdSchema,
    /** Names the removals that this review knows. After a further one, it counts no more. */
    removals: fingerprintSchema,
    shown: reviewedSchema,
    withheld: reviewedSchema,
  }),
  v.check(({ shown, withheld }) => shown.length + withheld.length <= reviewedTextsMax),
);
export type TextReview = v.InferOutput<typeof textReviewSchema>;

export const moderationConfigSchema = v.strictObject({
  /** Names that the facilitator gave, oldest first. `was`: the same person on an earlier device. */
  given: upToMax(
    v.strictObject({
      id: replicaIdSchema,
      name: nameSchema,
      was: v.exactOptional(replicaIdSchema),
    }),
  ),
  /** The order in which people get random names; `null` if they keep the names that they typed. */
  drawn: v.nullable(upToMax(replicaIdSchema)),
  /** Keys and values that no screen shows, by their fingerprints (hidden-text-search.ts), oldest first. */
  hidden: upToMax(fingerprintSchema),
  /** The facilitators who have written for the hall: see proxy-log.ts. Only configs that 0.6.0 signed have `vouched`. */
  proxies: v.pipe(
    v.array(v.strictObject({ id: replicaIdSchema, vouched: v.exactOptional(reviewedSchema) })),
    v.maxLength(facilitatorsMax),
  ),
  reviews: v.exactOptional(v.pipe(v.array(textReviewSchema), v.maxLength(facilitatorsMax))),
  /** Whether big screens show an empty page. */
  blank: v.boolean(),
});
export type ModerationConfig = v.InferOutput<typeof moderationConfigSchema>;

export const noModeration: ModerationConfig = {
  given: [],
  drawn: null,
  hidden: [],
  proxies: [],
  blank: false,
};

/** A hash that identifies a key or value in the room config. With 64 bits, a guest cannot find a second preimage. */
export const textFingerprintOf = (text: string): string =>
  sha256Hex(`synod/hidden/1 ${truncateText(text)}`).slice(0, fingerprintDigits);

/** A change to the moderation config: a function that returns the fields to update. */
export type ModerationChange = (before: ModerationConfig) => Partial<ModerationConfig>;

/** Gives a member a name. `null` restores the person's own name. */
export const renameMember =
  (id: MemberId, name: string | null): ModerationChange =>
  ({ given }) => {
    const others = given.filter((one) => one.id !== id);
    return {
      given: name === null ? others : [...others, { id, name }].slice(-moderationEntriesMax),
    };
  };

/** Declares `id` to be the same person as the member `was`. It inherits that member's `name`, votes and score. */
export const transferName =
  (was: MemberId, id: MemberId, name: string): ModerationChange =>
  ({ given }) => {
    const others = given.filter((one) => one.id !== id && one.id !== was);
    return { given: [...others, { id, name, was }].slice(-moderationEntriesMax) };
  };

/** Draws names for those of `people` who have none yet. Everybody else keeps the name that they drew. */
export const assignRandomNames =
  (people: readonly MemberId[]): ModerationChange =>
  ({ drawn }) => ({
    drawn: [...new Set([...(drawn ?? []), ...people])].slice(0, moderationEntriesMax),
  });

export const hideTexts =
  (fingerprints: readonly string[]): ModerationChange =>
  ({ hidden }) => ({
    hidden: [...new Set([...hidden, ...fingerprints])].slice(-moderationEntriesMax),
  });

/** Lists `id` as a proxy that writes for the hall. */
export const addProxy =
  (id: MemberId): ModerationChange =>
  ({ proxies }) =>
    proxies.some((one) => one.id === id)
      ? {}
      : { proxies: [...proxies, { id }].slice(-facilitatorsMax) };

/** Replaces the review of one facilitator. */
export const setReview =
  (review: TextReview): ModerationChange =>
  ({ reviews = [] }) => {
    const others = reviews.filter(
      ({ id, removals }) => id !== review.id && removals === review.removals,
    );
    return { reviews: [...others, review].slice(-facilitatorsMax) };
  };

export const unhideTexts =
  (fingerprints: readonly string[]): ModerationChange =>
  ({ hidden }) => ({ hidden: hidden.filter((one) => !fingerprints.includes(one)) });
