/** What the page says about the stages, and about the judge's work. */
import type { Film } from '#features/own-code/judge/film.ts';
import type { BrokenRule } from '#features/own-code/judge/rules.ts';
import type { StageNumber } from '#features/own-code/judge/run.ts';
import { stageRuns } from '#features/own-code/judge/stages.ts';
import {
  verdictSentence,
  type JudgeProgress,
  type Verdict,
} from '#features/own-code/judge/verdict.ts';
import type { PassStanding } from '#features/own-code/ui/editor/draft.svelte.ts';
import { count } from '#ui/base/kit/words/amounts.ts';
import type { TrialOutcome } from './trial.svelte.ts';

export type TrialTone = 'plain' | 'ok' | 'fail';
/** `earlier`: another text has passed the stage. */
export type StageTone = TrialTone | 'earlier';

export interface TrialWords {
  readonly tone: TrialTone;
  readonly title: string;
  readonly text: string;
}

const plain = (title: string, text: string): TrialWords => ({ tone: 'plain', title, text });

/** @param hasRun whether there is a run to play again */
export function trialWords(outcome: TrialOutcome, hasRun: boolean): TrialWords {
  switch (outcome.type) {
    case 'none':
      return hasRun
        ? plain(
            'A run is ready',
            'It plays with the text in the editor, once you press the button.',
          )
        : plain('Not checked yet', 'Press “Check”. The simulator then tries to break your file.');
    case 'checking':
      return progressWords(outcome.progress);
    case 'checked':
      return verdictWords(outcome.verdict);
    case 'playing':
      return plain('Playing the run…', 'It has the same steps, with the text as it is now.');
    case 'played':
      return filmWords(outcome.film);
    case 'cancelled':
      return plain('Cancelled', 'Press “Check” to begin again.');
    case 'hung':
      return {
        tone: 'fail',
        title: 'The file did not answer, and was stopped',
        text: 'Look for a call that never ends, or that needs very much memory. Your text is kept.',
      };
    case 'broken':
      return { tone: 'fail', title: 'The check could not run', text: outcome.why };
  }
}

function progressWords(progress: JudgeProgress | null): TrialWords {
  if (!progress) return plain('Checking…', 'The judge starts.');
  const { stage, failure } = progress;
  return failure
    ? plain(`A run of stage ${stage} fails`, 'The judge looks for a shorter one…')
    : plain(`Checking stage ${stage}…`, 'You can go on writing.');
}

function verdictWords(verdict: Verdict): TrialWords {
  const { failure, stages } = verdict;
  if (failure) {
    const { stage, film } = failure;
    if (film.steps.length === 0) return failureWords('The file fails at its start', failure);
    return failureWords(`Stage ${stage} fails in ${count(film.steps.length, 'step')}`, failure);
  }
  const span = stages.length === 2 ? 'and' : 'to';
  const title = stages.length === 1 ? 'Stage 1 passed' : `Stages 1 ${span} ${stages.length} passed`;
  const next = stages.length === 5 ? ' Now take it to a room.' : '';
  return { tone: 'ok', title, text: `${verdictSentence(verdict)} That is no proof.${next}` };
}

function filmWords({ failure, steps, skipped }: Film): TrialWords {
  if (failure) {
    const title = steps.length === 0 ? 'The file fails at its start' : 'This run fails';
    return failureWords(title, failure);
  }
  const left = skipped > 0 ? `It left out ${count(skipped, 'step')} that no longer fit. ` : '';
  const text = `${left}Press “Check” to try all runs.`;
  return { tone: 'ok', title: 'Nothing found in this run', text };
}

function failureWords(title: string, { sentence }: BrokenRule): TrialWords {
  return { tone: 'fail', title, text: sentence };
}

export interface StageWords {
  readonly tone: StageTone;
  readonly text: string;
}

/** @param outcome about the text as it is now */
export function stageWords(
  stage: StageNumber,
  standing: PassStanding,
  outcome: TrialOutcome,
): StageWords {
  const runs = count(stageRuns[stage], 'run');
  if (outcome.type === 'checking' && outcome.progress?.stage === stage) {
    return { tone: 'plain', text: `${outcome.progress.passed} of ${runs}` };
  }
  if (outcome.type === 'checked' && outcome.verdict.failure?.stage === stage) {
    const passed = outcome.verdict.stages.at(-1)?.passed ?? 0;
    return { tone: 'fail', text: `Run ${passed + 1} of ${stageRuns[stage]} fails` };
  }
  if (standing === 'passed') return { tone: 'ok', text: `${runs} passed` };
  if (standing === 'passedEarlier') return { tone: 'earlier', text: 'Passed before an edit' };
  return { tone: 'plain', text: runs };
}
