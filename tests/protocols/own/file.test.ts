import { describe, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import type { FileStep } from '#protocols/own/calls.ts';
import { compileRaft } from '#protocols/own/file.ts';
import type { OwnMessage } from '#protocols/own/messages.ts';
import { readStoredLog, logWrites } from '#protocols/own/records.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { isFullSize } from '../../setup/suite-size.ts';
import {
  startupFailureOf,
  sandbox,
  testFileSetting,
} from '../../runtime/sandbox/sandbox-fixtures.ts';

const status = `function status() { return { role: 'follower', term: 0, leader: null }; }`;
const entry = (term: number) => ({ term, command: `c${term}` });
const printsOf = ({ actions }: FileStep) =>
  actions.flatMap((action) => (action.type === 'print' ? [action.text] : []));

/** Starts a file with `first` on its disk, runs `change` (line 3) in a call, and starts the file again. */
function afterCrash(first: string, change: string) {
  const source = `const saved = disk(${first}); console.log(saved);\nfunction onTimer() {\n${change}\n}\n${status}`;
  const open = compileRaft(sandbox, source);
  const file = open(testFileSetting);
  const steps = [file.call({ type: 'start' }), file.call({ type: 'timer', name: 'a' })] as const;
  file.close();
  const records = new Map<string, Json>();
  for (const write of steps.flatMap(({ writes }) => writes)) {
    if (write.type === 'put') records.set(write.key, write.value);
  }
  const next = open({ ...testFileSetting, diskRecords: records });
  const restart = next.call({ type: 'start' });
  next.close();
  return {
    step: steps[1],
    records,
    restart,
    // A large disk does not fit into a print.
    get saved() {
      return JSON.parse(printsOf(restart).join()) as unknown;
    },
  };
}

describe('the disk', () => {
  const log = [entry(1), entry(2)];
  const first = JSON.stringify({ term: 0, vote: 2, deep: { list: [1] }, log });

  test.each([
    ['saved.term++', { term: 1 }],
    ['saved.vote = undefined', { vote: undefined }],
    ['delete saved.vote', { vote: undefined }],
    ['saved.added = [null]', { added: [null] }],
    ['saved.deep.list.push(2)', { deep: { list: [1, 2] } }],
    ['saved.log.length = 0', { log: [] }],
    ['saved.log = saved.log.slice(0, 1)', { log: [entry(1)] }],
    [`Object.assign(saved.log[0], { term: 3, command: 'c3' })`, { log: [entry(3), entry(2)] }],
    [`saved.log.splice(1, 1, { term: 4, command: 'c4' })`, { log: [entry(1), entry(4)] }],
  ])('keeps %s', (change, changed) => {
    const { saved, restart } = afterCrash(first, change);
    expect(saved).toEqual({ ...(JSON.parse(first) as object), ...changed });
    expect(restart.writes).toEqual([]);
  });

  test('reports a change of the log, and writes only what has changed', () => {
    const { step } = afterCrash(
      first,
      `saved.term = 5;\nsaved.log[1] = { term: 5, command: 'c5' };`,
    );
    expect(step.logChanges).toEqual([{ keptCount: 1, addedEntries: [entry(5)] }]);
    expect(step.writes).toHaveLength(3);
  });

  describe('with a long log', () => {
    const long = JSON.stringify({ log: Array<unknown>(300).fill(entry(1)) });

    test.each([
      [`saved.log.push({ term: 2, command: 'c2' })`, 300],
      ['saved.log.splice(100, 1)', 299],
      [`saved.log.splice(100, Infinity, ...Array(200).fill({ term: 2, command: 'c2' }))`, 100],
    ])('stores %s at once', (change, keptCount) => {
      expect(afterCrash(long, change).step.logChanges).toMatchObject([{ keptCount }]);
    });

    test('stores a change far from the end at once if an Append asks for it, and else soon', () => {
      const handlers = `function onMessage() { saved.log[99].term = 2; }
        function onTimer() { saved.log[199].term = 2; }`;
      const source = `const saved = disk(${long});\n${handlers}\n${status}`;
      const file = compileRaft(sandbox, source)(testFileSetting);
      file.call({ type: 'start' });
      const place = { prevLogIndex: 99, prevLogTerm: 1, leaderCommit: 0 };
      const message: OwnMessage = { type: 'Append', term: 2, entries: [entry(2)], ...place };
      const appended = file.call({ type: 'message', from: 2, message });
      const later = Array.from({ length: 20 }, () => file.call({ type: 'timer', name: 'a' }));
      file.close();
      expect(appended.logChanges).toMatchObject([{ keptCount: 99 }]);
      expect(later.flatMap(({ logChanges }) => logChanges)).toMatchObject([{ keptCount: 199 }]);
    });
  });

  test('writes nothing for an equal copy', () => {
    const { step } = afterCrash(first, 'Object.assign(saved, JSON.parse(JSON.stringify(saved)))');
    expect(step).toMatchObject({ writes: [], failure: null });
  });

  test('keeps a placeholder for index 0, which is no entry', () => {
    const { saved, records } = afterCrash(
      '{ log: [{ term: 0, command: null }] }',
      `saved.log.push({ term: 1, command: 'c1' })`,
    );
    expect(readStoredLog(records)).toEqual([entry(1)]);
    expect(saved).toEqual({ log: [{ term: 0, command: null }, entry(1)] });
  });

  test.each([
    ['saved.vote = new Set([1])', 'cannot store a Set in vote'],
    ['saved.deep.map = new Map()', 'cannot store a Map in deep'],
    ['saved.term += undefined', 'cannot store NaN in term'],
    ['saved.log[3] = saved.log[0]', 'as entry 3 of the log, but it is undefined or null'],
    [
      'saved.log.push({ term: 1, command: null, index: 3 })',
      'no field index in entry 3 of the log',
    ],
    ['saved.log = {}', 'log must be a list'],
    [`saved.vote = 'x'.repeat(1e5)`, 'vote is too large'],
  ])('refuses %s at its line', (change, says) => {
    const { step } = afterCrash(first, change);
    expect(step).toMatchObject({
      failure: { text: expect.stringContaining(says), line: 3 },
      writes: [],
    });
  });
});

test.each([
  [
    `send(2, { type: 'Vote', term: 1 })`,
    'In this Vote, granted must be true or false, but it is missing or undefined.',
  ],
  [
    `send(2, { type: 'Vote', term: -1, granted: true })`,
    'In this Vote, term must be a whole number from 0, but it is -1.',
  ],
  [
    `send(2, { type: 'Vote', term: 1, granted: true, voterId: 1 })`,
    'There is no field voterId in this Vote',
  ],
  [`send(2, { type: 'AppendEntries' })`, `In this message, type must be 'RequestVote'`],
  [
    `send(2, { type: 'Append', term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [undefined], leaderCommit: 0 })`,
    'as entries[0] of this Append',
  ],
  [`send(2)`, 'In send(), message must be an object with a type'],
  [`send(2, 'hello')`, 'In send(), message must be an object with a type'],
  [`send(0, { type: 'Vote', term: 1, granted: true })`, 'There is no replica 0.'],
  [`setTimer('a', 20, 10)`, 'less than min'],
  [`setTimer(() => 1, 20)`, 'In setTimer(), name must be a string'],
  [`for (let i = 0; ; i++) setTimer('t' + i, 1)`, 'More than 64 timers'],
  ['commit(2, null)', 'This commits index 2, but 1 is next.'],
  [`commit(1, 'a'); commit(1, 'a'); commit(1, 'b')`, 'again, with another command'],
  [
    `commit(1, { term: 1, command: 'a' })`,
    `command must be a client's command, or null, but it is an object`,
  ],
  ['disk({}); disk({})', 'only once'],
  ['disk([])', 'Give disk() an object'],
  [`Object.prototype.toJSON = () => 5; cancelTimer('a')`, 'has changed built-in objects'],
])('%s has a sentence and its line', (call, says) => {
  expect(startupFailureOf(`${status}\n${call}`)).toEqual({
    text: expect.stringContaining(says),
    line: 2,
  });
});

test.each([
  [`{ role: 'Leader', term: 0, leader: null }`, `role must be 'follower'`],
  [`{ role: 'leader', term: 0, leader: 9 }`, 'no replica has this number'],
  ['undefined', 'In status(), role must be'],
])('the status %s is refused', (value, says) => {
  const failure = startupFailureOf(`function status() {\n  return ${value};\n}`);
  expect(failure).toEqual({ text: expect.stringContaining(says), line: 2 });
});

test('a missing function is named when it is needed', () => {
  const file = compileRaft(sandbox, status)(testFileSetting);
  expect(file.call({ type: 'start' }).failure).toBeNull();
  expect(file.call({ type: 'timer', name: 'a' }).failure).toEqual({
    text: 'The file must declare a function onTimer.',
    line: 1,
  });
});

test('a call that fails keeps its prints and lines, and sends nothing', () => {
  const source = `console.log('votes', new Set([1]));\nsend(2, { type: 'Vote', term: 1, granted: true });\nnull.a;\n1;`;
  const step = compileRaft(sandbox, source)(testFileSetting).call({ type: 'start' });
  expect(step.actions).toEqual([{ type: 'print', text: 'votes [1]', line: 1 }]);
  expect(step.linesRun).toEqual([1, 2, 3]);
});

test('a message has the line of its send, and status() is not among the lines that ran', () => {
  const source = `${status}\nconst one = () => 1;\nsend(2, {\n  type: 'Vote', term: one(), granted: true,\n});`;
  const step = compileRaft(sandbox, source)(testFileSetting).call({ type: 'start' });
  expect(step).toMatchObject({ actions: [{ type: 'send', line: 3 }], linesRun: [2, 3] });
});

if (isFullSize) {
  test.each([
    [20_000, 100],
    [450, 16_000],
  ])('the sample starts with %i entries of %i characters, and commits all', (count, characters) => {
    const log = Array.from({ length: count }, (_, i) => ({
      term: 1,
      command: `${i}`.padEnd(characters),
    }));
    const puts = logWrites(0, log).flatMap((write) =>
      write.type === 'put' ? [[write.key, write.value] as const] : [],
    );
    const file = compileRaft(
      sandbox,
      sampleSource,
    )({ ...testFileSetting, diskRecords: new Map(puts) });
    expect(file.call({ type: 'start' }).failure).toBeNull();
    const message = {
      type: 'Append',
      term: 1,
      prevLogIndex: count,
      prevLogTerm: 1,
      entries: [],
      leaderCommit: count,
    } satisfies OwnMessage;
    const { actions, failure } = file.call({ type: 'message', from: 2, message });
    expect(failure).toBeNull();
    expect(actions.filter(({ type }) => type === 'commit')).toHaveLength(count);
  });
}

describe('an Append', () => {
  const sentBy = (log: string, entries: string) => {
    const place = 'prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 0';
    const send = `send(2, { type: 'Append', term: 1, ${place}, entries: ${entries} })`;
    return afterCrash(`{ log: ${log} }`, send).step.actions;
  };

  test('has the entries that the file gave it, whether they are stored or not', () => {
    const log = JSON.stringify([1, 2, 3].map(entry));
    const entries = [2, 4, 3].map(entry);
    expect(sentBy(log, JSON.stringify(entries))).toMatchObject([{ message: { entries } }]);
  });

  test('with large commands has only those that fit into a message of a room', () => {
    const command = '€'.repeat(100_000);
    const log = `Array(5).fill({ term: 1, command: '€'.repeat(100000) })`;
    expect(sentBy(log, 'saved.log.slice(1)')).toMatchObject([
      { message: { entries: [{ command }, { command }] } },
    ]);
  });
});
