/** The path of a guest in the hall. */
import { expect, test } from 'vitest';
import { signalingLimits } from '#signaling/rules/messages.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { ownAnswer } from '#features/workshop/lessons/public-view.ts';
import { connectionProblemText, describeHallWrite } from '#features/workshop/ui/hall/hall-text.ts';
import { presentGuestNames } from '#ui/screens/lobby/lobby-text.ts';
import { present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import { testIdentity } from '../../../signaling/test-identity.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { inviteAs, entryPageOn, SilentSocket } from '../helpers/guests.ts';
import { epochOn, guestOf, memberNamesOn, sessionOf, storeOn, viewOf } from '../helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inLobby,
  plainDevices,
  screenWaitMsMax,
  waitFor,
} from '../helpers/story.ts';

const alone = { people: plainDevices(1) };

const greetedAs = ({ guest }: Person) => guest?.state.isHostReachable && guest.state.name;
const hallOn = ({ view }: Person) => ({ here: view?.hall.count, hands: view?.hall.hands.length });

/** The founder opens the hall, and is only a screen. Resolves to the invitation, from `#` on. */
async function openHall(room: SimulatedRoom): Promise<string> {
  void room.facilitatorActions.setHall(true);
  sessionOf(room.founder).presence.setWantsSeat(false);
  await room.pass(1_000);
  const { hash } = new URL(viewOf(room.founder).header.inviteUrl);
  expect(hash).toContain('&hall');
  return hash;
}

/** Resolves when the founder's tab has greeted the guest. */
async function enter(room: SimulatedRoom, name: string, link: string): Promise<Person> {
  const person = inviteAs(room, name, link);
  await expectOnScreens(room, [person], greetedAs, name);
  return person;
}

/** Writes from the hall, and resolves to the words about the outcome. */
async function writeFromHall(room: SimulatedRoom, person: Person, key: string): Promise<string> {
  const guest = guestOf(person);
  guest.write({ key, value: 'soup' });
  const settled = () =>
    guest.state.writes.find((one) => one.key === key && one.outcome.type !== 'waiting');
  return describeHallWrite(await waitFor(room, screenWaitMsMax, settled), guest.state.cluster);
}

test('a guest enters the hall, gets a seat, goes back, writes, and gets a seat for a raised hand', () =>
  inLobby(
    async (room, [ana]) => {
      const ben = await enter(room, 'Ben', await openHall(room));
      await expectOnScreens(room, [ana], (viewer) => presentGuestNames(viewOf(viewer)), ['Ben']);
      expect([ben.tab.app?.memberCode, ben.tab.page?.channels]).toEqual([null, []]);
      void room.facilitatorActions.start();
      await expectOnScreens(room, [ben], epochOn, 1);
      expect(viewOf(ben).header.seated).toBe(true);

      const { id } = sessionOf(ben);
      void room.facilitatorActions.sendToHall(id);
      await expectOnScreens(room, [ben], ({ guest }) => guest?.state.writing, 'open');
      expect(await writeFromHall(room, ben, 'lunch')).toMatch(/^Acknowledged\./);
      expect(await writeFromHall(room, ben, 'tea')).toBe('Not sent. You wrote a moment ago.');
      const entriesOn = ({ guest }: Person) => guest?.state.cluster?.entries;
      await expectOnScreens(room, [ben], entriesOn, [['lunch', 'soup']]);

      guestOf(ben).raiseHand(true);
      await expectOnScreens(room, [ana], hallOn, { here: 1, hands: 1 });
      void room.facilitatorActions.giveSeats(viewOf(ana).hall.hands);
      await expectOnScreens(room, [ben], epochOn, 3);
      await expectOnScreens(room, [ben], storeOn, { lunch: 'soup' });
      expect([sessionOf(ben).id, viewOf(ben).header.seated]).toEqual([id, true]);
    },
    { ...alone, bots: 2, fillsSeats: true },
  ));

test('the switch for the hall’s writes holds through a reload of the wall', () =>
  inLobby(
    async (room, [ana]) => {
      const link = await openHall(room);
      void room.facilitatorActions.start();
      await expectOnScreens(room, [ana], epochOn, 1);
      const ben = await enter(room, 'Ben', link);
      const writingOn = ({ guest }: Person) => guest?.state.isHostReachable && guest.state.writing;
      void room.facilitatorActions.allowHallWrites(false);
      await expectOnScreens(room, [ben], writingOn, 'off');

      ana.tab.reload();
      await room.pass(10_000);
      await expectOnScreens(room, [ana], ({ view }) => view?.hall.mayWrite, false);
      expect(await writeFromHall(room, ben, 'lunch')).toBe(
        'Not sent. The lecturer has switched off writing for the hall.',
      );
      void room.facilitatorActions.allowHallWrites(true);
      await expectOnScreens(room, [ben], writingOn, 'open');
      expect(await writeFromHall(room, ben, 'tea')).toMatch(/^Acknowledged\./);
    },
    { ...alone, bots: 3 },
  ));

test('a latecomer votes from the hall, keeps the vote through a reload, and sees the result', () =>
  inLobby(async (room, [ana]) => {
    const link = await openHall(room);
    const { controls } = present(ana.screen?.lessons);
    const choice = { lesson: twoAreLeftLesson.id };
    void controls.dispatch({ type: 'setOption', option: 'isScored', isOn: true });
    void controls.dispatch({ type: 'start', choice, holder: null });
    await expectOnScreens(room, [ana], epochOn, 1);
    const ben = await enter(room, 'Ben', link);
    const lessonOn = ({ guest }: Person) => guest?.state.view.lesson;
    const answerOn = ({ guest }: Person) => {
      const { view, own, sent } = guest?.state ?? {};
      return view?.lesson && own && ownAnswer(view.lesson, own, sent ?? null);
    };
    const { turn } = await waitFor(room, screenWaitMsMax, () => lessonOn(ben)?.question);
    guestOf(ben).vote({ turn, answer: 1 });
    await expectOnScreens(room, [ben], (viewer) => answerOn(viewer)?.isCounted, true);
    ben.tab.reload();
    await expectOnScreens(room, [ben], (viewer) => answerOn(viewer)?.isCounted, true);
    expect(answerOn(ben)).toMatchObject({ chosen: 1, isRight: null });

    await expectOnScreens(room, [ben], (viewer) => lessonOn(viewer)?.phase, 'voted');
    // A new page ignores a press that comes at once.
    await room.pass(1_500);
    void controls.dispatch({ type: 'next' });
    await expectOnScreens(room, [ben], (viewer) => lessonOn(viewer)?.scene?.seats.length, 4);
    await waitFor(room, 30_000, () => answerOn(ben)?.isRight);
    const { caption, scene } = present(lessonOn(ben));
    expect(caption).toMatch(/^Pizza has waited/);
    expect(present(scene).seats.filter((seat) => seat.condition === 'crashed')).toHaveLength(2);
    expect([ben.tab.app?.memberCode, ben.tab.page?.channels]).toEqual([null, []]);
  }, alone));

test('a guest with a typed address outlasts the server, and a screen that watches is no person', () =>
  inLobby(async (room, [ana]) => {
    const link = await openHall(room);
    // A typed address does not say that there is a hall.
    const ben = await enter(room, 'Ben', link.replace(/\?.*/, ''));
    guestOf(ben).raiseHand(true);
    const wall = inviteAs(room, 'Wall', link.replace('/r/', '/watch/'));
    await expectOnScreens(room, [ben, wall], ({ guest }) => guest?.state.people, 1);
    const troubleOn = (person: Person) =>
      connectionProblemText(present(person.tab.app).signaling, guestOf(person).state);

    room.world.server.stop('killed');
    const notConnected = 'This device is not connected to the room. It tries again by itself.';
    await expectOnScreens(room, [ben], troubleOn, notConnected);
    room.world.server.start();
    await expectOnScreens(room, [ben, wall], troubleOn, '');
    await expectOnScreens(room, [ana], hallOn, { here: 1, hands: 1 });
  }, alone));

test('[T7] the door holds for the hall', () =>
  inLobby(async (room, [ana]) => {
    const link = await openHall(room);
    const ben = await enter(room, 'Ben', link);
    void room.facilitatorActions.setEntry('locked');
    await room.pass(1_000);
    const stranger = new SilentSocket(room, testIdentity('Eve'));
    expect(await stranger.answer(room)).toMatchObject({ error: 'room-locked' });
    ben.tab.reload();
    await expectOnScreens(room, [ben], greetedAs, 'Ben');

    void room.facilitatorActions.setEntry('approval');
    await room.pass(1_000);
    const cleo = inviteAs(room, 'Cleo', link);
    await expectOnScreens(room, [cleo], entryPageOn, 'waiting');
    const waiting = await waitFor(room, 3_000, () => ana.view?.door?.waiting[0]);
    void room.facilitatorActions.admit([waiting.id]);
    await expectOnScreens(room, [cleo], greetedAs, 'Cleo');

    const { id } = present(viewOf(ana).hall.guests.find(({ name }) => name === 'Ben'));
    void room.facilitatorActions.remove(id);
    await expectOnScreens(room, [ben], entryPageOn, 'removed');
    const stateOn = ({ view }: Person) => view?.people.all.find((one) => one.id === id)?.state;
    await expectOnScreens(room, [ana], stateOn, 'removed');
  }, alone));

// It fills a limit.
if (isFullSize) {
  test('the hall opens by itself for the 65th person, and those without a seat go there too', () =>
    inLobby(async (room, [ana]) => {
      const places = signalingLimits.membersPerRoomMax;
      const sockets = Array.from(
        { length: places - 1 },
        (_, i) => new SilentSocket(room, testIdentity(`Guest ${i}`)),
      );
      await expectOnScreens(room, [ana], (viewer) => memberNamesOn(viewer).length, places);
      expect(viewOf(ana).hall.isOpen).toBe(false);

      await enter(room, 'Zoe', ana.link);
      await expectOnScreens(room, [ana], ({ view }) => view?.hall.isOpen, true);
      expect(viewOf(ana).header.inviteUrl).toContain('&hall');
      await expectOnScreens(room, [ana], memberNamesOn, ['Ana']);
      const sent = () => sockets.filter(({ heard }) => heard.some(({ type }) => type === 'inHall'));
      await expectWithin(room, 1_000, () => sent().length, places - 1);
    }, alone));
}
