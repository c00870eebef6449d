/** Judges one file in its own thread, so that a file that hangs or crashes does not affect the others. */
import { workerSilenceMsMax } from '#protocols/shared/contract/sandbox.ts';
import { JobStalledError, superviseJob } from '#runtime/budget/supervisor.ts';
import type { JudgeJobInput } from '#features/own-code/judge/jobs.ts';
import { codeLink } from '#features/own-code/judge/code-link.ts';
import { type CommandCost, sampleCommandCost } from '#features/own-code/judge/command-cost.ts';
import type { JudgeRuleId } from '#features/own-code/judge/rules.ts';
import type { TracedDecision } from '#features/own-code/judge/run-trace.ts';
import type { StageNumber } from '#features/own-code/judge/run-schema.ts';
import {
  type JudgeProgress,
  type JudgeVerdict,
  describeJudgeVerdict,
  type VerdictDetails,
  verdictDetailsOf,
} from '#features/own-code/judge/verdict.ts';
import { givenStagesOf } from '#features/own-code/ui/code/course/given-stages.ts';
import { typedFolder } from '#signaling/invocation.ts';
import { createThreadStarter, isInputError } from '../command-support.ts';
import { readHandedInFile } from './handed-in-file.ts';

export interface JudgeFileOptions {
  /** The last stage to judge, from 1 to 5. */
  readonly stage: number;
  /** The seed of the random runs, from 0 to 2³¹ − 1. The page "Write code" uses 0. */
  readonly seed: number;
  /** Random runs in each stage; by default as many as on the page. */
  readonly runs?: number;
  /** How many files are judged in parallel. */
  readonly jobs: number;
  /** The time limit for one file. */
  readonly seconds: number;
  /** The address of the page, without a `#`. */
  readonly site: string;
}

/** One item of the output of `--json`. `docs/judging-a-course.md` explains the fields. */
export interface JudgedFile extends VerdictDetails {
  readonly file: string;
  readonly seed: number;
  readonly runs: number | null;
  readonly result: 'passed' | 'given' | 'failed' | 'not judged';
  readonly stagesPassed: number;
  readonly stagesGiven: number;
  readonly runsPassed: number;
  readonly sentence: string;
  readonly cost: (CommandCost & { readonly sample: CommandCost }) | null;
  readonly failure: {
    readonly stage: StageNumber;
    readonly rule: JudgeRuleId;
    readonly line: number | null;
    readonly decision: Pick<TracedDecision, 'line' | 'variables'> | null;
    readonly steps: number;
    readonly link: string | null;
  } | null;
}

const startThread = createThreadStarter(
  new URL('../../lib/features/own-code/judge/jobs.ts', import.meta.url),
  'judgeJob',
);

/** Splits the solved stages into those that the student solved, and those that a skeleton or the sample had solved. */
function countStages(solved: number, given: number) {
  const stagesGiven = Math.min(solved, given);
  return { stagesPassed: solved - stagesGiven, stagesGiven };
}

function judgedFileOf(
  subject: Pick<JudgedFile, 'file' | 'seed' | 'runs'>,
  verdict: JudgeVerdict,
  given: number,
  linkTo: (failure: NonNullable<JudgeVerdict['failure']>) => string | null,
): JudgedFile {
  const { stages, failure } = verdict;
  const { cost, ...details } = verdictDetailsOf(verdict);
  const decision = failure?.trace.decision ?? null;
  const success = stages.length > given ? 'passed' : 'given';
  return {
    ...subject,
    result: failure ? 'failed' : success,
    ...countStages(failure ? failure.stage - 1 : stages.length, given),
    runsPassed: stages.reduce((sum, { passed }) => sum + passed, 0),
    ...details,
    sentence: describeJudgeVerdict(verdict),
    cost: cost && { ...cost, sample: sampleCommandCost },
    failure: failure && {
      stage: failure.stage,
      rule: failure.rule,
      line: failure.line,
      decision: decision && { line: decision.line, variables: decision.variables },
      steps: failure.trace.steps.length,
      link: linkTo(failure),
    },
  };
}

function whyNotJudged(error: Error, seconds: number): string {
  if (isInputError(error)) return error.message;
  if (error instanceof JobStalledError)
    return 'The file kept the judge busy without progress, or filled its memory.';
  if (error.name !== 'TimeoutError') return `The judge itself failed: ${error.message}`;
  return `The file needs more than ${seconds} s. To allow more, add --seconds ${Math.min(10 * seconds, 86_400)}.`;
}

/** Judges one student's file in a worker thread. Never rejects: any error becomes the result `not judged`. */
export async function judgeFile(
  file: string,
  { stage: upTo, seed, runs, jobs, seconds, site }: JudgeFileOptions,
  onProgress: (progress: JudgeProgress) => void,
): Promise<JudgedFile> {
  const subject = { file, seed, runs: runs ?? null };
  let counted = countStages(0, 0);
  try {
    const source = await readHandedInFile(file, typedFolder());
    const given = givenStagesOf(source);
    const verdict = await superviseJob<JudgeJobInput, JudgeProgress, JudgeVerdict>(
      startThread,
      { source, upTo: upTo as StageNumber, seed, randomRuns: runs },
      {
        onProgress(progress) {
          counted = countStages(progress.stage - 1, given);
          onProgress(progress);
        },
        signal: AbortSignal.timeout(1_000 * seconds),
        // The clock adds up the processor time of all threads, so the limit grows with their number.
        stallMs: workerSilenceMsMax * jobs,
      },
    );
    return judgedFileOf(subject, verdict, given, ({ stage, trace }) => {
      const link = codeLink({ source, stage, run: trace.run });
      return link && site + link;
    });
  } catch (error) {
    const sentence = whyNotJudged(error as Error, seconds);
    return {
      ...subject,
      result: 'not judged',
      ...counted,
      runsPassed: 0,
      runsCutShort: 0,
      search: null,
      linesNeverRun: [],
      sentence,
      cost: null,
      failure: null,
    };
  }
}
