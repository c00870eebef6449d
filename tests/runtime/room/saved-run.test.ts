/** *Save this run* files each answer under its sender, and no answer harms the saver or another's recording. */
import { gzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { budgets } from '#runtime/budget/limits.ts';
import { replay, type Replayed } from '#runtime/replay/replay.ts';
import { replayWords } from '#runtime/replay/words.ts';
import type { RoomConfigStore } from '#runtime/room/config/config-store.ts';
import { roomRows } from '#runtime/room/guard/table.ts';
import { partBytesMax, recordedBytesMax } from '#runtime/room/recording/lives.ts';
import { Recordings } from '#runtime/room/recording/recordings.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { textOf } from '#runtime/room/recording/text.ts';
import { playSavedRun } from '#ui/screens/saved-run/saved-run.ts';
import { ManualClock } from '../mesh/manual-clock.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { run } from '../replay/saved.ts';
import { packedText, SavingRoom } from './saving.ts';
import { present } from '../../setup/present.ts';
import { size } from '../../setup/size.ts';

const ben = 1;
const eve = 2;
const invented = { type: 'step', at: 1, event: { type: 'wake', elapsedTicks: 1 }, effects: [] };

async function replayed(file: Bytes): Promise<Replayed> {
  const outcome = await replay(file, () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  return outcome;
}

type Answer = (room: SavingRoom) => string | Uint8Array;

async function savedWith(answer: Answer) {
  const room = new SavingRoom('raft');
  const given = answer(room);
  const packed = typeof given === 'string' ? await packedText(given) : new Uint8Array(given);
  room.answers.set(r(eve), packed);
  const { file, missing } = await room.save();
  const outcome = await replayed(file);
  const words = replayWords(outcome, '');
  const others = words.lives.filter(({ title }) => !title.startsWith('Eve'));
  expect(others.map(({ title, state }) => `${title.slice(0, 3)} ${state}`).sort()).toEqual([
    'Ana equal',
    'Ben equal',
  ]);
  return { room, file, missing, outcome, words };
}

const headOf = (room: SavingRoom, more: object): string => textOf({ ...room.head(eve), ...more });
const withGenesis = (room: SavingRoom, more: object): string =>
  headOf(room, { genesis: { ...room.genesis, ...more } });

const hugeAnswers: [string, Answer][] = [
  ['dear JSON', (room) => `${room.text(eve)}{"type":"proof","message":[${'{},'.repeat(3e6)}0]}\n`],
  ['an endless line', (room) => gzipSync(room.text(eve) + ' '.repeat(4e7))],
  ['many lives', (room) => headOf(room, {}).repeat(300)],
];

test.each<[string, Answer]>([
  ['lines without a head', () => textOf(invented)],
  ['a proof without a head', () => textOf({ type: 'proof', message: null })],
  ['the head of another member', (room) => room.text(ben)],
  ['a second head of another member', (room) => room.text(eve) + room.text(ben)],
  ['a line about the room', (room) => room.text(eve) + textOf(run)],
  ['a later epoch', (room) => withGenesis(room, { epoch: 2 })],
  ['an epoch 0', (room) => withGenesis(room, { epoch: 0 })],
  ['another roster', (room) => withGenesis(room, { roster: room.genesis.roster.slice(1) })],
  ['an unfinished line', (room) => `${room.text(eve)}{"type":"proof","message":"`],
  ['an unfinished gzip file', (room) => gzipSync(room.text(eve)).subarray(0, -40)],
  ['no gzip', () => new Uint8Array(500).fill(7)],
  ...size({ quick: [], full: hugeAnswers }),
  [
    'repeated lines that are not packed',
    (room) => gzipSync(room.text(eve) + textOf(invented).repeat(25_000), { level: 0 }),
  ],
])('[T4] an answer with %s counts only against its sender', async (_, answer) => {
  const { missing, words } = await savedWith(answer);
  expect(missing).toEqual([{ member: r(eve), name: 'Eve', why: 'invalid' }]);
  expect(words.gaps).toEqual([expect.stringContaining('The recording of Eve is missing')]);
});

test('[T4] a recording has the name by which the room knows its sender', async () => {
  const { words } = await savedWith((room) => headOf(room, { name: 'Ben' }) + textOf(invented));
  expect(words.lives.filter(({ title }) => title.startsWith('Eve'))).toHaveLength(1);
});

describe('[T4] Watch this room shows the others', () => {
  const step = (event: object, more: object = {}): string =>
    textOf({ ...invented, event, ...more });
  const start = step({ type: 'start', incarnation: 1, durable: [] });
  const effects = [{ type: 'note', note: null }, { type: 'send' }, { type: 'apply', index: {} }];

  test.each([
    ['a disk that is no list', step({ type: 'start', incarnation: 1, durable: 7 })],
    ['malformed events', start + step({ type: 'request' }) + step({ type: 'receive', from: {} })],
    ['malformed effects', start + step(invented.event, { effects })],
    ['a time in the far future', start + step(invented.event, { at: 2 ** 52 })],
    ['false evidence', start + textOf({ type: 'proof', message: { type: 'evidence' } })],
  ])('beside a recording with %s', async (_, lines) => {
    const { file, outcome, room } = await savedWith((room) => headOf(room, {}) + lines);
    const { moments } = await playSavedRun(file, outcome, () => undefined);
    const seats = moments.at(-1)?.picture.seats ?? [];
    expect(seats.map(({ id }) => id)).toEqual(room.ids);
    const own = outcome.lives.find(({ member }) => member === r(ben));
    expect(seats[ben]?.summary).toEqual(present(own).summary);
  });
});

test('[T4] a replay refuses a recording whose genesis differs from that of the others', async () => {
  const room = new SavingRoom('raft');
  const forged = withGenesis(room, { createdAt: 7 }) + room.lives[eve]?.text;
  const file = await packedText(textOf(run) + forged + room.text(0) + room.text(ben));
  const { lives } = await replayed(file);
  expect(lives.map(({ isRefused }) => isRefused)).toEqual([true, false, false]);
});

test('[T4] only a facilitator asks for recordings: a guest saves their own', async () => {
  expect(roomRows.recordingWanted.from).toEqual(['facilitator']);
  const room = new SavingRoom('raft');
  room.isFacilitator = false;
  const { file, missing } = await room.save();
  expect(room.asked.size).toBe(0);
  expect((await replayed(file)).lives.map(({ head }) => head.name)).toEqual(['Ana']);
  expect(missing.map(({ why }) => why)).toEqual(['unasked', 'unasked']);
});

describe('waiting for a silent member', () => {
  function waiting() {
    const room = new SavingRoom('raft');
    room.answers.set(r(eve), null);
    const cancel = new AbortController();
    let onlyEveIsLeft = (): void => undefined;
    const isLast = new Promise<void>((resolve) => (onlyEveIsLeft = resolve));
    const told = ({ done }: { done: number }) => void (done === 2 && onlyEveIsLeft());
    return { room, cancel, isLast, saved: room.save({ told, signal: cancel.signal }) };
  }

  test('[T5] ends with what has come, and names the member', async () => {
    const { room, isLast, saved } = waiting();
    await isLast;
    room.clock.advance(budgets.saving.partMs);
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
  ['each part at the last moment', partBytesMax, 25_000],
  ['one byte at a time', 1, 5_000],
])('[T5] a member that sends %s cannot hold the saver', async (_, size, msMax) => {
  const clock = new ManualClock();
  const trickle = (to: MemberId, { first }: { first: number }): void =>
    queueMicrotask(() => {
      clock.advance(budgets.saving.partMs - 1);
      const part = { first, total: recordedBytesMax, bytes: '00'.repeat(size) };
      void recordings.onMessage(to, { type: 'recording', ...part });
    });
  const recordings = new Recordings({ clock }, { newest: null } as RoomConfigStore, trickle);
  const begun = clock.now();
  const { packed, isWhole } = await recordings.of(r(eve));
  expect(isWhole).toBe(false);
  expect(packed.byteLength).toBeGreaterThanOrEqual(size);
  expect(clock.now() - begun).toBeLessThanOrEqual(msMax);
});

test.each<[string, () => Uint8Array, string]>([
  ['repeated lines', () => gzipSync(textOf(run) + '\n'.repeat(1e7)), 'far more lines'],
  [
    'an endless gzip header',
    () => Buffer.concat([Buffer.from('1f8b0808000000000003', 'hex'), Buffer.alloc(1e7, 'a')]),
    'has no text',
  ],
])('[T9] a file with %s gets one sentence', async (_, file, sentence) => {
  const outcome = await replay(new Uint8Array(file()), () => undefined);
  expect(outcome).toEqual({ ok: false, error: expect.stringContaining(sentence) as string });
});

test('[T9] a recording whose steps are slow is skipped, and the others still play', async () => {
  const room = new SavingRoom('raft');
  const file = await packedText(textOf(run) + room.text(0) + room.text(eve) + room.text(ben));
  let ms = 0;
  const done = (_: number, member: MemberId | null) => void (member === r(eve) && (ms += 400));
  const outcome = await replay(file, done, { now: () => ms });
  expect(outcome).toMatchObject({ ok: true, skipped: [r(eve)] });
  expect(replayWords(outcome as Replayed, '').lives.map(({ state }) => state)).toEqual([
    'equal',
    'not replayed',
    'equal',
  ]);
});
