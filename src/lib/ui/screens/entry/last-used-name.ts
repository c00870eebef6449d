/** Stores the name that the user typed last. The first screen reads it before the JavaScript for rooms has loaded. */
import { browserStorage } from '#runtime/platform/site-data.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

const nameKey = 'synod-name';

/** The name that was used here last. */
export const lastUsedName = (storage: KeyValueStorage = browserStorage): string =>
  storage.get(nameKey) ?? '';

/** Remembers `name` for the next visit. Call it only for a name that the user typed, not for the names of demo tabs. */
export function saveLastUsedName(name: string): void {
  browserStorage.set(nameKey, name);
}

/** Whether this browser may hold a stored seat. It is true after entering a room, even without typing a name. */
export const hasEnteredRoom = (): boolean => browserStorage.get(nameKey) !== null;

export function noteRoomEntered(storage: KeyValueStorage): void {
  if (storage.get(nameKey) === null) storage.set(nameKey, '');
}
