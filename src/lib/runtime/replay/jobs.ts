/** The work on a stranger's recordings, for a thread that can be ended: see `supervised-replay.ts`. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { inputBudgets, OverBudgetError } from '#runtime/budget/limits.ts';
import {
  timeBudgetMsFor,
  createEventLoopYielder,
  Stopwatch,
  type TimeSource,
} from '#runtime/budget/time-budget.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { findRecordedStep, type RecordedStep, type RecordedStepId } from './recorded-step.ts';
import { replaySavedRun } from './replay.ts';
import { recordingSandbox, type SandboxLog } from './recorded-sandbox.ts';
import { replayReportOf, type ReplayReport } from './report.ts';

/** What to do with students' files and lies in a recording. `record`: run them, and log their answers for a page. */
export type ForeignCodeMode = 'skip' | 'run' | 'record';

export interface ReplayJobResult {
  readonly report: ReplayReport;
  /** The members whose recordings no page may play. */
  readonly skipped: readonly MemberId[];
  /** Whether a recording has such code. */
  readonly hasForeignCode: boolean;
  /** By the number of the incarnation in the file. */
  readonly sandboxLogs: ReadonlyMap<number, SandboxLog>;
}

export interface ReplayJobInput extends Pick<ReplayJobResult, 'skipped'> {
  readonly file: Bytes;
  /** The version of the protocols' code. */
  readonly code: string;
  readonly foreignCode: ForeignCodeMode;
}

interface ReplayProgress {
  /** Of the file, from 0 to 1. */
  readonly share: number;
  /** Whose core runs; `null`: nobody's. */
  readonly member: MemberId | null;
}

let loading: Promise<Sandbox> | null = null;

/** Only a recording with foreign code loads it. */
function sandbox(): Promise<Sandbox> {
  loading ??= import('#runtime/sandbox/sandbox.ts').then(({ loadSandbox }) => loadSandbox());
  return loading;
}

/** A member whose sandbox logs are full is reported like a core that fails. */
function recordingInto(sandboxLogs: Map<number, SandboxLog>) {
  const spent = new Map<MemberId, number>();
  return async (incarnation: number, member: MemberId): Promise<Sandbox> => {
    const log: SandboxLog = [];
    sandboxLogs.set(incarnation, log);
    return recordingSandbox(await sandbox(), log, (bytes) => {
      const sum = (spent.get(member) ?? 0) + bytes;
      if (sum > inputBudgets.recording.sandboxLogBytesMax)
        throw new OverBudgetError('It is too long for a page.');
      spent.set(member, sum);
    });
  };
}

export async function replayJob(
  { file, code, skipped, foreignCode }: ReplayJobInput,
  onProgress: (progress: ReplayProgress) => void,
  now: TimeSource = () => performance.now(),
): Promise<ReplayJobResult> {
  const pause = createEventLoopYielder();
  let last: MemberId | null = null;
  const done = (share: number, member: MemberId | null): Promise<unknown> => {
    if (member === null || member !== last) onProgress({ share, member });
    last = member;
    return pause();
  };
  const sandboxLogs = new Map<number, SandboxLog>();
  const sandboxFor = { skip: undefined, run: sandbox, record: recordingInto(sandboxLogs) }[
    foreignCode
  ];
  const slowness = sandboxFor ? inputBudgets.foreignCode.slowness : 1;
  const outcome = await replaySavedRun(file, done, {
    skipped,
    now: () => now() / slowness,
    sandboxFor,
  });
  if (!outcome.ok) throw new Error(outcome.error);
  const hasForeignCode = outcome.incarnations.some(({ hasCode }) => hasCode);
  return {
    report: replayReportOf(outcome, code),
    skipped: outcome.skipped,
    hasForeignCode,
    sandboxLogs,
  };
}

export function recordedStepJob(wanted: {
  readonly recording: Bytes;
  readonly stepId: RecordedStepId;
  readonly foreignCode: 'skip' | 'run';
}): Promise<RecordedStep | null> {
  const pause = createEventLoopYielder();
  const spent = new Stopwatch();
  const msMax = timeBudgetMsFor(wanted.recording.byteLength, inputBudgets.run.work);
  const between = async (): Promise<void> => {
    if (spent.read() > msMax) throw new OverBudgetError('The recording takes too long.');
    await pause();
  };
  const loadSandbox = wanted.foreignCode === 'run' ? sandbox : undefined;
  return findRecordedStep(wanted.recording, wanted.stepId, between, loadSandbox);
}
