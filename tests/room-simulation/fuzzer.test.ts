/** A few simulated rooms, and the fuzzer's own promises. `npm run lab -- search` plays rooms with fresh seeds. */
import { execFileSync } from 'node:child_process';
import { afterEach, expect, test, vi } from 'vitest';
import { roomProtocolNames } from '#protocols/registry.ts';
import { BadArgumentsError } from '#cli/command-support.ts';
import { MemberReplicaControls } from '#runtime/room/member-replica-controls.ts';
import { Moderation } from '#runtime/room/moderation/moderation.ts';
import { present } from '../setup/present.ts';
import { isFullSize, bySuiteSize } from '../setup/suite-size.ts';
import { experimentActionNames, fuzzActionNames, rudeActionNames } from './fuzzer/acts/index.ts';
import { fuzzStepsOfSeed, parseFuzzPlan, protocolOfSeed, formatFuzzPlan } from './fuzzer/plan.ts';
import { playFuzzPlan, playFuzzSeed } from './fuzzer/play-plan.ts';
import { scriptSetupOfSeed, seedHasScript } from './fuzzer/script/script-setup.ts';
import { shrinkPlan } from './fuzzer/shrink.ts';

afterEach(() => vi.restoreAllMocks());

const acts = bySuiteSize({ quick: 8, full: 16 });

test.each(bySuiteSize({ quick: [7], full: [2, 7], release: [2, 7, 9, 11] }))(
  `the room of seed %i comes back after ${acts} careless acts`,
  async (seed) => {
    const { failure, happened } = await playFuzzSeed(seed, {
      acts,
      hasScript: false,
      hasGroups: false,
    });
    expect(failure).toBeNull();
    expect(happened).toHaveLength(acts);
  },
);

test('all screens agree on what a removed writer has left, whenever they came', async () => {
  const plan = parseFuzzPlan(
    '1 raft wifi; Ana, Ben, Cleo; write rudely 1 0 300, write rudely 2 0 300, append to the chat 2 0 300, ' +
      'append to the chat 1 0 1000, quote a rude entry 1 1 300, quote a rude entry 1 2 300, ' +
      'new epoch 0 0 3000, remove a writer 0 0 300, reload 0 0 1000, latecomer 0 0 1000',
  );
  const run = await playFuzzPlan({ ...plan, isUnsaved: true });
  expect([run.failure, run.plan.steps.length]).toEqual([null, 10]);
});

const withScript = (ending: string) =>
  parseFuzzPlan(
    '1 pbft wifi; Ana, Ben, Cleo; hall 0 0 500, latecomer 0 0 2000; 12 keys after 2 seated, ' +
      ending,
  );

test('people write and vote beside a script with a lying seat, and a roll call leaves nothing of it', async () => {
  const { failure, reached } = await playFuzzPlan(withScript('roll call, result'));
  expect(failure).toBeNull();
  expect(reached).toEqual(
    expect.arrayContaining([
      'a lie of that seat',
      'counted votes of keys',
      'junk on a screen',
      'removed by a roll call',
    ]),
  );
});

test('a third of the seeds have a script, and its text gives the same script again', () => {
  const seeds = Array.from({ length: 300 }, (_, seed) => seed).filter(seedHasScript);
  expect(Math.round(seeds.length / 100)).toBe(1);
  const plans = seeds.map((seed) => ({
    ...withScript('roll call, result'),
    script: scriptSetupOfSeed(seed, 3),
  }));
  expect(plans.map(formatFuzzPlan).map(parseFuzzPlan)).toEqual(plans);
});

test('half of the seeds run Raft, PBFT and HotStuff, and the others the rest of the registry', () => {
  const drawn = Array.from({ length: 100 }, (_, seed) => protocolOfSeed(seed));
  expect(drawn.filter((name) => ['raft', 'pbft', 'hotstuff'].includes(name))).toHaveLength(50);
  expect(new Set(drawn)).toEqual(new Set(roomProtocolNames));
});

test('the seeds draw every act', () => {
  const drawn = Array.from({ length: 1_000 }, (_, seed) => {
    const steps = fuzzStepsOfSeed(seed, seedHasScript(seed) ? scriptSetupOfSeed(seed, 3) : null);
    return Array.from({ length: 16 }, () => steps.next().value.act);
  });
  expect(new Set(drawn.flat())).toEqual(
    new Set([...fuzzActionNames, ...experimentActionNames, ...rudeActionNames]),
  );
});

test('the printed plan of a seed plays the same run again, and another seed plays another', async () => {
  const run = await playFuzzSeed(7, {
    acts: bySuiteSize({ quick: 2, full: 6 }),
    hasScript: false,
    hasGroups: false,
  });
  const again = await playFuzzPlan(parseFuzzPlan(formatFuzzPlan(run.plan)));
  const other = await playFuzzPlan({ ...run.plan, seed: 8 });
  expect(again.digest).toBe(run.digest);
  expect(other.digest).not.toBe(run.digest);
});

test('a room with bots, a hall and a lesson uses no real clock, timer, port or chance', async () => {
  const plan = parseFuzzPlan(
    '1 pbft wifi; Ana, Ben insecure isolated, bot, bot; write 1 0 500, reload 1 0 1000, hall 0 0 500, ' +
      'latecomer 0 0 2000, write in the hall 0 0 500, start a lesson 0 0 4000',
  );
  // Code that loads on demand may read the clock while it loads.
  await playFuzzPlan({ ...plan, isUnsaved: true });
  const spies = [
    vi.spyOn(Date, 'now'),
    vi.spyOn(performance, 'now'),
    vi.spyOn(Math, 'random'),
    vi.spyOn(globalThis, 'setTimeout'),
    vi.spyOn(globalThis, 'setInterval'),
    vi.spyOn(globalThis, 'MessageChannel'),
  ];
  const callers = new Set<string>();
  for (const spy of spies) {
    spy.mockImplementation((() => {
      const frames = new Error('a real global').stack?.split('\n').slice(2) ?? [];
      const caller = frames.find((line) => !/@vitest|tinyspy/.test(line)) ?? '';
      if (!caller.includes('node_modules')) callers.add(caller.trim());
      return 0;
    }) as never);
  }
  const run = await playFuzzPlan({ ...plan, isUnsaved: true });
  vi.restoreAllMocks();
  expect([...callers]).toEqual([]);
  expect([run.failure, run.plan.steps.length]).toEqual([null, 6]);
});

test.each([
  ['', 'A plan has 1 to 12 people.'],
  ['1 rift wifi; Ana;', 'not "rift"'],
  ['1 raft wifi; Ana; dance 0 0 0', 'not "dance"'],
  ['1 raft wifi; Ana; crash', 'A step is like'],
  ['1 raft wifi; Ana; ; many keys', 'A script is like'],
])('the plan “%s” gets a sentence', (text, words) => {
  expect(() => parseFuzzPlan(text)).toThrow(BadArgumentsError);
  expect(() => parseFuzzPlan(text)).toThrow(words);
});

if (isFullSize) {
  test.each([
    [
      'over 1,000 keys inside',
      '1 raft wifi; Ana, Ben; hall 0 0 500; 1100 keys, all who came after, open vote',
    ],
    [
      'no space for the script',
      '1 hotstuff wifi; Ana, Ben, Cleo; script lies 0 0 500, script fills the store 0 0 500; 3 keys after 3 seated, one by one, after the lessons',
    ],
    [
      'raised hands of keys',
      '1 vr wifi; Ana, Ben, Cleo; hall 0 0 500, latecomer 0 0 2000, keys enter 0 0 3000, keys leave 0 0 500, reload 0 0 3000, keys return 0 0 3000, keys send the pairing code 0 0 500; 12 keys, roll call, summary',
    ],
  ])('a room with %s outlasts its script', async (state, plan) => {
    const { failure, reached } = await playFuzzPlan(parseFuzzPlan(plan));
    expect(failure).toBeNull();
    expect(reached).toEqual(expect.arrayContaining([state, 'counted votes of keys']));
  });

  test('without a log, a forecast holds although the quorum needs the seat of a script', async () => {
    const plan = parseFuzzPlan(
      '656739374 benor wifi; Ana, Ben, Cleo; read the headlines 28 676 300; 3 keys seated, roll call, open vote',
    );
    expect((await playFuzzPlan(plan)).failure).toBeNull();
  });

  test('the board stays true beside keys that forge statuses', async () => {
    const { failure, reached } = await playFuzzPlan(
      parseFuzzPlan(
        '1 raft wifi lobby; Ana, Ben, Cleo, Dan, Eva; hall 0 0 2000, keys enter 0 0 3000 twice, split 0 2 3000, ' +
          'keys forge statuses 0 0 6000 twice; 3 keys, one by one, open vote',
      ),
    );
    expect(failure).toBeNull();
    expect(reached).toEqual(
      expect.arrayContaining(['a false report of a member', 'a true board: commits']),
    );
  });

  test('a group starts after the keys that made up its broken cluster have moved on', async () => {
    const { failure } = await playFuzzPlan(
      parseFuzzPlan(
        '143 hotstuff wifi -linear-view-change; Ana, Ben insecure -40000, Cleo, Dan isolated insecure stops 1500, ' +
          'bot; rule the clocks 0 77 3000, write 0 163 3000, keys enter 0 318 3000, several latecomers 0 591 3000, ' +
          'begin an experiment 30 511 50, keys forge statuses 34 93 3000 twice, wait for the groups 58 568 50, ' +
          'choose the words 45 366 1000, begin an experiment 24 490 1000, latecomer 51 265 3000, cut 24 776 50, ' +
          'offline 14 921 3000, heal the groups 31 685 1000, read the board 57 713 1000; 70 keys seated, roll call, ' +
          'summary',
      ),
    );
    expect(failure).toBeNull();
  });

  test('a group in which nobody presses gets a true outcome, also after a reload', async () => {
    const { failure, reached } = await playFuzzPlan(
      parseFuzzPlan(
        '1 raft wifi lobby; Ana, Ben, Cleo; begin an experiment 0 0 12000, reload 1 0 1000, ' +
          'wait for the groups 0 0 50',
      ),
    );
    expect(failure).toBeNull();
    expect(reached).toContain('a true board: an experiment is done');
  });

  test('a command counts that only workers have executed which ended at once', async () => {
    const plan = parseFuzzPlan(
      '549987714 tendermint wifi classroom; Ana insecure stops, Ben isolated 1500, Cleo -40000, Dan stops -40000, ' +
        'Eva insecure 1500; write rudely 29 613 3000, append to the chat 32 923 1000, write rudely 34 409 6000, ' +
        'append to the chat 45 952 50, quote a rude entry 43 761 3000, remove a writer 22 206 25000, ' +
        'reload 9 629 1000, freeze 43 459 12000, change the cluster 12 923 3000, offline 50 395 3000, ' +
        'offline 15 857 300, new epoch 24 397 3000, change the cluster 37 630 25000',
    );
    expect((await playFuzzPlan(plan)).failure).toBeNull();
  });

  test('a seat that fell silent while nothing was recorded is silent in the saved run', async () => {
    const plan =
      '1 raft wifi; Ana, Ben, Cleo; record 0 0 500, freeze the tab 2 0 6000, record 0 0 300, crash 1 0 3000';
    expect((await playFuzzPlan(parseFuzzPlan(plan))).failure).toBeNull();
  });

  test('a room whose quorum needs a former liar goes on without an excuse', async () => {
    const plan = parseFuzzPlan(
      '907383437 hotstuff wifi writing slow reputation; ' +
        'Ana stops, Ben isolated insecure, Cleo isolated stops, Dan insecure 1500, Eva stops 1500; ' +
        'lie as the leader 52 554 3000 twice, latecomer 47 647 1000, latecomer 50 61 1000, wipe 22 41 50',
    );
    expect(await playFuzzPlan(plan)).toMatchObject({
      failure: null,
      excusedBy: null,
      excusedStates: [],
    });
  });

  test('a removal that the ballots do not follow fails, and is shrunk to the fewest keys', async () => {
    vi.spyOn(Moderation.prototype, 'isRemoved').mockReturnValue(false);
    const failed = await playFuzzPlan(
      parseFuzzPlan('1 raft wifi; Ana, Ben; hall 0 0 500; 12 keys, one by one, open vote'),
    );
    expect(present(failed.failure).kind).toBe('the script keeps votes');
    expect((await shrinkPlan(failed)).plan.script?.keys).toBe(3);
  });

  test('a seed gives the same run in another process', async () => {
    const args = [
      '--import=./tests/setup/svelte-loader.mjs',
      'tests/lab/main.ts',
      'fuzz-rooms',
      '--seeds',
      '7',
      '--acts',
      '8',
      '--script',
      '--verbose',
    ];
    const printed = execFileSync(process.execPath, args, { encoding: 'utf8' });
    expect(printed).toContain(
      `run ${(await playFuzzSeed(7, { acts: 8, hasScript: true })).digest}:`,
    );
  });

  test('a failure is shrunk to the act that causes it', async () => {
    vi.spyOn(MemberReplicaControls.prototype, 'followHeals').mockImplementation(() => undefined);
    const failed = await playFuzzPlan(
      parseFuzzPlan(
        '1 raft wifi; Ana, Ben; write 0 0 50, slow disk 1 0 300 twice, clock 1 0 50, write 1 0 50',
      ),
    );
    expect(present(failed.failure).message).toContain('still has a fault');
    expect((await shrinkPlan(failed)).plan.steps).toHaveLength(1);
  });
}
