/** Starts the workers of a tab in a browser. */
import { watchLoading } from '#runtime/version/missing-chunks.ts';
import type { WorkerKind } from './member-platform.ts';

/** The replica and the client get new workers, and the clock falls back to the page's timers. */
const handled = { isHandled: true };

/** The bundler needs each `new Worker(new URL(…))` spelt out. */
const programs: Readonly<Record<WorkerKind, () => Worker>> = {
  clock: () =>
    watchLoading(
      new Worker(new URL('../platform/clock.worker.ts', import.meta.url), { type: 'module' }),
      handled,
    ),
  replica: () =>
    watchLoading(
      new Worker(new URL('./replica/replica.worker.ts', import.meta.url), { type: 'module' }),
      handled,
    ),
  client: () =>
    watchLoading(
      new Worker(new URL('./client/client.worker.ts', import.meta.url), { type: 'module' }),
      handled,
    ),
  history: () =>
    watchLoading(
      new Worker(new URL('./client/history.worker.ts', import.meta.url), { type: 'module' }),
    ),
};

/** Workers that have been started ahead of their use. A worker does nothing until its first message. */
const spares = new Map<WorkerKind, Worker>();

/** Starts the workers of one member now, so that its cluster need not wait until they have loaded their programs. */
export function prestartWorkers(): void {
  for (const program of ['clock', 'replica', 'client'] as const) {
    const worker = spares.get(program) ?? programs[program]();
    spares.set(program, worker);
    // The worker's owner replaces this handler.
    worker.onerror = () => spares.delete(program);
  }
}

export function startWorker(program: WorkerKind): Worker {
  const worker = spares.get(program) ?? programs[program]();
  spares.delete(program);
  return worker;
}
