/** The draft of one source file. Every change is saved, and a replaced text is kept in the draft's history. */
import type { StoredWork } from '#ui/base/work/stored-work.ts';
import {
  draftWork,
  historyWithText,
  sourceDigest,
  withoutText,
  type DraftRecord,
  type DraftHistoryEntry,
} from './draft-storage.ts';

type DraftText = Pick<DraftRecord, 'source' | 'isForeign'>;

/** Whether the current text has passed a stage. `passedEarlier` means that only an earlier text has. */
export type PassStatus = 'passed' | 'passedEarlier' | 'open';

/** If one edit removes more characters than this, such as a paste over everything, the old text goes into the history. */
const removedMax = 400;

export class CodeDraft {
  readonly #work: StoredWork<DraftRecord | null>;
  readonly #blank: DraftRecord;
  readonly #record: DraftRecord = $derived.by(() => this.#work.value ?? this.#blank);
  /** The source text from a shared link. It is shown instead of the stored draft until it is edited or saved. */
  #previewText = $state.raw<DraftText | null>(null);
  #previewPassed = $state.raw<DraftRecord['passed']>({});
  /** The text of the last opened link. It outlasts the preview, because a check of that text may finish later. */
  #previewedSource: string | null = null;
  readonly #digest = $derived(sourceDigest(this.source));

  /** @param firstText the initial text, which is used if the browser has no stored draft */
  constructor(name: string, firstText: string) {
    this.#work = draftWork(name);
    this.#blank = { source: firstText, isForeign: false, earlier: [], passed: {} };
  }

  get source(): string {
    return (this.#previewText ?? this.#record).source;
  }

  /** Whether the text is untrusted, and so must not run automatically. A button that runs it calls {@link allowRun}. */
  get isForeign(): boolean {
    return (this.#previewText ?? this.#record).isForeign;
  }

  get isPreviewing(): boolean {
    return this.#previewText !== null;
  }

  /** The texts that were replaced, the newest first. */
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

  /** Shows the source text from a shared link, without overwriting the stored draft. */
  preview(source: string): void {
    this.#previewedSource = source;
    this.#previewText = source === this.#record.source ? null : { source, isForeign: true };
  }

  /** Shows the stored text again. */
  endPreview(): void {
    this.#previewText = null;
  }

  /** Stores the displayed text as the draft, even if it is a link's preview or the unedited initial text. */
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
    this.#store((record) => ({ ...record, earlier: withoutText(record.earlier, source) }));
  }

  /** Records that `source` has passed the stage or challenge `id`. For a previewed link, the pass stays only in memory. */
  pass(id: string, source = this.source): void {
    const digest = sourceDigest(source);
    const isPreviewed = source === this.#previewedSource && source !== this.#record.source;
    if (isPreviewed) this.#previewPassed = { ...this.#previewPassed, [id]: digest };
    else this.#store((record) => ({ ...record, passed: { ...record.passed, [id]: digest } }));
  }

  passStatus(id: string): PassStatus {
    if ([this.#record.passed[id], this.#previewPassed[id]].includes(this.#digest)) return 'passed';
    return this.#record.passed[id] && !this.#previewText ? 'passedEarlier' : 'open';
  }

  #replaceBy({ source, isForeign }: DraftText): void {
    const digest = sourceDigest(source);
    const earned = Object.entries(this.#previewPassed).filter(([, passed]) => passed === digest);
    this.#store((record) => ({
      ...record,
      source,
      isForeign,
      earlier: withoutText(
        record.source === this.#blank.source ? record.earlier : historyWithText(record),
        source,
      ),
      passed: { ...record.passed, ...Object.fromEntries(earned) },
    }));
    this.#previewText = null;
  }

  #store(change: (record: DraftRecord) => DraftRecord): void {
    this.#work.replace(change(this.#record));
  }
}

/** The number of characters that an edit removed: the length of `before` without the common prefix and suffix. */
function removedBetween(before: string, after: string): number {
  const sharedMax = Math.min(before.length, after.length);
  let start = 0;
  while (start < sharedMax && before[start] === after[start]) start++;
  let end = 0;
  while (start + end < sharedMax && before.at(-1 - end) === after.at(-1 - end)) end++;
  return before.length - start - end;
}
