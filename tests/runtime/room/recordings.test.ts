/** How a page keeps the recordings of its replica, and gets those of others. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { RoomConfigStore } from '#runtime/room/config/config-store.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import { partBytesMax, recordedBytesMax } from '#runtime/room/recording/lives.ts';
import type { LifeLine, SavedLine } from '#runtime/room/recording/lines.ts';
import { Recordings, type RecordingMessage } from '#runtime/room/recording/recordings.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { gzip, lineOf, readLines, textOf } from '#runtime/room/recording/text.ts';
import { PlainClock, type Clock } from '#runtime/tab/clock.ts';
import { r } from '../../protocols/fixtures/ids.ts';

const ana = r(0);
const ben = r(1);

function head(incarnation: number): LifeLine {
  const genesis = { epoch: 1 } as Genesis;
  return { type: 'life', member: ana, name: 'Ana', incarnation, genesis, base: null, code: '' };
}

/** Of `bytes` bytes or a little more, which do not compress well. */
function step(at: number, bytes = 100): string {
  const noise = Array.from({ length: bytes / 8 }, () => Math.random().toString(36).slice(2, 10));
  return textOf({ type: 'step', at, event: { type: noise.join('') }, effects: [] });
}

const linesIn = (packed: Bytes): SavedLine[] =>
  [...readLines(packed)].flatMap(({ lines }) => lines.map((text) => JSON.parse(text) as SavedLine));
const shown = (line: SavedLine): string =>
  line.type === 'life' ? `life ${line.incarnation}` : line.type === 'end' ? line.why : line.type;

const clock = new PlainClock();

/** `roomConfig.recorded` may change later, as in a room. */
function recordings(
  say: (to: MemberId, message: RecordingMessage) => void = () => undefined,
  roomConfig = { recorded: true },
): Recordings {
  return new Recordings({ clock }, { newest: { roomConfig } } as unknown as RoomConfigStore, say);
}

/** The recordings of Ana, and those of Ben, who asks her. */
function linked() {
  const told: RecordingMessage[] = [];
  const hear =
    (from: MemberId, to: () => Recordings) => (_: MemberId, message: RecordingMessage) => {
      told.push(message);
      void to().onMessage(from, message);
    };
  const anas: Recordings = recordings(hear(ana, () => bens));
  const bens: Recordings = recordings(hear(ben, () => anas));
  return { anas, bens, told };
}

describe('the recordings of a replica', () => {
  test('begin with the header of each incarnation, and say how it ended', async () => {
    const kept = recordings();
    expect(kept.lives.begin(head(1))).toBe(true);
    expect(kept.lives.add(1, step(1))).toBe(true);
    kept.lives.end('crashed');
    expect(kept.lives.add(1, step(2))).toBe(false);
    kept.lives.begin(head(2));
    kept.lives.add(2, step(3));
    const lines = linesIn(await kept.own()).map(shown);
    expect(lines).toEqual(['life 1', 'step', 'crashed', 'life 2', 'step']);
  });

  test('lose nothing that comes while earlier lines are being compressed', async () => {
    const kept = recordings();
    kept.lives.begin(head(1));
    const reading = kept.own();
    // Compression has begun, and takes longer than this.
    await Promise.resolve();
    for (let i = 0; i < 8; i++) await Promise.resolve(kept.lives.add(1, step(i)));
    await reading;
    expect(linesIn(await kept.own())).toHaveLength(9);
  });

  test('reach another tab in chunks, up to the moment at which it asked', async () => {
    const { anas, bens, told } = linked();
    anas.lives.begin(head(1));
    for (let i = 0; i < 8; i++) anas.lives.add(1, step(i, partBytesMax / 2));
    const asked = bens.of(ana);
    await expect.poll(() => told.length).toBeGreaterThan(2);
    anas.lives.add(1, step(8));
    const got = (await asked).packed;
    expect(got.byteLength).toBeGreaterThan(2 * partBytesMax);
    expect(linesIn(got)).toHaveLength(9);
    expect(linesIn((await bens.of(ana)).packed)).toHaveLength(10);
  });

  test('are found after more than their whole space has made room', async () => {
    const first = 2 * recordedBytesMax;
    const packed = await gzip([lineOf(head(7))]);
    const answer = { first, total: first + packed.byteLength, bytes: bytesToHex(packed) };
    const bens: Recordings = recordings(
      () => void bens.onMessage(ana, { type: 'recording', ...answer }),
    );
    expect(linesIn((await bens.of(ana)).packed).map(shown)).toEqual(['life 7']);
  });

  test('are not waited for if their tab does not answer', async () => {
    const impatient: Clock = {
      now: () => 0,
      wallClock: () => 0,
      setTimeout: (late) => {
        queueMicrotask(late);
        return 0;
      },
      clear: () => undefined,
    };
    const configStore = { newest: null } as RoomConfigStore;
    const alone = new Recordings({ clock: impatient }, configStore, () => undefined);
    expect(await alone.of(ben)).toEqual({ packed: new Uint8Array(), isWhole: false });
  });

  test('stay within their space: old incarnations make room, and one that fills it alone ends', async () => {
    const { lives } = recordings();
    const mebibyte = step(0, 2 ** 20);
    const most = Math.floor(recordedBytesMax / mebibyte.length);
    lives.begin(head(1));
    for (let i = 0; i < most; i++) expect(lives.add(1, mebibyte)).toBe(true);
    lives.end('crashed');
    lives.begin(head(2));
    for (let i = 0; i < most; i++) expect(lives.add(2, mebibyte)).toBe(true);
    expect(lives.add(2, mebibyte)).toBe(false);
  });

  test('are deleted when the facilitator switches off recording', async () => {
    const roomConfig = { recorded: true };
    const kept = recordings(undefined, roomConfig);
    kept.lives.begin(head(1));
    kept.lives.add(1, step(1));
    roomConfig.recorded = false;
    expect(await kept.own()).toHaveLength(0);
    expect(kept.lives.add(1, step(2))).toBe(false);
    expect(kept.lives.begin(head(2))).toBe(false);
    roomConfig.recorded = true;
    expect(kept.lives.begin(head(3))).toBe(true);
    expect(linesIn(await kept.own()).map(shown)).toEqual(['life 3']);
  });
});
