/** The text of one file. It is saved at every change, and a text that is replaced stays among the earlier ones. */
import {
  readDraftRecord,
  sourceDigest,
  writeDraftRecord,
  type DraftRecord,
  type DraftHistoryEntry,
} from './draft-storage.ts';

type DraftText = Pick<DraftRecord, 'source' | 'isForeign'>;

/** `passedEarlier`: another text has passed. */
export type StagePassStatus = 'passed' | 'passedEarlier' | 'open';

/** An edit that removes more characters than this at once, such as pasting over everything, keeps the old text. */
const removedMax = 400;

export class CodeDraft {
  readonly #name: string;
  readonly #blank: DraftRecord;
  /** As this tab last read or wrote it. */
  #record: DraftRecord;
  /** The text of a link. It is shown in place of the stored one, until it is edited or saved. */
  #previewText = $state.raw<DraftText | null>(null);
  #previewPassed = $state.raw<DraftRecord['passed']>({});
  /** The text of the last link. A check of it may end after the preview. */
  #previewedSource: string | null = null;
  #isSaved = $state(true);
  readonly #digest = $derived(sourceDigest(this.source));

  /** @param firstText stands in the editor until somebody changes it */
  constructor(name: string, firstText: string) {
    this.#name = name;
    this.#blank = { source: firstText, isForeign: false, earlier: [], passed: {} };
    const stored = readDraftRecord(name);
    this.#record = $state.raw(stored ?? this.#blank);
    // The browser may have refused it before.
    if (stored) this.#isSaved = writeDraftRecord(name, stored);
  }

  get source(): string {
    return (this.#previewText ?? this.#record).source;
  }

  /** While this is true, nothing may run the text by itself. A press that runs it calls {@link allowRun}. */
  get isForeign(): boolean {
    return (this.#previewText ?? this.#record).isForeign;
  }

  get isPreviewing(): boolean {
    return this.#previewText !== null;
  }

  /** False while the browser refuses to store the text. */
  get isSaved(): boolean {
    return this.#isSaved;
  }

  /** Newest first. */
  get earlier(): readonly DraftHistoryEntry[] {
    return this.#record.earlier;
  }

  edit(source: string): void {
    const text = { source, isForeign: this.isForeign };
    if (this.#previewText || removedBetween(this.source, source) > removedMax)
      this.#replaceBy(text);
    else this.#store((record) => ({ ...record, ...text }));
  }

  /** Puts a skeleton, an example or a file in place of the text. */
  replace(source: string, origin: 'own' | 'foreign'): void {
    this.#replaceBy({ source, isForeign: origin === 'foreign' });
  }

  /** Shows the text of a link, and stores nothing. */
  preview(source: string): void {
    this.#previewedSource = source;
    this.#previewText = source === this.#record.source ? null : { source, isForeign: true };
  }

  /** Shows the stored text again. */
  endPreview(): void {
    this.#previewText = null;
  }

  /** Stores the text that is shown, also if it is a link's or the first text. */
  save(): void {
    this.#replaceBy(this.#previewText ?? this.#record);
  }

  allowRun(): void {
    if (this.#previewText) this.#previewText = { ...this.#previewText, isForeign: false };
    else if (this.isForeign) this.#store((record) => ({ ...record, isForeign: false }));
  }

  restore(text: DraftHistoryEntry): void {
    this.#replaceBy(text);
  }

  discard({ source }: DraftHistoryEntry): void {
    this.#store((record) => ({ ...record, earlier: without(record.earlier, source) }));
  }

  /** Records that `source` has passed the stage or challenge `id`. A link's text earns nothing for this browser. */
  pass(id: string, source = this.source): void {
    const digest = sourceDigest(source);
    const isPreviewed = source === this.#previewedSource && source !== this.#record.source;
    if (isPreviewed) this.#previewPassed = { ...this.#previewPassed, [id]: digest };
    else this.#store((record) => ({ ...record, passed: { ...record.passed, [id]: digest } }));
  }

  passStatus(id: string): StagePassStatus {
    if ([this.#record.passed[id], this.#previewPassed[id]].includes(this.#digest)) return 'passed';
    return this.#record.passed[id] && !this.#previewText ? 'passedEarlier' : 'open';
  }

  /** Shows what another tab has stored or deleted. */
  syncFromStorage(): void {
    this.#record = readDraftRecord(this.#name) ?? this.#blank;
  }

  #replaceBy({ source, isForeign }: DraftText): void {
    const digest = sourceDigest(source);
    const earned = Object.entries(this.#previewPassed).filter(([, passed]) => passed === digest);
    this.#store((record) => ({
      source,
      isForeign,
      earlier: without(this.#archive(record, record.earlier), source),
      passed: { ...record.passed, ...Object.fromEntries(earned) },
    }));
    this.#previewText = null;
  }

  #store(change: (record: DraftRecord) => DraftRecord): void {
    const latest = readDraftRecord(this.#name) ?? this.#blank;
    // Another tab may have written while this one slept.
    const isOurs = latest.source === this.#record.source;
    const earlier = isOurs ? latest.earlier : this.#archive(latest, latest.earlier);
    this.#record = change({ ...this.#record, earlier, passed: latest.passed });
    this.#isSaved = writeDraftRecord(this.#name, this.#record);
  }

  #archive({ source, isForeign }: DraftText, earlier: DraftHistoryEntry[]): DraftHistoryEntry[] {
    if (source.trim() === '' || source === this.#blank.source) return earlier;
    return [{ source, isForeign, until: Date.now() }, ...without(earlier, source)];
  }
}

const without = (texts: readonly DraftHistoryEntry[], source: string): DraftHistoryEntry[] =>
  texts.filter((text) => text.source !== source);

/** The characters of `before` between the beginning and the end that it shares with `after`. */
function removedBetween(before: string, after: string): number {
  const sharedMax = Math.min(before.length, after.length);
  let start = 0;
  while (start < sharedMax && before[start] === after[start]) start++;
  let end = 0;
  while (start + end < sharedMax && before.at(-1 - end) === after.at(-1 - end)) end++;
  return before.length - start - end;
}
