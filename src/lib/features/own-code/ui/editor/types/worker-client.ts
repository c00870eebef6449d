/** The page's client for the TypeScript worker. Until the worker is ready, every query resolves to `null` at once. */
import { inputBudgets } from '#runtime/budget/limits.ts';
import { Stopwatch } from '#runtime/budget/time-budget.ts';
import { watchLoading } from '#runtime/version/missing-chunks.ts';
import type { TypeScriptResponses, TypeScriptQuery } from './language-service.ts';

export interface TypeScriptRequest {
  readonly kind: keyof TypeScriptResponses;
  readonly query: TypeScriptQuery;
}

/** `stopped`: the worker did not load, or a query took too long. */
export type TypeScriptWorkerState = 'loading' | 'ready' | 'stopped';

const watchEveryMs = 250;

export class TypeScriptWorkerClient {
  readonly #worker: Worker;
  readonly #onState: (state: TypeScriptWorkerState) => void;
  readonly #watchdog: ReturnType<typeof setInterval>;
  /** The callbacks of the pending queries, the oldest first. */
  readonly #waiting: ((answer: unknown) => void)[] = [];
  #silence = new Stopwatch();
  #isReady = false;

  constructor(onState: (state: TypeScriptWorkerState) => void) {
    this.#onState = onState;
    this.#worker = watchLoading(
      new Worker(new URL('./types.worker.ts', import.meta.url), { type: 'module' }),
    );
    this.#worker.onerror = () => this.#stop();
    this.#worker.onmessage = ({ data }) => this.#onMessage(data);
    this.#watchdog = setInterval(() => {
      if (this.#waiting.length > 0 && this.#silence.read() > inputBudgets.typesMsMax) this.#stop();
    }, watchEveryMs);
  }

  ask<Kind extends keyof TypeScriptResponses>(
    kind: Kind,
    query: TypeScriptQuery,
  ): Promise<TypeScriptResponses[Kind] | null> {
    if (!this.#isReady) return Promise.resolve(null);
    if (this.#waiting.length === 0) this.#silence = new Stopwatch();
    this.#worker.postMessage({ kind, query } satisfies TypeScriptRequest);
    return new Promise((resolve) => {
      this.#waiting.push((answer) => resolve(answer as TypeScriptResponses[Kind] | null));
    });
  }

  close(): void {
    this.#isReady = false;
    this.#worker.terminate();
    clearInterval(this.#watchdog);
    for (const answer of this.#waiting.splice(0)) answer(null);
  }

  #onMessage(answer: unknown): void {
    this.#silence = new Stopwatch();
    if (this.#isReady) return this.#waiting.shift()?.(answer);
    this.#isReady = true;
    this.#onState('ready');
  }

  #stop(): void {
    this.close();
    this.#onState('stopped');
  }
}
