import { expect, test } from 'vitest';
import { bugsToPlant } from '#cli/simulation/arguments.ts';
import { BadArgumentsError } from '#cli/command-support.ts';
import { parseSimulateArgs } from './parse-command-line.ts';

test('the defaults are sensible', async () => {
  const { plan, harness, bug, checkers } = await parseSimulateArgs([]);
  expect(harness.protocol.name).toBe('raft');
  expect(plan).toEqual({
    mode: null,
    outsiders: 'meddling',
    nodes: [5],
    seeds: [1, 100],
    eventsMax: 20_000,
    liars: 'tolerated',
    switches: [],
    tactics: 'drawn',
  });
  expect([bug, checkers]).toEqual([null, null]);
});

test('switches are those of the protocol, by name', async () => {
  const on = 'tentative-execution,read-only';
  const options = await parseSimulateArgs(['--protocol', 'pbft', '--nodes', '4', '--switches', on]);
  expect(options.plan.switches).toEqual(on.split(','));
});

test('sizes are a list; seeds are a range or one number', async () => {
  expect((await parseSimulateArgs(['--nodes', '3,4,7'])).plan.nodes).toEqual([3, 4, 7]);
});

test('a list may have spaces, as PowerShell hands it on', async () => {
  const options = (list) => [
    '--protocol=pbft',
    '--nodes',
    list('4,7'),
    '--tactics',
    list('hoard,desk'),
  ];
  expect(await parseSimulateArgs(options((list) => list.replace(',', ' ')))).toEqual(
    await parseSimulateArgs(options((list) => list)),
  );
  expect((await parseSimulateArgs(['--seeds', '5..9'])).plan.seeds).toEqual([5, 9]);
  expect((await parseSimulateArgs(['--seeds', '24'])).plan.seeds).toEqual([24, 24]);
});

test.each([
  [['--nodes', '3x'], '--nodes'],
  [['--nodes', '32'], '--nodes'],
  [['--nodes', ''], '--nodes'],
  [['--seeds', '9..5'], '--seeds'],
  [['--events', '-1'], '--events'],
  [['--mode', 'hope'], '--mode'],
  [['--liars', '-1'], '--liars'],
  [['--protocol', 'gossip'], '--protocol'],
  [['--bug', 'none such'], 'planted bug'],
  [['--switches', 'read-only'], 'no switches'],
  [['--protocol', 'pbft', '--switches', 'speed'], '--switches'],
  [['--protocol', 'hotstuff', '--switches', 'reputation,steady-leaders'], 'exclude each other'],
  [['--nonsense'], 'nonsense'],
  [['stray'], 'too many arguments'],
  [['--seeds', '1', '--seeds', '2'], '--seeds is given more than once'],
  [['--save', ''], '--save is given no value'],
  [['--seconds', '9'], '--seconds goes with --script'],
  [['--script', 'a.json', '--events', '9'], /--script.*cannot be used with.*--events/],
])('%j is refused with a sentence', async (args, named) => {
  await expect(parseSimulateArgs(args)).rejects.toThrow(BadArgumentsError);
  await expect(parseSimulateArgs(args)).rejects.toThrow(named);
});

test('the bug lab takes one bug or all', async () => {
  expect(await bugsToPlant({ only: ['log-not-compared'] })).toHaveLength(1);
  expect((await bugsToPlant({})).length).toBeGreaterThanOrEqual(196);
  await expect(bugsToPlant({ only: ['x'] })).rejects.toThrow(BadArgumentsError);
});
