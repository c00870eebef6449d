/** Which file a seat runs, and what it reports to the others. */
import { beforeEach, expect, test } from 'vitest';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { isBuiltIn, protocolNames, roomProtocolNames } from '#protocols/registry.ts';
import type { EpochRun } from '#runtime/room/epoch/epoch-run.ts';
import type { FileMessage } from '#runtime/room/files/messages.ts';
import { RoomFiles } from '#runtime/room/files/room-files.ts';
import { sampleFileChoice, type StudentDraft } from '#runtime/room/files/seat-file.ts';
import { roomMessageRules } from '#runtime/room/guard/message-table.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { numberedMemberId } from '../guard/guard-fixture.ts';

const ana = numberedMemberId(0);
const ben = numberedMemberId(1);
let stored: Map<string, Json>;
let draft: StudentDraft | null;
let sent: FileMessage[];
let done: string[];
let facilitators = [ana];
let files: RoomFiles;

const run = {
  setting: { protocol: 'own', cluster: 'first' },
  machine: { crash: () => done.push('crash') },
  restart: () => done.push('restart'),
} as unknown as EpochRun;

/** Ben's, after a load of his page. */
async function loaded(code = 'K7PQ2X'): Promise<RoomFiles> {
  const made = new RoomFiles({
    platform: browserThreadPlatform,
    self: ben,
    code,
    seat: {
      room: 'K7PQ2X',
      get: (key) => Promise.resolve({ ok: true, value: stored.get(key) }),
      put: (key, value) => (stored.set(key, value), Promise.resolve({ ok: true })),
    },
    draft: () => Promise.resolve(draft),
    run: () => run,
    facilitators: () => facilitators,
    send: (_, message) => sent.push(message),
    broadcast: (message) => sent.push(message),
    changed: () => undefined,
  });
  await made.load();
  return made;
}

beforeEach(async () => {
  stored = new Map();
  draft = { source: 'mine', passed: [1, 2], given: 1, isForeign: false };
  sent = [];
  done = [];
  facilitators = [ana];
  files = await loaded();
});

test('only rooms know the protocol of files', () => {
  expect(roomProtocolNames.filter((name) => !isBuiltIn(name))).toEqual(['own']);
  expect(protocolNames).toEqual(roomProtocolNames.filter(isBuiltIn));
});

test('a group begins with the file that was chosen in the big room', async () => {
  files.choose({ ...sampleFileChoice, source: 'chosen' });
  expect(await (await loaded('AAAAAA')).sourceIn('second')).toBe('chosen');
});

test('a seat runs its draft, and reports its stages but not its text', async () => {
  expect(await files.sourceIn('first')).toBe('mine');
  expect(sent).toEqual([{ type: 'fileClaim', runs: 'draft', passed: [2], given: 1 }]);
});

test.each([
  ['no draft', null],
  ['a draft from a link', { source: 'theirs', passed: [], given: 0, isForeign: true }],
  [
    'a draft that is too long',
    { source: ' '.repeat(sourceCharactersMax + 1), passed: [], given: 0, isForeign: false },
  ],
])('with %s, a seat runs the sample', async (_, given) => {
  draft = given;
  expect(await files.sourceIn('first')).toBe(sampleSource);
});

test('an edit reaches the replica with the next epoch, not with a restart or a reload', async () => {
  await files.sourceIn('first');
  draft = { source: 'edited', passed: [], given: 0, isForeign: false };
  await files.readDraft();
  expect(done).toEqual([]);
  expect(await files.sourceIn('first')).toBe('mine');
  expect(await (await loaded()).sourceIn('first')).toBe('mine');
  expect(await files.sourceIn('second')).toBe('edited');
});

test('a choice restarts the replica, and holds after a reload and in later epochs', async () => {
  await files.sourceIn('first');
  files.choose(sampleFileChoice);
  expect(done).toEqual(['crash', 'restart']);
  expect(await (await loaded()).sourceIn('second')).toBe(sampleSource);
});

test('a facilitator’s order gives the sample once, for its cluster only, and keeps the file', async () => {
  await files.sourceIn('first');
  files.onMessage(ana, { type: 'sampleOrder', cluster: 'earlier' });
  expect(done).toEqual([]);
  files.onMessage(ana, { type: 'sampleOrder', cluster: 'first' });
  files.onMessage(ana, { type: 'sampleOrder', cluster: 'first' });
  expect(done).toEqual(['crash', 'restart']);
  const reloaded = await loaded();
  expect(await reloaded.sourceIn('first')).toBe(sampleSource);
  expect(reloaded.state.setAside).toMatchObject({ file: { source: 'mine' }, by: 'facilitator' });
  expect(await reloaded.sourceIn('second')).toBe('mine');
});

test('an offer runs nothing, and ends with its sender’s word or rights', async () => {
  files.onMessage(ana, { type: 'fileOffer', source: 'hers' });
  expect(files.state.offer).toEqual({ from: ana, source: 'hers' });
  expect([await files.sourceIn('first'), done]).toEqual(['mine', []]);
  facilitators = [];
  expect(files.state.offer).toBeNull();
  facilitators = [ana];
  files.onMessage(ana, { type: 'fileOffer', source: null });
  expect(files.state.offer).toBeNull();
});

test('[T3] only facilitators offer, and the longest file fits the row', () => {
  const offer = { type: 'fileOffer', source: '\u0001'.repeat(sourceCharactersMax) };
  expect(roomMessageRules.fileOffer.from).toEqual(['facilitator']);
  expect(JSON.stringify(offer).length).toBeLessThan(roomMessageRules.fileOffer.kB * 1_000);
});
