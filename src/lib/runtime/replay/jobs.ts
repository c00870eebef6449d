/** The jobs that replay untrusted recordings. They run in a thread that can be killed: see `supervised-replay.ts`. */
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

/**
 * How to treat students' code (replicas and lies) in a recording. `record` runs it, and logs its outputs so that a page
 * can replay them.
 */
export type ForeignCodeMode = 'skip' | 'run' | 'record';

export interface ReplayJobResult {
  readonly report: ReplayReport;
  /** The members whose recordings the replay skipped. The page must not replay them either. */
  readonly skipped: readonly MemberId[];
  /** Whether any recording contains untrusted code. */
  readonly hasForeignCode: boolean;
  /** The logged outputs of each incarnation's sandbox, by the incarnation's index in the file. */
  readonly sandboxLogs: ReadonlyMap<number, SandboxLog>;
}

export interface ReplayJobInput extends Pick<ReplayJobResult, 'skipped'> {
  readonly file: Bytes;
  /** The version of the protocols' code. */
  readonly code: string;
  readonly foreignCode: ForeignCodeMode;
}

interface ReplayProgress {
  /** The fraction of the file that has been replayed, from 0 to 1. */
  readonly share: number;
  /** The member whose core is running, or `null` if no core is. */
  readonly member: MemberId | null;
}

let loading: Promise<Sandbox> | null = null;

/** Loads the sandbox on first use. Only recordings with untrusted code need it. */
function sandbox(): Promise<Sandbox> {
  loading ??= import('#runtime/sandbox/sandbox.ts').then(({ loadSandbox }) => loadSandbox());
  return loading;
}

/** Creates sandboxes that log into `sandboxLogs`. A member that exceeds its quota is reported as a failed core. */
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
