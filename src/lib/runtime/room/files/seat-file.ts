/**
 * The file that this member's replica runs when the cluster runs students' code (`own`). It changes only when somebody
 * presses a button, or with a new epoch. Edits, crashes and reloads do not change it.
 */
import * as v from 'valibot';
import type { Seat } from '../seats/seats.ts';
import { fileOriginSchema, fileSourceSchema, passedStagesSchema } from './messages.ts';

const chosenFileSchema = v.strictObject({
  origin: fileOriginSchema,
  /** The source code; `null` for the sample. */
  source: v.nullable(fileSourceSchema),
  /** The stages that this very text has passed in this browser, from 1. */
  passed: passedStagesSchema,
});
export type ChosenFile = Readonly<v.InferOutput<typeof chosenFileSchema>>;

export const sampleFileChoice: ChosenFile = { origin: 'sample', source: null, passed: [] };

/** The student's code from the editor of the page *Write code*, with its progress in the course. */
export interface StudentDraft {
  readonly source: string;
  /** The stages that exactly this source has passed, counted from 1, including the given ones. */
  readonly passed: readonly number[];
  /** Stages 1 to `given` were solved by a skeleton or the sample; 0 if none were. */
  readonly given: number;
  /** Whether the draft is untrusted: it came from a link or a file, and the user has not allowed it to run yet. */
  readonly isForeign: boolean;
}

export const fileOfDraft = ({
  source,
  passed,
}: Pick<StudentDraft, 'source' | 'passed'>): ChosenFile => ({
  origin: 'draft',
  source,
  passed,
});

/** A seat's own file, while the sample runs in its place. */
const setAsideSchema = v.strictObject({
  file: chosenFileSchema,
  by: v.picklist(['facilitator', 'self']),
});
export type SetAsideFile = Readonly<v.InferOutput<typeof setAsideSchema>>;

const recordSchema = v.strictObject({
  /** The file that new epochs start with. If `null`, they use the current draft, or the sample if there is none. */
  choice: v.nullable(chosenFileSchema),
  /** The file that ran in the latest epoch, with that epoch's cluster id. */
  last: v.nullable(
    v.strictObject({
      cluster: v.string(),
      file: chosenFileSchema,
      setAside: v.exactOptional(setAsideSchema),
    }),
  ),
});
type FileRecord = v.InferOutput<typeof recordSchema>;

const recordKey = (code: string): string => `file/${code}`;

export interface SeatFileOptions {
  readonly seat: Pick<Seat, 'get' | 'put' | 'room'>;
  readonly code: string;
  /** Reads the draft of this browser, and rejects if the code for that does not load. Absent for a bot. */
  readonly draft?: () => Promise<StudentDraft | null>;
}

export class SeatFile {
  /** This browser's draft, as the last {@link readDraft} found it. */
  draft: StudentDraft | null = null;
  readonly #options: SeatFileOptions;
  #record: FileRecord = { choice: null, last: null };

  constructor(options: SeatFileOptions) {
    this.#options = options;
  }

  /** Loads the stored choice of file. In a group, it defaults to the choice made in the main room. */
  async load(): Promise<void> {
    const { seat, code } = this.#options;
    for (const room of new Set([seat.room, code])) {
      const stored = await seat.get(recordKey(room));
      const record = v.safeParse(recordSchema, stored.ok ? stored.value : undefined);
      if (record.success) this.#record = record.output;
    }
  }

  async readDraft(): Promise<void> {
    this.draft = (await this.#options.draft?.()) ?? null;
  }

  /** The file that runs in `cluster`, or that would if it began now. */
  in(cluster: string | null): ChosenFile {
    const { choice, last } = this.#record;
    if (last?.cluster === cluster) return last.file;
    if (choice) return choice;
    const { draft } = this;
    return draft && !draft.isForeign && v.is(fileSourceSchema, draft.source)
      ? fileOfDraft(draft)
      : sampleFileChoice;
  }

  /** Pins and returns the file for a replica that starts in `cluster`. It stays until the person chooses another. */
  settle(cluster: string): ChosenFile {
    const file = this.in(cluster);
    if (this.#record.last?.cluster !== cluster) {
      this.#save({ ...this.#record, last: { cluster, file } });
    }
    return file;
  }

  /**
   * Stores the person's choice of file, for the running cluster and for later epochs.
   * @param cluster `null` while no replica runs a file
   */
  choose(file: ChosenFile, cluster: string | null): void {
    const choice = file.origin === 'draft' ? null : file;
    this.#save({ choice, last: cluster === null ? null : { cluster, file } });
  }

  /**
   * Replaces the seat's file with the sample until `cluster` ends or the person chooses a file. Later epochs are not
   * affected.
   */
  setAside(cluster: string, by: SetAsideFile['by']): void {
    const setAside = { file: this.in(cluster), by };
    this.#save({ ...this.#record, last: { cluster, file: sampleFileChoice, setAside } });
  }

  setAsideIn(cluster: string | null): SetAsideFile | null {
    const { last } = this.#record;
    return (last?.cluster === cluster && last.setAside) || null;
  }

  /** Stores the record and ignores errors: a failing disk also halts the replica, which reports the reason. */
  #save(record: FileRecord): void {
    this.#record = record;
    void this.#options.seat.put(recordKey(this.#options.code), record);
  }
}
