/** The text of one file. It is saved at every change, and a text that is replaced stays among the earlier ones. */
import {
  readDraftNote,
  sourceDigest,
  writeDraftNote,
  type DraftNote,
  type EarlierText,
} from './stored.ts';

type DraftText = Pick<DraftNote, 'source' | 'isForeign'>;

/** `passedEarlier`: another text has passed. */
export type PassStanding = 'passed' | 'passedEarlier' | 'open';

/** An edit that removes more characters than this at once, such as pasting over everything, keeps the old text. */
const removedMax = 400;

export class Draft {
  readonly #name: string;
  readonly #blank: DraftNote;
  /** As this tab last read or wrote it. */
  #note: DraftNote;
  /** The text of a link. It is shown in place of the stored one, until it is edited or saved. */
  #visitor = $state.raw<DraftText | null>(null);
  #visitorPassed = $state.raw<DraftNote['passed']>({});
  /** The text of the last link. A check of it may end after the preview. */
  #visitedSource: string | null = null;
  #isSaved = $state(true);
  readonly #digest = $derived(sourceDigest(this.source));

  /** @param firstText stands in the editor until somebody changes it */
  constructor(name: string, firstText: string) {
    this.#name = name;
    this.#blank = { source: firstText, isForeign: false, earlier: [], passed: {} };
    const stored = readDraftNote(name);
    this.#note = $state.raw(stored ?? this.#blank);
    // The browser may have refused it before.
    if (stored) this.#isSaved = writeDraftNote(name, stored);
  }

  get source(): string {
    return (this.#visitor ?? this.#note).source;
  }

  /** While this is true, nothing may run the text by itself. A press that runs it calls {@link allow}. */
  get isForeign(): boolean {
    return (this.#visitor ?? this.#note).isForeign;
  }

  get isVisiting(): boolean {
    return this.#visitor !== null;
  }

  /** False while the browser refuses to store the text. */
  get isSaved(): boolean {
    return this.#isSaved;
  }

  /** Newest first. */
  get earlier(): readonly EarlierText[] {
    return this.#note.earlier;
  }

  edit(source: string): void {
    const text = { source, isForeign: this.isForeign };
    if (this.#visitor || removedBetween(this.source, source) > removedMax) this.#replaceBy(text);
    else this.#store((note) => ({ ...note, ...text }));
  }

  /** Puts a skeleton, an example or a file in place of the text. */
  replace(source: string, origin: 'own' | 'foreign'): void {
    this.#replaceBy({ source, isForeign: origin === 'foreign' });
  }

  /** Shows the text of a link, and stores nothing. */
  visit(source: string): void {
    this.#visitedSource = source;
    this.#visitor = source === this.#note.source ? null : { source, isForeign: true };
  }

  /** Shows the stored text again. */
  endVisit(): void {
    this.#visitor = null;
  }

  /** Stores the text that is shown, also if it is a link's or the first text. */
  keep(): void {
    this.#replaceBy(this.#visitor ?? this.#note);
  }

  allow(): void {
    if (this.#visitor) this.#visitor = { ...this.#visitor, isForeign: false };
    else if (this.isForeign) this.#store((note) => ({ ...note, isForeign: false }));
  }

  restore(text: EarlierText): void {
    this.#replaceBy(text);
  }

  discard({ source }: EarlierText): void {
    this.#store((note) => ({ ...note, earlier: without(note.earlier, source) }));
  }

  /** Records that `source` has passed the stage or challenge `id`. A link's text earns nothing for this browser. */
  pass(id: string, source = this.source): void {
    const digest = sourceDigest(source);
    const isVisitors = source === this.#visitedSource && source !== this.#note.source;
    if (isVisitors) this.#visitorPassed = { ...this.#visitorPassed, [id]: digest };
    else this.#store((note) => ({ ...note, passed: { ...note.passed, [id]: digest } }));
  }

  standing(id: string): PassStanding {
    if ([this.#note.passed[id], this.#visitorPassed[id]].includes(this.#digest)) return 'passed';
    return this.#note.passed[id] && !this.#visitor ? 'passedEarlier' : 'open';
  }

  /** Shows what another tab has stored or deleted. */
  follow(): void {
    this.#note = readDraftNote(this.#name) ?? this.#blank;
  }

  #replaceBy({ source, isForeign }: DraftText): void {
    const digest = sourceDigest(source);
    const earned = Object.entries(this.#visitorPassed).filter(([, passed]) => passed === digest);
    this.#store((note) => ({
      source,
      isForeign,
      earlier: without(this.#shelve(note, note.earlier), source),
      passed: { ...note.passed, ...Object.fromEntries(earned) },
    }));
    this.#visitor = null;
  }

  #store(change: (note: DraftNote) => DraftNote): void {
    const latest = readDraftNote(this.#name) ?? this.#blank;
    // Another tab may have written while this one slept.
    const isOurs = latest.source === this.#note.source;
    const earlier = isOurs ? latest.earlier : this.#shelve(latest, latest.earlier);
    this.#note = change({ ...this.#note, earlier, passed: latest.passed });
    this.#isSaved = writeDraftNote(this.#name, this.#note);
  }

  #shelve({ source, isForeign }: DraftText, earlier: EarlierText[]): EarlierText[] {
    if (source.trim() === '' || source === this.#blank.source) return earlier;
    return [{ source, isForeign, until: Date.now() }, ...without(earlier, source)];
  }
}

const without = (texts: readonly EarlierText[], source: string): EarlierText[] =>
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
