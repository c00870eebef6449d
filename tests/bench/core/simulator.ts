/** Measures the speed of the simulator, with and without checkers. */
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import {
  measureInterleaved,
  median,
  medianRatio,
  secondsToRun,
  type BenchOptions,
  type ResultRow,
} from './measure.ts';

const seeds = 12;
const eventsMax = 20_000;

export async function* measureSimulator(options: BenchOptions): AsyncGenerator<ResultRow> {
  if (!options.includes('raft')) return;
  const harness = harnessOf('raft');
  for (const nodes of [3, 5]) {
    /** Both cases use the same seeds, and so have the same events. */
    const perSecond = (checkers: 'on' | 'off') => () => {
      let events = 0;
      const taken = secondsToRun(() => {
        for (let seed = 1; seed <= seeds; seed++) {
          const options = { seed, nodes, mode: 'safety', eventsMax } as const;
          events += runSeed({ harness, checkers }, options).events;
        }
      });
      return Math.round(events / taken);
    };
    const on = perSecond('on');
    const off = perSecond('off');
    options.progress(`n = ${nodes}, warming up`);
    for (const warm of [on, off]) warm();
    const all = await measureInterleaved(options, `n = ${nodes}`, { on, off });
    yield {
      n: nodes,
      'events/s, checked': median(all.on),
      'events/s, unchecked': median(all.off),
      'checked : unchecked': Number(medianRatio(all.on, all.off).toFixed(2)),
    };
  }
}
