/**
 * Lets a file take over the disk of another file. Only the log means the same in all files. So the new file gets the log
 * and none of the other fields, and begins in a term above all that the seat has known. It has promised nothing in that
 * term, so it needs no old vote, and no leader still counts on what the old file has acknowledged.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { DurableState, Effect, Write } from '#protocols/shared/contract/replica.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import type { OwnMessage } from './messages.ts';
import { fieldsDeletion, storedLogLength, storedTermAt, withoutFields } from './records.ts';

/** The key of a disk record that a student's file can neither read nor write. */
const fileRecordKey = '#file';

const fileRecordSchema = v.strictObject({
  /** The digest of the source that last ran on this disk. */
  digest: v.string(),
  /** The highest term that any file has had or sent. */
  term: integerSchema,
});
type FileRecord = v.InferOutput<typeof fileRecordSchema>;

export class FileChangeTracker {
  /** The term to inject at the start after the file was replaced; `null` if the file keeps its own term. */
  termToInject: number | null = null;
  readonly #sourceDigest: string;
  /** The stored record; `null` on a new disk. */
  #fileRecord: FileRecord | null = null;

  constructor(source: string) {
    this.#sourceDigest = sha256Hex(source);
  }

  /** Returns the records that the file starts with. */
  loadRecords(durable: DurableState): DurableState {
    const stored = v.safeParse(fileRecordSchema, durable.get(fileRecordKey));
    this.#fileRecord = stored.success ? stored.output : null;
    if (!this.#fileRecord || this.#fileRecord.digest === this.#sourceDigest) return durable;
    const term = Math.max(
      this.#fileRecord.term,
      storedTermAt(durable, storedLogLength(durable)) ?? 0,
    );
    if (term > 0) this.termToInject = term + 1;
    return withoutFields(durable);
  }

  /** The writes that must precede `effects`. Call it only once the file runs, so that a failed start changes nothing. */
  takeDueWrites(effects: readonly Effect<OwnMessage, unknown>[], term: number): readonly Write[] {
    const stored = this.#fileRecord;
    const sentTerms = effects.map((effect) => (effect.type === 'send' ? effect.message.term : 0));
    const record = {
      digest: this.#sourceDigest,
      term: Math.max(stored?.term ?? 0, term, ...sentTerms),
    };
    if (stored?.digest === record.digest && stored.term === record.term) return [];
    this.#fileRecord = record;
    const put: Write = { type: 'put', key: fileRecordKey, value: record };
    return stored && stored.digest !== record.digest ? [fieldsDeletion, put] : [put];
  }
}
