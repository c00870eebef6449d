/** The texts about students' files on a room's screens. */
import { judgeStageSchema } from '#features/own-code/judge/run-schema.ts';
import { formatStageRange } from '#features/own-code/ui/code/course/given-stages.ts';
import type { FileClaim } from '#runtime/room/files/messages.ts';
import { fileOfDraft, type ChosenFile, type StudentDraft } from '#runtime/room/files/seat-file.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';

const stageNumbers: readonly number[] = judgeStageSchema.options;

/** The label for each origin of a file: `mine` is shown to its owner, and `theirs` to the facilitator. */
export const fileOriginLabels: Readonly<
  Record<FileClaim['runs'], { mine: string; theirs: string }>
> = {
  sample: { mine: 'the sample', theirs: 'sample' },
  draft: { mine: 'your draft', theirs: 'own draft' },
  opened: { mine: 'the file that you opened', theirs: 'opened file' },
  offered: { mine: 'the offered file', theirs: 'offered file' },
};

/** Formats the number of lines in `source`, for example `146 lines`. */
export const formatLineCount = (source: string): string =>
  pluralize(source.trimEnd().split('\n').length, 'line');

/** The highest stage `n` such that stages 1 to `n` are all passed or given by a skeleton; 0 if there is none. */
function highestPassedStage(passed: readonly number[], given = 0): number {
  const open = stageNumbers.findIndex((stage) => stage > given && !passed.includes(stage));
  return open < 0 ? stageNumbers.length : open;
}

/** Whether the member's own code has passed every stage. */
export const hasPassedAll = ({ passed, given }: FileClaim): boolean =>
  given === 0 && highestPassedStage(passed ?? []) === stageNumbers.length;

/** The stages that a member has passed, such as `up to 3` or `5 (1 to 4 given)`. */
export function describeClaimedStages(claim: FileClaim): string {
  if (claim.passed === null) return 'no draft';
  const given = Math.min(claim.given, stageNumbers.length);
  const reached = highestPassedStage(claim.passed, given);
  if (given > 0) {
    const passed = reached > given ? formatStageRange(given + 1, reached) : 'none';
    return `${passed} (${formatStageRange(1, given)} given)`;
  }
  if (reached === 0) return 'none yet';
  return reached === stageNumbers.length ? `all ${reached}` : `up to ${reached}`;
}

/** A warning for a file that may break a rule; empty for the sample, and for a draft that has passed all stages. */
export function unpassedStagesWarning({ origin, passed }: ChosenFile): string {
  const reached = highestPassedStage(passed);
  if (origin === 'sample' || reached === stageNumbers.length) return '';
  const open = reached === 0 ? 'a check' : `stage ${reached + 1}`;
  const why =
    origin === 'draft' ? `This text has not passed ${open}.` : 'This page has not checked it.';
  return `${why} It may take its seat, but it may break a rule.`;
}

/** Returns `file` with its passed stages brought up to date: it may have passed more since it was chosen. */
export const fileAsChecked = (file: ChosenFile, draft: StudentDraft | null): ChosenFile =>
  draft && draft.source === file.source ? fileOfDraft(draft) : file;
