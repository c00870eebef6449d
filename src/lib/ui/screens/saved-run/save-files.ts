/** Downloads a room's signed transcript or its recorded run as a file. */
import type { SavedRunHeader } from '#runtime/room/recording/saved-run-format.ts';
import { buildSavedRun, type SaveRunOptions } from '#runtime/room/recording/saved-run.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { downloadFile } from '#ui/base/kit/download.ts';

/** Saves what was signed in this epoch, for `npm run synod -- verify`. Does nothing if the protocol signs nothing. */
export async function saveTranscript({
  forensics,
  signedConfig,
  code,
}: ScreenSession): Promise<void> {
  const text = signedConfig && (await forensics.transcript(signedConfig));
  if (text === null) return;
  const epoch = signedConfig?.roomConfig.genesis?.genesis.epoch ?? 0;
  const file = new Blob([text], { type: 'application/x-ndjson' });
  downloadFile(file, `synod-${code}-epoch-${epoch}.ndjson`);
}

/** Saves recordings for the page *Rooms* and for `npm run synod -- replay`. Resolves to those that are missing. */
export async function saveRun(
  session: ScreenSession,
  options: SaveRunOptions,
): Promise<SavedRunHeader['missing']> {
  const { file, missing } = await buildSavedRun(session, options);
  const name = `synod-${options.anonymous ? 'anonymous' : session.code}.run.gz`;
  downloadFile(new Blob([file], { type: 'application/gzip' }), name);
  return missing;
}
