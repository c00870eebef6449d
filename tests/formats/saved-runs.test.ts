/** The saved runs of earlier releases show all that they hold, also when the cores have changed. */
import 'fake-indexeddb/auto';
import { openDB } from 'idb';
import { expect, test } from 'vitest';
import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
import { isForked } from '#runtime/cluster/seat-view.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { wallClockOf } from '#ui/base/kit/text/durations.ts';
import { headlineOf } from '#ui/cluster/headline/headline.ts';
import { seatStatusText } from '#ui/cluster/model/seat-text.ts';
import { titleText } from '#ui/cluster/headline/line.ts';
import { setupFromSavedRun } from '#ui/screens/saved-run/continue-run.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import type { StageHistory } from '#ui/cluster/time/stage-history.ts';
import { openBlob } from '#runtime/budget/input-file.ts';
import { readRunFile } from '#runtime/replay/run-file.ts';
import { present } from '../setup/present.ts';
import {
  changeCore,
  expectedOf,
  fixturePaths,
  readFixture,
  readJsonFixture,
  shiftProtocolVersion,
} from './releases.ts';
import { messagesSentDuring } from '../ui/cluster/timeline/sent-messages.ts';
import { tabStorage } from '#runtime/platform/site-data.ts';
import { dropPlayedFile, playedFile } from '#ui/base/work/played-file.ts';
import { chaptersOf } from '#ui/cluster/timeline/chapters.ts';
import { explanationOf } from '#ui/cluster/timeline/explanation.ts';
import { timelineOf } from '#ui/cluster/timeline/timeline.ts';
import { wordingOf } from '#ui/cluster/timeline/wording.ts';

interface Expected {
  readonly format: number;
  readonly anonymous: boolean;
  readonly incarnations: readonly {
    readonly name: string;
    readonly epoch: number;
    readonly protocol: ProtocolName;
    readonly steps: number;
    readonly lies: readonly string[];
    readonly end: string | null;
  }[];
  readonly atTheEnd: {
    readonly seats: readonly { name: string; condition: string; role: string; term: number }[];
  };
}

const readRun = async (path: string) =>
  readRunFile(await openBlob(new Blob([new Uint8Array(readFixture(path))])));

async function open(path: string) {
  const file = await readRun(path);
  const replayed = await replaySavedRun(file, () => undefined);
  if (!replayed.ok) throw new Error(replayed.error);
  const run = await playSavedRun(file, replayed, () => undefined);
  const end = wallClockOf(run, present(run.moments.at(-1)).at);
  return { replayed, run, carryOn: () => setupFromSavedRun(file, replayed, end) };
}

/** The last picture, in the form of `expected.json`. */
function endOf({ moments }: StageHistory) {
  const { header, seats, store, convictions, isForked: isProved } = present(moments.at(-1)).picture;
  return {
    protocol: header.protocol,
    epoch: header.epoch,
    seats: seats.map(({ name, condition, summary, isUnrecorded }) =>
      isUnrecorded
        ? { name, condition }
        : { name, condition, role: summary?.role, term: summary?.term },
    ),
    store: Object.fromEntries(store.entries.map(({ key, value }) => [key, value])),
    hasLied: seats.filter(({ hasLied }) => hasLied).map(({ name }) => name),
    convictions: convictions.map(({ kind, name }) => `${kind}: ${name}`),
    isForked: isProved || seats.some(isForked),
  };
}

/** What needs no core, at any time of the run. */
function storyOf({ moments, events, timeline }: StageHistory) {
  const pictures = moments.map(({ picture }) => picture);
  const flights = pictures.flatMap(({ flights }) => flights);
  const seats = pictures.flatMap(({ seats }) => seats);
  return {
    sent: messagesSentDuring({ timeline }),
    messages: new Set(
      flights.map(({ message, lost }) => `${message.name} ${message.shape} ${lost}`),
    ),
    events: events.map(({ text }) => text),
    liars: new Set(seats.filter(({ liar }) => liar).map(({ name }) => name)),
    crashed: new Set(seats.filter((one) => one.condition === 'crashed').map(({ name }) => name)),
    silent: new Set(seats.filter((one) => one.stale && one.heardAgoMs).map(({ name }) => name)),
  };
}

const runs = fixturePaths.filter((path) => /\.run\.gz$|workshop\.html$/.test(path));
const oldRuns = runs.filter((path) => expectedOf<Expected>(path).format < 5);

test.each(oldRuns)(
  '%s shows all that it holds under later versions, and with cores that differ from their first step on',
  async (path) => {
    const { anonymous, incarnations, atTheEnd } = expectedOf<Expected>(path);
    const protocols = new Set(incarnations.map(({ protocol }) => protocol));
    const namesOf = (some: typeof incarnations) => new Set(some.map(({ name }) => name));
    const seats = atTheEnd.seats.map(({ name, condition }) => ({ name, condition }));
    const unrecorded = { store: {}, ...atTheEnd, seats };

    for (const name of protocols) await shiftProtocolVersion(name, 1);
    const today = await open(path);
    const story = storyOf(today.run);
    expect(today.replayed.incarnations.map(({ steps }) => steps)).toEqual(
      incarnations.map(({ steps }) => steps),
    );
    expect(story).toMatchObject({
      liars: namesOf(incarnations.filter(({ lies }) => lies.length > 0)),
      crashed: namesOf(incarnations.filter(({ end }) => end === 'crashed')),
      silent: new Set(),
    });
    expect(story.messages.size).toBeGreaterThan(2);
    // Once a core has really changed, its roles and terms are missing here too.
    if (today.replayed.incarnations.every(({ isReproduced }) => isReproduced)) {
      expect(endOf(today.run)).toEqual(atTheEnd);
      expect((await today.carryOn()).scenario.script.world.past?.lives).toHaveLength(seats.length);
    } else {
      expect({ ...endOf(today.run), seats }).toEqual(unrecorded);
    }

    for (const name of protocols) await changeCore(name);
    const later = await open(path);
    expect(endOf(later.run)).toEqual(unrecorded);
    expect(storyOf(later.run)).toEqual(story);
    const { picture } = present(later.run.moments.at(-1));
    expect(titleText(headlineOf(picture))).toMatch(/not recorded|convicted/);
    await expect(later.carryOn()).rejects.toThrow(anonymous ? 'left out' : 'The core has changed');
  },
);

test('a liar of 0.6.0 is reproduced, although it set no timer to check that its words arrive', async () => {
  const fixture = new Blob([new Uint8Array(readFixture('0.6.0/hotstuff.run.gz'))]);
  const replayed = await replaySavedRun(
    await readRunFile(await openBlob(fixture)),
    () => undefined,
  );
  const liars = replayed.ok ? replayed.incarnations.filter(({ hasLied }) => hasLied) : [];
  expect(liars.map(({ isReproduced }) => isReproduced)).toEqual([true]);
});

test.each(runs.filter((path) => !oldRuns.includes(path)))(
  '%s shows the same pictures without a core, also under a later version',
  async (path) => {
    const { atTheEnd, hadPartition } = expectedOf(path);
    const file = await readRun(path);
    const play = () => playSavedRun(file, null, () => undefined);
    const today = await play();
    expect(endOf(today)).toEqual(atTheEnd);
    expect(today.moments.some(({ picture }) => picture.header.partition)).toBe(hadPartition);
    expect(today.events.map(({ text }) => text).join()).not.toMatch(/cannot (?!take a command)/);

    await shiftProtocolVersion(atTheEnd.protocol, 1);
    await changeCore(atTheEnd.protocol);
    expect(JSON.stringify((await play()).moments)).toBe(JSON.stringify(today.moments));
  },
);

test('a run that lacks its proofs does not say that nobody has one', async () => {
  const { moments } = (await open('0.7.0/anonymous.run.gz')).run;
  const headlines = moments.map(({ picture }) => JSON.stringify(headlineOf(picture))).join();
  expect(headlines).toContain('is lying');
  expect(headlines).not.toContain('nobody has a proof');
});

test('an anonymous run of 0.6.0 lacks its proofs, although its header does not say so', async () => {
  const { moments } = (await open('0.6.0/anonymous.run.gz')).run;
  expect(moments.at(-1).picture.lacksProofs).toBe(true);
});

test('a run with acts of the message desk lists them, and its edit replays', async () => {
  const { run, replayed } = await open('record-5-desk/pbft.run.gz');
  expect(storyOf(run).events).toEqual(
    expect.arrayContaining([
      'Ana has stopped the clocks',
      'Ana sends an edited PRE-PREPARE to Ben, Cleo and Dan',
    ]),
  );
  const liars = replayed.incarnations.filter(({ hasLied }) => hasLied);
  expect(liars.map(({ head }) => head.name)).toEqual(['Ana']);
});

test('a replica that asks for pre-votes is no candidate', async () => {
  const file = await readRun('pre-candidate/raft.run.gz');
  const { picture } = present((await playSavedRun(file, null, () => undefined)).moments.at(-1));
  const asking = picture.seats.filter(({ summary }) => summary?.role === 'candidate');
  expect(asking.map((seat) => seatStatusText(seat, protocolNamed('raft').terms))).toEqual([
    'pre-candidate',
  ]);
});

test('a run of a slow room says what was slow', async () => {
  const { moments } = await playSavedRun(
    await readRun('slow-room/raft.run.gz'),
    null,
    () => undefined,
  );
  expect(headlineOf(present(moments.at(-1)).picture).reason).toMatch(
    /The network needs up to 2\.\d s for a round trip/,
  );
});

test('a seat whose last report is older than the chronicle is silent from the start', async () => {
  const run = await playSavedRun(await readRun('silent-seat/raft.run.gz'), null, () => undefined);
  const cleos = run.moments
    .flatMap(({ picture }) => picture.seats)
    .filter(({ name, summary }) => name === 'Cleo' && summary);
  expect(new Set(cleos.map(({ stale }) => stale))).toEqual(new Set([true]));
});

test('a message is drawn as lost if its receiver’s recording goes on without it', async () => {
  const { moments } = (await open('0.6.0/workshop.html')).run;
  const { seats } = present(moments.at(-1)).picture;
  const lost = moments.flatMap(({ picture }) => picture.flights).filter(({ lost }) => lost);
  const receivers = seats.filter(({ id }) => lost.some(({ to }) => to === id));
  expect(receivers.map(({ name }) => name)).toEqual(['Cleo']);
});

/** The chapters and the operations of a run, in words. */
async function timelineIn(path: string) {
  const isOld = oldRuns.includes(path);
  const file = await readRun(path);
  const run = isOld ? (await open(path)).run : await playSavedRun(file, null, () => undefined);
  const timeline = timelineOf(run.timeline, Infinity);
  const wording = { ...wordingOf(run.timeline), nameOf: run.timeline.source.name };
  const explanations = timeline.epochs.flatMap((epoch) =>
    epoch.operations.map((one) => explanationOf(epoch, one, wording)),
  );
  return {
    chapters: chaptersOf(timeline, wording).map(({ title }) => title),
    operations: explanations
      .map(({ title }) => title.replaceAll(/[\u2066-\u2069]/g, ''))
      .toSorted(),
  };
}

test('a run with operations shows those and the chapters that the live screen showed', async () => {
  const { chapters, operations } = expectedOf('operations/pbft.run.gz');
  expect(await timelineIn('operations/pbft.run.gz')).toEqual({
    chapters,
    operations: operations.toSorted(),
  });
});

test.each([
  ['0.6.0/pbft.run.gz', ['Cluster 1: PBFT', 'Conviction']],
  ['0.7.0/moderated.run.gz', ['Cluster 1: PBFT', 'Partition']],
  ['record-5/raft.run.gz', ['Cluster 1: Raft', 'Partition', 'Fork']],
])('%s has no operations of all clients, and shows its chapters', async (path, chapters) => {
  expect((await timelineIn(path)).chapters).toEqual(chapters);
});

test('the run that a tab played before its reload opens again', async () => {
  const { sessionStorage, database } = readJsonFixture('operations/played-run.json');
  const { name, version, store, key, value } = database;
  const bytes = new Uint8Array(readFixture(value.bytesOf)).buffer;
  const db = await openDB(name, version, { upgrade: (one) => void one.createObjectStore(store) });
  await db.put(store, { name: value.name, bytes }, key);
  db.close();
  for (const [name, text] of Object.entries(sessionStorage)) tabStorage.set(name, text);
  const file = present(await playedFile());
  expect([file.name, await file.arrayBuffer()]).toEqual([value.name, bytes]);
  await dropPlayedFile();
  expect(await playedFile()).toBeNull();
});
