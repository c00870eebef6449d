/** A run outlasts reloads and a stop. Whatever is missing of it is said, and is never shown as a fault. */
import { afterEach, expect, test, vi } from 'vitest';
import { describeMissingRecordings } from '#runtime/room/recording/saved-run-format.ts';
import { forgetAllSeats, openSeat } from '#runtime/room/seats/seats.ts';
import { deleteAllRecordings, readPieces } from '#runtime/tab/storage/recording-db.ts';
import { SeatRecords } from '#runtime/tab/storage/seat-records.ts';
import { setupFromSavedRun } from '#ui/screens/saved-run/continue-run.ts';
import { dumpDisk } from '../../formats/seat-disk.ts';
import { playTimeline } from '../../ui/screens/alone/timeline-helpers.ts';
import { roomsPageHash } from '../world/tab.ts';
import { performAction, startNextEpoch, storeValue } from './helpers/actions.ts';
import { fillDisk, unsavedOn } from './helpers/full-disk.ts';
import { peopleInGroup, splitIntoGroups } from './helpers/groups.ts';
import { gunzipText, replayFile, replaySummaryOf, saveRun } from './helpers/saved-run.ts';
import { sessionOf, viewOf } from './helpers/screen.ts';
import { expectWithin, inLobby, inRoom, plainDevices, waitFor } from './helpers/story.ts';

afterEach(() => vi.restoreAllMocks());

/** Lets time pass until `work` has ended. */
async function resultOf(room, work) {
  let outcome;
  void work.then((value) => (outcome = { value }));
  return (await waitFor(room, 5_000, () => outcome)).value;
}

const platformOf = (person) => person.tab.page.platform;
const storedPiecesOf = (room, person, id = sessionOf(person).id) =>
  resultOf(room, readPieces(platformOf(person), id));
const whysIn = ({ missing }) => missing.map(({ name, why }) => `${name} ${why}`);
const startsIn = async ({ file }) =>
  (await replayFile(file)).incarnations.map(({ head, end }) => `${head.name} ${end}`).sort();

async function reload(room, ...people) {
  for (const person of people) {
    person.tab.reload();
    await room.pass(8_000);
  }
}

async function carryOn({ file }, moment) {
  const { scenario, warning } = await setupFromSavedRun(file, await replayFile(file), moment);
  const { frames } = await playTimeline(scenario.script);
  return {
    conditions: frames
      .at(-1)
      .replicas.map(({ condition }) => condition)
      .sort(),
    warning,
  };
}

test('the recordings of people and bots outlast reloads, and the run carries on from before them', () =>
  inRoom(
    async (room, [ana, ben]) => {
      await storeValue(room, ben, 'lunch', 'soup');
      const moment = sessionOf(ana).clock.wallClock();
      await room.pass(20_000);
      await reload(room, ben, ana, ben);
      const run = await saveRun(room, ana);
      expect(run.missing).toEqual([]);
      expect((await replaySummaryOf(run.file)).title).toMatch(/of 7 recordings: every effect/);
      expect((await carryOn(run, moment)).conditions).toEqual(['running', 'running', 'running']);
    },
    { people: plainDevices(2), bots: 1 },
  ));

test('a recording that is gone is named by Save, and is no fault of its replica', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await storeValue(room, ben, 'lunch', 'soup');
    const moment = sessionOf(ana).clock.wallClock();
    await room.pass(16_000);
    await resultOf(room, deleteAllRecordings(platformOf(ben)));
    await reload(room, ben);
    // Cleo's tab gets no time for its last steps.
    vi.spyOn(platformOf(cleo).tabStorage, 'set').mockReturnValue(false);
    vi.spyOn(platformOf(cleo), 'gzip').mockReturnValue(new Promise(() => {}));
    await reload(room, cleo);
    const run = await saveRun(room, ana);
    expect(whysIn(run).sort()).toEqual(['Ben dropped', 'Cleo lost']);
    const { conditions, warning } = await carryOn(run, moment);
    expect(conditions).toEqual(['running', 'running', 'unknown']);
    expect(warning).toMatch(/no recording of .?Ben.? at this moment/);
  }));

test('on a full disk the recordings give way to a replica’s write, and the screen says so', () =>
  inRoom(async (room, [ana, ben]) => {
    await room.pass(16_000);
    expect(await storedPiecesOf(room, ben)).not.toEqual([]);
    const conditions = new Set();
    room.onPoll = () => conditions.add(sessionOf(ben).machine.condition);
    let isFull = true;
    // Chromium frees the space only a little after the deletion.
    let freeAt = 0;
    fillDisk(ben, (_, databases) => {
      if (isFull && databases.has('synod-recordings')) freeAt = room.now + 80;
      return room.now < freeAt;
    });
    await storeValue(room, ben, 'lunch', 'soup');
    await waitFor(room, 20_000, () => unsavedOn(ben).includes('the run'));
    expect(conditions).toEqual(new Set(['running']));
    expect((await saveRun(room, ana)).missing).toEqual([]);

    room.onPoll = () => undefined;
    isFull = false;
    await waitFor(room, 80_000, () => unsavedOn(ben).length === 0);
    await reload(room, ben);
    expect((await saveRun(room, ana)).missing).toEqual([]);
  }));

test('the note about an unsaved run ends when its person leaves the room', () =>
  inRoom(async (room, [, ben]) => {
    fillDisk(ben, (store) => store !== 'journal');
    await waitFor(room, 40_000, () => unsavedOn(ben).filter((one) => one === 'the run').length > 1);
    ben.tab.navigate(roomsPageHash);
    await expectWithin(room, 5_000, () => unsavedOn(ben), []);
  }));

test.each([
  ['identity', 'the state of this room'],
  ['statements', 'the run'],
])('a refused write of %s shows until it has been repeated', (refused, text) =>
  inRoom(
    async (room, [ana]) => {
      let isFull = true;
      fillDisk(ana, (store) => isFull && store === refused);
      void room.facilitatorActions.allowLies(false);
      await storeValue(room, ana, 'lunch', 'soup');
      await waitFor(room, 2_000, () => unsavedOn(ana).includes(text));
      isFull = false;
      await waitFor(room, 5_000, () => !unsavedOn(ana).includes(text));
      const { id, code } = sessionOf(ana);
      const { records } = await resultOf(room, SeatRecords.open(platformOf(ana), id));
      const { value } = await resultOf(room, records.get(`config/${code}`));
      expect(value.roomConfig.lies).toBe(false);
    },
    { protocol: 'pbft', people: plainDevices(4) },
  ),
);

test('without Web Locks, a tab whose seat another tab has used meanwhile writes nothing over its records', () =>
  inRoom(
    async (room, [, ben]) => {
      const platform = platformOf(ben);
      const { seat } = sessionOf(ben);
      // The other tab asks for the seat while Ben's is frozen, and so gets no answer.
      const unheard = { ...platform, openChannel: () => ({ postMessage() {}, close() {} }) };
      const other = (await resultOf(room, openSeat(unheard, seat.id))).seat;
      await resultOf(room, other.put('votes', 'newer'));
      expect((await resultOf(room, seat.put('votes', 'stale'))).ok).toBe(false);
      expect((await resultOf(room, other.get('votes'))).value).toBe('newer');
    },
    { people: [{}, { isSecure: false }, {}] },
  ));

test('the recordings go with a seat that is dropped, and with Forget me', () =>
  inRoom(
    async (room, [ana, ben]) => {
      await room.pass(16_000);
      const [, bot] = ana.sessions;
      expect(await storedPiecesOf(room, ana, bot.id)).not.toEqual([]);
      void room.facilitatorActions.remove(bot.id);
      await room.pass(20_000);
      expect(await storedPiecesOf(room, ana, bot.id)).toEqual([]);
      expect(await storedPiecesOf(room, ana)).not.toEqual([]);

      const { id } = sessionOf(ben);
      ben.followScreen = () => undefined;
      await resultOf(room, forgetAllSeats(platformOf(ben)));
      await room.pass(20_000);
      await reload(room, ben);
      expect(await storedPiecesOf(room, ben, id)).toEqual([]);
      expect([...ben.tab.notes.keys()].filter((key) => key.includes('recording'))).toEqual([]);
    },
    { people: plainDevices(2), bots: 1 },
  ));

test('a value that is hidden after a reload is not in the recordings from before it', () =>
  inRoom(async (room, [ana, ben]) => {
    await storeValue(room, ben, 'note', 'call 555-0171');
    await reload(room, ana, ben);
    const rows = ana.screen.filterText(room.facilitatorActions.written());
    const { fingerprints } = rows.find(({ text }) => text === 'call 555-0171');
    void room.facilitatorActions.hide(fingerprints, true);
    await storeValue(room, ben, 'note', 'fine');
    await startNextEpoch(room, ana);
    await reload(room, ana, ben);
    for (const saver of [ana, ben])
      expect(gunzipText((await saveRun(room, saver)).file)).not.toContain('555-0171');
  }));

test('a save waits for a busy tab, and names it meanwhile', () =>
  inRoom(async (room, [ana, ben]) => {
    const { recordings, clock } = sessionOf(ben);
    const read = recordings.incarnations.read.bind(recordings.incarnations);
    vi.spyOn(recordings.incarnations, 'read').mockImplementation(async (first) => {
      await new Promise((resolve) => clock.setTimeout(resolve, 20_000));
      return read(first);
    });
    const awaited = [];
    const run = await saveRun(room, ana, { onProgress: (now) => awaited.push(now.awaited) });
    expect(run.missing).toEqual([]);
    expect(awaited).toContainEqual(['Ben']);
  }));

test('a save does not wait for a tab that has closed', () =>
  inRoom(async (room, [ana, ben]) => {
    vi.spyOn(sessionOf(ben).recordings.incarnations, 'read').mockReturnValue(new Promise(() => {}));
    sessionOf(ana).clock.setTimeout(() => ben.tab.close(), 500);
    const pressedAt = room.now;
    expect(whysIn(await saveRun(room, ana))).toEqual(['Ben silent']);
    expect(room.now - pressedAt).toBeLessThan(5_000);
  }));

test('Stop recording keeps the run, and Delete removes it, also from a tab that is away', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    await storeValue(room, ben, 'lunch', 'soup');
    void room.facilitatorActions.record(false);
    await room.pass(2_000);
    await storeValue(room, ben, 'later', 'unrecorded word');
    await reload(room, ana);
    void ben.screen.facilitatorActions.deleteRun();
    await room.pass(2_000);
    const stopped = await saveRun(room, ana);
    expect(await startsIn(stopped)).toEqual(['Ana stopped', 'Ben stopped', 'Cleo stopped']);
    expect(describeMissingRecordings(stopped.missing)).toEqual([
      expect.stringMatching(/Ana.*, .* and .* is incomplete: recording was stopped/),
    ]);
    expect(gunzipText(stopped.file)).toContain('soup');
    expect(gunzipText(stopped.file)).not.toContain('unrecorded word');

    cleo.setNetwork('offline');
    void room.facilitatorActions.deleteRun();
    await room.pass(2_000);
    expect(viewOf(ben).header.isRunKept).toBe(false);
    void room.facilitatorActions.record(true);
    await room.pass(20_000);
    expect(await storedPiecesOf(room, cleo)).not.toEqual([]);
    cleo.setNetwork('online');
    await room.pass(20_000);
    for (const one of room.people) expect(await storedPiecesOf(room, one)).toEqual([]);
    performAction(ben, { type: 'crash' });
    performAction(ben, { type: 'restart' });
    await room.pass(3_000);
    expect(await startsIn(await saveRun(room, ana))).toEqual(['Ben null']);
  }));

test('a group follows the stop, and a later deletion also covers the groups that have ended', () =>
  inLobby(
    async (room) => {
      await splitIntoGroups(room, 'raft', [1, 1]);
      const [guest] = peopleInGroup(room, 1);
      const { id } = sessionOf(guest);
      const keptBy = async () => {
        const { stores } = await resultOf(room, dumpDisk(platformOf(guest).indexedDB(), id));
        const pieces = stores.identity.filter(([, value]) => value?.parts);
        return [pieces.length > 0, (await storedPiecesOf(room, guest, id)).length > 0];
      };
      void room.facilitatorActions.record(false);
      await room.pass(16_000);
      expect(viewOf(guest).header).toMatchObject({ recorded: false, isRunKept: true });
      void room.facilitatorActions.callBack();
      await room.pass(5_000);
      expect(await keptBy()).toEqual([true, true]);
      void room.facilitatorActions.deleteRun();
      await room.pass(3_000);
      expect(await keptBy()).toEqual([false, false]);
    },
    { people: plainDevices(3) },
  ));
