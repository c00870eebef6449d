/** A file that has passed `jq` or Python's `json` holds the same data, so it gives the same result. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readScriptFile } from '#cli/simulation/script-file.ts';
import { runVerifyCommand } from '#cli/verify.ts';
import { openBlob } from '#runtime/budget/input-file.ts';
import { readRunFile } from '#runtime/replay/run-file.ts';
import { pickMessageInTransit } from '#runtime/simulator/packets.ts';
import { checksumOfValue } from '#runtime/tab/storage/checksum.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { readFixture } from '../formats/releases.ts';
import { replaySummaryOf } from '../room-simulation/stories/helpers/saved-run.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-json-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fileWith(content) {
  const path = join(folder, 'file');
  writeFileSync(path, content);
  return path;
}

const sorted = (_, value) =>
  value?.constructor === Object
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

/** Python's spaces and escapes, and a float where Synod has an integer. */
const asPython = (value) =>
  JSON.stringify(value, null, 1)
    .replace(/(": \d+)(?=,?\n)/g, '$1.0')
    .replace(/,\n */g, ', ')
    .replace(/\n */g, '')
    .replace(/[^ -~]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);

const tools = [
  ['jq -cS', (value) => JSON.stringify(value, sorted)],
  ['jq -S', (value) => JSON.stringify(value, sorted, 2)],
  ['Python', asPython],
];
const [[, withSortedKeys]] = tools;

const valuesIn = (text) =>
  String(text)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
const textOf = (values, print) => values.map((value) => `${print(value)}\n`).join('');
const openRun = async (content) => readRunFile(await openBlob(new Blob([content])));

async function resultOfRun(content) {
  const file = await openRun(content);
  const { moments, events } = await playSavedRun(file, null, () => undefined);
  return { report: await replaySummaryOf(file), last: moments.at(-1), events };
}

async function verify(content) {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  log.mockClear();
  return { status: await runVerifyCommand(fileWith(content), 60), lines: log.mock.calls.flat() };
}

const packedRun = readFixture('record-5-desk/pbft.run.gz');
const run = valuesIn(gunzipSync(packedRun));
const original = resultOfRun(packedRun);
const transcript = valuesIn(readFixture('0.6.0/pbft.ndjson')).slice(0, 6);

describe.each(tools)('after %s', (_, print) => {
  test('a saved run replays and shows the same, also if it is packed again', async () => {
    const text = textOf(run, print);
    expect(await resultOfRun(text)).toEqual(await original);
    expect(await replaySummaryOf(await openRun(gzipSync(text)))).toEqual((await original).report);
  });

  test('a transcript gets the same report', async () => {
    const plain = await verify(textOf(transcript, JSON.stringify));
    expect(plain.status).toBe(0);
    expect(await verify(textOf(transcript, print))).toEqual(plain);
  });
});

test('a script’s step finds its message, whatever the order of the keys', () => {
  const envelope = { steps: [1], messages: [{ ballot: { round: 1, leader: 2 } }] };
  const transit = [{ packet: { type: 'envelope', envelope } }];
  const picked = pickMessageInTransit(transit, { ballot: { leader: 2, round: 1 } });
  expect(picked?.one).toBe(transit[0]);
});

describe('a busy replica, which records only checksums, with sorted keys', () => {
  const asBusy = (line) =>
    line.type === 'step' && !['start', 'edit'].includes(line.event.type)
      ? { ...line, effects: line.effects.map(checksumOfValue) }
      : line;

  test('replays', async () => {
    const file = await openRun(textOf(run.map(asBusy), withSortedKeys));
    expect(await replaySummaryOf(file)).toEqual((await original).report);
  });

  test('names the cause if a checksum differs', async () => {
    const at = run.findIndex(({ event }) => event?.type === 'receive');
    const file = await openRun(textOf(run.with(at, { ...run[at], effects: [1] }), withSortedKeys));
    const { state, incarnations } = await replaySummaryOf(file);
    expect(state).toBe('not replayed');
    expect(incarnations[0].result).toContain('A tool has sorted the keys');
  });
});

test('a changed effect is still found under sorted keys', async () => {
  const at = run.findIndex(({ event, effects }) => event?.type === 'receive' && effects.length > 0);
  const effects = run[at].effects.map((effect) => ({ ...effect, more: 1 }));
  const file = await openRun(textOf(run.with(at, { ...run[at], effects }), withSortedKeys));
  expect((await replaySummaryOf(file)).state).toBe('different');
});

test('one list of all lines gets the command that undoes it', async () => {
  await expect(openRun(JSON.stringify(run))).rejects.toThrow("jq -c '.[]'");
  await expect(verify(JSON.stringify(transcript))).rejects.toThrow("jq -c '.[]'");
});

test('[T9] an object with millions of indented lines is refused', async () => {
  const endless = `{\n${' \n'.repeat(2_000_000)}`;
  await expect(replaySummaryOf(gzipSync(endless))).rejects.toThrow('far more lines');
});

test('verify says what to do with a saved run', async () => {
  await expect(verify(readFixture('0.7.0/workshop.html'))).rejects.toThrow('“replay” checks');
  await expect(verify(readFixture('0.7.0/anonymous.run.gz'))).rejects.toThrow(
    'tick “Include names and typed values”',
  );
});

test.each([
  [(text) => text.replace(/\s*}\s*$/, ',}'), /a comma too many at line \d+, column \d+/],
  [(text) => text.replace('"at"', '"when": 1, "at"'), '“steps[0].when” is an unknown key'],
  [(text) => text.replace(/"seed": \d+/, '"seed": "7"'), '“world.seed” must be a number'],
])('an edited script gets the cause and the place (%#)', async (edit, sentence) => {
  const script = edit(readFixture('0.7.0/pbft-desk.script').toString());
  await expect(readScriptFile(fileWith(script))).rejects.toThrow(sentence);
});
