/** A saved run is the chronicle of what a screen has shown. */
import { gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { dealtLies } from '#protocols/registry.ts';
import { readRunHeader } from '#runtime/replay/read-run.ts';
import {
  describeMissingRecording,
  isChronicleLine,
} from '#runtime/room/recording/saved-run-format.ts';
import { storedFormats } from '#runtime/version/formats.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { SavedRunCheck, verdictOf } from '../fuzzer/saved-run-check.ts';
import { performAction, startLying, startNextEpoch, storeValue } from './helpers/actions.ts';
import { gunzipText, replayFile, saveRun } from './helpers/saved-run.ts';
import { sessionOf, viewOf } from './helpers/screen.ts';
import { inRoom, plainDevices, waitFor } from './helpers/story.ts';

const play = (file) => playSavedRun(file, null, () => undefined);
const picturesOf = async (file) => (await play(file)).moments.map(({ picture }) => picture);
const idsOf = (people) => people.map((one) => sessionOf(one).id);
const tellsTwoWords = (protocol) => ({
  type: 'behave',
  behaviours: [
    {
      what: dealtLies.twoWords[protocol],
      to: null,
      with: [],
      when: null,
      words: ['pizza', 'sushi'],
    },
  ],
});

function orderHidden(room, person, text) {
  const rows = person.screen.filterText(room.facilitatorActions.written());
  void room.facilitatorActions.hide(rows.find((row) => row.text === text).fingerprints, true);
}

async function convict(room, liar, viewer) {
  performAction(liar, tellsTwoWords('pbft'));
  await waitFor(room, 15_000, () => viewOf(viewer).convictions.length > 0);
  performAction(liar, { type: 'behave', behaviours: [] });
  await room.pass(4_000);
}

test('a partition, a former liar and an epoch are in the file, also from before two reloads', () =>
  inRoom(async (room, [ana, ben, cleo]) => {
    const check = new SavedRunCheck(room);
    room.onPoll = () => check.look();
    await storeValue(room, ana, 'lunch', 'soup');
    void room.facilitatorActions.partition([idsOf([ben]), idsOf([ana, cleo])]);
    await room.pass(5_000);
    ana.tab.reload();
    await room.pass(8_000);
    void room.facilitatorActions.partition(null);
    await room.pass(5_000);
    await startLying(room, cleo, { what: 'G9' });
    await room.pass(4_000);
    performAction(cleo, { type: 'behave', behaviours: [] });
    await room.pass(4_000);
    ana.tab.reload();
    await room.pass(6_000);
    await startNextEpoch(room, ana);
    await room.pass(4_000);

    const { file, gaps } = await saveRun(room, ana);
    const pictures = await picturesOf(file);
    const hasLied = pictures.filter(({ seats }) => seats.some((one) => one.hasLied && !one.liar));
    expect(pictures.find(({ header }) => header.partition).store.entries).toHaveLength(1);
    expect(hasLied).not.toEqual([]);
    expect(verdictOf(pictures.at(-1))).toBe(verdictOf(viewOf(ana)));
    expect(gaps).toEqual([expect.stringMatching(/^The chronicle has 2 gaps of \d s in all/)]);
    expect(await check.run()).toBeGreaterThan(10);
  }));

test('the file of a latecomer says that it lacks the beginning', () =>
  inRoom(async (room, [ana]) => {
    await storeValue(room, ana, 'lunch', 'soup');
    room.invite();
    const late = room.people.at(-1);
    await waitFor(room, 15_000, () => late.view?.store.total);
    expect((await saveRun(room, ana)).gaps).toEqual([]);
    expect((await saveRun(room, late)).gaps).toEqual([
      expect.stringContaining('beginning is missing'),
    ]);
  }));

test('a hidden value is nowhere in the file, and only the epochs that had it lose their recordings', () =>
  inRoom(
    async (room, [ana, ben, cleo]) => {
      const value = 'call "555-0171"';
      await storeValue(room, ana, 'lunch', 'soup');
      await startNextEpoch(room, ana);
      await storeValue(room, ben, 'note', value);
      await convict(room, cleo, ana);
      orderHidden(room, ana, value);
      await room.pass(1_000);
      for (const saver of [ana, ben]) {
        const { file, missing } = await saveRun(room, saver);
        const { store, convictions } = (await picturesOf(file)).at(-1);
        expect(gunzipText(file)).not.toContain('555-0171');
        expect(store.entries).toContainEqual({ key: 'note', value: '(hidden)' });
        expect(convictions.map(({ name }) => name)).toEqual(['Cleo']);
        expect(new Set((await replayFile(file)).incarnations.map(({ epoch }) => epoch))).toEqual(
          new Set([1]),
        );
        expect(missing.map(describeMissingRecording).join()).toContain('a value that is hidden');
      }
    },
    { protocol: 'pbft', people: plainDevices(4) },
  ));

test('a removed guest’s name and values are nowhere in the file, but their conviction is', () =>
  inRoom(
    async (room, [ana, , cleo]) => {
      await storeValue(room, cleo, 'note', 'rude words');
      await convict(room, cleo, ana);
      void room.facilitatorActions.remove(sessionOf(cleo).id);
      await room.pass(3_000);
      const { file, gaps } = await saveRun(room, ana);
      expect(gunzipText(file)).not.toMatch(/Cleo|rude words/);
      expect((await picturesOf(file)).at(-1).seats.map(({ name }) => name)).toContain(
        'Removed guest',
      );
      expect((await picturesOf(file)).at(-1).convictions).toMatchObject([
        { name: 'Removed guest' },
      ]);
      expect(gaps).toEqual([]);
    },
    { protocol: 'pbft', people: plainDevices(4) },
  ));

test('an anonymous file shows roles, faults and the names of messages', () =>
  inRoom(async (room, [ana, ben]) => {
    await storeValue(room, ana, 'lunch', 'soup');
    performAction(ben, { type: 'crash' });
    await room.pass(5_000);
    const { moments, events } = await play((await saveRun(room, ana, { anonymous: true })).file);
    const { seats, store } = moments.at(-1).picture;
    const shown = ({ condition, summary }) => [condition, summary.role, summary.commitIndex];
    expect(seats.map(shown)).toEqual(viewOf(ana).seats.map(shown));
    expect(store.entries).toEqual([{ key: 'word 1', value: 'word 2' }]);
    expect(
      moments.flatMap(({ picture }) => picture.flights.map(({ message }) => message.name)),
    ).toContain('AppendEntries');
    expect(events.map(({ text }) => text).join()).toMatch(/Replica \d's replica crashed/);
    expect(events.map(({ text }) => text).join()).not.toContain('cannot read');
  }));

test.each(protocolRows(['raft', 'multipaxos', 'pbft', 'hotstuff', 'jolteon'], ['jolteon']))(
  '[T9] an anonymous chronicle of %s has every field outside its genesis, but no value, not even a word of the protocol',
  (protocol) =>
    inRoom(
      async (room, [ana]) => {
        await storeValue(room, ana, 'leader', 'prepare');
        await room.pass(2_000);
        const eventsOf = async (anonymous) =>
          gunzipText((await saveRun(room, ana, { anonymous })).file)
            .split('\n')
            .filter((line) => isChronicleLine(line) && !line.includes('"genesis":'))
            .join();
        const [named, anonymous] = [await eventsOf(false), await eventsOf(true)];
        const fieldsIn = (text) => new Set(text.match(/"\w{1,31}":/g));
        expect(fieldsIn(anonymous)).toEqual(fieldsIn(named));
        expect(named).toContain('"lastWrite":{"key":"leader","value":"prepare"}');
        expect(anonymous).toMatch(/"lastWrite":\{"key":"word \d+","value":"word \d+"/);
        expect(anonymous).not.toMatch(/"key":"leader"|"value":"prepare"/);
      },
      { protocol, people: plainDevices(4) },
    ),
);

test('a tab that never finishes its answer does not keep the run from being saved', () =>
  inRoom(async (room, [ana, ben]) => {
    await storeValue(room, ana, 'lunch', 'soup');
    vi.spyOn(sessionOf(ben).recordings.incarnations, 'read').mockReturnValue(new Promise(() => {}));
    const hurry = new AbortController();
    const pressedAt = room.now;
    sessionOf(ana).clock.setTimeout(() => hurry.abort(), 500);
    const { file, missing } = await saveRun(room, ana, { hurry: hurry.signal });
    expect(room.now - pressedAt).toBeLessThan(2_000);
    expect(missing).toMatchObject([{ name: 'Ben', why: 'silent' }]);
    expect((await picturesOf(file)).at(-1).seats.filter(({ summary }) => summary)).toHaveLength(3);
  }));

test('a value that is hidden while the saver waits for a tab stays out of the file', () =>
  inRoom(async (room, [ana, ben]) => {
    await storeValue(room, ben, 'note', 'rude words');
    vi.spyOn(sessionOf(ben).recordings.incarnations, 'read').mockReturnValue(new Promise(() => {}));
    const hurry = new AbortController();
    sessionOf(ana).clock.setTimeout(() => orderHidden(room, ana, 'rude words'), 500);
    sessionOf(ana).clock.setTimeout(() => hurry.abort(), 2_000);
    const { file } = await saveRun(room, ana, { hurry: hurry.signal });
    expect(gunzipText(file)).toContain('(hidden)');
    expect(gunzipText(file)).not.toContain('rude words');
  }));

test('a part that a later release cannot read costs only itself, and a forged proof convicts nobody', () =>
  inRoom(
    async (room, [ana, , cleo]) => {
      await storeValue(room, ana, 'lunch', 'soup');
      await convict(room, cleo, ana);
      const { file } = await saveRun(room, ana);
      const text = gunzipText(file);
      const lastOf = async (changed) =>
        (await picturesOf(new Uint8Array(gzipSync(changed)))).at(-1);
      const whole = await lastOf(text);
      const other = await lastOf(
        text
          .replaceAll('"detail":{', '"detail":{"gone":1,')
          .replaceAll('"note":{"note":"', '"note":{"note":"gone')
          .replaceAll('"event":{"type":"writing"', '"event":{"type":"later"')
          .replaceAll('"event":{', '"event":{"added":1,'),
      );
      expect(readRunHeader(file).version).toBe(storedFormats.savedRun.version);
      expect(verdictOf(other)).toBe(verdictOf(whole));
      expect(other.seats[0].summary).toEqual({ ...whole.seats[0].summary, detail: undefined });
      expect(whole.convictions).toHaveLength(1);
      const forged = text.replaceAll(/"signature":"[0-9a-f]{8}/g, '"signature":"00000000');
      expect((await lastOf(forged)).convictions).toEqual([]);
    },
    { protocol: 'pbft', people: plainDevices(4) },
  ));
