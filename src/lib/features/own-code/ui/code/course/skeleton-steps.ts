/** Extracts the numbered to-do comments from a stage's skeleton, and inserts them into the student's own file. */
import { judgeStageSchema, type StageNumber } from '#features/own-code/judge/run-schema.ts';
import { givenNote } from './given-stages.ts';
import { codeSkeletonOf } from './skeleton.ts';

export interface SkeletonStep {
  /** The step's number, such as `2.4`. */
  readonly number: string;
  readonly text: string;
  /** The function of the skeleton that has the step; `null` for the top of the file. */
  readonly place: string | null;
  /** The step's comment lines, as they appear in the skeleton. */
  readonly lines: readonly string[];
}

const functionStart = /^function (\w+)\(.*\{\s*$/;
const variable = /^(let|const) .*;\s*$/;
const stepStart = /^ *\/\/ (\d\.\d) /;
const stepRest = /^ *\/\/ {5}/;

export function skeletonSteps(stage: StageNumber): readonly SkeletonStep[] {
  const found: { number: string; place: string | null; lines: string[] }[] = [];
  let place: string | null = null;
  for (const line of codeSkeletonOf(stage).split('\n')) {
    place = functionStart.exec(line)?.[1] ?? place;
    const number = stepStart.exec(line)?.[1];
    if (number) found.push({ number, place, lines: [line] });
    else if (stepRest.test(line)) found.at(-1)?.lines.push(line);
  }
  return found.map((step) => ({
    ...step,
    text: step.lines.map((line) => line.replace(stepStart, '').replace(stepRest, '')).join(' '),
  }));
}

/** The comment lines, trimmed, that only the skeletons of earlier stages have. The "Given" note is never outdated. */
function outdatedComments(stage: StageNumber): ReadonlySet<string> {
  const commentsOf = (each: StageNumber): string[] =>
    codeSkeletonOf(each)
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line.startsWith('//') && !givenNote.test(line));
  const current = commentsOf(stage);
  const earlier = judgeStageSchema.options.filter((each) => each < stage).flatMap(commentsOf);
  return new Set(earlier.filter((line) => !current.includes(line)));
}

/** The steps of a stage that `source` does not have as comments. */
export const missingSkeletonSteps = (source: string, stage: StageNumber): readonly SkeletonStep[] =>
  skeletonSteps(stage).filter(({ number }) => !source.includes(`// ${number} `));

/**
 * Inserts the steps of a stage into `source` as comments, and removes those of earlier stages, which may contradict
 * them. Each step goes into the same function as in the skeleton, or else below the first variables. The student's code
 * and comments stay, and no step is added twice.
 */
export function insertStepComments(source: string, stage: StageNumber): string {
  const outdated = outdatedComments(stage);
  const lines = source.split('\n').filter((line) => !outdated.has(line.trim()));
  const names = lines.map((line) => functionStart.exec(line)?.[1]);
  const missing = missingSkeletonSteps(source, stage);
  const outside = missing.filter(({ place }) => place === null || !names.includes(place));
  const commented = lines.map((line, i) => [
    line,
    ...missing.filter(({ place }) => place === names[i]).flatMap((step) => step.lines),
  ]);
  const headEnd = lines.findIndex((line) => /^(function|class) /.test(line));
  const head = lines.slice(0, Math.max(headEnd, 0));
  const afterVariables = head.findLastIndex((line) => variable.test(line)) + 1;
  const loose = outside.flatMap((step) => step.lines.map((line) => line.trimStart()));
  return commented.toSpliced(afterVariables, 0, loose).flat().join('\n');
}
