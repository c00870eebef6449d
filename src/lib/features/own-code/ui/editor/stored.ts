/** What this browser stores of a file that somebody writes. A room reads it without loading the editor. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { browserStorage, tabStorage } from '#runtime/tab/storage/site-data.ts';

const textEntries = {
  source: v.string(),
  /** It came from a link or a file, and nobody has pressed a button to run it yet. */
  isForeign: v.boolean(),
};

const earlierTextSchema = v.object({
  ...textEntries,
  /** When another text took its place, in ms since 1970. */
  until: v.number(),
});
export type EarlierText = v.InferOutput<typeof earlierTextSchema>;

/** One record, so that a browser never takes a new text and refuses the one that it replaces. */
const draftNoteSchema = v.object({
  ...textEntries,
  /** Newest first. */
  earlier: v.fallback(v.array(earlierTextSchema), []),
  /** For each stage or challenge, the digest of the last text that passed it. */
  passed: v.fallback(v.record(v.string(), v.string()), {}),
});
export type DraftNote = v.InferOutput<typeof draftNoteSchema>;

export const draftKey = (name: string): string => `synod-code:${name}`;

export const sourceDigest = (source: string): string => bytesToHex(sha256(utf8ToBytes(source)));

export function readDraftNote(name: string): DraftNote | null {
  const note = tabStorage.get(draftKey(name)) ?? browserStorage.get(draftKey(name));
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), draftNoteSchema), note);
  return read.success ? read.output : null;
}

/** Returns whether the browser has taken it. If not, the tab's storage keeps it over a reload: it has its own quota. */
export function writeDraftNote(name: string, note: DraftNote): boolean {
  const text = JSON.stringify(note);
  const isTaken = browserStorage.set(draftKey(name), text);
  if (isTaken) tabStorage.drop(draftKey(name));
  else tabStorage.set(draftKey(name), text);
  return isTaken;
}

export interface StoredDraft {
  readonly source: string;
  /** Then it may run only after a press. */
  readonly isForeign: boolean;
  /** The stages or challenges that this very text has passed. */
  readonly passed: readonly string[];
}

/** `null` if nobody has written the file `name` in this browser. */
export function storedDraft(name: string): StoredDraft | null {
  const note = readDraftNote(name);
  if (!note) return null;
  const digest = sourceDigest(note.source);
  const passed = Object.keys(note.passed).filter((id) => note.passed[id] === digest);
  return { source: note.source, isForeign: note.isForeign, passed };
}
