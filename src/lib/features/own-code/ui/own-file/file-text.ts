/** What a room says of students' files. */
import { judgeStageSchema } from '#features/own-code/judge/run-schema.ts';
import type { FileClaim } from '#runtime/room/files/messages.ts';
import { fileOfDraft, type ChosenFile, type StudentDraft } from '#runtime/room/files/seat-file.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';

export const stageNumbers: readonly number[] = judgeStageSchema.options;

/** By the origin of a file: its name for its own person, and for the facilitator. */
export const fileOriginLabels: Readonly<
  Record<FileClaim['runs'], { mine: string; theirs: string }>
> = {
  sample: { mine: 'the sample', theirs: 'sample' },
  draft: { mine: 'your draft', theirs: 'own draft' },
  opened: { mine: 'the file that you opened', theirs: 'opened file' },
  offered: { mine: 'the offered file', theirs: 'offered file' },
};

/** `146 lines`. */
export const formatLineCount = (source: string): string =>
  pluralize(source.trimEnd().split('\n').length, 'line');

/** The last stage up to which all are passed; 0 if there is none. */
export function highestPassedStage(passed: readonly number[]): number {
  const open = stageNumbers.findIndex((stage) => !passed.includes(stage));
  return open < 0 ? stageNumbers.length : open;
}

/** A warning for a file that may break a rule; empty for the sample, and for a draft that has passed all stages. */
export function unpassedStagesWarning({ origin, passed }: ChosenFile): string {
  const reached = highestPassedStage(passed);
  if (origin === 'sample' || reached === stageNumbers.length) return '';
  const why =
    origin === 'draft'
      ? `This text has not passed stage ${reached + 1}.`
      : 'This page has not checked it.';
  return `${why} It may take its seat, but it may break a rule.`;
}

/** `file` with the stages that its text has passed by now. A check may have passed since it was chosen. */
export const fileAsChecked = (file: ChosenFile, draft: StudentDraft | null): ChosenFile =>
  draft && draft.source === file.source ? fileOfDraft(draft) : file;
