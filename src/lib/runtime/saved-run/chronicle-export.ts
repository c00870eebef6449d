/** Turns a screen's chronicle into the lines of a file: with text in place of its tags, and without what is hidden. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSeatUpdate, type ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import type { Chronicle } from '#runtime/chronicle/chronicle.ts';
import { namedRosterOf } from '#runtime/membership/genesis.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import type { Anonymizer } from './anonymizer.ts';
import type { SavedRunHeader, SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import { HiddenTexts, shownNameOf, signsHiddenName, type ScreenFilter } from './hidden-texts.ts';
import { LateArrival } from './late-arrival.ts';

/** Its fields and its methods' answers are complete once `lines` has ended. */
export class ChronicleExport {
  readonly gaps: [number, number][] = [];
  readonly omitted = new Set<SavedRunHeader['omitted'][number]>();
  /** The members whose names a player needs. */
  readonly members = new Set<MemberId>();
  /** The incarnations of each replica whose steps the chronicle has. */
  readonly incarnations = new Map<MemberId, Set<number>>();
  readonly #chronicle: Chronicle;
  readonly #moderation: Moderation;
  readonly #filter: ScreenFilter;
  readonly #hidden: HiddenTexts;
  /** The epochs in which a screen would show a hidden text. Their messages may hold it in any encoding. */
  readonly #tainted = new Set<number>();
  /** The last name that the chronicle has for each seat. */
  readonly #names = new Map<MemberId, string>();
  #epoch = 0;
  /** Whether an old genesis has lost its names. The signatures cover them, so no proof can then be checked. */
  #isRenamed = false;

  constructor(chronicle: Chronicle, moderation: Moderation, filter: ScreenFilter) {
    this.#chronicle = chronicle;
    this.#moderation = moderation;
    this.#filter = filter;
    this.#hidden = new HiddenTexts(moderation, filter);
  }

  async *lines(anonymizer: Anonymizer | null): AsyncGenerator<{ lines: object[]; share: number }> {
    let lastAt: number | null = null;
    let isAfterGap = false;
    const arrival = new LateArrival();
    for await (const part of this.#chronicle.read()) {
      const lines: object[] = [];
      isAfterGap ||= part.isAfterGap;
      for (const { at, event } of part.events) {
        arrival.add(event);
        if (isAfterGap && lastAt !== null) this.gaps.push([lastAt, at]);
        if ((isAfterGap && lastAt === null) || arrival.isLate) this.omitted.add('beginning');
        isAfterGap = false;
        lastAt = at;
        if (!this.#counts(event)) {
          // Only the removed seat may have reported a text that others have in their recordings.
          this.#hidden.learnFrom(event);
          continue;
        }
        if (event.type === 'steps') {
          const seen = this.incarnations.get(event.from) ?? new Set();
          this.incarnations.set(event.from, seen.add(event.batch.incarnation));
        }
        const unnamed = this.#takeNames(event);
        const shown = anonymizer ? await anonymizer.event(unnamed) : this.#shown(unnamed);
        if (shown) lines.push({ type: 'event', at, event: shown });
        else this.omitted.add('proofs');
      }
      yield { lines, share: part.share };
    }
  }

  /** The name that the file may have for `id`, also if that member has left. */
  nameOf(id: MemberId): string | undefined {
    const kept = this.#names.get(id);
    return this.#moderation.names.get(id) ?? (kept && shownNameOf(this.#moderation, id, kept));
  }

  /** Whether a line of a recording has something that the facilitator has hidden. */
  hides(line: SavedRunLine): boolean {
    if (line.type === 'step') this.#hidden.learnFromCommands(line.event);
    if (line.type !== 'life') return this.#hidden.isIn(line);
    const { genesis, base, source } = line;
    const isRenamed = signsHiddenName(genesis, this.#moderation);
    return isRenamed || this.#tainted.has(genesis.epoch) || this.#hidden.isIn([base, source]);
  }

  /** Whether `event` belongs in the file. Nothing that a removed member has reported does (T4). */
  #counts(event: ClusterEvent): boolean {
    if (event.type === 'tab') this.members.add(event.from).add(event.tab.botHost ?? event.from);
    const { type } = event;
    const isReport =
      isSeatUpdate(event) || type === 'declared' || type === 'deed' || type === 'operations';
    return !isReport || !this.#moderation.rules.removed.has(event.from);
  }

  /** Notes the names in `event` for the first line of the file, and returns it without those that nothing signs. */
  #takeNames(event: ClusterEvent): ClusterEvent {
    if (event.type === 'epoch') {
      for (const { id } of event.genesis.roster) this.members.add(id);
      for (const { id, name } of namedRosterOf(event.genesis)) this.#names.set(id, name);
    }
    if (event.type !== 'tab') return event;
    const { name, ...unnamed } = event;
    if (name) this.#names.set(event.from, name);
    return unnamed;
  }

  /** `event` as a screen would show it; `null` for a proof that cannot be shown. */
  #shown(event: ClusterEvent): ClusterEvent | null {
    if (event.type === 'epoch') {
      const { genesis } = event;
      this.#epoch = genesis.epoch;
      this.#isRenamed = signsHiddenName(genesis, this.#moderation);
      if (!this.#isRenamed) return event;
      const roster = genesis.roster.map(({ name: _name, ...seat }) => seat);
      return { ...event, genesis: { ...genesis, roster } };
    }
    // A statement has no typed text, only digests. Hiding a text that equals a part of one must not undo a proof.
    if (event.type === 'convicted' || event.type === 'forked')
      return this.#isRenamed ? null : event;
    if (this.#hidden.learnFrom(event)) this.#tainted.add(this.#epoch);
    return this.#filter(event);
  }
}
