/** Downloads a room's signed transcript or its recorded run as a file. */
import { buildSavedRun, type SavedRun, type SaveRunOptions } from '#runtime/saved-run/saved-run.ts';
import type { ScreenSession } from '#runtime/room/joined-room.ts';
import { downloadFile } from '#ui/base/kit/download.ts';
import type { Chronicle } from '#runtime/chronicle/chronicle.ts';
import { signsHiddenName } from '#runtime/saved-run/hidden-texts.ts';
import { createTextFilter } from '#ui/cluster/model/untrusted/text-filter.ts';

interface TranscriptSource {
  readonly session: ScreenSession;
  setProblem(problem: string): void;
}

/**
 * Saves what was signed in this epoch, for `npm run synod -- verify`. Statements have only digests of commands. If the
 * genesis is of 0.7.0 or earlier, and has a name that is now hidden, it says so and returns `false`.
 */
export function saveTranscript(screen: TranscriptSource): boolean {
  const { signedConfig, moderation } = screen.session;
  const genesis = signedConfig?.roomConfig.genesis?.genesis;
  if (genesis && signsHiddenName(genesis, moderation)) {
    screen.setProblem(
      'Nothing was saved: this epoch began in an older Synod, so its signatures cover a name that is now hidden. You can save the next epoch.',
    );
    return false;
  }
  void downloadTranscript(screen.session);
  return true;
}

/** Does nothing if the protocol signs nothing. */
async function downloadTranscript({ forensics, signedConfig, code }: ScreenSession): Promise<void> {
  const text = signedConfig && (await forensics.transcript(signedConfig));
  if (text === null) return;
  const epoch = signedConfig?.roomConfig.genesis?.genesis.epoch ?? 0;
  const file = new Blob([text], { type: 'application/x-ndjson' });
  downloadFile(file, `synod-${code}-epoch-${epoch}.ndjson`);
}

/** What a screen gives for its saved run. */
export interface RunSource {
  readonly session: ScreenSession;
  readonly cluster: { readonly chronicle: Chronicle };
}

export const savedRunOf = (
  { session, cluster: { chronicle } }: RunSource,
  options: SaveRunOptions,
): Promise<SavedRun> =>
  buildSavedRun(
    { session, chronicle, currentFilter: createTextFilter(session.moderation) },
    options,
  );

/** Saves the run for the page *Rooms* and for `npm run synod -- replay`. */
export async function saveRun(source: RunSource, options: SaveRunOptions): Promise<SavedRun> {
  const run = await savedRunOf(source, options);
  const name = `synod-${options.anonymous ? 'anonymous' : source.session.code}.run.gz`;
  downloadFile(new Blob([run.file], { type: 'application/gzip' }), name);
  return run;
}
