/** A campaign has the same results in one and in several processes. */
import { expect, test } from 'vitest';
import { resolveSimulateArguments, type SimulateOptions } from '#cli/simulation/arguments.ts';
import { runCampaign } from '#runtime/simulator/campaign.ts';
import { runCampaignInProcesses, runInProcessPool } from '#cli/simulation/process-pool.ts';
import { present } from '../setup/present.ts';
import { isFullSize } from '../setup/suite-size.ts';

if (isFullSize) {
  test('two processes that share the seeds give the same sums and failures as one', async () => {
    const options: SimulateOptions = {
      nodes: [3],
      seeds: [1, 21],
      events: 1_000,
      mode: 'safety',
      bug: 'votes-twice-in-a-term',
      jobs: 2,
    };
    const { harness, bug, plan } = await resolveSimulateArguments(options);
    const alone = runCampaign({ harness, bug }, plan, () => undefined);
    const heard: number[] = [];
    const { summaries, cpu } = await runCampaignInProcesses(options, plan, ({ runs }) =>
      heard.push(runs),
    );
    expect(summaries).toEqual(alone);
    expect(JSON.stringify(summaries)).toBe(JSON.stringify(alone));
    expect(summaries.map(({ runs }) => runs)).toEqual([21]);
    expect(present(summaries[0]).failures).not.toEqual([]);
    expect(heard).toHaveLength(5);
    expect(cpu).toBeGreaterThan(0);
  });

  test('if a process dies, the campaign ends with an error', async () => {
    const options: SimulateOptions = { seeds: [1, 2], events: 1_000, jobs: 1 };
    const { plan } = await resolveSimulateArguments(options);
    await expect(
      runCampaignInProcesses({ ...options, nodes: [99] }, plan, () => undefined),
    ).rejects.toThrow('a process of the campaign ended with 1');
  });
}

test('a process answers each batch once, and its death ends the work', async () => {
  const workforce = {
    jobs: 1,
    worker: new URL('./doubling-worker.ts', import.meta.url),
    config: {},
  };
  const shares: number[] = [];
  const work = runInProcessPool(workforce, [1, 2, 0, 3].values(), (share: number) =>
    shares.push(share),
  );
  await expect(work).rejects.toThrow('ended with 1');
  expect(shares).toEqual([2, 4]);
});

test('a signal ends work that would never end', async () => {
  const stop = new AbortController();
  const worker = new URL('./doubling-worker.ts', import.meta.url);
  const endless = { next: () => ({ value: 1 }) };
  const work = runInProcessPool({ jobs: 1, worker, config: {}, signal: stop.signal }, endless, () =>
    setImmediate(() => stop.abort()),
  );
  await expect(work).rejects.toThrow('aborted');
});
