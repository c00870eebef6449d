/** What the page says about the stages, and about the judge's work. */
import type { RunTrace } from '#features/own-code/judge/run-trace.ts';
import type { BrokenRule } from '#features/own-code/judge/rules.ts';
import type { StageNumber } from '#features/own-code/judge/run-schema.ts';
import { runsPerStage } from '#features/own-code/judge/runs-per-stage.ts';
import {
  describeJudgeVerdict,
  type JudgeProgress,
  type JudgeVerdict,
} from '#features/own-code/judge/verdict.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatStageRange, type StagePassStatus } from './course/given-stages.ts';
import type { JudgeState } from './judge-controller.svelte.ts';

/** The style of a status. `given` means that a skeleton or the sample has solved the stages. */
export type JudgeStatusTone = 'plain' | 'ok' | 'fail' | 'given';
/** The style of a stage's status. `earlier` means that the stage was passed by an earlier text, or under an earlier judge. */
export type StageStatusTone = JudgeStatusTone | 'earlier';

export interface JudgeStatusText {
  readonly tone: JudgeStatusTone;
  readonly title: string;
  readonly text: string;
}

const plain = (title: string, text: string): JudgeStatusText => ({ tone: 'plain', title, text });

/**
 * @param hasRun whether there is a run to play again
 * @param given the number of stages that a skeleton or the sample has solved in the judged text, from 0 to 5
 */
export function describeJudgeState(
  outcome: JudgeState,
  hasRun: boolean,
  given: number,
): JudgeStatusText {
  switch (outcome.type) {
    case 'none':
      return hasRun
        ? plain(
            'A run is ready',
            'It plays with the text in the editor, once you press the button.',
          )
        : plain('Not checked yet', 'Press “Check”. The simulator then tries to break your file.');
    case 'checking':
      return describeProgress(outcome.progress);
    case 'checked':
      return describeVerdict(outcome.verdict, given);
    case 'playing':
      return plain('Playing the run…', 'It has the same steps, with the text as it is now.');
    case 'played':
      return describeTrace(outcome.trace);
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

function describeProgress(progress: JudgeProgress | null): JudgeStatusText {
  if (!progress) return plain('Checking…', 'The judge starts.');
  const { stage, searched, failure } = progress;
  if (failure) return plain(`A run of stage ${stage} fails`, 'The judge looks for a shorter one…');
  const work = searched === null ? '' : 'The judge looks for rare cases. ';
  return plain(`Checking stage ${stage}…`, `${work}You can go on writing.`);
}

const stagesNamed = (first: number, last: number): string =>
  `${first === last ? 'Stage' : 'Stages'} ${formatStageRange(first, last)}`;

function describeGiven(last: number, given: number): string {
  const solver = given === 5 ? 'the sample' : 'a skeleton';
  return `${stagesNamed(1, last)} ${last === 1 ? 'is' : 'are'} given by ${solver}`;
}

function describeVerdict(verdict: JudgeVerdict, given: number): JudgeStatusText {
  const { failure, stages } = verdict;
  if (failure) {
    const { stage, trace } = failure;
    if (trace.steps.length === 0) return describeFailure('The file fails at its start', failure);
    return describeFailure(
      `Stage ${stage} fails in ${pluralize(trace.steps.length, 'step')}`,
      failure,
    );
  }
  const last = stages.length;
  if (last <= given) {
    const text = `${describeJudgeVerdict(verdict)} A stage counts as passed when your own code solves it.`;
    return { tone: 'given', title: describeGiven(last, given), text };
  }
  const passed = `${stagesNamed(given + 1, last)} passed`;
  const title = given === 0 ? passed : `${passed}. ${describeGiven(given, given)}`;
  const next = stages.length === 5 ? ' Now take it to a room.' : '';
  return { tone: 'ok', title, text: `${describeJudgeVerdict(verdict)} That is no proof.${next}` };
}

function describeTrace({ failure, steps, skipped }: RunTrace): JudgeStatusText {
  if (failure) {
    const title = steps.length === 0 ? 'The file fails at its start' : 'This run fails';
    return describeFailure(title, failure);
  }
  const left = skipped > 0 ? `It left out ${pluralize(skipped, 'step')} that no longer fit. ` : '';
  const text = `${left}Press “Check” to try all runs.`;
  return { tone: 'ok', title: 'Nothing found in this run', text };
}

function describeFailure(title: string, { sentence }: BrokenRule): JudgeStatusText {
  return { tone: 'fail', title, text: sentence };
}

export interface StageStatusText {
  readonly tone: StageStatusTone;
  readonly text: string;
}

/**
 * @param passStatus whether the student's own code has passed the stage
 * @param outcome the judge's state for the current text
 * @param given the number of stages that a skeleton or the sample has solved in that text, from 0 to 5
 */
export function describeStageStatus(
  stage: StageNumber,
  passStatus: StagePassStatus,
  outcome: JudgeState,
  given: number,
): StageStatusText {
  const runs = pluralize(runsPerStage[stage], 'run');
  if (outcome.type === 'checking' && outcome.progress?.stage === stage) {
    const { passed, searched } = outcome.progress;
    if (searched === null) return { tone: 'plain', text: `${passed} of ${runs}` };
    return { tone: 'plain', text: `Searching, ${Math.floor(100 * searched)} %` };
  }
  if (outcome.type === 'checked' && outcome.verdict.failure?.stage === stage) {
    const { passed = 0, search } = outcome.verdict.stages.at(-1) ?? {};
    if (search) return { tone: 'fail', text: 'The search found a run' };
    return { tone: 'fail', text: `Run ${passed + 1} of ${runsPerStage[stage]} fails` };
  }
  if (stage <= given) {
    const text = passStatus === 'passedEarlier' ? 'Given; yours passed before' : 'Given';
    return { tone: 'given', text };
  }
  if (passStatus === 'passed') return { tone: 'ok', text: `${runs} passed` };
  if (passStatus === 'passedEarlier') return { tone: 'earlier', text: 'Passed before an edit' };
  if (passStatus === 'outdated') return { tone: 'earlier', text: 'Needs a new check' };
  return { tone: 'plain', text: runs };
}
