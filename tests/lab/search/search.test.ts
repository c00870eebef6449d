import { afterEach, expect, test, vi } from 'vitest';
import { runCampaign } from '#runtime/simulator/campaign.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { parseSimulateArgs } from '../../cli/parse-command-line.ts';
import { present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { searchNames, SearchSchedule } from './schedule.ts';
import { runSearchJob } from './searches.ts';

afterEach(() => vi.restoreAllMocks());

test('every search begins before any has a second run', () => {
  const schedule = new SearchSchedule(searchNames, 7);
  expect(searchNames.map(() => schedule.next())).toEqual(
    searchNames.map((name) => ({ name, seed: 7 })),
  );
});

test('the searches share time, not runs, and the report adds up their work and failures', () => {
  const schedule = new SearchSchedule(['printer', 'banks'], 1);
  for (let run = 0; run < 110; run++) {
    const job = schedule.next();
    const seconds = job.name === 'printer' ? 1 : 10;
    const failure = job.seed === 50 ? 'two holders' : null;
    schedule.add({ ...job, seconds, failure, counts: { events: 20 }, command: '' });
  }
  expect(schedule.report()).toEqual([
    'search   seconds    runs  failed  work',
    'printer      100     100       1  2,000 events',
    'banks        100      10       0  200 events',
    '109 passed, 1 failed',
  ]);
});

if (isFullSize) {
  test.each(searchNames)('a run of the search “%s” does some work', async (name) => {
    const { failure, counts } = await runSearchJob({ name, seed: 0 });
    expect(failure).toBeNull();
    expect(Math.max(...Object.values(counts))).toBeGreaterThan(0);
  });

  test.each(['cores', 'rooms', 'printer', 'banks'] as const)(
    'a run of the search “%s” fails if the product throws',
    async (name) => {
      vi.spyOn(Service.prototype, 'execute').mockImplementation(() => {
        throw new Error('planted');
      });
      expect((await runSearchJob({ name, seed: 0 })).failure).toEqual(expect.any(String));
    },
  );

  test('the command of a run of the cores repeats it', async () => {
    const { command, counts } = await runSearchJob({ name: 'cores', seed: 0 });
    const args = present(command.split(' simulate ')[1]).split(' ');
    const { harness, plan } = await parseSimulateArgs(args);
    expect(runCampaign({ harness }, plan, () => undefined)).toMatchObject([counts]);
  });
}
