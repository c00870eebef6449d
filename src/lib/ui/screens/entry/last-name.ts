/** The name of this browser's person. The first screen reads it before the code of rooms has loaded. */
import { browserStorage } from '#runtime/tab/storage/site-data.ts';
import type { KeyValueStorage } from '#runtime/platform/platform.ts';

const nameRecord = 'synod-name';

/** The name that was used here last. */
export const lastName = (notes: KeyValueStorage = browserStorage): string =>
  notes.get(nameRecord) ?? '';

export function setLastName(notes: KeyValueStorage, name: string): void {
  notes.set(nameRecord, name);
}
