/** The keys and values that a facilitator can hide, with their writers. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { joinNames } from '#protocols/shared/contract/display/words.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import { searchFingerprintOf } from '#runtime/room/moderation/hidden-text-search.ts';
import { textFingerprintOf } from '#runtime/room/moderation/moderation-config.ts';
import type { ModeratedTextKind, TextAuthorship } from '#runtime/room/moderation/writer-index.ts';
import { memberNameTag, freeTextTag } from '#runtime/room/moderation/text-tags.ts';

/** The maximum number of rows. It matches the number of keys and values that a screen shows of the store. */
const rowsMax = 400;
/** The maximum number of writers named in one row. */
const namedMax = 3;

/** One text that a facilitator can hide. Its strings contain tags of untrusted text. */
export interface HideableText {
  readonly text: string;
  readonly kind: ModeratedTextKind;
  /** Names the writers: `by Eve`. Empty if they are unknown. */
  readonly by: string;
  /** The fingerprints to hide: first the text's own, then those of its shortened forms. */
  readonly fingerprints: readonly string[];
}

const isShortened = ({ text }: TextAuthorship): boolean => text.length > 1 && text.endsWith('…');

/**
 * Lists the texts that a facilitator can hide: keys and values (newest first), then free text that only one other
 * replica uses.
 */
export function hideableTextsOf(
  moderation: Pick<Moderation, 'writers' | 'rules' | 'lacksWriter'>,
  self: MemberId,
): readonly HideableText[] {
  const { writers, rules } = moderation;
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
  const fingerprintOf = (one: TextAuthorship): string => {
    // The configs that 0.6.0 signed hide a text by its exact fingerprint.
    const exact = textFingerprintOf(one.text);
    if (rules.hidden.includes(exact)) return exact;
    return searchFingerprintOf(one.text);
  };
  return texts
    .filter((one) => !forms.has(one))
    .map((one) => ({
      text: freeTextTag(one.text),
      kind: one.kind,
      by: writersText(one, self),
      fingerprints: [...new Set([one, ...formsOf(one)].map(fingerprintOf))],
    }));
}

/** Names a text's writers. Any seat can forge such a claim, so an unconfirmed one also names its reporter. */
function writersText({ claims, extensions, quotes }: TextAuthorship, self: MemberId): string {
  const witnesses = new Map(
    [...claims].flatMap(([id, reporters]) => (id ? [[id, reporters] as const] : [])),
  );
  const add = (id: MemberId, reporter: MemberId): void =>
    void witnesses.set(id, [...new Set([...(witnesses.get(id) ?? []), reporter])]);
  for (const [reporter, { by }] of extensions) for (const id of by) add(id, reporter);
  if (witnesses.size === 0) for (const [reporter, id] of quotes) add(id, reporter);
  const named = [...witnesses].flatMap(([writer, [witness, second]]) => {
    if (witness === undefined) return [];
    const isSure = second !== undefined || witness === self || witness === writer;
    return isSure
      ? memberNameTag(writer)
      : `${memberNameTag(writer)} (says ${memberNameTag(witness)})`;
  });
  const shown = named.length > namedMax ? [...named.slice(0, namedMax), 'others'] : named;
  return named.length === 0 ? '' : `by ${joinNames(shown)}`;
}
