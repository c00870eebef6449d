/** The name of this browser's person. The first screen reads it before the code of rooms has loaded. */
import { browserStorage } from '#runtime/tab/storage/site-data.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

const nameKey = 'synod-name';

/** The name that was used here last. */
export const lastUsedName = (storage: KeyValueStorage = browserStorage): string =>
  storage.get(nameKey) ?? '';

export function saveLastUsedName(storage: KeyValueStorage, name: string): void {
  storage.set(nameKey, name);
}
