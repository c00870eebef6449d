/** Typed values that one member keeps about one room. A stored value that does not fit its schema counts as absent. */
import * as v from 'valibot';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { PersistOutcome } from '#runtime/host/storage.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import type { Seat } from './seat.ts';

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
  readonly platform: Pick<MemberPlatform, 'tabStorage' | 'browserStorage'>;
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

  onDisk<T>(name: string, schema: v.GenericSchema<unknown, T>): DiskValue<T> {
    const { seat } = this.#options;
    const key = this.#keyOf(name);
    return {
      async load() {
        const stored = await seat.get(key);
        return stored.ok ? parseOrNull(schema, stored.value) : null;
      },
      save: (value) => seat.put(key, value as Json),
    };
  }

  inTab<T>(name: string, schema: v.GenericSchema<unknown, T>): TabValue<T> {
    const { tabStorage } = this.#options.platform;
    const key = this.#keyOf(name);
    return {
      load: () => parseOrNull(v.pipe(v.string(), v.parseJson(), schema), tabStorage.get(key)),
      save(value) {
        const text = JSON.stringify(value);
        if (text === tabStorage.get(key)) return;
        if (!tabStorage.set(key, text)) tabStorage.drop(key);
      },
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
