/** Drives the judge for the page: it checks the stages of the student's file, or replays one run. Both run in a worker. */
import { JobStalledError } from '#runtime/budget/supervisor.ts';
import type { RunTrace } from '#features/own-code/judge/run-trace.ts';
import type { BrokenRule } from '#features/own-code/judge/rules.ts';
import type { JudgedRun, StageNumber } from '#features/own-code/judge/run-schema.ts';
import type { JudgeProgress, JudgeVerdict } from '#features/own-code/judge/verdict.ts';
import { judgeInWorker, traceRunInWorker } from '#features/own-code/judge/worker-client.ts';
import type { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
import { exampleRunOfStage } from './course/example-runs.ts';
import { givenStagesOf, stagePassId } from './course/given-stages.ts';

export type JudgeState =
  | { readonly type: 'none' }
  /** `progress` is `null` while the judge loads. */
  | { readonly type: 'checking'; readonly progress: JudgeProgress | null }
  | { readonly type: 'checked'; readonly verdict: JudgeVerdict }
  | { readonly type: 'playing' }
  | { readonly type: 'played'; readonly trace: RunTrace }
  | { readonly type: 'cancelled' }
  | { readonly type: 'hung' }
  | { readonly type: 'broken'; readonly why: string };

/** A trace, with the source text that its line numbers refer to. */
export interface TraceWithSource {
  readonly trace: RunTrace;
  readonly source: string;
}

/** The pause in typing after which the run plays again, in ms. */
const pauseMs = 400;

export class JudgeController {
  outcome = $state.raw<JudgeState>({ type: 'none' });
  /** The source text that produced `outcome`. */
  source = $state('');
  /** The run to replay after each edit: the last one that failed, or the one from a shared link. */
  run = $state.raw<JudgedRun | null>(null);
  displayed = $state.raw<TraceWithSource | null>(null);

  readonly #draft: CodeDraft;
  #work = new AbortController();
  #pause: ReturnType<typeof setTimeout> | undefined;

  constructor(draft: CodeDraft) {
    this.#draft = draft;
  }

  get failure(): BrokenRule | null {
    if (this.outcome.type === 'checked') return this.outcome.verdict.failure;
    return this.outcome.type === 'played' ? this.outcome.trace.failure : null;
  }

  /** The lines of `source` that the last check never ran. Empty unless that check passed. */
  get linesNeverRun(): readonly number[] {
    return this.outcome.type === 'checked' ? this.outcome.verdict.linesNeverRun : [];
  }

  /**
   * Checks the stages from 1 to `upTo`. If the file passes, it shows an example run. Call it only on a user's action,
   * because it allows untrusted code to run.
   */
  async check(upTo: StageNumber): Promise<void> {
    this.#draft.allowRun();
    // Hide the run of an older text, so that its failure does not stay on screen during the long check.
    if (this.displayed?.source !== this.#draft.source) this.displayed = null;
    await this.#attempt({ type: 'checking', progress: null }, async (source, signal) => {
      const given = givenStagesOf(source);
      const pass = (stage: number): void => this.#pass(stagePassId(stage, given), source);
      const onProgress = (progress: JudgeProgress): void => {
        this.outcome = { type: 'checking', progress };
        // Record the finished stages now, so that they stay passed if the user cancels the check.
        for (let stage = 1; stage < progress.stage; stage++) pass(stage);
      };
      const verdict = await judgeInWorker(source, { upTo }, { onProgress, signal });
      const { stages, failure } = verdict;
      for (const { stage } of stages) if (stage !== failure?.stage) pass(stage);
      const trace =
        failure?.trace ?? (await traceRunInWorker(source, exampleRunOfStage(upTo), { signal }));
      this.run = failure && hasStarted(trace) ? trace.run : null;
      this.displayed = hasStarted(trace) ? { trace, source } : null;
      this.outcome = { type: 'checked', verdict };
    });
    if (this.outcome.type === 'checked' && this.source !== this.#draft.source) this.onEdited();
  }

  /** Replays the run with the current text. Call it only on a user's action: it allows untrusted code to run. */
  playAgain(): Promise<void> {
    this.#draft.allowRun();
    return this.#play();
  }

  /** Replays the run when the typing pauses (debounced). It never runs untrusted code, and never interrupts a check. */
  onEdited(): void {
    clearTimeout(this.#pause);
    this.#pause = setTimeout(() => {
      if (!this.#draft.isForeign && this.outcome.type !== 'checking') void this.#play();
    }, pauseMs);
  }

  cancel(): void {
    this.#stop();
    this.outcome = { type: 'cancelled' };
  }

  /** Ends all work, and forgets all results. */
  reset(run: JudgedRun | null = null): void {
    this.#stop();
    this.outcome = { type: 'none' };
    this.run = run;
    this.displayed = null;
  }

  async #play(): Promise<void> {
    const { run } = this;
    if (!run) return;
    await this.#attempt({ type: 'playing' }, async (source, signal) => {
      const trace = await traceRunInWorker(source, run, { signal });
      // Keep the displayed run if the file cannot start, as often happens in the middle of an edit.
      if (hasStarted(trace)) this.displayed = { trace, source };
      this.outcome = { type: 'played', trace };
    });
  }

  async #attempt(
    meanwhile: JudgeState,
    work: (source: string, signal: AbortSignal) => Promise<void>,
  ): Promise<void> {
    this.#stop();
    const { signal } = this.#work;
    this.source = this.#draft.source;
    this.outcome = meanwhile;
    try {
      await work(this.source, signal);
    } catch (error) {
      if (signal.aborted) return;
      const why = (error as Error).message;
      this.outcome = error instanceof JobStalledError ? { type: 'hung' } : { type: 'broken', why };
    }
  }

  #pass(id: string, source: string): void {
    if (this.#draft.passStatus(id) !== 'passed') this.#draft.pass(id, source);
  }

  #stop(): void {
    clearTimeout(this.#pause);
    this.#work.abort();
    this.#work = new AbortController();
  }
}

/** Whether the trace has anything to show. It has nothing if the file fails with an error before the first step. */
const hasStarted = ({ steps, failure }: RunTrace): boolean =>
  steps.length > 0 || failure?.rule !== 'error';
