/** Measures what it costs a busy replica to record a step (`src/lib/runtime/tab/replica/recorder.ts`), with the events of simulated replicas. */
import { Service } from '#protocols/shared/contract/service.ts';
import { Recorder } from '#runtime/tab/replica/recorder.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { livesOf, stepsOf } from '../../protocols/fixtures/lives.ts';
import { costOf, interleaved, median, type BenchOptions, type Row } from './measure.ts';

export async function* measureRecording(options: BenchOptions): AsyncGenerator<Row> {
  for (const protocol of ['raft', 'pbft', 'hotstuff'] as const) {
    if (!options.includes(protocol)) continue;
    options.progress(`${protocol}, simulating the steps`);
    const harness = harnessOf(protocol);
    const lives = [1, 2, 3, 4].flatMap((seed) => livesOf(harness, seed));
    const all = lives.map(({ born, text }) => ({ born, steps: stepsOf({ born, text }) }));
    const count = all.reduce((sum, { steps }) => sum + steps.length, 0);
    let bytes = 0;
    /** Processor time for each step, in µs. */
    const cost = (recorded: boolean) => async (): Promise<number> => {
      bytes = 0;
      const run = (): void => {
        for (const { born, steps } of all) {
          const [context, snapshots] = born;
          const recorder = new Recorder(browserThread.clock, 0);
          const core = harness.create({ ...context, service: new Service() }, snapshots);
          const replica = recorded ? recorder.over(core) : core;
          for (const { event } of steps) {
            replica.step(event);
            bytes += recorder.flushLine().length;
          }
        }
      };
      return ((await costOf(run)).processors / count) * 1e6;
    };
    const times = await interleaved(options, protocol, {
      plain: cost(false),
      recorded: cost(true),
    });
    yield {
      protocol,
      'step µs': Number(median(times.plain).toFixed(1)),
      'recorded µs': Number(median(times.recorded).toFixed(1)),
      'bytes each': Math.round(bytes / count),
    };
  }
}
