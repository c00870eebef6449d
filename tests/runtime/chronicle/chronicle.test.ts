/** The bound of a seat's chronicle, and what it keeps across the end of a page. */
import { randomBytes } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { Chronicle } from '#runtime/chronicle/chronicle.ts';

const limits = { piecesMax: 4, pieceBytes: 1_000, flushMs: 100 };

/** A browser's disk and a tab's storage, which outlast the pages that `open` makes. */
function browser() {
  const disk = new Map();
  const tab = new Map();
  const state = { now: 0, recorded: true, isWriting: true, emit: (_event) => undefined };
  const seat = {
    id: 'ana',
    get: async (key) => ({ ok: true, value: disk.get(key) }),
    put: async (key, value) => ({ ok: state.isWriting && Boolean(disk.set(key, value)) }),
  };
  const platform = {
    tabStorage: { get: (key) => tab.get(key), set: (key, text) => tab.set(key, text) },
    gzip: async (text) => gzipSync(Buffer.concat(text)),
    onTabEvent: (listener) => (state.emit = listener),
  };
  const clock = { now: () => state.now, wallClock: () => state.now };
  const session = { code: 'ROOM', platform, clock, recordings: { order: state } };
  async function open() {
    const chronicle = new Chronicle({ session, seat }, limits);
    await new Promise((resolve) => setTimeout(resolve));
    chronicle.add({ type: 'epoch' });
    return chronicle;
  }
  const note = async (chronicle, text) => {
    state.now += 60;
    chronicle.add({ type: 'notice', text });
    await new Promise((resolve) => setImmediate(resolve));
  };
  return { disk, state, open, note };
}

async function contentOf(chronicle) {
  const content = [];
  for await (const { events, isAfterGap } of chronicle.read())
    content.push(
      ...(isAfterGap ? ['gap'] : []),
      ...events.map(({ event }) => event.text ?? event.type),
    );
  return content;
}

test('a full chronicle drops its oldest events, and still begins with the facts that held', async () => {
  const { disk, open, note } = browser();
  const chronicle = await open();
  chronicle.add({ type: 'partition' });
  const texts = Array.from({ length: 200 }, () => randomBytes(100).toString('hex'));
  for (const text of texts) await note(chronicle, text);
  const [gap, epoch, partition, ...kept] = await contentOf(chronicle);
  expect([gap, epoch, partition]).toEqual(['gap', 'epoch', 'partition']);
  expect(kept.length).toBeGreaterThan(15);
  expect(kept).toEqual(texts.slice(-kept.length));
  expect(JSON.stringify([...disk]).length).toBeLessThan(10_000);
});

test('a summary that does not change is read with every batch, also after its first one was dropped', async () => {
  const { open, note } = browser();
  const chronicle = await open();
  for (let i = 0; i < 100; i++) {
    const summary = { term: i < 95 ? 1 : 2 };
    chronicle.add({ type: 'steps', from: 'ben', batch: { summary, events: [] } });
    await note(chronicle, randomBytes(100).toString('hex'));
  }
  const terms = [];
  for await (const { events } of chronicle.read())
    terms.push(...events.flatMap(({ event }) => event.batch?.summary.term ?? []));
  expect(terms.join('')).toMatch(/^1{5,60}2{5}$/);
});

test('a reload loses nothing, although its last write to the disk does not end', async () => {
  const { state, open, note } = browser();
  await note(await open(), 'before');
  state.isWriting = false;
  state.emit({ type: 'hidden' });
  state.emit({ type: 'pagehide' });
  await new Promise((resolve) => setImmediate(resolve));
  state.isWriting = true;
  const chronicle = await open();
  await note(chronicle, 'after');
  expect(await contentOf(chronicle)).toEqual(['epoch', 'before', 'gap', 'epoch', 'after']);
});

test('a tab that is killed loses only what came after its last write', async () => {
  const { open, note } = browser();
  const killed = await open();
  for (const text of ['one', 'two', 'three']) await note(killed, text);
  expect(await contentOf(await open())).toEqual(['epoch', 'one', 'two', 'gap', 'epoch']);
});

test('a stop that 0.7.0 has ordered deletes the chronicle', async () => {
  const { disk, state, open, note } = browser();
  const chronicle = await open();
  for (const text of ['one', 'two', 'three']) await note(chronicle, text);
  state.recorded = false;
  await note(chronicle, 'unrecorded');
  expect(await contentOf(chronicle)).toEqual([]);
  expect([...disk.values()].filter((value) => value?.parts)).toEqual([]);
  state.recorded = true;
  await note(chronicle, 'again');
  expect(await contentOf(chronicle)).toEqual(['gap', 'epoch', 'again']);
});

test('a stop keeps the chronicle, and a deletion also reaches a tab that was closed meanwhile', async () => {
  const { disk, state, open, note } = browser();
  const chronicle = await open();
  await note(chronicle, 'one');
  Object.assign(state, { recorded: false, keepsRun: true });
  await note(chronicle, 'unrecorded');
  expect(await contentOf(chronicle)).toEqual(['epoch', 'one']);
  state.recorded = true;
  await note(chronicle, 'again');
  expect(await contentOf(chronicle)).toEqual(['epoch', 'one', 'gap', 'epoch', 'again']);
  state.runDeletions = 1;
  const later = await open();
  expect([...disk.values()].filter((value) => value?.parts)).toEqual([]);
  await note(later, 'new');
  expect(await contentOf(later)).toEqual(['gap', 'epoch', 'new']);
  expect(await contentOf(await open())).toContain('new');
});
