/**
 * Finds the stages whose solution a text has taken from a skeleton or the sample. They count as *given*, not as passed.
 * The result depends only on the text, so it is the same for a draft, a link, a room and a submitted file.
 */
import { sampleSource } from '#protocols/own/sample.ts';
import type { CodeDraft, PassStatus } from '#features/own-code/ui/editor/draft.svelte.ts';
import { codeSkeletonOf } from './skeleton.ts';

/** Matches the comment at the top of a skeleton, and captures the last stage that the skeleton solves. */
export const givenNote = /^\/\/ Given: stages? (?:1 and |1 to )?([1-4])\./m;

/** The skeletons and the sample. The text at index `n` solves the first `n` stages. */
const publicTexts = [...([1, 2, 3, 4, 5] as const).map(codeSkeletonOf), sampleSource];

/**
 * A text counts as a copy if it has this fraction of a solution's lines. A student who follows every hint stays below
 * it, because the hints do not fix names and loops.
 */
const copiedShare = 0.9;

const withoutComments = (text: string): string =>
  text.replaceAll(/\/\/.*|\/\*[^]*?(?:\*\/|$)/g, '');
/** Removes the characters that a formatter may change: whitespace, semicolons, commas and quotes. */
const bare = (code: string): string => code.replaceAll(/[\s;,'"]/g, '');

/** The lines of code of `text` that `earlier` does not have. */
function linesAdded(text: string, earlier = ''): string[] {
  const linesOf = (each: string): string[] => withoutComments(each).split('\n').map(bare);
  const known = new Set(linesOf(earlier));
  return [...new Set(linesOf(text))].filter((line) => !known.has(line));
}

/**
 * The number of stages that `source` has copied from a skeleton or the sample. A copy has most of the original's lines
 * for its last solved stage, and most of its lines for all solved stages together.
 */
function copiedStages(source: string): number {
  const code = bare(withoutComments(source));
  const hasMostOf = (lines: readonly string[]): boolean =>
    lines.filter((line) => code.includes(line)).length >= copiedShare * lines.length;
  return publicTexts.findLastIndex(
    (text, solved) =>
      solved === 0 ||
      (hasMostOf(linesAdded(text, publicTexts[solved - 1])) &&
        hasMostOf(linesAdded(text, publicTexts[0]))),
  );
}

/**
 * Counts the given stages. A skeleton's "Given" comment counts however much the code was edited. Without that comment,
 * only nearly unchanged code counts.
 * @returns from 0 to 5: the stages from 1 to this one are given
 */
export const givenStagesOf = (source: string): number =>
  Math.max(Number(givenNote.exec(source)?.[1] ?? 0), copiedStages(source));

/**
 * The id of each stage among a draft's passes. A stage gets a new id when the judge begins to fail files that it passed,
 * so that an earlier pass no longer counts. The first id of a stage is its number.
 */
const stageIds = ['1.3', '2', '3', '4', '5'];
/** The earlier ids of stage 1. */
const lenientIds = ['1', '1.2'];

/**
 * The key under which a draft records that it passed `stage`. A stage that a skeleton or the sample has solved (a
 * *given* stage) has a separate key, so that it does not overwrite the student's own earlier pass.
 */
export const stagePassId = (stage: number, given: number): string =>
  `${stage <= given ? 'given-' : ''}${stageIds[stage - 1]}`;

/** The stage in an id from {@link stagePassId}, or `null` for any other string. */
export function stageOfPassId(id: string): number | null {
  return stageIds.indexOf(id.replace(/^given-/, '')) + 1 || null;
}

/** Whether the student's own code has passed a stage. `outdated` means that only a more lenient judge has passed it. */
export type StagePassStatus = PassStatus | 'outdated';

export function stagePassStatusOf(draft: CodeDraft, stage: number): StagePassStatus {
  const status = draft.passStatus(stagePassId(stage, 0));
  const hasLenientPass = stage === 1 && lenientIds.some((id) => draft.passStatus(id) !== 'open');
  return status === 'open' && hasLenientPass ? 'outdated' : status;
}

/** Formats a range of stages: `3`, `3 and 4` or `3 to 5`. */
export function formatStageRange(first: number, last: number): string {
  if (first === last) return String(first);
  return `${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;
}
