/** The tabs of a room that a release has stored open again in the middle of their epoch, with keys, logs and votes. */
import { describe, expect, test, vi } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { detailOf } from '#protocols/pbft/summary.ts';
import { csvByPerson } from '#features/workshop/ui/results/csv.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { saveTranscript } from '#ui/screens/saved-run/save-files.ts';
import { Person } from '../room-simulation/person.ts';
import { SimulatedRoom } from '../room-simulation/simulated-room.ts';
import { startNextEpoch, storeValue } from '../room-simulation/stories/helpers/actions.ts';
import { evidenceOn, verifyTranscript } from '../room-simulation/stories/helpers/evidence.ts';
import {
  pressNext,
  resultPictureTextOn,
  roomLessonsOf,
  slideOn,
  turnoutTextOn,
} from '../room-simulation/stories/helpers/lessons.ts';
import { gunzipText, replayFile, saveRun } from '../room-simulation/stories/helpers/saved-run.ts';
import {
  expectStored,
  replicaNamesOn,
  replicaSummaryOf,
  sessionOf,
} from '../room-simulation/stories/helpers/screen.ts';
import {
  expectOnScreens,
  screenWaitMsMax,
  waitFor,
} from '../room-simulation/stories/helpers/story.ts';
import { roomsPageHash, SimulatedTab } from '../room-simulation/world/tab.ts';
import { present } from '../setup/present.ts';
import { expectedOf, readJsonFixture, shiftProtocolVersion } from './releases.ts';
import { restoreDisk, restoreRecordings, type StoredBrowser } from './seat-disk.ts';

interface ExpectedRoom {
  readonly seats: Readonly<Record<string, ReturnType<typeof seatFactsOf>>>;
  readonly store: Readonly<Record<string, string>>;
  readonly answers?: Readonly<Record<string, string>>;
  readonly convictions?: readonly string[];
}

function seatFactsOf(person: Person) {
  const { id, isFacilitator } = sessionOf(person);
  const { term, votedFor, log } = replicaSummaryOf(person);
  const entries = log.map(({ index, term: entryTerm, kind, batch }) => {
    const command = 'command' in batch ? batch.command : null;
    const what = command && 'key' in command ? `${command.op} ${command.key}` : kind;
    return `${index}/${entryTerm} ${what}`;
  });
  return { id, isFacilitator, term, votedFor, log: entries };
}

/** Fills a new browser, and reloads its tab. Resolves when its own replica first shows, which is before any timeout, or a wall's slide. */
async function reopen(room: SimulatedRoom, stored: StoredBrowser): Promise<Person> {
  const { world } = room;
  const browser = world.addBrowser(stored.name, world.venue.guest);
  const person = new Person(world, browser, roomsPageHash);
  const { platform } = await waitFor(room, 1_000, () => person.tab.page);
  if (stored.recordings) void restoreRecordings(platform.indexedDB(), stored.recordings);
  for (const [id, disk] of Object.entries(stored.disks)) {
    let isRestored = false;
    void restoreDisk(platform.indexedDB(), id as MemberId, disk).then((db) => {
      db.close();
      isRestored = true;
    });
    await waitFor(room, 1_000, () => isRestored);
  }
  person.tab.close();
  for (const [key, text] of Object.entries(stored.localStorage)) browser.notes.set(key, text);
  const notes = new Map(Object.entries(stored.sessionStorage));
  person.tab = new SimulatedTab(world, browser, stored.address, notes);
  person.link = stored.address;
  room.people.push(person);
  await waitFor(room, screenWaitMsMax, () => {
    const own = person.view?.seats.find(({ mine }) => mine);
    return own ? own.summary : slideOn(person)?.scene;
  });
  return person;
}

/** Plays `story` an hour after the room was stored, with a server that does not know the room. */
const anHourLater = (story: (room: SimulatedRoom) => Promise<void>): Promise<void> =>
  SimulatedRoom.play(1, async (room) => {
    await room.world.scheduler.run(3_600_000);
    await story(room);
  });

/** Reopens a seat, which must have its key, its log and its vote before it hears of a quorum. */
async function expectSeat(room: SimulatedRoom, path: string, place: number): Promise<Person> {
  const person = await reopen(room, present(readJsonFixture<StoredBrowser[]>(path)[place]));
  expect(seatFactsOf(person)).toEqual(expectedOf<ExpectedRoom>(path).seats[person.name]);
  return person;
}

describe.each([
  ['today’s', 0],
  ['a later', 1],
])('under %s version of the protocol', (_which, shift) => {
  test('a lesson under Raft goes on with its store and its answers', () =>
    anHourLater(async (room) => {
      await shiftProtocolVersion('raft', shift);
      const path = '0.6.0/raft-seats.json';
      const { store, answers } = expectedOf<ExpectedRoom>(path);
      const ana = await expectSeat(room, path, 0);
      const guests = [await expectSeat(room, path, 1), await expectSeat(room, path, 2)];
      await expectStored(room, room.people, store);

      await expectOnScreens(room, [ana], turnoutTextOn, '2 of 3');
      for (const guest of guests) {
        const chosenOn = (person: Person) => {
          const { question, own } = slideOn(person) ?? {};
          return question?.answers.find(({ answer }) => answer === own?.chosen)?.text;
        };
        await expectOnScreens(room, [guest], chosenOn, present(answers)[guest.name]);
      }
      await storeValue(room, present(guests[0]), 'after', 'upgrade');
    }));

  test('PBFT commits the slot for which two had voted, and the next cluster takes the store', () =>
    anHourLater(async (room) => {
      await shiftProtocolVersion('pbft', shift);
      const path = '0.6.0/pbft-seats.json';
      const { store, convictions } = expectedOf<ExpectedRoom>(path);
      await expectSeat(room, path, 0);
      const ben = await expectSeat(room, path, 1);
      const pending = present(detailOf(replicaSummaryOf(ben))).slots.at(-1);
      expect(pending).toMatchObject({ n: 4, executed: false, prepares: { counted: [1] } });

      for (const stored of readJsonFixture<StoredBrowser[]>(path).slice(2))
        await reopen(room, stored);
      await expectStored(room, room.people, { ...store, pending: 'cake' });
      await expectOnScreens(room, [ben], evidenceOn, [...present(convictions)]);

      await startNextEpoch(room);
      await expectStored(room, room.people, { ...store, pending: 'cake' });
    }));

  test('HotStuff commits again once a quorum is back', () =>
    anHourLater(async (room) => {
      await shiftProtocolVersion('hotstuff', shift);
      const path = '0.6.0/hotstuff-seats.json';
      const { store } = expectedOf<ExpectedRoom>(path);
      await expectSeat(room, path, 0);
      const ben = await expectSeat(room, path, 1);
      await reopen(room, present(readJsonFixture<StoredBrowser[]>(path)[2]));
      await expectStored(room, room.people, store);
      await storeValue(room, ben, 'after', 'upgrade');
    }));
});

async function reopenAll(room: SimulatedRoom, path: string): Promise<Person[]> {
  for (const stored of readJsonFixture<StoredBrowser[]>(path)) await reopen(room, stored);
  return room.people;
}

test('a room whose genesis has no names knows its absent seat, and hides the name of its liar', () =>
  anHourLater(async (room) => {
    const path = 'unsigned-names/pbft-seats.json';
    const { convictions, names } = expectedOf(path);
    const [ana] = await reopenAll(room, path);
    await expectOnScreens(room, room.people, replicaNamesOn, names);
    await expectOnScreens(room, room.people, evidenceOn, convictions);
    expect((await verifyTranscript(room, ana)).convictions).toEqual(convictions);
  }));

describe('the rooms of 0.7.0', () => {
  test('a transcript is refused while its genesis has a hidden name, and the next epoch signs none', () =>
    anHourLater(async (room) => {
      const path = '0.7.0/pbft-seats.json';
      const { store, names } = expectedOf(path);
      const [ana] = await reopenAll(room, path);
      await expectStored(room, room.people, store);
      const setProblem = vi.fn();
      expect(saveTranscript({ session: sessionOf(ana), setProblem })).toBe(false);
      expect(setProblem).toHaveBeenCalledWith(expect.stringContaining('an older Synod'));

      await startNextEpoch(room);
      await expectOnScreens(room, room.people, replicaNamesOn, names);
      expect(JSON.stringify(sessionOf(ana).run.genesis)).not.toContain('"name"');
    }));

  test('a moderated room keeps its orders and its chronicle, and its stopped clocks run again', () =>
    anHourLater(async (room) => {
      const path = '0.7.0/pbft-seats.json';
      const { store, convictions, names, clockStops, clockStarts } = expectedOf(path);
      const [ana, ben] = await reopenAll(room, path);
      await expectStored(room, room.people, store);
      await expectOnScreens(room, room.people, replicaNamesOn, names);
      await expectOnScreens(room, room.people, evidenceOn, convictions);
      expect(sessionOf(ben).roomConfig).toMatchObject({ clockStops, clockStarts });
      await storeValue(room, ben, 'after', 'upgrade');

      const { file } = await saveRun(room, ana);
      const { moments, events } = await playSavedRun(file, null, () => undefined);
      expect(moments.some(({ picture }) => picture.header.partition)).toBe(true);
      expect(events.map(({ text }) => text)).toContain('Ben has stopped the clocks');
      expect(gunzipText(file)).not.toMatch(/555-0171|"Dan"/);
    }));

  test('HotStuff goes on with the linear view change, and its liar stays convicted', () =>
    anHourLater(async (room) => {
      const path = '0.7.0/hotstuff-seats.json';
      const { store, convictions, names } = expectedOf(path);
      const [ana, ben] = await reopenAll(room, path);
      await expectStored(room, room.people, store);
      await expectOnScreens(room, room.people, replicaNamesOn, names);
      expect(ben.view.header.switches).toContain('linear-view-change');
      await storeValue(room, ben, 'after', 'upgrade');
      expect((await verifyTranscript(room, ana)).convictions).toEqual(convictions);
    }));

  test('a workshop goes on at its review, with its own results and those of its rehearsal', () =>
    anHourLater(async (room) => {
      const path = '0.7.0/workshop-seats.json';
      const { tables, step, picture } = expectedOf(path);
      const [wall] = await reopenAll(room, path);
      await expectOnScreens(room, room.people, resultPictureTextOn, picture);
      const { controller } = roomLessonsOf(wall);
      const rows = [controller.earlierWorkshops.resultsOf(0), controller].map(
        ({ records, ballots }) => csvByPerson(records, ballots, () => 'Ben').split('\r\n')[1],
      );
      expect(rows).toEqual(tables);
      await pressNext(room, wall, 'Next step');
      await expectOnScreens(room, room.people, (one) => slideOn(one)?.step, step + 1);
    }));
});

test('a room that has stopped recording keeps the recordings in its database and in its tab’s storage', () =>
  anHourLater(async (room) => {
    const ana = await reopen(room, readJsonFixture('kept-runs/stopped-seats.json')[0]);
    expect(ana.view.header).toMatchObject({ recorded: false, isRunKept: true });
    const { file } = await saveRun(room, ana);
    const { incarnations } = await replayFile(file);
    expect(incarnations.map(({ head, end }) => [head.incarnation, end])).toEqual([
      [2, 'crashed'],
      [3, 'stopped'],
    ]);
    expect(gunzipText(file)).toContain('"type":"event"');
  }));
