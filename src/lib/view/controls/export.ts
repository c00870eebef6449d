/** Files that a person can save. */
import { savedRun, type SaveOptions } from '../../room/recording/saved-run.ts';
import type { RoomSession } from '../../room/session.ts';
import type { LessonRecord } from '../../lesson/messages.ts';
import { workshopPage } from '../lesson/workshop-file.ts';

/** Saves what was signed in this epoch, for `npm run verify`. Does nothing if the protocol signs nothing. */
export async function saveTranscript({ forensics, gossip, options }: RoomSession): Promise<void> {
  const { newest } = gossip.keeper;
  const text = newest && (await forensics.transcript(newest));
  if (text === null) return;
  const epoch = newest?.charter.genesis?.genesis.epoch ?? 0;
  const file = new Blob([text], { type: 'application/x-ndjson' });
  download(file, `synod-${options.code}-epoch-${epoch}.ndjson`);
}

/** Saves the recordings of all replicas, for the first page and for `npm run replay`. */
export async function saveRun(session: RoomSession, options: SaveOptions): Promise<void> {
  const file = new Blob([await savedRun(session, options)], { type: 'application/gzip' });
  download(file, `synod-${session.options.code}.run.gz`);
}

/** Saves the lessons of a workshop, with the recordings of all replicas. */
export async function saveWorkshop(
  session: RoomSession,
  past: readonly LessonRecord[],
  told: SaveOptions['told'],
): Promise<void> {
  const run = session.charter?.recorded
    ? await savedRun(session, { anonymous: false, told })
    : null;
  const page = workshopPage(past, location.origin + location.pathname, run);
  download(new Blob([page], { type: 'text/html' }), `synod-${session.options.code}-workshop.html`);
}

export function download(file: Blob, name: string): void {
  const url = URL.createObjectURL(file);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  URL.revokeObjectURL(url);
}
