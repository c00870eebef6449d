/** Turns a screen's record into the record of a file: with text in place of its tags, and without what is hidden. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { isSeatUpdate, type ClusterEvent } from '#runtime/cluster/cluster-events.ts';
import type { ClusterRecord } from '#runtime/cluster/cluster-record.ts';
import { recordLineOf } from '#runtime/cluster/record-format.ts';
import type { Moderation } from '#runtime/room/moderation/moderation.ts';
import type { Anonymizer } from '#runtime/room/recording/anonymizer.ts';
import type { SavedRunHeader, SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import type { ExportedRecord } from '#runtime/room/recording/saved-run.ts';
import {
  createTextFilter,
  type UntrustedTextFilter,
} from '#ui/cluster/model/untrusted/text-filter.ts';
import { HiddenTexts, withShownNames } from './hidden-texts.ts';
import { RecordAnonymizer } from './record-anonymizer.ts';

/** Whether a tab has come late, if it sees `event` before any other steps. */
function isAfterBeginning(event: ClusterEvent): boolean {
  if (event.type === 'epoch') return event.genesis.epoch > 1;
  return event.type === 'steps' && Boolean(event.batch.summary?.commitIndex);
}

export class RecordExport implements ExportedRecord {
  readonly gaps: [number, number][] = [];
  readonly omitted = new Set<SavedRunHeader['omitted'][number]>();
  readonly members = new Set<MemberId>();
  readonly incarnations = new Map<MemberId, Set<number>>();
  readonly #record: ClusterRecord;
  readonly #moderation: Moderation;
  readonly #filter: UntrustedTextFilter;
  readonly #hidden: HiddenTexts;
  /** The epochs in which a screen would show a hidden text. Their messages may hold it in any encoding. */
  readonly #tainted = new Set<number>();
  #epoch = 0;
  /** Whether a name in the genesis was replaced. The signatures cover the genesis, so no proof can then be checked. */
  #isRenamed = false;

  constructor(record: ClusterRecord, moderation: Moderation) {
    this.#record = record;
    this.#moderation = moderation;
    this.#filter = createTextFilter(moderation)();
    this.#hidden = new HiddenTexts(moderation, this.#filter);
  }

  async *lines(anonymizer: Anonymizer | null): AsyncGenerator<{ lines: object[]; share: number }> {
    const anonymous = anonymizer && new RecordAnonymizer(anonymizer, this.#moderation);
    let lastAt: number | null = null;
    let isAfterGap = false;
    let hasSteps = false;
    for await (const part of this.#record.read()) {
      const lines: object[] = [];
      isAfterGap ||= part.isAfterGap;
      for (const { at, event } of part.events) {
        const isLate = !hasSteps && isAfterBeginning(event);
        hasSteps ||= event.type === 'steps';
        if (isAfterGap && lastAt !== null) this.gaps.push([lastAt, at]);
        if ((isAfterGap && lastAt === null) || isLate) this.omitted.add('beginning');
        isAfterGap = false;
        lastAt = at;
        if (!this.#counts(event)) continue;
        if (event.type === 'steps') {
          const seen = this.incarnations.get(event.from) ?? new Set();
          this.incarnations.set(event.from, seen.add(event.batch.incarnation));
        }
        const shown = anonymous ? await anonymous.event(event) : this.#shown(event);
        if (shown) lines.push(recordLineOf({ at, event: shown }));
        else this.omitted.add('proofs');
      }
      yield { lines, share: part.share };
    }
  }

  hides(line: SavedRunLine): boolean {
    if (line.type !== 'life') return this.#hidden.isIn(line);
    const { genesis, base, source } = line;
    const isRenamed = withShownNames(genesis, this.#moderation) !== genesis;
    return isRenamed || this.#tainted.has(genesis.epoch) || this.#hidden.isIn([base, source]);
  }

  /** Whether `event` belongs in the file. Nothing that a removed member has reported does (T4). */
  #counts(event: ClusterEvent): boolean {
    if (event.type === 'tab') this.members.add(event.from).add(event.tab.botHost ?? event.from);
    const isReport = isSeatUpdate(event) || event.type === 'declared' || event.type === 'deed';
    return !isReport || !this.#moderation.rules.removed.has(event.from);
  }

  /** `event` as a screen would show it; `null` for a proof that cannot be shown. */
  #shown(event: ClusterEvent): ClusterEvent | null {
    if (event.type === 'epoch') {
      const genesis = withShownNames(event.genesis, this.#moderation);
      this.#epoch = genesis.epoch;
      this.#isRenamed = genesis !== event.genesis;
      return { ...event, genesis };
    }
    if (event.type === 'convicted' || event.type === 'forked')
      return this.#isRenamed || this.#hidden.isIn(event) ? null : event;
    if (this.#hidden.learnFrom(event)) this.#tainted.add(this.#epoch);
    return this.#filter(event);
  }
}
