/** Splits the text of a transcript into its lines, and recognises files that people mistake for one. */
import { lineCharactersMax } from '#protocols/shared/kit/evidence/transcript.ts';
import { BadArgumentsError } from './command-support.ts';
import { openBlob } from '#runtime/budget/input-file.ts';
import { IndentedJsonJoiner, jsonListProblem } from '#runtime/budget/json-lines.ts';
import { inputBudgets, formatThousands, OverBudgetError } from '#runtime/budget/limits.ts';
import { anonymousRunAdvice } from '#runtime/replay/anonymous-run.ts';
import { readRunHeader } from '#runtime/replay/read-run.ts';
import { readRunFile } from '#runtime/replay/run-file.ts';

const { linesMax } = inputBudgets.transcript;

/** The lines of `text`, but few more than the limit. An object that is printed with indentation counts as one. */
function jsonLinesOf(text: string): string[] {
  const joiner = new IndentedJsonJoiner();
  const lines: string[] = [];
  for (const [line] of text.matchAll(/(?<=^|\n)[^\n]*/g)) {
    lines.push(...joiner.join([line]));
    if (joiner.open.length > lineCharactersMax) lines.push(joiner.end());
    if (lines.length > linesMax) break;
  }
  return joiner.open === '' ? lines : [...lines, joiner.end()];
}

/** @throws BadArgumentsError, OverBudgetError */
export async function transcriptLinesOf(file: string, text: string): Promise<string[]> {
  if (/^\s*\[\s*\{/.test(text))
    throw new BadArgumentsError(`${file} is no transcript as Synod reads it: ${jsonListProblem}`);
  const lines = jsonLinesOf(text);
  await refuseSavedRun(file, text.startsWith('<') ? text : (lines[0] ?? ''));
  if (lines.length <= linesMax) return lines;
  throw new OverBudgetError(`${file} has more than ${formatThousands(linesMax)} lines.`);
}

/** @param start a whole web page, or the first line of another file */
async function refuseSavedRun(file: string, start: string): Promise<void> {
  const header = await readRunFile(await openBlob(new Blob([start])))
    .then(readRunHeader)
    .catch(() => null);
  if (!header) return;
  const replay = header.anonymous
    ? `Names, values and signatures were left out of it. ${anonymousRunAdvice}`
    : 'The command “replay” checks a saved run.';
  throw new BadArgumentsError(
    `${file} has a saved run, but this command checks the file of “Save what was signed”. ${replay}`,
  );
}
