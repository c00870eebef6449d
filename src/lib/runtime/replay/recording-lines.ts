/** Reads the recording of one incarnation in a saved run. */
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readGzipLines } from '#runtime/room/recording/gzip-lines.ts';
import {
  isIncarnationHeader,
  parseSavedRunLine,
  type SavedRunLine,
} from '#runtime/room/recording/saved-run-format.ts';
import type { IncarnationPosition } from './replayed-incarnation.ts';

/** Yields the lines of one incarnation, without its header. Calls `pause` often, even while it skips earlier lines. */
export async function* readRecordingLines(
  file: Bytes,
  { start, incarnations }: IncarnationPosition,
  pause: () => Promise<unknown>,
): AsyncGenerator<SavedRunLine> {
  let incarnation = -1;
  for (const { lines } of readGzipLines(file, start)) {
    for (const text of lines) {
      if (isIncarnationHeader(text)) incarnation++;
      else if (incarnation === incarnations) {
        yield parseSavedRunLine(text);
        await pause();
      }
      if (incarnation > incarnations) return;
    }
    await pause();
  }
}
