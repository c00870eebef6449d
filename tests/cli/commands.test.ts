/** The commands answer a stranger's file with one sentence: no stack trace, and no control character. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { escapeUnprintable } from '#protocols/shared/contract/display/words.ts';
import { toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import type { RecordedIncarnation } from '../protocols/fixtures/recordings.ts';
import {
  savedRunFileOf,
  recordLikeTabs,
  testSavedRunHeader,
} from '../runtime/replay/saved-run-fixtures.ts';
import {
  endlessLoopEvent,
  scriptWith,
  startEvent,
  longPbftScript,
  scriptWithPast,
} from '../runtime/budget/hostile-scripts.ts';
import { isFullSize, bySuiteSize } from '../setup/suite-size.ts';
import { readFixture } from '../formats/releases.ts';

const folder = mkdtempSync(join(tmpdir(), 'budget-'));
afterAll(() => rmSync(folder, { recursive: true }));

const entries = {
  replay: ['replay'],
  verify: ['verify'],
  simulate: ['simulate', '--script'],
};

function command(name: keyof typeof entries, content: string | Uint8Array, ...more: string[]) {
  const file = join(folder, 'file');
  writeFileSync(file, content);
  const args = ['--max-old-space-size=512', 'src/cli/synod.ts', ...entries[name], file, ...more];
  const { stdout, stderr, status } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  const lines = `${stdout}${stderr}`.split('\n').filter((line) => line && !line.endsWith(' %'));
  return { lines, status };
}

const json = JSON.stringify;

const hostileFiles: [keyof typeof entries, string, () => string | Uint8Array, string][] = [
  ['simulate', 'a day of 31 replicas', () => json(longPbftScript), 'To allow more, add --seconds'],
  [
    'simulate',
    'a past that hangs',
    () => json(scriptWithPast(startEvent, endlessLoopEvent)),
    'does not end',
  ],
  [
    'replay',
    'one huge line',
    () => gzipSync(toJsonLine(testSavedRunHeader) + ' '.repeat(5e7)),
    'longer than 32 MiB',
  ],
  [
    'simulate',
    'escapes',
    () => json(scriptWith({ protocol: '\x1b[2J\nraft' })),
    '\\u001b[2J\\u000a',
  ],
  ['verify', 'many lines', () => '\n'.repeat(1e7), 'more than 32,768 lines'],
];

// The quick size has one file that is refused at once.
test.each(bySuiteSize({ quick: hostileFiles.slice(-2, -1), full: hostileFiles }))(
  '[T9] %s answers %s with one sentence',
  (name, _, content, sentence) => {
    const { lines, status } = command(name, content());
    expect(lines).toEqual([expect.stringContaining(sentence)]);
    expect(status).toBe(2);
  },
);

if (isFullSize) {
  test('[T9] simulate plays a script that continues a room', () => {
    const { lines } = command('simulate', json(scriptWithPast(startEvent)), '--seconds', '60');
    expect(lines.slice(-2)).toEqual(['1 passed, 0 failed', expect.stringContaining('no digest')]);
  });

  test('[T4] a step that hangs its core spoils only its own recording', async () => {
    const [ana, eve, ben] = recordLikeTabs('multipaxos', { eventsMax: 300 }) as [
      RecordedIncarnation,
      RecordedIncarnation,
      RecordedIncarnation,
    ];
    const step = toJsonLine({ type: 'step', at: 0, event: endlessLoopEvent, effects: [] });
    const hostile = { ...eve, text: `${eve.text.split('\n')[0]}\n${step}` };
    const { lines } = command('replay', await savedRunFileOf('multipaxos', [ana, hostile, ben]));
    expect([...lines.slice(0, 3), lines.at(-1)]).toEqual([
      expect.stringMatching(/^Replica 0.*all equal/),
      expect.stringMatching(/^Replica 1.*one of them does not end/),
      expect.stringMatching(/^Replica 2.*all equal/),
      expect.stringContaining('not all could be replayed'),
    ]);
  });
}

test('replay prints the chapters of a run, and saves its history for Jepsen', () => {
  const history = join(folder, 'history.edn');
  const { lines, status } = command(
    'replay',
    readFixture('operations/pbft.run.gz'),
    '--history',
    history,
  );
  expect(status).toBe(0);
  expect(lines).toContain(
    ' 0:01  Outage, 2.8 s. Ana has crashed. Ana was the primary. 2 operations waited',
  );
  const events = readFileSync(history, 'utf8').trimEnd().split('\n');
  expect(events).toHaveLength(8);
  expect(events.at(-1)).toContain(':type :ok, :f :read, :value ["lunch" "rice"]');
});

test('[T9] control characters are written out, and a line of JSON keeps its value', () => {
  const hostile = '\x1b[2J\r\x9b\x7f\u202e\u2028';
  expect(escapeUnprintable(hostile)).toMatch(/^[ -~]+$/);
  expect(JSON.parse(escapeUnprintable(json(hostile)))).toBe(hostile);
  expect(escapeUnprintable('Zoë 👩‍💻 مه‌لقا')).toBe('Zoë 👩‍💻 مه‌لقا');
});
