/** The work on a stranger's recordings, for a thread that can be ended: see `trial.ts`. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { budgets, OverBudget } from '#runtime/budget/limits.ts';
import { msFor, pauses, Stopwatch, type Now } from '#runtime/budget/time.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { recordedStep, type RecordedStep, type StepPlace } from './recorded-step.ts';
import { replay } from './replay.ts';
import { taping, type Tape } from './tapes.ts';
import { replayWords, type ReplayWords } from './words.ts';

/** What to do with students' files and lies in a recording. `record`: run them, and log their answers for a page. */
export type ForeignCode = 'skip' | 'run' | 'tape';

export interface Tried {
  readonly words: ReplayWords;
  /** The members whose recordings no page may play. */
  readonly skipped: readonly MemberId[];
  /** Whether a recording has such code. */
  readonly hasForeignCode: boolean;
  /** By the number of the incarnation in the file. */
  readonly tapes: ReadonlyMap<number, Tape>;
}

export interface ToReplay extends Pick<Tried, 'skipped'> {
  readonly file: Bytes;
  /** The version of the protocols' code. */
  readonly code: string;
  readonly foreignCode: ForeignCode;
}

interface Playing {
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
function tapingInto(tapes: Map<number, Tape>) {
  const spent = new Map<MemberId, number>();
  return async (life: number, member: MemberId): Promise<Sandbox> => {
    const tape: Tape = [];
    tapes.set(life, tape);
    return taping(await sandbox(), tape, (bytes) => {
      const sum = (spent.get(member) ?? 0) + bytes;
      if (sum > budgets.recording.tapeBytesMax) throw new OverBudget('It is too long for a page.');
      spent.set(member, sum);
    });
  };
}

export async function replayJob(
  { file, code, skipped, foreignCode }: ToReplay,
  told: (playing: Playing) => void,
  now: Now = () => performance.now(),
): Promise<Tried> {
  const pause = pauses();
  let last: MemberId | null = null;
  const done = (share: number, member: MemberId | null): Promise<unknown> => {
    if (member === null || member !== last) told({ share, member });
    last = member;
    return pause();
  };
  const tapes = new Map<number, Tape>();
  const sandboxFor = { skip: undefined, run: sandbox, tape: tapingInto(tapes) }[foreignCode];
  const slowness = sandboxFor ? budgets.foreignCode.slowness : 1;
  const outcome = await replay(file, done, { skipped, now: () => now() / slowness, sandboxFor });
  if (!outcome.ok) throw new Error(outcome.error);
  const hasForeignCode = outcome.lives.some(({ hasCode }) => hasCode);
  return { words: replayWords(outcome, code), skipped: outcome.skipped, hasForeignCode, tapes };
}

export function stepJob(wanted: {
  readonly recording: Bytes;
  readonly place: StepPlace;
  readonly foreignCode: 'skip' | 'run';
}): Promise<RecordedStep | null> {
  const pause = pauses();
  const spent = new Stopwatch();
  const msMax = msFor(wanted.recording.byteLength, budgets.run.work);
  const between = async (): Promise<void> => {
    if (spent.read() > msMax) throw new OverBudget('The recording takes too long.');
    await pause();
  };
  const loadSandbox = wanted.foreignCode === 'run' ? sandbox : undefined;
  return recordedStep(wanted.recording, wanted.place, between, loadSandbox);
}
