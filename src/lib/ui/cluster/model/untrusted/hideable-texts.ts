/** The keys and values that a facilitator can hide, with their writers. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import {
  textFingerprintOf,
  wholeValueFingerprintOf,
} from '#runtime/room/moderation/moderation-config.ts';
import {
  joinValueParts,
  valuePrefixesOf,
  type ValuePartIndex,
  type WrittenValuePart,
} from '#runtime/room/moderation/value-parts.ts';
import {
  truncateText,
  type ModeratedTextKind,
  type TextAuthorship,
} from '#runtime/room/moderation/writer-index.ts';
import { memberNameTag, freeTextTag, storeValueTag } from './text-tags.ts';

/** The maximum number of rows. It matches the number of keys and values that a screen shows of the store. */
const rowsMax = 400;
/** The maximum number of writers named in one row. */
const namedMax = 3;
/**
 * The limit on store values that are hidden because they contain a hidden part. More would evict older hidden texts
 * from the room config.
 */
const undividedMax = 16;

/** One text that a facilitator can hide. Its strings contain tags of untrusted text. */
export interface HideableText {
  readonly text: string;
  readonly kind: ModeratedTextKind;
  /** Names the writers: `by Eve`. Empty if they are unknown. */
  readonly by: string;
  /** The fingerprints to hide: first the text's own, then those of its shortened forms and of values that contain it. */
  readonly fingerprints: readonly string[];
}

const isShortened = ({ text }: TextAuthorship): boolean => text.length > 1 && text.endsWith('…');

/**
 * Lists the texts that a facilitator can hide: keys and values (newest first), then free text that only one other
 * replica uses, then values with several parts.
 */
export function hideableTextsOf(
  moderation: Pick<Moderation, 'writers' | 'valueParts' | 'lacksWriter'>,
  self: MemberId,
): readonly HideableText[] {
  const { writers, valueParts } = moderation;
  const all = writers.newest().filter(({ text }) => !moderation.lacksWriter(text));
  const data = all.filter(({ kind }) => kind !== 'words').slice(0, rowsMax);
  const words = all.filter(
    ({ kind, claims }) => kind === 'words' && claims.size === 1 && !claims.has(self),
  );
  const texts = [...data, ...words.slice(0, rowsMax)];
  const shortened = data.filter(isShortened);
  const formsOf = (whole: TextAuthorship): readonly TextAuthorship[] =>
    isShortened(whole)
      ? []
      : shortened.filter(({ text }) => whole.text.startsWith(text.slice(0, -1)));
  const forms = new Set(texts.flatMap(formsOf));
  const containing = undividedByPart(valueParts);
  const rows = texts
    .filter((one) => !forms.has(one))
    .map((one) => ({
      text: freeTextTag(one.text),
      kind: one.kind,
      by: writersText(one, self),
      fingerprints: [
        ...[one, ...formsOf(one)].map(({ text }) => textFingerprintOf(text)),
        ...(containing.get(one.text) ?? []),
      ],
    }));
  return [...rows, ...joinedRows(valueParts, rows)];
}

/** Maps each part (truncated) to the fingerprints of the newest values that contain it. */
function undividedByPart(valueParts: ValuePartIndex): Map<string, string[]> {
  const byPart = new Map<string, string[]>();
  for (const parts of valueParts.newest()) {
    const fingerprint = wholeValueFingerprintOf(joinValueParts(parts));
    for (const start of new Set(parts.map(({ text }) => truncateText(text)))) {
      const found = byPart.get(start) ?? [];
      if (found.length < undividedMax) byPart.set(start, [...found, fingerprint]);
    }
  }
  return byPart;
}

/** A row for each value with several parts, unless the same text is among `others`. */
function joinedRows(valueParts: ValuePartIndex, others: readonly HideableText[]): HideableText[] {
  const listed = new Set(others.map(({ fingerprints }) => fingerprints[0]));
  const rows: HideableText[] = [];
  for (const parts of valueParts.newest()) {
    const fingerprint = textFingerprintOf(joinValueParts(parts));
    if (listed.has(fingerprint)) continue;
    listed.add(fingerprint);
    rows.push({ text: storeValueTag(parts), kind: 'value', by: '', fingerprints: [fingerprint] });
  }
  return rows;
}

/**
 * Finds values that contain hidden text but are not yet listed as hidden, as after an append. Returns their
 * fingerprints, to be added to the room config.
 */
export function missingHiddenFingerprints({
  valueParts,
  rules,
}: Pick<Moderation, 'valueParts' | 'rules'>): string[] {
  const hidden = new Set(rules.hidden);
  if (hidden.size === 0) return [];
  const isHidden = (text: string): boolean => hidden.has(textFingerprintOf(text));
  const isHiddenPart = ({ text, writer }: WrittenValuePart): boolean =>
    isHidden(text) || (writer === null && hidden.has(wholeValueFingerprintOf(text)));
  return valueParts
    .newest()
    .filter((parts) => parts.some(isHiddenPart) || valuePrefixesOf(parts).some(isHidden))
    .map((parts) => wholeValueFingerprintOf(joinValueParts(parts)))
    .filter((fingerprint) => !hidden.has(fingerprint))
    .slice(0, undividedMax);
}

/** Names a text's writers. Any seat can forge such a claim, so an unconfirmed one also names its reporter. */
function writersText({ claims }: TextAuthorship, self: MemberId): string {
  const named = [...claims].flatMap(([writer, [witness, second]]) => {
    if (writer === null || witness === undefined) return [];
    const isSure = second !== undefined || witness === self || witness === writer;
    return isSure
      ? memberNameTag(writer)
      : `${memberNameTag(writer)} (says ${memberNameTag(witness)})`;
  });
  const shown = named.length > namedMax ? [...named.slice(0, namedMax), 'others'] : named;
  return named.length === 0 ? '' : `by ${joinNames(shown)}`;
}
