/** Saves the results of a workshop. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import type { LessonRecord } from '#features/workshop/lessons/messages.ts';
import { withNames } from '#features/workshop/lessons/run.ts';
import type { RunLine } from '#runtime/room/recording/lines.ts';
import { savedRun, type SaveOptions } from '#runtime/room/recording/saved-run.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { download } from '#ui/base/kit/download.ts';
import { byPerson, byQuestion } from './csv.ts';
import { picturesOf } from './pictures.ts';
import { workshopPage } from './workshop-page.ts';

/** What a facilitator knows of a workshop. Texts have mentions in the place of names. */
export interface WorkshopResults {
  readonly records: readonly LessonRecord[];
  readonly ballots: Ballots;
}

/** The ballots still have the names of those who left before this tab's last reload. */
export function namerOf({ moderation }: RoomSession, ballots: Ballots): (id: MemberId) => string {
  return (id) => moderation.names.get(id) ?? (ballots.names.get(id) || moderation.nameOf(id));
}

export function saveTable(
  session: RoomSession,
  { records, ballots }: WorkshopResults,
  by: 'question' | 'person',
): void {
  const nameOf = namerOf(session, ballots);
  const named = withNames(records, nameOf);
  const table = by === 'question' ? byQuestion(named) : byPerson(named, ballots, nameOf);
  const file = new Blob([table], { type: 'text/csv;charset=utf-8' });
  download(file, `synod-${session.options.code}-by-${by}.csv`);
}

/** Saves `records`, which have names, with the recordings. Resolves to the recordings that are missing. */
export async function saveWorkshop(
  session: RoomSession,
  records: readonly LessonRecord[],
  progress: Pick<SaveOptions, 'told' | 'signal'>,
): Promise<RunLine['missing']> {
  const run = session.roomConfig?.recorded
    ? await savedRun(session, { ...progress, anonymous: false })
    : null;
  const scenes = records.flatMap(({ results }) => results.flatMap(({ scene }) => scene ?? []));
  const site = location.origin + location.pathname;
  const page = workshopPage(records, site, run?.file ?? null, picturesOf(scenes));
  download(new Blob([page], { type: 'text/html' }), `synod-${session.options.code}-workshop.html`);
  return run?.missing ?? [];
}
