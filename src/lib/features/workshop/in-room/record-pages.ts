/**
 * Keeps the presenter's broadcast from growing with a long workshop. The broadcast has the last page of the records,
 * and the ids of the earlier pages. A tab asks for each page that it lacks.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import {
  lessonLimits,
  type LessonRecord,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';

type Page = readonly LessonRecord[];

/** A workshop as it travels: `workshop.past` has only the records after those of `earlierPages`. */
export interface PagedWorkshop {
  readonly workshop: Workshop;
  readonly earlierPages: readonly string[];
}

const { recordsPerPage } = lessonLimits;

export class RecordPages {
  /** The latest workshop; `null` before the first. */
  latest: PagedWorkshop | null = null;
  /** The known ones of its earlier pages, by id. */
  #pages = new Map<string, Page>();
  /** The presenter that they are from. Another one may not have sent the same under an id. */
  #presenter: MemberId | null = null;

  /** The id of the first page that has yet to arrive. */
  get missing(): string | undefined {
    return this.latest?.earlierPages.find((id) => !this.#pages.has(id));
  }

  /** The latest workshop with all its records; `null` while a page is missing. */
  get whole(): Workshop | null {
    if (!this.latest || this.missing !== undefined) return null;
    const { workshop, earlierPages } = this.latest;
    const earlier = earlierPages.flatMap((id) => this.#pages.get(id) ?? []);
    return { ...workshop, past: [...earlier, ...workshop.past] };
  }

  pageOf(id: string): Page | undefined {
    return this.#pages.get(id);
  }

  /** Splits the workshop that this tab presents. A page's id is a digest, so a recount changes it. */
  present(self: MemberId, workshop: Workshop): void {
    const { past } = workshop;
    const earlierPages: string[] = [];
    this.#pages = new Map();
    let from = 0;
    for (; from + recordsPerPage < past.length; from += recordsPerPage) {
      const page = past.slice(from, from + recordsPerPage);
      const id = sha256Hex(JSON.stringify(page)).slice(0, 16);
      earlierPages.push(id);
      this.#pages.set(id, page);
    }
    this.#presenter = self;
    this.latest = { workshop: { ...workshop, past: past.slice(from) }, earlierPages };
  }

  /** Takes the presenter's broadcast, and keeps the pages that it still names. */
  follow(presenter: MemberId, paged: PagedWorkshop): void {
    const known = presenter === this.#presenter ? [...this.#pages] : [];
    this.#pages = new Map(known.filter(([id]) => paged.earlierPages.includes(id)));
    this.#presenter = presenter;
    this.latest = paged;
  }

  /** Takes a page from `presenter`. Returns whether it was the missing one. */
  add(presenter: MemberId, id: string, page: Page): boolean {
    if (presenter !== this.#presenter || id !== this.missing) return false;
    this.#pages.set(id, page);
    return true;
  }
}
