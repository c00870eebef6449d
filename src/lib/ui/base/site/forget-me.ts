/** “Forget me”. */
import { forgetAllSeats } from '#runtime/room/seats/seats.ts';
import { browserStorage, tabStorage } from '#runtime/tab/storage/site-data.ts';
import { forgetOfflineCopy } from '#runtime/version/offline-copy.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';

/** A static host may serve other pages from the same origin. Their storage items are not ours to delete. */
const ourPrefix = 'synod';
/** The editor saves a text in the tab's storage while the browser's storage is full. */
const codePrefix = 'synod-code:';

/**
 * Deletes all that this browser keeps about its person: seats with their keys and logs, and all items, such as the
 * name and the progress. A seat that a tab still uses stays, with the items about it and the copy of Synod's files.
 *
 * @returns a sentence that says how it went
 */
export async function forgetMe(): Promise<string> {
  const { left } = await forgetAllSeats(browserPagePlatform);
  for (const key of browserStorage.keys()) {
    const note = `${key} ${browserStorage.get(key)}`;
    if (key.startsWith(ourPrefix) && !left.some((id) => note.includes(id)))
      browserStorage.drop(key);
  }
  for (const key of tabStorage.keys()) if (key.startsWith(codePrefix)) tabStorage.drop(key);
  if (left.length === 0) await forgetOfflineCopy();
  return left.length === 0
    ? 'Your keys, logs, agendas, code and progress are deleted from this browser.'
    : `Tabs still use ${left.length} of this browser’s seats. Close these tabs, and try again.`;
}
