/** Stores the editor's drafts in the browser. It is a separate module, so a room can read a draft without the editor. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { browserStorage, tabStorage } from '#runtime/platform/site-data.ts';

const textEntries = {
  source: v.string(),
  /** Whether the text is untrusted: it came from a link or a file, and the user has not yet chosen to run it. */
  isForeign: v.boolean(),
};

const earlierTextSchema = v.object({
  ...textEntries,
  /** The time at which this text was replaced, in ms since 1970. */
  until: v.number(),
});
export type DraftHistoryEntry = v.InferOutput<typeof earlierTextSchema>;

/**
 * The text and its history form one record, so they are written atomically. A full storage cannot accept the new text
 * and lose the old one.
 */
const draftRecordSchema = v.object({
  ...textEntries,
  /** The texts that were replaced, the newest first. */
  earlier: v.fallback(v.array(earlierTextSchema), []),
  /** For each stage or challenge, the digest of the last text that passed it. */
  passed: v.fallback(v.record(v.string(), v.string()), {}),
});
export type DraftRecord = v.InferOutput<typeof draftRecordSchema>;

export const draftStorageKey = (name: string): string => `synod-code:${name}`;

export const sourceDigest = (source: string): string => bytesToHex(sha256(utf8ToBytes(source)));

export function readDraftRecord(name: string): DraftRecord | null {
  const record = tabStorage.get(draftStorageKey(name)) ?? browserStorage.get(draftStorageKey(name));
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), draftRecordSchema), record);
  return read.success ? read.output : null;
}

/**
 * Stores the record, and returns whether the browser's storage accepted it. If not, it falls back to the tab's storage,
 * which has its own quota and survives a reload.
 */
export function writeDraftRecord(name: string, record: DraftRecord): boolean {
  const text = JSON.stringify(record);
  const isTaken = browserStorage.set(draftStorageKey(name), text);
  if (isTaken) tabStorage.drop(draftStorageKey(name));
  else tabStorage.set(draftStorageKey(name), text);
  return isTaken;
}

export interface StoredDraft {
  readonly source: string;
  /** Whether the text is untrusted. Such a text may run only after the user presses a button. */
  readonly isForeign: boolean;
  /** The stages or challenges that this very text has passed. */
  readonly passed: readonly string[];
}

/** Reads the draft `name`, or returns `null` if this browser has not stored one. */
export function readStoredDraft(name: string): StoredDraft | null {
  const record = readDraftRecord(name);
  if (!record) return null;
  const digest = sourceDigest(record.source);
  const passed = Object.keys(record.passed).filter((id) => record.passed[id] === digest);
  return { source: record.source, isForeign: record.isForeign, passed };
}
