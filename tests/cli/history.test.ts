import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { runSimulateCommand } from '#cli/simulate.ts';
import type { SimulateOptions } from '#cli/simulation/arguments.ts';
import type { WrittenHistory } from '#cli/simulation/history-file.ts';
import { formatJepsenHistory, type StoreCall } from '#runtime/cluster/jepsen-history.ts';
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Result, ResultError } from '#protocols/shared/contract/service/client.ts';
import type { StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import type { RunSummary } from '#runtime/simulator/summary.ts';
import {
  putStep,
  scriptWith,
  scriptWithPast,
  startEvent,
} from '../runtime/budget/hostile-scripts.ts';
import { isFullSize } from '../setup/suite-size.ts';
import { parseSynodArgs } from './parse-command-line.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-history-'));
afterAll(() => rmSync(folder, { recursive: true }));

const put: StoreCommand = { op: 'put', key: 'k', value: 'a' };
const cas: StoreCommand = { op: 'cas', key: 'k', expected: null, value: 'a' };
const ok = (value: string): Result => ({ ok: true, value });
const refused = (error: ResultError): Result => ({ ok: false, error, value: 'b' });

function callOf(command: StoreCommand, result: Result | null): StoreCall {
  return { client: 'ana', command, calledAt: 1, answeredAt: result && 1, result };
}

test.each<[StoreCommand, Result, string]>([
  [put, ok('a'), ':ok, :f :write, :value ["k" "a"], :result "a"'],
  [{ op: 'delete', key: 'k' }, ok('b'), ':ok, :f :write, :value ["k" nil], :result "b"'],
  [{ ...put, op: 'append' }, ok('ba'), ':ok, :f :append, :value ["k" "a"], :result "ba"'],
  [
    cas,
    refused('cas-mismatch'),
    ':fail, :f :cas, :value ["k" [nil "a"]], :error :cas-mismatch, :result "b"',
  ],
  [put, refused('epoch-ended'), ':fail, :f :write, :value ["k" "a"], :error :epoch-ended'],
  [put, refused('forgotten'), ':info, :f :write, :value ["k" "a"], :error :forgotten'],
  [
    { ...put, key: '"\\\n\u2028é' },
    ok('a'),
    ':ok, :f :write, :value ["\\"\\\\\\n\\u2028é" "a"], :result "a"',
  ],
])('%j with the answer %j completes as %s', (command, result, fields) => {
  const call = callOf(command, result);
  const [, completion] = formatJepsenHistory([call, call], 9);
  expect(completion).toBe(`{:index 1, :time 1000000, :process 0, :type ${fields}}\n`);
});

test('events of one tick keep their order, and a process has one open operation and ends with :info', () => {
  const read = callOf({ op: 'get', key: 'k' }, ok('a'));
  const forgotten = callOf(put, refused('forgotten'));
  const events = [read, forgotten, read, forgotten, callOf(put, null), callOf(put, null)];
  const lines = [...formatJepsenHistory(events, 9)];
  expect(lines.map((line) => /:time.*\]/.exec(line)?.[0])).toEqual([
    ':time 1000000, :process 0, :type :invoke, :f :read, :value ["k" nil]',
    ':time 1000000, :process 1, :type :invoke, :f :write, :value ["k" "a"]',
    ':time 1000000, :process 0, :type :ok, :f :read, :value ["k" "a"]',
    ':time 1000000, :process 1, :type :info, :f :write, :value ["k" "a"]',
    ':time 1000000, :process 0, :type :invoke, :f :write, :value ["k" "a"]',
    ':time 1000000, :process 2, :type :invoke, :f :write, :value ["k" "a"]',
    ':time 9000000, :process 0, :type :info, :f :write, :value ["k" "a"]',
    ':time 9000000, :process 2, :type :info, :f :write, :value ["k" "a"]',
  ]);
});

async function simulate(file: string, ...args: string[]) {
  const { options } = await parseSynodArgs('simulate', [
    ...args,
    '--json',
    '--history',
    join(folder, file),
  ]);
  let output = '';
  const log = vi.spyOn(console, 'log').mockImplementation((line: string) => (output += line));
  await runSimulateCommand(options as SimulateOptions).finally(() => log.mockRestore());
  const report = JSON.parse(output) as { history: WrittenHistory; summaries: RunSummary[] };
  return { ...report, text: readFileSync(report.history.file, 'utf8') };
}

function scriptArgs(name: string, script: Script): string[] {
  writeFileSync(join(folder, name), JSON.stringify(script));
  return ['--script', join(folder, name)];
}

test('the history of a script has no local reads and no orders', async () => {
  const steps: ScriptStep[] = [
    putStep,
    { type: 'query', at: 4_000, client: 0, key: 'a', read: 'local' },
    { type: 'query', at: 4_000, client: 0, key: 'a', read: 'index' },
    { type: 'request', at: 4_500, client: 0, command: { op: 'stop', successor: 'none' } },
  ];
  const args = scriptArgs('reads.json', scriptWith({ steps, until: 5_000 }));
  const { text } = await simulate('script.edn', ...args);
  expect(text.match(/:type.*\]/g)).toEqual([
    ':type :invoke, :f :write, :value ["a" "b"]',
    ':type :ok, :f :write, :value ["a" "b"]',
    ':type :invoke, :f :read, :value ["a" nil]',
    ':type :ok, :f :read, :value ["a" "b"]',
  ]);
});

test.each([
  ['missing/h.edn', ['--save', join(folder, 'h.edn')], 'cannot be written'],
  ['.', [], 'it is a folder'],
  ['h.edn', ['--protocol', 'benor'], 'needs a protocol with clients'],
  ['own.json', scriptArgs('own.json', scriptWith()), 'would overwrite the script'],
  ['h.edn', scriptArgs('past.json', scriptWithPast(startEvent)), 'continues a room'],
])('case %#: --history %s is refused, and leaves no file', async (file, args, sentence) => {
  await expect(simulate(file, ...args)).rejects.toThrow(sentence);
  expect(existsSync(join(folder, 'h.edn'))).toBe(false);
});

if (isFullSize) {
  test('a campaign writes the history of its first failure', async () => {
    const args = ['--nodes', '3', '--events', '4000', '--bug', 'longer-log-wins', '--seeds'];
    const { history, summaries, text } = await simulate('all.edn', ...args, '2..3');
    expect(history.seed).toBeGreaterThan(2);
    expect(history.seed).toBe(summaries[0]?.failures[0]?.seed);
    expect(text).toBe((await simulate('one.edn', ...args, `${history.seed}`)).text);
  });
}
