/** Typed values that one member keeps about one room. A stored value that does not fit its schema counts as absent. */
import * as v from 'valibot';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { PersistOutcome } from '#runtime/host/storage/storage.ts';
import type { WorkDescription } from '#runtime/platform/unsaved-work.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import type { Seat } from './seat.ts';
import { SeatWork } from './seat-work.ts';

/** A value in the seat's database. It outlasts the tab, and is deleted with the seat. */
export interface DiskValue<T> {
  load(): Promise<T | null>;
  save(value: T): Promise<PersistOutcome>;
}

/** A value that outlasts a reload, but not the tab. If the browser refuses to save it, the older value is gone too. */
export interface TabValue<T> {
  load(): T | null;
  save(value: T): void;
}

/** A flag that outlasts the tab. It is set only for the member who set it last in this browser. */
export interface BrowserFlag {
  isSet(): boolean;
  set(isSet: boolean): void;
}

interface MemberStorageOptions {
  readonly platform: Pick<MemberPlatform, 'tabStorage' | 'browserStorage' | 'unsavedWork'>;
  readonly seat: Pick<Seat, 'id' | 'get' | 'put'>;
  readonly code: string;
}

function parseOrNull<T>(schema: v.GenericSchema<unknown, T>, stored: unknown): T | null {
  const parsed = v.safeParse(schema, stored);
  return parsed.success ? parsed.output : null;
}

/**
 * Stores one member's values on disk, in the tab or as browser flags. Each `name` must be unique within its kind of
 * storage, and each value must be plain JSON data.
 */
export class MemberStorage {
  readonly #options: MemberStorageOptions;

  constructor(options: MemberStorageOptions) {
    this.#options = options;
  }

  onDisk<T>(
    name: string,
    schema: v.GenericSchema<unknown, T>,
    work?: WorkDescription,
  ): DiskValue<T> {
    const { seat } = this.#options;
    const key = this.#keyOf(name);
    return {
      async load() {
        const stored = await seat.get(key);
        return stored.ok ? parseOrNull(schema, stored.value) : null;
      },
      save: (value) => seat.put(key, value as Json, work),
    };
  }

  workOnDisk<T>(
    name: string,
    schema: v.GenericSchema<unknown, T>,
    work: WorkDescription,
  ): SeatWork<T> {
    const { seat, platform } = this.#options;
    const { unsavedWork } = platform;
    return new SeatWork({ seat, key: this.#keyOf(name), schema, work, unsavedWork });
  }

  /** @param work describes the value if it is people's work: the page then says when the browser refuses it */
  inTab<T>(name: string, schema: v.GenericSchema<unknown, T>, work?: WorkDescription): TabValue<T> {
    const { tabStorage, unsavedWork } = this.#options.platform;
    const key = this.#keyOf(name);
    const save = (value: T): void => {
      const text = JSON.stringify(value);
      const isStored = text === tabStorage.get(key) || tabStorage.set(key, text);
      if (!isStored) tabStorage.drop(key);
      if (!work) return;
      unsavedWork.report(`tab ${key}`, isStored ? null : { ...work, retry: () => save(value) });
    };
    return {
      load: () => parseOrNull(v.pipe(v.string(), v.parseJson(), schema), tabStorage.get(key)),
      save,
    };
  }

  flag(name: string): BrowserFlag {
    const { platform, seat } = this.#options;
    const key = `synod-${name}`;
    return {
      isSet: () => platform.browserStorage.get(key) === seat.id,
      set(isSet) {
        if (isSet) platform.browserStorage.set(key, seat.id);
        else platform.browserStorage.drop(key);
      },
    };
  }

  #keyOf(name: string): string {
    const { code, seat } = this.#options;
    return `synod-${name}/${code}/${seat.id}`;
  }
}
