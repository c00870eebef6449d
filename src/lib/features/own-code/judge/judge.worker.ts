/** A worker that judges a file, or plays one run with it. */
import { serveInWorker } from '#runtime/budget/supervisor.ts';
import type { Film } from './film.ts';
import { judgeJob, playJob, type JudgeOrder, type PlayOrder } from './jobs.ts';
import type { JudgeProgress, Verdict } from './verdict.ts';

serveInWorker<JudgeOrder | PlayOrder, JudgeProgress | null, Verdict | Film>((order, told) =>
  'run' in order ? playJob(order, told) : judgeJob(order, told),
);
