/** Saves the results of a workshop. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import type { LessonRecord } from '#features/workshop/lessons/messages.ts';
import { withMentionsResolved } from '#features/workshop/lessons/lesson-run.ts';
import type { WorkshopResults } from '#features/workshop/in-room/earlier-workshops.ts';
import { replacementNameOf } from '#runtime/room/moderation/kept-names.ts';
import type { WorkshopRoom } from '#features/workshop/in-room/workshop-room.ts';
import type { SavedRun, SaveRunOptions } from '#runtime/room/recording/saved-run.ts';
import { downloadFile } from '#ui/base/kit/download.ts';
import { csvByPerson, csvByQuestion } from './csv.ts';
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
  const named = withMentionsResolved(records, nameOf);
  const table = by === 'question' ? csvByQuestion(named) : csvByPerson(named, ballots, nameOf);
  const file = new Blob([table], { type: 'text/csv;charset=utf-8' });
  downloadFile(file, `synod-${handle.room.code}-by-${by}.csv`);
}

/**
 * Downloads the workshop as one web page with its saved run, and returns that run. The
 * mentions in `records` must already be replaced by names.
 */
export async function saveWorkshop(
  { room, saveRun }: WorkshopRoom,
  records: readonly LessonRecord[],
  progress: Omit<SaveRunOptions, 'anonymous'>,
): Promise<SavedRun | null> {
  const run = room.roomConfig?.recorded ? await saveRun({ ...progress, anonymous: false }) : null;
  const scenes = records.flatMap(({ results }) => results.flatMap(({ scene }) => scene ?? []));
  const site = location.origin + location.pathname;
  const page = workshopPageHtml(records, site, run?.file ?? null, renderScenes(scenes));
  downloadFile(new Blob([page], { type: 'text/html' }), `synod-${room.code}-workshop.html`);
  return run;
}
