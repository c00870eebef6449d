/** The page's side of the worker with TypeScript. Nothing waits for it: until it is ready, every answer is `null`. */
import { budgets } from '#runtime/budget/limits.ts';
import { Stopwatch } from '#runtime/budget/time.ts';
import { watchLoading } from '#runtime/version/missing-parts.ts';
import type { TypesAnswers, TypesQuestion } from './service.ts';

export interface TypesRequest {
  readonly kind: keyof TypesAnswers;
  readonly question: TypesQuestion;
}

/** `stopped`: the worker did not load, or a query took too long. */
export type TypesState = 'loading' | 'ready' | 'stopped';

const watchEveryMs = 250;

export class TypesClient {
  readonly #worker: Worker;
  readonly #onState: (state: TypesState) => void;
  readonly #watchdog: ReturnType<typeof setInterval>;
  /** One for each pending query, oldest first. */
  readonly #waiting: ((answer: unknown) => void)[] = [];
  #silence = new Stopwatch();
  #isReady = false;

  constructor(onState: (state: TypesState) => void) {
    this.#onState = onState;
    this.#worker = watchLoading(
      new Worker(new URL('./types.worker.ts', import.meta.url), { type: 'module' }),
    );
    this.#worker.onerror = () => this.#stop();
    this.#worker.onmessage = ({ data }) => this.#hear(data);
    this.#watchdog = setInterval(() => {
      if (this.#waiting.length > 0 && this.#silence.read() > budgets.typesMsMax) this.#stop();
    }, watchEveryMs);
  }

  ask<Kind extends keyof TypesAnswers>(
    kind: Kind,
    question: TypesQuestion,
  ): Promise<TypesAnswers[Kind] | null> {
    if (!this.#isReady) return Promise.resolve(null);
    if (this.#waiting.length === 0) this.#silence = new Stopwatch();
    this.#worker.postMessage({ kind, question } satisfies TypesRequest);
    return new Promise((resolve) => {
      this.#waiting.push((answer) => resolve(answer as TypesAnswers[Kind] | null));
    });
  }

  close(): void {
    this.#isReady = false;
    this.#worker.terminate();
    clearInterval(this.#watchdog);
    for (const answer of this.#waiting.splice(0)) answer(null);
  }

  #hear(answer: unknown): void {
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
