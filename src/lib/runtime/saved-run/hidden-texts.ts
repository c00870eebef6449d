/** Finds what the facilitator has hidden in data that has no tags: in a genesis, and in the recordings of replicas. */
import * as v from 'valibot';
import { ownerOf, type MemberId } from '#protocols/shared/contract/ids.ts';
import { clientIdSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { mapCommandTexts } from '#protocols/shared/contract/service/commands.ts';
import { commandsIn } from '#runtime/host/trace/message-summary.ts';
import { botNameSchema } from '#runtime/room/config/room-config.ts';
import { namedRosterOf, type Genesis } from '#runtime/membership/genesis.ts';
import { replacementNameOf } from '#runtime/room/moderation/kept-names.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import { HiddenTextSearch } from '#runtime/room/moderation/hidden-text-search.ts';
import {
  freeTextTag,
  hiddenTextPlaceholder,
  replaceUntrustedTextTags,
} from '#runtime/room/moderation/text-tags.ts';

/** A screen's filter. It replaces the tags in `data` by their texts, unless those are hidden. */
export type ScreenFilter = <T>(data: T) => T;

/** A shorter text counts only as a whole string, because it is part of many digests and of the protocols' own words. */
const searchedCharactersMin = 6;
const cachedMax = 65_536;

/** What a file may say in place of `kept`, a name that `id` had earlier. Nobody hides the name of a bot. */
export const shownNameOf = (moderation: Moderation, id: MemberId, kept: string): string =>
  v.is(botNameSchema, kept) ? kept : (replacementNameOf(moderation, id) ?? kept);

/** Whether `genesis` has a name that is now hidden. Only an epoch that began with 0.7.0 or earlier has names. */
export const signsHiddenName = (genesis: Genesis, moderation: Moderation): boolean =>
  namedRosterOf(genesis).some(({ id, name }) => shownNameOf(moderation, id, name) !== name);

export class HiddenTexts {
  readonly #moderation: Moderation;
  readonly #filter: ScreenFilter;
  readonly #search: HiddenTextSearch;
  /** The hidden texts that are known in plain. The room config has only their fingerprints. */
  readonly #known = new Set<string>();
  /** Strings that contain none of them. */
  readonly #clean = new Set<string>();

  constructor(moderation: Moderation, filter: ScreenFilter) {
    this.#moderation = moderation;
    this.#filter = filter;
    this.#search = new HiddenTextSearch(moderation.rules.hidden);
    this.learnFrom(moderation.writers.newest().map(({ text }) => freeTextTag(text)));
  }

  /** Notes the hidden texts behind the tags in `data`, and returns whether there are any. */
  learnFrom(data: unknown): boolean {
    if (this.#search.isEmpty && !this.#moderation.rules.hasRemoved) return false;
    let isFound = false;
    replaceUntrustedTextTags(JSON.stringify(data), (tag) => {
      if (tag.type !== 'text' || tag.text === hiddenTextPlaceholder) return '';
      // The filter also cuts off a long text whose end is hidden.
      const isHidden = this.#filter(freeTextTag(tag.text)) === hiddenTextPlaceholder;
      if (!isHidden && this.#search.indexIn(tag.text) < 0) return '';
      isFound = true;
      if (!this.#known.has(tag.text)) this.#clean.clear();
      this.#known.add(tag.text);
      return '';
    });
    return isFound;
  }

  /**
   * Notes the hidden texts in the commands that removed members have written or sent. No screen may ever have shown
   * them: a trace has only the first command of a batch, and none of a message that was refused.
   */
  learnFromCommands(data: unknown): void {
    if (!this.#moderation.rules.hasRemoved || typeof data !== 'object' || data === null) return;
    const { from, client } = data as Readonly<Record<string, unknown>>;
    const author = v.is(clientIdSchema, client) ? ownerOf(client) : from;
    if (v.is(replicaIdSchema, author) && this.#moderation.isRemoved(author))
      this.learnFrom(commandsIn(data).map((command) => mapCommandTexts(command, freeTextTag)));
    else for (const part of Object.values(data)) this.learnFromCommands(part);
  }

  /** Whether a string in `data` is hidden, contains a hidden text, or may do so. */
  isIn(data: unknown): boolean {
    if (this.#search.hidesAll) return true;
    if (this.#known.size === 0 && this.#search.isEmpty) return false;
    if (typeof data === 'string') return this.#isInText(data);
    return (
      typeof data === 'object' && data !== null && Object.values(data).some((one) => this.isIn(one))
    );
  }

  #isInText(text: string): boolean {
    if (this.#clean.has(text)) return false;
    if (this.#known.has(text) || this.#search.lists(text)) return true;
    for (const hidden of this.#known) {
      // A snapshot is JSON within a string.
      const quoted = JSON.stringify(hidden);
      const forms =
        hidden.length < searchedCharactersMin ? [quoted] : [hidden, quoted.slice(1, -1)];
      if (forms.some((form) => text.includes(form))) return true;
    }
    if (this.#clean.size >= cachedMax) this.#clean.clear();
    this.#clean.add(text);
    return false;
  }
}
