/** Reads the first line of a saved run, and its chronicle. Neither needs a core. */
import { OverBudgetError, inputBudgets } from '#runtime/budget/limits.ts';
import { ChronicleReader, type ChronicleEntry } from '#runtime/chronicle/chronicle-format.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { readGzipLines } from '#runtime/room/recording/gzip-lines.ts';
import {
  isIncarnationHeader,
  isChronicleLine,
  parseSavedRunLine,
  type SavedRunHeader,
} from '#runtime/room/recording/saved-run-format.ts';
import { FormatVersionError } from '#runtime/version/formats.ts';
import { FileContentError } from '#signaling/file-text.ts';

/**
 * Says why a file cannot be read.
 * @param line the number of the last line that was read; 0 if the file has no valid first line
 */
export function describeRunProblem(error: unknown, line: number): string {
  const why = error instanceof Error ? error.message : String(error);
  if (error instanceof OverBudgetError) return `The file is too much to play: ${why}.`;
  if (error instanceof FileContentError) return why;
  if (line > 0) return `The file is damaged at or after line ${line}: ${why}.`;
  if (error instanceof FormatVersionError) return why;
  return `This is no saved run of Synod, or it is damaged. (${why})`;
}

/** @throws an error that says why `file` is no saved run that this version can open */
export function readRunHeader(file: Bytes): SavedRunHeader {
  try {
    for (const { lines } of readGzipLines(file)) {
      if (lines[0] === undefined) continue;
      const line = parseSavedRunLine(lines[0]);
      if (line.type === 'run') return line;
      break;
    }
    throw new Error('its first line is missing');
  } catch (error) {
    throw new Error(describeRunProblem(error, 0), { cause: error });
  }
}

/**
 * Yields the events of the chronicle, which ends at the first recording of a replica.
 * @param done called often with the progress, from 0 to 1. What it throws ends the reading
 */
export async function* readChronicle(
  file: Bytes,
  done: (share: number) => unknown,
): AsyncGenerator<ChronicleEntry> {
  for (const { at, event, share } of eventsIn(file)) {
    if (event) yield { at, event };
    await done(share);
  }
}

function* eventsIn(file: Bytes) {
  const reader = new ChronicleReader();
  const bytes = readRunHeader(file).recordBytes;
  let number = 0;
  let characters = 0;
  let at = 0;
  try {
    for (const { lines, read } of readGzipLines(file)) {
      const share = Math.min(1, read / bytes);
      for (const text of lines) {
        number++;
        characters += text.length;
        if (characters > inputBudgets.chronicle.charactersMax)
          throw new OverBudgetError('its chronicle is too long');
        if (isIncarnationHeader(text)) break;
        const line = isChronicleLine(text) ? reader.read(text) : null;
        at = line?.at ?? at;
        yield { at, event: line?.event, share };
      }
      if (lines.some(isIncarnationHeader)) break;
      yield { at, event: null, share };
    }
  } catch (error) {
    throw new Error(describeRunProblem(error, number), { cause: error });
  }
  if (reader.unread === 0) return;
  const text = `This version of Synod cannot read ${reader.unread} of the recorded events`;
  yield { at, event: { type: 'notice', text, tone: 'warning' } as const, share: 1 };
}
