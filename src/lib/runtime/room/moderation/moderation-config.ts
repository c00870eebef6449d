/**
 * What the facilitator has ordered about names and values. It is part of the room config, and has no text of a guest.
 */
import * as v from 'valibot';
import { replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { nameSchema } from '#signaling/rules/names.ts';
import { truncateText } from './writer-index.ts';

/** Entries of each list. New keys and values cost a guest nothing, and a room config must stay small. */
export const moderationEntriesMax = 256;

/** The keys and values that a screen shows of the store. */
export const vouchedTextsMax = 400;
/** Twice the deputies of a room. */
const proxiesMax = 8;

const fingerprintDigits = 16;
const fingerprintSchema = v.pipe(v.string(), v.length(fingerprintDigits), v.hexadecimal());
const upToMax = <T>(item: v.GenericSchema<unknown, T>) =>
  v.pipe(v.array(item), v.maxLength(moderationEntriesMax));

export const moderationConfigSchema = v.strictObject({
  /** Names that the facilitator gave, oldest first. `was`: the same person on an earlier device. */
  given: upToMax(
    v.strictObject({
      id: replicaIdSchema,
      name: nameSchema,
      was: v.exactOptional(replicaIdSchema),
    }),
  ),
  /** The order in which people draw their names; `null`: they have the names that they typed. */
  drawn: v.nullable(upToMax(replicaIdSchema)),
  /** Keys and values that no screen shows, by {@link textFingerprintOf}, oldest first. */
  hidden: upToMax(fingerprintSchema),
  /** The facilitators who have written for the hall, and the texts that each vouches for: see proxy-log.ts. */
  proxies: v.pipe(
    v.array(
      v.strictObject({
        id: replicaIdSchema,
        vouched: v.pipe(v.array(fingerprintSchema), v.maxLength(vouchedTextsMax)),
      }),
    ),
    v.maxLength(proxiesMax),
  ),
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

/** Stands for a key or a value in the room config. 64 bits: a guest cannot find a text that hides somebody else's. */
export const textFingerprintOf = (text: string): string =>
  sha256Hex(`synod/hidden/1 ${truncateText(text)}`).slice(0, fingerprintDigits);

/** Stands for a value that contains a hidden part. Only a screen that does not know its parts hides all of it. */
export const wholeValueFingerprintOf = (value: string): string =>
  sha256Hex(`synod/undivided/1 ${truncateText(value)}`).slice(0, fingerprintDigits);

/** An order: it returns the fields that it changes. */
export type ModerationChange = (before: ModerationConfig) => Partial<ModerationConfig>;

/** `name`: `null` gives the person's own name back. */
export const renameMember =
  (id: MemberId, name: string | null): ModerationChange =>
  ({ given }) => {
    const others = given.filter((one) => one.id !== id);
    return {
      given: name === null ? others : [...others, { id, name }].slice(-moderationEntriesMax),
    };
  };

/** `id` is the person who was `was`, and gets that person's `name`, votes and score. */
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

/** `id` writes for the hall. After a removal, screens show only these of its texts. */
export const vouchForTexts =
  (id: MemberId, fingerprints: readonly string[]): ModerationChange =>
  ({ proxies }) => {
    const own = { id, vouched: [...fingerprints] };
    const isListed = proxies.some((one) => one.id === id);
    const all = isListed ? proxies.map((one) => (one.id === id ? own : one)) : [...proxies, own];
    return { proxies: all.slice(-proxiesMax) };
  };

export const unhideTexts =
  (fingerprints: readonly string[]): ModerationChange =>
  ({ hidden }) => ({ hidden: hidden.filter((one) => !fingerprints.includes(one)) });
