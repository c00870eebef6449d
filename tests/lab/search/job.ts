/** One process of `search`: gets a search and a seed, and answers with the result. */
import type { SearchJob } from './schedule.ts';
import { runSearchJob } from './searches.ts';

process.on('message', (job: SearchJob) => {
  void runSearchJob(job).then((result) => process.send?.(result));
});
