/** Saves the results of a workshop. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import type { LessonRecord } from '#features/workshop/lessons/messages.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import type { WorkshopResults } from '#features/workshop/in-room/earlier-workshops.ts';
import { replacementNameOf } from '#runtime/room/moderation/kept-names.ts';
import type { WorkshopRoom } from '#features/workshop/in-room/workshop-room.ts';
import { isRunKept } from '#runtime/room/recording/recording-order.ts';
import type { SavedRun, SaveRunOptions } from '#runtime/saved-run/saved-run.ts';
import { downloadFile } from '#ui/base/kit/download.ts';
import { csvByPerson, csvByQuestion } from './csv.ts';
import { builtInTextsOf, membersMentionedIn, withPseudonyms } from './pseudonyms.ts';
import { renderScenes } from './render-scenes.ts';
import { workshopPageHtml } from './workshop-page.ts';

/** Looks up a voter's name. It falls back on the ballots for people who left before this tab's last reload. */
export function voterNameLookup(
  { room, moderation }: WorkshopRoom,
  ballots: Ballots,
): (id: MemberId) => string {
  const { names } = ballots;
  return (id) =>
    moderation.names.get(id) ??
    replacementNameOf(moderation, id) ??
    (names.get(id) || room.nameOf(id));
}

export function saveResultsCsv(
  handle: WorkshopRoom,
  { records, ballots }: WorkshopResults,
  by: 'question' | 'person',
): void {
  const nameOf = voterNameLookup(handle, ballots);
  const table =
    by === 'question'
      ? csvByQuestion(withPseudonyms(records))
      : csvByPerson(withMentionsResolved(records, nameOf), ballots, nameOf);
  const file = new Blob([table], { type: 'text/csv;charset=utf-8' });
  downloadFile(file, `synod-${handle.room.code}-by-${by}.csv`);
}

export interface WorkshopFileOptions extends Omit<SaveRunOptions, 'anonymous'> {
  /** Gives the players' names. With `null`, the file has no names and no typed values. */
  readonly nameOf: ((id: MemberId) => string) | null;
}

/** The records as the workshop's page shows them, and the run that it embeds. Both call a player by the same name. */
export async function workshopFileContents(
  { room, saveRun }: WorkshopRoom,
  records: readonly LessonRecord[],
  { nameOf, ...progress }: WorkshopFileOptions,
): Promise<{ readonly shown: readonly LessonRecord[]; readonly run: SavedRun | null }> {
  const options = {
    ...progress,
    anonymous: !nameOf,
    numberedFirst: membersMentionedIn(records),
    keptTexts: builtInTextsOf(records),
  };
  const run = isRunKept(room.roomConfig) ? await saveRun(options) : null;
  return { shown: nameOf ? withMentionsResolved(records, nameOf) : withPseudonyms(records), run };
}

/** Downloads the workshop as one web page with its saved run, and returns that run. */
export async function saveWorkshop(
  handle: WorkshopRoom,
  records: readonly LessonRecord[],
  options: WorkshopFileOptions,
): Promise<SavedRun | null> {
  const { shown, run } = await workshopFileContents(handle, records, options);
  const scenes = shown.flatMap(({ results }) => results.flatMap(({ scene }) => scene ?? []));
  const site = location.origin + location.pathname;
  const page = workshopPageHtml(shown, site, run?.file ?? null, renderScenes(scenes));
  downloadFile(new Blob([page], { type: 'text/html' }), `synod-${handle.room.code}-workshop.html`);
  return run;
}
