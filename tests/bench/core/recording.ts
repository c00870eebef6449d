/** Measures what it costs a busy replica to record a step (`src/lib/runtime/tab/replica/recorder.ts`), with the events of simulated replicas. */
import { ReplicaRecorder } from '#runtime/tab/replica/recorder.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { recordIncarnations, recordedStepsOf } from '../../protocols/fixtures/recordings.ts';
import {
  timeCostOf,
  measureInterleaved,
  median,
  type BenchOptions,
  type ResultRow,
} from './measure.ts';
import { Service } from '#protocols/shared/contract/service.ts';

export async function* measureRecording(options: BenchOptions): AsyncGenerator<ResultRow> {
  for (const protocol of ['raft', 'pbft', 'hotstuff'] as const) {
    if (!options.includes(protocol)) continue;
    options.progress(`${protocol}, simulating the steps`);
    const harness = harnessOf(protocol);
    const lives = [1, 2, 3, 4].flatMap((seed) => recordIncarnations(harness, seed));
    const all = lives.map((life) => ({
      ...life,
      steps: recordedStepsOf(life),
    }));
    const count = all.reduce((sum, { steps }) => sum + steps.length, 0);
    let bytes = 0;
    /** Processor time for each step, in µs. */
    const cost = (recorded: boolean) => async (): Promise<number> => {
      bytes = 0;
      const run = (): void => {
        for (const { createArgs, rights, steps } of all) {
          const [context, snapshots] = createArgs;
          const recorder = new ReplicaRecorder(browserThreadPlatform.clock, 0);
          const core = harness.create({ ...context, service: new Service(rights) }, snapshots);
          const replica = recorded ? recorder.over(core) : core;
          for (const { event } of steps) {
            replica.step(event);
            bytes += recorder.flushLine().length;
          }
        }
      };
      return ((await timeCostOf(run)).processors / count) * 1e6;
    };
    const times = await measureInterleaved(options, protocol, {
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
