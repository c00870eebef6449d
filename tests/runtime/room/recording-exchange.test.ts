/** How a page keeps the recordings of its replica, and gets those of others. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import { recordingChunkBytesMax, type RecordingMessage } from '#runtime/room/recording/messages.ts';
import type { IncarnationHeader, SavedRunLine } from '#runtime/room/recording/saved-run-format.ts';
import { recordedBytesMax } from '#runtime/room/recording/tab-recordings.ts';
import type { RecordingExchange } from '#runtime/room/recording/recording-exchange.ts';
import type { Bytes } from '#runtime/mesh/framing.ts';
import { encodeJsonLine, readGzipLines, toJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { PlainClock } from '#runtime/platform/clock.ts';
import { r } from '../../protocols/fixtures/ids.ts';
import { pageWithoutStorage, recordingExchangeOf } from './recording-fixtures.ts';
import { gzip } from '#runtime/platform/gzip.ts';

const ana = r(0);
const ben = r(1);

function head(incarnation: number): IncarnationHeader {
  const genesis = { epoch: 1 } as Genesis;
  return { type: 'life', member: ana, name: 'Ana', incarnation, genesis, base: null, code: '' };
}

/** Of `bytes` bytes or a little more, which do not compress well. */
function step(at: number, bytes = 100): string {
  const noise = Array.from({ length: bytes / 8 }, () => Math.random().toString(36).slice(2, 10));
  return toJsonLine({ type: 'step', at, event: { type: noise.join('') }, effects: [] });
}

const linesIn = (packed: Bytes): SavedRunLine[] =>
  [...readGzipLines(packed)].flatMap(({ lines }) =>
    lines.map((text) => JSON.parse(text) as SavedRunLine),
  );
const labelOf = (line: SavedRunLine): string =>
  line.type === 'life' ? `life ${line.incarnation}` : line.type === 'end' ? line.why : line.type;

const clock = new PlainClock();

/** `roomConfig.recorded` may change later, as in a room. */
function recordings(
  send: (to: MemberId, message: RecordingMessage) => void = () => undefined,
  roomConfig = { recorded: true },
): RecordingExchange {
  return recordingExchangeOf({ clock, send, order: () => roomConfig });
}

/** The recordings of Ana, and those of Ben, who asks her. */
function linked() {
  const sent: RecordingMessage[] = [];
  const deliverTo =
    (from: MemberId, to: () => RecordingExchange) => (_: MemberId, message: RecordingMessage) => {
      sent.push(message);
      void to().onMessage(from, message);
    };
  const anas: RecordingExchange = recordings(deliverTo(ana, () => bens));
  const bens: RecordingExchange = recordings(deliverTo(ben, () => anas));
  return { anas, bens, sent };
}

describe('the recordings of a replica', () => {
  test('begin with the header of each incarnation, and say how it ended', async () => {
    const exchange = recordings();
    expect(exchange.incarnations.begin(head(1))).toBe(true);
    expect(exchange.incarnations.add(1, step(1))).toBe(true);
    exchange.incarnations.end('crashed');
    expect(exchange.incarnations.add(1, step(2))).toBe(false);
    exchange.incarnations.begin(head(2));
    exchange.incarnations.add(2, step(3));
    const lines = linesIn(await exchange.own()).map(labelOf);
    expect(lines).toEqual(['life 1', 'step', 'crashed', 'life 2', 'step']);
  });

  test('lose nothing that comes while earlier lines are being compressed', async () => {
    const exchange = recordings();
    exchange.incarnations.begin(head(1));
    const reading = exchange.own();
    // Compression has begun, and takes longer than this.
    await Promise.resolve();
    for (let i = 0; i < 8; i++) await Promise.resolve(exchange.incarnations.add(1, step(i)));
    await reading;
    expect(linesIn(await exchange.own())).toHaveLength(9);
  });

  test('reach another tab in chunks, up to the moment at which it asked', async () => {
    const { anas, bens, sent } = linked();
    anas.incarnations.begin(head(1));
    for (let i = 0; i < 8; i++) anas.incarnations.add(1, step(i, recordingChunkBytesMax / 2));
    const asked = bens.of(ana);
    await expect.poll(() => sent.length).toBeGreaterThan(2);
    anas.incarnations.add(1, step(8));
    const got = (await asked).packed;
    expect(got.byteLength).toBeGreaterThan(2 * recordingChunkBytesMax);
    expect(linesIn(got)).toHaveLength(9);
    expect(linesIn((await bens.of(ana)).packed)).toHaveLength(10);
  });

  test('are found after more than their whole space has made room', async () => {
    const first = 2 * recordedBytesMax;
    const packed = await gzip([encodeJsonLine(head(7))]);
    const answer = { first, total: first + packed.byteLength, bytes: bytesToHex(packed) };
    const bens: RecordingExchange = recordings(
      () => void bens.onMessage(ana, { type: 'recording', ...answer }),
    );
    expect(linesIn((await bens.of(ana)).packed).map(labelOf)).toEqual(['life 7']);
  });

  test('stay within their space: old incarnations make room, and one that fills it alone ends', async () => {
    const { incarnations } = recordings();
    const mebibyte = step(0, 2 ** 20);
    const most = Math.floor(recordedBytesMax / mebibyte.length);
    incarnations.begin(head(1));
    for (let i = 0; i < most; i++) expect(incarnations.add(1, mebibyte)).toBe(true);
    incarnations.end('crashed');
    incarnations.begin(head(2));
    for (let i = 0; i < most; i++) expect(incarnations.add(2, mebibyte)).toBe(true);
    expect(incarnations.add(2, mebibyte)).toBe(false);
  });

  test('share that space with those of the tab’s bots, and all end when it is full', async () => {
    const platform = pageWithoutStorage(clock);
    const members = [0, 1, 2, 3].map((i) => recordingExchangeOf({ clock, platform, id: r(i) }));
    const mebibyte = step(0, 2 ** 20);
    for (const { incarnations } of members) incarnations.begin(head(1));
    let added = 0;
    while (members[added % 4].incarnations.add(1, mebibyte)) added++;
    expect(added).toBe(Math.floor(recordedBytesMax / mebibyte.length));
    expect(members.filter(({ incarnations }) => incarnations.add(1, step(1)))).toEqual([]);
    expect(
      linesIn(await members[0].own())
        .map(labelOf)
        .at(-1),
    ).toBe('full');
  });

  test('are deleted by a stop that 0.7.0 has ordered', async () => {
    const roomConfig = { recorded: true };
    const exchange = recordings(undefined, roomConfig);
    exchange.incarnations.begin(head(1));
    exchange.incarnations.add(1, step(1));
    roomConfig.recorded = false;
    expect(await exchange.own()).toHaveLength(0);
    expect(exchange.incarnations.add(1, step(2))).toBe(false);
    expect(exchange.incarnations.begin(head(2))).toBe(false);
    roomConfig.recorded = true;
    expect(exchange.incarnations.begin(head(3))).toBe(true);
    expect(linesIn(await exchange.own()).map(labelOf)).toEqual(['life 3']);
  });
});
