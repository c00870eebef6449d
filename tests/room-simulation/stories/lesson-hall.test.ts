/** Lessons, the remote and the printer in a room with a hall. Ana's screen is the wall. */
import { expect, test } from 'vitest';
import { openPrinter } from '#features/printer/ui/controller.ts';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { whoseValueWinsLesson } from '#features/workshop/lessons/content/crashes/whose-value-wins.ts';
import { present } from '../../setup/present.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { Person } from '../person.ts';
import { actAtDesk, openDesk } from './helpers/desk.ts';
import {
  becomeWall,
  giveLecturerCommand,
  pressNext,
  roomLessonsOf,
  pairRemote,
  startLesson,
} from './helpers/lessons.ts';
import { guestOf, storeOn, viewOf } from './helpers/screen.ts';
import { printerControllerOf } from './helpers/printer.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from './helpers/story.ts';

const onlyTheWall = { people: plainDevices(1) };
const withBots = { ...onlyTheWall, bots: 3 };

const nameOn = ({ guest }: Person) => guest?.state.name;

async function openHall(room: SimulatedRoom): Promise<void> {
  void room.facilitatorActions.setHall(true);
  await becomeWall(room);
}

async function enterHall(room: SimulatedRoom): Promise<Person> {
  const guest = room.invite();
  await expectOnScreens(room, [guest], nameOn, guest.name);
  return guest;
}

async function startCluster(room: SimulatedRoom): Promise<void> {
  void room.facilitatorActions.start();
  await expectOnScreens(room, [room.founder], ({ view }) => view?.header.epoch, 1);
}

test('people get seats before bots do, raised hands first, and then those who had none, also after a reload', () =>
  inLobby(async (room, [wall]) => {
    const play = async (): Promise<readonly string[]> => {
      await startLesson(room, wall, whoseValueWinsLesson);
      const { controller, nameOf } = roomLessonsOf(wall);
      return present(controller?.workshop.run).cast.map(({ id }) => nameOf(id));
    };
    await openHall(room);
    const ben = await enterHall(room);
    const eager = [await enterHall(room), await enterHall(room), await enterHall(room)];
    for (const one of eager) {
      guestOf(one).raiseHand(true);
      await room.pass(250);
    }
    const hall = () => [wall.view?.hall.count, wall.view?.hall.hands.length];
    await expectWithin(room, screenWaitMsMax, hall, [4, 3]);
    expect(await play()).toEqual(['Cleo', 'Dan', 'Eva']);

    await room.pass(1_000);
    wall.tab.reload();
    await expectWithin(room, screenWaitMsMax, hall, [1, 0]);
    await room.pass(2_000);
    const second = await play();
    const guests = [ben, ...eager];
    expect(second).toContain('Ben');
    expect(guests.filter(({ name }) => second.includes(name))).toHaveLength(3);
    const places = guests.map(({ name }) => (second.includes(name) ? 'room' : 'hall'));
    await expectWithin(room, screenWaitMsMax, () => guests.map(({ place }) => place?.at), places);
  }, onlyTheWall));

/** `person` opens the invitation on another device, and says so when the name is taken. */
async function changeDevice(room: SimulatedRoom, person: Person): Promise<Person> {
  const browser = room.world.addBrowser(`The laptop of ${person.name}`, {});
  const laptop = new Person(room.world, browser, person.link);
  const { code } = viewOf(room.founder).header;
  await waitFor(room, screenWaitMsMax, () => laptop.place?.at === 'name');
  void laptop.tab.app?.join(code, person.name);
  await waitFor(room, screenWaitMsMax, () => laptop.place?.at === 'notice');
  void laptop.tab.app?.joinOnAnotherDevice(code);
  return laptop;
}

test('a guest on another device gets name and score only when the lecturer agrees', () =>
  inLobby(async (room, [wall]) => {
    const agenda: Agenda = {
      version: 1,
      title: 'Quiz',
      items: [{ type: 'question', text: 'Of five?', answers: ['Two', 'Three'], right: 1, why: '' }],
    };
    const scoreOn = ({ guest }: Person) => guest?.state.own.score;
    await openHall(room);
    const ben = await enterHall(room);
    await startLesson(room, wall, { agenda, index: 0 }, { isScored: true });
    const { turn } = await waitFor(
      room,
      screenWaitMsMax,
      () => ben.guest?.state.view.lesson?.question,
    );
    guestOf(ben).vote({ turn, answer: 1 });
    await pressNext(room, wall, 'Go on');
    await giveLecturerCommand(room, wall, { type: 'finish' });
    await expectOnScreens(room, [ben], scoreOn, 1);
    ben.tab.close();

    const laptop = await changeDevice(room, ben);
    await expectOnScreens(room, [laptop], nameOn, 'Ben (2)');
    await room.pass(3_000);
    expect(guestOf(laptop).state.view.summary?.topScores).toMatchObject([{ name: 'Ben', sum: 1 }]);
    expect(scoreOn(laptop)).toBeNull();
    const { was, id, ...details } = present(room.facilitatorActions.returners()[0]);
    expect(details).toEqual({ name: 'Ben (2)', nameBefore: 'Ben', isStillHere: false });
    void room.facilitatorActions.passOn(was, id);
    await expectOnScreens(room, [laptop], (one) => [nameOn(one), scoreOn(one)], ['Ben', 1]);
    expect(room.facilitatorActions.returners()).toEqual([]);
  }, onlyTheWall));

test('a remote shows the hands of the hall, and gives one a seat', () =>
  inLobby(async (room) => {
    await openHall(room);
    const remote = await pairRemote(room);
    await startCluster(room);
    const guest = await enterHall(room);
    guestOf(guest).raiseHand(true);
    await expectOnScreens(room, [remote], ({ view }) => view?.hall.hands.length, 1);
    const { hands, count } = viewOf(remote).hall;
    const { controls, nameOf } = roomLessonsOf(remote);
    expect([count, controls.status?.hands, hands.map(nameOf)]).toEqual([1, 1, [guest.name]]);
    void remote.screen?.facilitatorActions.giveSeats(hands);
    const seatOn = ({ view }: Person) => [view?.header.epoch, view?.header.seated];
    await expectOnScreens(room, [guest], seatOn, [2, true]);
  }, withBots));

test('a remote names the guest who wrote a value, and removes both', () =>
  inLobby(async (room, [wall]) => {
    await openHall(room);
    const remote = await pairRemote(room);
    await startCluster(room);
    const reader = await enterHall(room);
    const writer = await enterHall(room);
    const screen = present(remote.screen);
    const details = () => JSON.stringify([reader.guest?.state.cluster, storeOn(wall)]);
    guestOf(writer).write({ key: 'lunch', value: 'rude' });
    const entries = () => reader.guest?.state.cluster?.entries;
    await expectWithin(room, screenWaitMsMax, entries, [['lunch', 'rude']]);
    const by = () =>
      screen.filterText(screen.facilitatorActions.written()).find(({ text }) => text === 'rude')
        ?.by;
    await expectWithin(room, screenWaitMsMax, by, `by ${writer.name} (says Ana)`);

    const { id } = present(viewOf(remote).hall.guests.find(({ name }) => name === writer.name));
    void screen.facilitatorActions.remove(id);
    await expectWithin(room, screenWaitMsMax, () => details().includes('rude'), false);
    expect(writer.place).toMatchObject({ at: 'notice', notice: 'removed' });
  }, withBots));

test('the hall sees the paper of the printer', () =>
  inLobby(async (room) => {
    await openHall(room);
    await startCluster(room);
    void openPrinter(printerControllerOf(room.founder), 'lock');
    const guest = await enterHall(room);
    const headlineOn = (one: Person) => one.guest?.state.cluster?.scene?.headline;
    await expectOnScreens(room, [guest], headlineOn, 'Nobody holds the printer. 0 pages, 0 mixed.');
    expect(guestOf(guest).state.cluster?.scene?.panels).toEqual([
      { type: 'paper', pages: 0, lines: [] },
    ]);
  }, withBots));

test('the hall sees who has stopped the clocks', () =>
  inLobby(async (room) => {
    void room.facilitatorActions.setHall(true);
    await startCluster(room);
    const guest = await enterHall(room);
    void room.facilitatorActions.allowClockStops(true);
    await openDesk(room, room.founder);
    const kinds = (['in', 'out'] as const).map((direction) => ({ direction, kind: 'Heartbeat' }));
    actAtDesk(room.founder, { type: 'stopAt', kinds });
    const headlineOn = (one: Person) => one.guest?.state.cluster?.scene?.headline;
    await expectOnScreens(room, [guest], headlineOn, 'Ana has stopped the clocks.');
  }, withBots));
