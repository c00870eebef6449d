/**
 * What the facilitator has ordered about names and values. It is part of the room config, and has no text of a guest.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { nameSchema } from '#signaling/rules/names.ts';
import { hiddenTextsMax } from '#runtime/hall/group-limits.ts';
import { truncateText } from './writer-index.ts';

// A guest can create identities and texts for free, and a room config must stay small. So each list has a limit. A full
// list must not show again what it has hidden: it hides more instead, for good.

/** The most names that are given, and the most places in the order of drawing. */
export const moderationEntriesMax = 256;
/** The most facilitators who have written for the hall in the life of a room. */
const proxiesMax = 64;

/** The most texts in one review. It equals the number of keys and values that a screen shows of the store. */
export const reviewedTextsMax = 400;
/** The most reviews in a room config: twice the maximum number of deputies. */
const facilitatorsMax = 8;

const fingerprintDigits = 16;
const fingerprintSchema = v.pipe(v.string(), v.length(fingerprintDigits), v.hexadecimal());
/** Stands in `hidden` for all texts that people have typed, once a list has overflowed. */
export const allTextsFingerprint = '0'.repeat(fingerprintDigits);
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
  /** Set once `given` has overflowed. Names then stay drawn, or a name that was replaced would return. */
  isDrawnForGood: v.exactOptional(v.literal(true)),
  /** Keys and values that no screen shows, by their fingerprints (hidden-text-search.ts), oldest first. */
  hidden: v.pipe(v.array(fingerprintSchema), v.maxLength(hiddenTextsMax)),
  /** The facilitators who have written for the hall: see proxy-log.ts. Only configs that 0.6.0 signed have `vouched`. */
  proxies: v.pipe(
    v.array(v.strictObject({ id: replicaIdSchema, vouched: v.exactOptional(reviewedSchema) })),
    v.maxLength(proxiesMax),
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

/** Sets `given`. If it has to forget its oldest names, all who have no given name get a drawn one. */
function withGivenNames(
  { drawn }: ModerationConfig,
  given: ModerationConfig['given'],
): Partial<ModerationConfig> {
  if (given.length <= moderationEntriesMax) return { given };
  const forgotten = given.slice(0, -moderationEntriesMax).map(({ id }) => id);
  return {
    given: given.slice(-moderationEntriesMax),
    drawn: drawn ?? forgotten,
    isDrawnForGood: true,
  };
}

/** Gives a member a name. `null` restores the person's own name. */
export const renameMember =
  (id: MemberId, name: string | null): ModerationChange =>
  (before) => {
    const own = before.given.find((one) => one.id === id);
    const others = before.given.filter((one) => one !== own);
    return withGivenNames(before, name === null ? others : [...others, { ...own, id, name }]);
  };

/** Declares `id` to be the same person as the member `was`. It inherits that member's `name`, votes and score. */
export const transferName =
  (was: MemberId, id: MemberId, name: string): ModerationChange =>
  (before) => {
    const others = before.given.filter((one) => one.id !== id && one.id !== was);
    const isNamed = (member: MemberId): boolean =>
      [id, was, ...others.map((one) => one.id)].includes(member);
    // The devices before those two keep their given names, or their typed ones would return.
    const earlier = before.given.flatMap((one) =>
      one.was && !others.includes(one) && !isNamed(one.was) ? { id: one.was, name: one.name } : [],
    );
    return withGivenNames(before, [...others, ...earlier, { id, name, was }]);
  };

/** Draws names for those of `people` who have none yet. Everybody else keeps the name that they drew. */
export const assignRandomNames =
  (people: readonly MemberId[]): ModerationChange =>
  ({ drawn }) => ({
    drawn: [...new Set([...(drawn ?? []), ...people])].slice(0, moderationEntriesMax),
  });

export const showTypedNames: ModerationChange = ({ isDrawnForGood }) =>
  isDrawnForGood ? {} : { drawn: null };

export const hideTexts =
  (fingerprints: readonly string[]): ModerationChange =>
  ({ hidden }) => {
    const all = [...new Set([...hidden, ...fingerprints])];
    const hidesAll = all.length > hiddenTextsMax || all.includes(allTextsFingerprint);
    return { hidden: hidesAll ? [allTextsFingerprint] : all };
  };

/** Lists `id` as a proxy that writes for the hall. */
export const addProxy =
  (id: MemberId): ModerationChange =>
  ({ proxies }) => {
    if (proxies.some((one) => one.id === id)) return {};
    // A forgotten proxy would count as the writer of all that it wrote for removed guests.
    return proxies.length < proxiesMax
      ? { proxies: [...proxies, { id }] }
      : { hidden: [allTextsFingerprint] };
  };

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
