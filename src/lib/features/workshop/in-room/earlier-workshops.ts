/** Keeps the results of a room's earlier workshops, such as a rehearsal, on a facilitator's disk. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import { lessonRecordSchema, type LessonRecord } from '#features/workshop/lessons/messages.ts';
import { Ballots, ballotsSchema } from '#features/workshop/lessons/votes/ballots.ts';
import { recountedRecord } from '#features/workshop/lessons/votes/recount.ts';
import type { WorkDescription } from '#runtime/platform/unsaved-work.ts';
import type { DiskValue } from '#runtime/room/seats/member-storage.ts';
import type { WorkshopRoom } from './workshop-room.ts';

/** What a facilitator knows of a workshop. Texts have mentions in the place of names. */
export interface WorkshopResults {
  readonly records: readonly LessonRecord[];
  readonly ballots: Ballots;
}

/** Describes results that a facilitator's browser may refuse. Their files are the tables of the sheet *Results*. */
export function resultsWork(
  handle: WorkshopRoom,
  label: string,
  resultsNow: () => WorkshopResults | null,
): WorkDescription {
  async function saveTables(): Promise<void> {
    const { saveResultsCsv } = await import('#features/workshop/ui/results/save.ts');
    const results = resultsNow();
    if (!results) return;
    saveResultsCsv(handle, results, 'question');
    const polls = results.records.flatMap((record) => record.polls);
    if (polls.some(({ isByName }) => isByName)) saveResultsCsv(handle, results, 'person');
  }
  return { label, saveFile: () => void saveTables() };
}

const storedSchema = v.array(
  v.strictObject({
    replacedAt: integerSchema,
    records: v.array(lessonRecordSchema),
    ballots: ballotsSchema,
  }),
);
type StoredWorkshops = DeepReadonly<v.InferOutput<typeof storedSchema>>;

export class EarlierWorkshops {
  readonly #handle: WorkshopRoom;
  readonly #stored: DiskValue<StoredWorkshops>;
  readonly #loaded: Promise<unknown>;
  #workshops: StoredWorkshops = [];

  constructor(handle: WorkshopRoom) {
    this.#handle = handle;
    const last = (): WorkshopResults => this.resultsOf(this.#workshops.length - 1);
    const work = resultsWork(handle, 'the earlier workshop', last);
    this.#stored = handle.room.storage.workOnDisk('earlier-workshops', storedSchema, work);
    this.#loaded = this.#stored.load().then((stored) => (this.#workshops = stored ?? []));
  }

  /** When each workshop was replaced, in ms since 1970, oldest first. */
  get replacedAt(): readonly number[] {
    return this.#workshops.map(({ replacedAt }) => replacedAt);
  }

  /** The results of the workshop at `index`, without the votes of people who are removed now. */
  resultsOf(index: number): WorkshopResults {
    const workshop = this.#workshops[index];
    const ballots = new Ballots(workshop?.ballots);
    ballots.exclude((id) => this.#handle.moderation.isRemoved(id));
    const records = workshop?.records.map((record) => recountedRecord(record, ballots)) ?? [];
    return { records, ballots };
  }

  /** Copies the results at once, and resolves when they are written. */
  async add({ records, ballots }: WorkshopResults): Promise<void> {
    if (records.length === 0) return;
    const replacedAt = this.#handle.room.clock.wallClock();
    const workshop = { replacedAt, records, ballots: ballots.stored };
    await this.#loaded;
    // The first read may have failed.
    const stored = this.#workshops.length === 0 ? await this.#stored.load() : null;
    if (stored && this.#workshops.length === 0) this.#workshops = stored;
    this.#workshops = [...this.#workshops, workshop];
    await this.#stored.save(this.#workshops);
  }
}
