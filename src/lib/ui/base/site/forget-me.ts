/** Implements the footer's “Forget me” button, which deletes the user's data from this browser. */
import { forgetAllSeats } from '#runtime/room/seats/seats.ts';
import { browserStorage, tabStorage } from '#runtime/platform/site-data.ts';
import { forgetOfflineCopy } from '#runtime/version/offline-copy.ts';
import { browserPagePlatform } from '#runtime/platform/browser.ts';
import { forgetPlayedFiles } from '#ui/base/work/played-file.ts';
import { forgetRefusedWork } from '#ui/base/work/stored-work.ts';

/** A static host may serve other pages from the same origin. Their storage items are not ours to delete. */
const ourPrefix = 'synod';
/** The work that belongs to a tab, and the drafts that a full browser has refused to Synod 0.7.0. */
const tabWorkPattern = /^synod-(runs$|agenda-ready$|sheet\/|code:)/;

/**
 * Deletes the user's data from this browser: seats with their keys and logs, and stored items such as name and
 * progress. If a tab still uses a seat, that seat, its items and the offline cache are kept.
 * @returns a sentence that tells the user the outcome
 */
export async function forgetMe(): Promise<string> {
  const { left } = await forgetAllSeats(browserPagePlatform);
  for (const key of browserStorage.keys()) {
    const note = `${key} ${browserStorage.get(key)}`;
    if (key.startsWith(ourPrefix) && !left.some((id) => note.includes(id)))
      browserStorage.drop(key);
  }
  for (const key of tabStorage.keys()) if (tabWorkPattern.test(key)) tabStorage.drop(key);
  forgetRefusedWork();
  await forgetPlayedFiles();
  if (left.length === 0) await forgetOfflineCopy();
  return left.length === 0
    ? 'Your keys, logs, agendas, code and progress are deleted from this browser.'
    : `Tabs still use ${left.length} of this browser’s seats. Close these tabs, and try again.`;
}
