/** Files that a person can save. */
import type { SavedRunHeader } from '#runtime/room/recording/saved-run-format.ts';
import { buildSavedRun, type SaveRunOptions } from '#runtime/room/recording/saved-run.ts';
import type { RoomSession } from '#runtime/room/session.ts';
import { downloadFile } from '#ui/base/kit/download.ts';

/** Saves what was signed in this epoch, for `npm run synod -- verify`. Does nothing if the protocol signs nothing. */
export async function saveTranscript({
  forensics,
  configStore,
  options,
}: RoomSession): Promise<void> {
  const { newest } = configStore;
  const text = newest && (await forensics.transcript(newest));
  if (text === null) return;
  const epoch = newest?.roomConfig.genesis?.genesis.epoch ?? 0;
  const file = new Blob([text], { type: 'application/x-ndjson' });
  downloadFile(file, `synod-${options.code}-epoch-${epoch}.ndjson`);
}

/** Saves recordings for the page *Rooms* and for `npm run synod -- replay`. Resolves to those that are missing. */
export async function saveRun(
  session: RoomSession,
  options: SaveRunOptions,
): Promise<SavedRunHeader['missing']> {
  const { file, missing } = await buildSavedRun(session, options);
  const name = `synod-${options.anonymous ? 'anonymous' : session.options.code}.run.gz`;
  downloadFile(new Blob([file], { type: 'application/gzip' }), name);
  return missing;
}
