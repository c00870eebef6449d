/** What a room says of students' files. */
import { stageSchema } from '#features/own-code/judge/run.ts';
import type { FileClaim } from '#runtime/room/files/messages.ts';
import type { ChosenFile } from '#runtime/room/files/seat-file.ts';
import { count } from '#ui/base/kit/words/amounts.ts';

export const stageNumbers: readonly number[] = stageSchema.options;

/** By the origin of a file: its name for its own person, and for the facilitator. */
export const originWords: Readonly<Record<FileClaim['runs'], { mine: string; theirs: string }>> = {
  sample: { mine: 'the sample', theirs: 'sample' },
  draft: { mine: 'your draft', theirs: 'own draft' },
  opened: { mine: 'the file that you opened', theirs: 'opened file' },
  offered: { mine: 'the offered file', theirs: 'offered file' },
};

/** `146 lines`. */
export const lengthWords = (source: string): string =>
  count(source.trimEnd().split('\n').length, 'line');

/** The last stage up to which all are passed; 0 if there is none. */
export function stageReached(passed: readonly number[]): number {
  const open = stageNumbers.findIndex((stage) => !passed.includes(stage));
  return open < 0 ? stageNumbers.length : open;
}

/** A warning for a file that may break a rule; empty for the sample, and for a draft that has passed all stages. */
export function stagesWarning({ origin, passed }: ChosenFile): string {
  const reached = stageReached(passed);
  if (origin === 'sample' || reached === stageNumbers.length) return '';
  const why =
    origin === 'draft'
      ? `This text has not passed stage ${reached + 1}.`
      : 'This page has not checked it.';
  return `${why} It may take its seat, but it may break a rule.`;
}
