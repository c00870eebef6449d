/** Stores the editor's drafts in the browser. It is a separate module, so a room can read a draft without the editor. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import { readableItems, StoredWork } from '#ui/base/work/stored-work.ts';
import { downloadText } from './file-io.ts';

const textEntries = {
  source: v.string(),
  /** Whether the text is untrusted: it came from a link or a file, and the user has not yet chosen to run it. */
  isForeign: v.boolean(),
};

const earlierTextSchema = v.looseObject({
  ...textEntries,
  /** The time at which this text was replaced, in ms since 1970. */
  until: v.number(),
});
export type DraftHistoryEntry = v.InferOutput<typeof earlierTextSchema>;

/**
 * The text and its history form one record, so they are written atomically. A full storage cannot accept the new text
 * and lose the old one.
 */
const draftRecordSchema = v.looseObject({
  ...textEntries,
  /** The texts that were replaced, the newest first. */
  earlier: readableItems(earlierTextSchema),
  /** For each stage or challenge, the digest of the last text that passed it. */
  passed: v.fallback(v.record(v.string(), v.string()), {}),
});
export type DraftRecord = v.InferOutput<typeof draftRecordSchema>;

export const draftStorageKey = (name: string): string => `synod-code:${name}`;

export const sourceDigest = (source: string): string => bytesToHex(sha256(utf8ToBytes(source)));

export const withoutText = (
  texts: readonly DraftHistoryEntry[],
  source: string,
): DraftHistoryEntry[] => texts.filter((text) => text.source !== source);

/** The history of `record`, with its present text added. */
export function historyWithText({ source, isForeign, earlier }: DraftRecord): DraftHistoryEntry[] {
  if (source.trim() === '') return earlier;
  return [{ source, isForeign, until: Date.now() }, ...withoutText(earlier, source)];
}

/** If two tabs have edited the text, the older edit goes into the history. */
function mergeDrafts(newer: DraftRecord, older: DraftRecord, base: DraftRecord): DraftRecord {
  const { source, isForeign } = newer.source === base.source ? older : newer;
  const known = new Set([...newer.earlier, ...base.earlier].map((text) => text.source));
  const olderTexts = older.source === base.source ? older.earlier : historyWithText(older);
  const added = olderTexts.filter((text) => !known.has(text.source));
  const earlier = withoutText([...added, ...newer.earlier], source);
  return { ...newer, source, isForeign, earlier, passed: { ...older.passed, ...newer.passed } };
}

/** The record of the draft `name`; its value is `null` while this browser has none. */
export function draftWork(name: string): StoredWork<DraftRecord | null> {
  const blank = { source: '', isForeign: false, earlier: [], passed: {} };
  return new StoredWork<DraftRecord | null>(draftStorageKey(name), {
    label: 'your text',
    schema: draftRecordSchema,
    blank: null,
    merge: (newer, older, base) =>
      newer && older ? mergeDrafts(newer, older, base ?? blank) : (newer ?? older),
    saveFile: (record) => downloadText(record?.source ?? '', `${name}.ts`),
  });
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
  const record = draftWork(name).value;
  if (!record) return null;
  const digest = sourceDigest(record.source);
  const passed = Object.keys(record.passed).filter((id) => record.passed[id] === digest);
  return { source: record.source, isForeign: record.isForeign, passed };
}
