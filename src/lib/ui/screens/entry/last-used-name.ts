/** The name of this browser's person. The first screen reads it before the code of rooms has loaded. */
import { browserStorage } from '#runtime/tab/storage/site-data.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

const nameKey = 'synod-name';

/** The name that was used here last. */
export const lastUsedName = (storage: KeyValueStorage = browserStorage): string =>
  storage.get(nameKey) ?? '';

/** Only for a name that the person has typed: the tabs of a demo have names that are nobody's. */
export function saveLastUsedName(name: string): void {
  browserStorage.set(nameKey, name);
}

/** Whether this browser may have a seat, also if its person has never typed a name. */
export const hasEnteredRoom = (): boolean => browserStorage.get(nameKey) !== null;

export function noteRoomEntered(storage: KeyValueStorage): void {
  if (storage.get(nameKey) === null) storage.set(nameKey, '');
}
