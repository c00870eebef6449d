import { afterEach, expect, test, vi } from 'vitest';
import { runCampaign } from '#runtime/simulator/campaign.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import { createReplica } from '#protocols/pbft/replica.ts';
import * as pbftRules from '#protocols/pbft/rules.ts';
import { checkpointSetting } from '#protocols/shared/slots/setting.ts';
import { Service } from '#protocols/shared/contract/service/service.ts';
import { largeClusterMin } from '#protocols/pbft/setting.ts';
import { defaultSwitchChoice } from '#protocols/registry.ts';
import { switchesForSeats } from '#protocols/shared/contract/switches.ts';
import { profiles } from '#protocols/shared/contract/timing.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { parseSimulateArgs } from '../../cli/parse-command-line.ts';
import { nonEmpty, present } from '../../setup/present.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { expectSafeRuns } from '../../runtime/simulator/checked-runs.ts';
import { drawCoreRun, drawLiarsRun } from './core-runs.ts';
import { mainProtocols, searchesOf, searchNames, SearchSchedule } from './schedule.ts';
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
    'search         seconds    runs  failed  work',
    'printer            100     100       1  2,000 events',
    'banks              100      10       0  200 events',
    '109 passed, 1 failed',
  ]);
});

test('Raft, PBFT and HotStuff together get as much time as the other cores, and their liars get more', () => {
  const schedule = new SearchSchedule(searchesOf('cores'), 1);
  const jobs = Array.from({ length: 110 }, () => schedule.next().name);
  expect(
    searchesOf('cores').map((one) => [one, jobs.filter((name) => name === one).length]),
  ).toEqual([
    ['raft', 10],
    ['pbft', 10],
    ['pbft-hoard', 20],
    ['pbft-desk', 10],
    ['hotstuff', 10],
    ['hotstuff-hoard', 10],
    ['hotstuff-desk', 10],
    ['other-cores', 30],
  ]);
});

test('the report names the goals that no run has reached', () => {
  const schedule = new SearchSchedule(['pbft'], 1);
  for (const goals of [
    { 'a lock': true, 'a fork': false, 'a switch': false },
    { 'a lock': false, 'a fork': false, 'a switch': true },
  ]) {
    schedule.add({ ...schedule.next(), seconds: 1, failure: null, counts: {}, goals, command: '' });
  }
  expect(schedule.report().slice(2, -1)).toEqual([
    'pbft reached 2 of its 3 settings and deep states',
    '  not reached: a fork',
  ]);
});

test.each(mainProtocols)('%s mostly runs as in rooms, at every pace and in all sizes', (name) => {
  const harness = harnessOf(name);
  const offered = harness.protocol.switches;
  const runs = Array.from({ length: 400 }, (_, seed) => drawCoreRun(harness, seed, true));
  const asInRooms = runs.filter(({ switches, nodes }) =>
    isSame(switches, switchesForSeats(defaultSwitchChoice(name), nodes, offered)),
  );
  expect(asInRooms.length).toBeGreaterThan(runs.length / 2);
  expect(new Set(asInRooms.map(({ pace }) => pace))).toEqual(new Set(Object.keys(profiles)));
  expect(Math.max(...asInRooms.map(({ nodes }) => nodes))).toBeGreaterThan(largeClusterMin);
  expect(new Set(runs.flatMap(({ switches }) => switches)).size).toBe(offered.length);
});

test.each(['pbft', 'hotstuff', 'basichotstuff', 'jolteon'] as const)(
  'the hoarding liars of %s meet every switch, and come alone and in groups',
  (name) => {
    const harness = harnessOf(name);
    const runs = Array.from({ length: 200 }, (_, seed) => drawLiarsRun(harness, seed, 'hoard'));
    for (const { name: on } of nonEmpty(harness.protocol.switches))
      expect(new Set(runs.map(({ switches }) => switches.includes(on))).size, on).toBe(2);
    expect(runs.map(({ liars }) => liars)).toEqual(expect.arrayContaining([1, 2]));
  },
);

/** The two halts of PBFT: the rules without their mend, and a seed from which the search soon meets the halt. */
const halts: [id: string, firstSeed: number, unmended: Partial<pbftRules.Rules>][] = [
  [
    'A1',
    918_461_041,
    {
      contradictsDecision: ({ view, digest }, decided) =>
        decided.view <= view && decided.digest !== digest,
    },
  ],
  ['I17', 2_061, { isBatchSurelyKept: () => true }],
];

test.each(halts)(
  '[%s] hoarding liars halt PBFT without its mend, and not with it',
  (id, firstSeed, unmended) => {
    const harness = harnessOf('pbft');
    const create: typeof harness.create = (context, snapshots) =>
      createReplica(context, { ...pbftRules, ...unmended }, checkpointSetting(snapshots));
    const bug = { name: 'unmended', title: 'A mend is missing.', create };
    const runs = Array.from({ length: 200 }, (_, i) =>
      drawLiarsRun(harness, firstSeed + i, 'hoard'),
    );
    const halted = present(runs.find((run) => runSeed({ harness, bug }, run).violation?.id === id));
    expectSafeRuns(harness, [halted]);
  },
);

if (isFullSize) {
  test.each(searchNames)('a run of the search “%s” does some work', async (name) => {
    const { failure, counts } = await runSearchJob({ name, seed: 0 });
    expect(failure).toBeNull();
    expect(Math.max(...Object.values(counts))).toBeGreaterThan(0);
  });

  test.each(['raft', 'rooms', 'printer', 'banks'] as const)(
    'a run of the search “%s” fails if the product throws',
    async (name) => {
      vi.spyOn(Service.prototype, 'execute').mockImplementation(() => {
        throw new Error('planted');
      });
      expect((await runSearchJob({ name, seed: 0 })).failure).toEqual(expect.any(String));
    },
  );

  test.each([
    [0, 'raft'],
    [1, 'raft'],
    [2, 'raft'],
    [3, 'raft'],
    [1, 'pbft-hoard'],
    [1, 'hotstuff-hoard'],
    [1, 'pbft-desk'],
  ] as const)('the command of run %i of the search “%s” repeats it', async (seed, name) => {
    const { command, counts } = await runSearchJob({ name, seed });
    const args = present(command.split(' simulate ')[1]).split(' ');
    const { harness, plan } = await parseSimulateArgs(args);
    expect(runCampaign({ harness }, plan, () => undefined)).toMatchObject([counts]);
  });
}
