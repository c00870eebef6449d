/** *Save this run* files each answer under its sender, and no answer harms the saver or another's recording. */
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import { replaySavedRun, type ReplayedRun } from '#runtime/replay/replay.ts';
import { replayReportOf } from '#runtime/replay/report.ts';
import { roomMessageRules } from '#runtime/room/guard/message-table.ts';
import { recordingChunkBytesMax } from '#runtime/room/recording/messages.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { recordedBytesMax } from '#runtime/room/recording/tab-recordings.ts';
import { recordingExchangeOf } from '../room/recording-fixtures.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { testSavedRunHeader } from '../replay/saved-run-fixtures.ts';
import { gzipText, SaveRunFixture } from './save-run-fixture.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

const ben = 1;
const eve = 2;
const invented = { type: 'step', at: 1, event: { type: 'wake', elapsedTicks: 1 }, effects: [] };

async function replayed(file: Bytes): Promise<ReplayedRun> {
  const outcome = await replaySavedRun(file, () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  return outcome;
}

type Answer = (room: SaveRunFixture) => string | Uint8Array;

async function savedWith(answer: Answer) {
  const room = new SaveRunFixture('raft');
  const given = answer(room);
  const packed = typeof given === 'string' ? await gzipText(given) : new Uint8Array(given);
  room.answers.set(r(eve), packed);
  const { file, missing } = await room.save();
  const outcome = await replayed(file);
  const words = replayReportOf(outcome, '');
  const others = words.incarnations.filter(({ title }) => !title.startsWith('Eve'));
  expect(others.map(({ title, state }) => `${title.slice(0, 3)} ${state}`).sort()).toEqual([
    'Ana equal',
    'Ben equal',
  ]);
  return { room, file, missing, outcome, words };
}

const headOf = (room: SaveRunFixture, more: object): string =>
  toJsonLine({ ...room.head(eve), ...more });
const withGenesis = (room: SaveRunFixture, more: object): string =>
  headOf(room, { genesis: { ...room.genesis, ...more } });

const hugeAnswers: [string, Answer][] = [
  ['dear JSON', (room) => `${room.text(eve)}{"type":"proof","message":[${'{},'.repeat(3e6)}0]}\n`],
  ['an endless line', (room) => gzipSync(room.text(eve) + ' '.repeat(4e7))],
  ['many incarnations', (room) => headOf(room, {}).repeat(300)],
];

test.each<[string, Answer]>([
  ['lines without a head', () => toJsonLine(invented)],
  ['a proof without a head', () => toJsonLine({ type: 'proof', message: null })],
  ['the head of another member', (room) => room.text(ben)],
  ['a second head of another member', (room) => room.text(eve) + room.text(ben)],
  ['a line about the room', (room) => room.text(eve) + toJsonLine(testSavedRunHeader)],
  ['a later epoch', (room) => withGenesis(room, { epoch: 2 })],
  ['an epoch 0', (room) => withGenesis(room, { epoch: 0 })],
  ['another roster', (room) => withGenesis(room, { roster: room.genesis.roster.slice(1) })],
  ['an unfinished line', (room) => `${room.text(eve)}{"type":"proof","message":"`],
  ['an unfinished gzip file', (room) => gzipSync(room.text(eve)).subarray(0, -40)],
  ['no gzip', () => new Uint8Array(500).fill(7)],
  ...bySuiteSize({ quick: [], full: hugeAnswers }),
  [
    'repeated lines that are not packed',
    (room) => gzipSync(room.text(eve) + toJsonLine(invented).repeat(25_000), { level: 0 }),
  ],
])('[T4] an answer with %s counts only against its sender', async (_, answer) => {
  const { missing, words } = await savedWith(answer);
  expect(missing).toEqual([{ member: r(eve), name: 'Eve', why: 'invalid' }]);
  expect(words.gaps).toEqual([expect.stringContaining('The recording of Eve is missing')]);
});

test('[T4] a recording has the name by which the room knows its sender', async () => {
  const { words } = await savedWith((room) => headOf(room, { name: 'Ben' }) + toJsonLine(invented));
  expect(words.incarnations.filter(({ title }) => title.startsWith('Eve'))).toHaveLength(1);
});

describe('[T4] Watch this room shows the others', () => {
  const step = (event: object, more: object = {}): string =>
    toJsonLine({ ...invented, event, ...more });
  const start = step({ type: 'start', incarnation: 1, durable: [] });
  const effects = [{ type: 'note', note: null }, { type: 'send' }, { type: 'apply', index: {} }];

  test.each([
    ['a disk that is no list', step({ type: 'start', incarnation: 1, durable: 7 })],
    ['malformed events', start + step({ type: 'request' }) + step({ type: 'receive', from: {} })],
    ['malformed effects', start + step(invented.event, { effects })],
    ['a time in the far future', start + step(invented.event, { at: 2 ** 52 })],
    ['false evidence', start + toJsonLine({ type: 'proof', message: { type: 'evidence' } })],
  ])('beside a recording with %s', async (_, lines) => {
    const { file, outcome, room } = await savedWith((room) => headOf(room, {}) + lines);
    const { moments } = await playSavedRun(file, outcome, () => undefined);
    const seats = moments.at(-1)?.picture.seats ?? [];
    expect(seats.map(({ id }) => id)).toEqual(room.ids);
    const own = outcome.incarnations.find(({ member }) => member === r(ben));
    expect(seats[ben]?.summary).toEqual(present(own).summary);
  });
});

test('[T4] a replay refuses a recording whose genesis differs from that of the others', async () => {
  const room = new SaveRunFixture('raft');
  const forged = withGenesis(room, { createdAt: 7 }) + room.incarnations[eve]?.text;
  const file = await gzipText(
    toJsonLine(testSavedRunHeader) + forged + room.text(0) + room.text(ben),
  );
  const { incarnations } = await replayed(file);
  expect(incarnations.map(({ isRefused }) => isRefused)).toEqual([true, false, false]);
});

test('[T4] only a facilitator asks for recordings: a guest saves their own', async () => {
  expect(roomMessageRules.recordingWanted.from).toEqual(['facilitator']);
  const room = new SaveRunFixture('raft');
  room.isFacilitator = false;
  const { file, missing } = await room.save();
  expect(room.asked.size).toBe(0);
  expect((await replayed(file)).incarnations.map(({ head }) => head.name)).toEqual(['Ana']);
  expect(missing.map(({ why }) => why)).toEqual(['unasked', 'unasked']);
});

describe('waiting for a silent member', () => {
  function waiting() {
    const room = new SaveRunFixture('raft');
    room.answers.set(r(eve), null);
    const cancel = new AbortController();
    let onlyEveIsLeft = (): void => undefined;
    const isLast = new Promise<void>((resolve) => (onlyEveIsLeft = resolve));
    const onProgress = ({ done }: { done: number }) => void (done === 2 && onlyEveIsLeft());
    return { room, cancel, isLast, saved: room.save({ onProgress, signal: cancel.signal }) };
  }

  test('[T5] ends with what has come, and names the member', async () => {
    const { room, isLast, saved } = waiting();
    await isLast;
    room.clock.advance(inputBudgets.saving.downloadMs);
    expect((await saved).missing).toEqual([{ member: r(eve), name: 'Eve', why: 'silent' }]);
  });

  test('[T9] can be cancelled', async () => {
    const { room, isLast, saved, cancel } = waiting();
    await isLast;
    cancel.abort();
    await expect(saved).rejects.toThrow('abort');
    expect(room.clock.pending).toBe(0);
  });
});

test.each([
  ['each part slowly', recordingChunkBytesMax, 250_000],
  ['one byte at a time', 1, 5_000],
])('[T5] a member that sends %s cannot hold the saver', async (_, size, msMax) => {
  const clock = new ManualClock();
  const trickle = (to: MemberId, { first }: { first: number }): void =>
    queueMicrotask(() => {
      const part = { first, total: recordedBytesMax, bytes: '00'.repeat(size) };
      void recordings.onMessage(to, { type: 'recording', ...part });
      clock.advance(4_999);
    });
  const recordings = recordingExchangeOf({ clock, send: trickle });
  const begun = clock.now();
  const { packed, isWhole } = await recordings.of(r(eve));
  expect(isWhole).toBe(false);
  expect(packed.byteLength).toBeGreaterThanOrEqual(size);
  expect(clock.now() - begun).toBeLessThanOrEqual(msMax);
});

test.each<[string, () => Uint8Array, string]>([
  [
    'repeated lines',
    () => gzipSync(toJsonLine(testSavedRunHeader) + '\n'.repeat(1e7)),
    'far more lines',
  ],
  [
    'an endless gzip header',
    () => Buffer.concat([Buffer.from('1f8b0808000000000003', 'hex'), Buffer.alloc(1e7, 'a')]),
    'has no text',
  ],
])('[T9] a file with %s gets one sentence', async (_, file, sentence) => {
  const outcome = await replaySavedRun(new Uint8Array(file()), () => undefined);
  expect(outcome).toEqual({ ok: false, error: expect.stringContaining(sentence) as string });
});

test('[T9] a recording whose steps are slow is skipped, and the others still play', async () => {
  const room = new SaveRunFixture('raft');
  const file = await gzipText(
    toJsonLine(testSavedRunHeader) + room.text(0) + room.text(eve) + room.text(ben),
  );
  let ms = 0;
  const done = (_: number, member: MemberId | null) => void (member === r(eve) && (ms += 400));
  const outcome = await replaySavedRun(file, done, { now: () => ms });
  expect(outcome).toMatchObject({ ok: true, skipped: [r(eve)] });
  expect(replayReportOf(outcome as ReplayedRun, '').incarnations.map(({ state }) => state)).toEqual(
    ['equal', 'not replayed', 'equal'],
  );
});
