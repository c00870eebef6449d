/** The human-readable output of `synod judge`. */
import { describeVerdictDetails } from '#features/own-code/judge/verdict.ts';
import { escapeUnprintable } from '#protocols/shared/contract/display/words.ts';
import type { JudgedFile, JudgeFileOptions } from './judge-file.ts';

function rowOf(
  { file, result, stagesPassed, stagesGiven, sentence, failure }: JudgedFile,
  upTo: number,
): string[] {
  const outcome = failure ? `failed stage ${failure.stage}` : result;
  const given = stagesGiven > 0 ? `, ${stagesGiven} given` : '';
  return [escapeUnprintable(file), `${stagesPassed} of ${upTo}${given}`, outcome, sentence];
}

function describeRuns({ seed, runs }: JudgeFileOptions): string {
  return `Seed: ${seed}. Random runs in each stage: ${runs ?? 'as many as on the page'}.`;
}

/** Prints the links before the table, because they have thousands of characters and would scroll it off the screen. */
export function* formatVerdictTable(
  files: readonly JudgedFile[],
  options: JudgeFileOptions,
): Generator<string> {
  for (const { file, failure } of files) {
    if (!failure) continue;
    yield `The run in which ${file} fails:`;
    yield failure.link ?? 'The file is too long for a link. Open it on the page Write code.';
    if (failure.decision) {
      const { line, variables } = failure.decision;
      const used = variables.length > 0 ? ` It used ${variables.join(', ')}.` : '';
      yield `Look at line ${line} first.${used}`;
    }
    yield '';
  }
  for (const judged of files) {
    const details = judged.failure ? [] : describeVerdictDetails(judged);
    if (details.length > 0) yield* [`${escapeUnprintable(judged.file)}:`, ...details, ''];
  }
  const rows = [
    ['file', 'stages passed', 'result', ''],
    ...files.map((file) => rowOf(file, options.stage)),
  ];
  const widthOf = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const widths = [0, 1, 2].map(widthOf);
  for (const row of rows)
    yield row
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join('  ')
      .trimEnd();

  const count = (result: JudgedFile['result']) =>
    files.filter((file) => file.result === result).length;
  const others = (['given', 'not judged'] as const)
    .filter((result) => count(result) > 0)
    .map((result) => `, ${count(result)} ${result}`);
  yield '';
  yield describeRuns(options);
  yield `${count('passed')} passed, ${count('failed')} failed${others.join('')}`;
  if (files.some(({ stagesGiven }) => stagesGiven > 0))
    yield 'A skeleton or the sample has solved the given stages.';
  yield 'Solutions are public, so a pass alone is no grade.';
}
