/** A file that stops a room is named on every screen, and one press lets the room go on. */
import { expect, test } from 'vitest';
import { sampleSource } from '#protocols/own/sample.ts';
import { headlineOf } from '#ui/cluster/headline/headline.ts';
import { titleText } from '#ui/cluster/headline/line.ts';
import { explainPendingCommand } from '#ui/cluster/model/explanations.ts';
import { failingFilesOf } from '#ui/cluster/protocols/own/failing-files.ts';
import { fileRemediesOf } from '#ui/screens/room/file-remedies.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import { correctRaftFiles } from '../../features/own-code/judge/files/index.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize, isFullSize } from '../../setup/suite-size.ts';
import { headlineOn } from '../fuzzer/headline-check.ts';
import { openFile } from '../fuzzer/student-files.ts';
import { Person } from '../person.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { healLinks, performAction, press, sendCommand, writeKey } from './helpers/actions.ts';
import { commandLineOn, seatOn, sessionOf, storeKeysOn, viewOf } from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const plain = (text: string): string => text.replaceAll(/[\u2066-\u2069]/g, '');
const titleOn = (viewer: Person) => plain(titleText(headlineOn(viewer) ?? { title: [''] }));
const wallTitleOn = (viewer: Person) =>
  plain(titleText(headlineOf(viewOf(viewer), { room: viewOf(viewer).header, isPublic: true })));
const namedOn = ({ view }: Person) =>
  failingFilesOf(view?.seats ?? []).map(({ seat }) => seat.name);
const lunchOn = (writer: Person) => commandLineOn(writer, 'put lunch = soup')?.state;

function remediesOn(viewer: Person) {
  const { files } = sessionOf(viewer);
  const actions = { giveSample: files.giveSample.bind(files) };
  return fileRemediesOf(viewOf(viewer), headlineOn(viewer)?.blamed ?? [], actions, () => undefined);
}
const remedyLabelsOn = (viewer: Person) => remediesOn(viewer).map(({ label }) => plain(label));

function whyWaitingOn(viewer: Person): string {
  const { seats, header } = viewOf(viewer);
  return plain(explainPendingCommand(seats, header.quorum, header.protocol).text);
}

/** Starts a cluster in which the people run `sources`, in their order. */
async function startWith(
  room: SimulatedRoom,
  sources: readonly string[],
  pace: 'lecture' | 'wifi' | 'fast' = 'wifi',
): Promise<void> {
  void room.facilitatorActions.chooseProtocol('own');
  void room.facilitatorActions.chooseProfile(pace);
  for (const [i, source] of sources.entries()) {
    if (source !== sampleSource) openFile(present(room.people[i]), source);
  }
  void room.facilitatorActions.start();
  await expectOnScreens(room, room.people, ({ view }) => view?.header.phase, 'running');
}

const electionTimer = "setTimer('election', timing.electionMin, timing.electionMax);";
/** It stands before the others, so it leads. */
const standingFirst = (source: string): string => `${source}\nsetTimer('election', 700);`;

test('all screens name a leader that drops commands, and the facilitator gives it the sample', () =>
  inLobby(async (room, [ana, ben, cleo]) => {
    const unfinished = standingFirst(codeSkeletonOf(3));
    await startWith(room, [sampleSource, unfinished]);
    sendCommand(cleo, 'put lunch = soup');
    const sentence = 'replica leads, but does not store commands.';
    await expectOnScreens(room, [ana, cleo], titleOn, `Ben’s ${sentence}`);
    await expectOnScreens(room, [ben], titleOn, `Your ${sentence}`);
    expect(wallTitleOn(ben)).toBe(`Ben’s ${sentence}`);
    expect(whyWaitingOn(cleo)).toContain(`Ben’s ${sentence}`);
    expect(room.people.map(remedyLabelsOn)).toEqual([
      ['Give Ben the sample'],
      ['Use the sample', 'Edit'],
      [],
    ]);

    // A guest's order counts for nothing.
    sessionOf(cleo).files.giveSample([sessionOf(ben).id]);
    await room.pass(500);
    expect(viewOf(ben).files.setAside).toBeNull();

    ben.tab.setHidden(true);
    present(remediesOn(ana)[0]).onPress();
    await expectOnScreens(room, [cleo], lunchOn, 'done');
    await expectOnScreens(room, [ana, cleo], namedOn, []);
    ben.tab.setHidden(false);
    ben.tab.reload();
    await expectOnScreens(room, [ben], storeKeysOn, ['lunch']);
    const { file, by } = present(viewOf(ben).files.setAside);
    expect([file.source, by]).toEqual([unfinished, 'facilitator']);
    sessionOf(ben).files.choose(file);
    await expectOnScreens(room, [ana], namedOn, ['Ben']);
    expect(viewOf(ben).files).toMatchObject({ file: { source: unfinished }, setAside: null });
  }));

test('the times of the paper are named at Lecture, and that candidate has its own vote', () =>
  inLobby(
    async (room, [ana]) => {
      const hasty = sampleSource.replace(electionTimer, "setTimer('election', 150, 300);");
      await startWith(room, [hasty], 'lecture');
      sendCommand(ana, 'put lunch = soup');
      await expectOnScreens(room, [ana], titleOn, 'Your replica starts elections too early.');
      expect(seatOn(ana, ana)?.summary?.votes).toEqual([sessionOf(ana).id]);
      present(remediesOn(ana)[0]).onPress();
      await expectWithin(room, 4 * screenWaitMsMax, () => lunchOn(ana), 'done');
      expect(namedOn(ana)).toEqual([]);
    },
    { people: plainDevices(1), bots: 2 },
  ));

const unfinishedFiles = [
  { name: 'the first skeleton', source: codeSkeletonOf(1) },
  { name: 'a file with an error', source: 'wrong (' },
  ...(isFullSize ? ([2, 3] as const) : []).map((stage) => ({
    name: `the skeleton of stage ${stage}`,
    source: codeSkeletonOf(stage),
  })),
];

test.each(unfinishedFiles)('a room in which all run $name commits after presses', ({ source }) =>
  inLobby(async (room, [ana, ben]) => {
    await startWith(room, [source, source, source]);
    sendCommand(ben, 'put lunch = soup');
    // An unfinished leader may hide what its followers lack, and another may follow it.
    for (let presses = 0; presses < 3 && lunchOn(ben) !== 'done'; presses++) {
      await waitFor(room, screenWaitMsMax, () => /^(Your|\w+’s) replica/.test(whyWaitingOn(ben)));
      const remedy = await waitFor(room, screenWaitMsMax, () => remediesOn(ana)[0]);
      remedy.onPress();
      await room.until(screenWaitMsMax, () => lunchOn(ben) === 'done');
    }
    expect(lunchOn(ben)).toBe('done');
  }),
);

test.each(bySuiteSize<(1 | 2 | 3)[]>({ quick: [1], full: [1, 2, 3] }))(
  'the skeleton of stage %i is named beside bots, which go on',
  (stage) =>
    inLobby(
      async (room, [ana]) => {
        const patient = codeSkeletonOf(stage).replace('timing.electionMin, timing', '3 * timing');
        await startWith(room, [patient]);
        await writeKey(room, ana, 'lunch', screenWaitMsMax);
        const missed = stage === 1 ? 'answer the leader' : 'confirm the leader’s entries';
        await expectOnScreens(room, [ana], titleOn, `Your replica does not ${missed}.`);
        expect(whyWaitingOn(ana)).toContain('messages can be slow or lost');
      },
      { people: plainDevices(1), bots: 2 },
    ),
);

if (isFullSize)
  test.each([4, 5] as const)('without faults, the skeleton of stage %i is not named', (stage) =>
    inLobby(async (room, [ana]) => {
      const source = codeSkeletonOf(stage);
      await startWith(room, [source, source, source]);
      await writeKey(room, ana, 'lunch', screenWaitMsMax);
      await room.pass(5_000);
      expect(room.people.flatMap(namedOn)).toEqual([]);
    }),
  );

/** Each right file has a seat, and the rooms take the paces in turn. */
const trios = correctRaftFiles.flatMap((_, i) =>
  i % 3 > 0 ? [] : [[0, 1, 2].map((k) => present(correctRaftFiles.at(i - k)))],
);
const paces = ['fast', 'wifi', 'lecture'] as const;
const rightRooms = trios.map((files, i) => ({
  pace: present(paces[i % paces.length]),
  files,
  names: files.map(({ name }) => name).join(', '),
}));

if (isFullSize)
  test.each(rightRooms)('faults at $pace never get $names named', ({ pace, files }) =>
    inLobby(
      async (room, [ana, ben, cleo]) => {
        const sources = files.map(({ source }) => source);
        await startWith(room, sources, pace);
        const ms = { fast: 1_500, wifi: 6_000, lecture: 15_000 }[pace];
        const watch = async () => {
          await room.until(ms, () => room.people.some((one) => namedOn(one).length > 0));
          expect(room.people.flatMap(namedOn)).toEqual([]);
        };
        await watch();
        for (const [i, person] of room.people.entries()) {
          const peer = sessionOf(present(room.people.at(i - 1))).id;
          const fault = { peer, loss: 300, delayMs: ms / 8, jitterMs: ms / 4, duplicate: 200 };
          performAction(person, { type: 'setLink', fault });
        }
        ben.tab.setHidden(true);
        await watch();
        ben.tab.setHidden(false);
        for (const person of [ana, ben, cleo]) {
          healLinks(person);
          await press(room, person, 'Cut off');
          await watch();
          await press(room, person, 'Reconnect');
        }
        await press(room, cleo, 'Crash');
        void room.facilitatorActions.freeze(true);
        await watch();
        void room.facilitatorActions.freeze(false);
        await press(room, cleo, 'Restart');
        await watch();
        await writeKey(room, ben, 'lunch', 4 * screenWaitMsMax);
      },
      { keepWriting: true },
    ),
  );

test('the editor’s tab gives its file to the seat in another tab, and finds no seat without a room', () =>
  SimulatedRoom.play(1, async (room) => {
    const ana = room.invite();
    const editor = new Person(room.world, ana.browser, '#/code');
    const { tabs } = await waitFor(room, 1_000, () => editor.tab.app);
    const source = `${sampleSource}\nconsole.log('edited');`;
    const answers: (string | null)[] = [];
    const handOver = () => void tabs.handOverFile(source).then((code) => answers.push(code));
    handOver();
    await expectWithin(room, 1_000, () => answers, [null]);

    void present(ana.tab.app).tabs.runDemo({ protocol: 'own', seats: 3, tabs: [], name: 'Ida' });
    const seatsOn = ({ view }: Person) => view?.seats.map(({ name }) => name);
    await expectOnScreens(room, [ana], seatsOn, ['Ida', 'Bot 1', 'Bot 2']);
    await writeKey(room, ana, 'lunch', screenWaitMsMax);
    handOver();
    await expectOnScreens(room, [ana], ({ view }) => view?.files.prints, ['edited']);
    expect(answers).toEqual([null, viewOf(ana).header.code]);
  }));
