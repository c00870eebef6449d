/** Bots in the facilitator's tab hold free seats until people take them over. */
import { expect, test } from 'vitest';
import { lobbyPlacesOf } from '#ui/screens/lobby/lobby-places.ts';
import { present } from '../../setup/present.ts';
import type { Person } from '../person.ts';
import { press, writeKey } from './helpers/actions.ts';
import { epochOn, storeKeysOn, nodeStatusOn, viewOf, quorumLineOn } from './helpers/screen.ts';
import { expectOnScreens, inLobby, inRoom, plainDevices, waitFor } from './helpers/story.ts';

const twoWithBots = { protocol: 'hotstuff', people: plainDevices(2), bots: 2 } as const;

test('the lobby of a guest counts the bots, and says in whose tab they are', () =>
  inLobby(async (room, [, ben]) => {
    const placesOn = ({ view }: Person) => view && lobbyPlacesOf(view).map(({ kind }) => kind);
    await expectOnScreens(room, room.people, placesOn, ['person', 'person', 'bot', 'bot']);
    const bots = viewOf(ben).members.flatMap(({ bot }) => bot || []);
    expect(bots).toEqual(['a bot in Ana’s tab', 'a bot in Ana’s tab']);
  }, twoWithBots));

test('bots vote over the link to their tab, also while the replica of its person is down', () =>
  inRoom(async (room, [ana, ben]) => {
    await expectOnScreens(room, room.people, quorumLineOn, '4 replicas, 4 reachable, 3 needed');
    await press(room, ana, 'Crash');
    await expectOnScreens(room, [ben], (viewer) => nodeStatusOn(viewer, ana), 'crashed');
    await writeKey(room, ben, 'without', 30_000);
    await press(room, ana, 'Restart');
    await expectOnScreens(room, room.people, storeKeysOn, ['without']);
  }, twoWithBots));

test('a latecomer gets the seat of a bot in the next epoch', () =>
  inRoom(async (room, [ana, ben]) => {
    await writeKey(room, ben, 'before');
    const cleo = room.invite();
    const isLinked = () => viewOf(ana).members.some((one) => one.name === 'Cleo' && one.hasLinked);
    await waitFor(room, 5_000, isLinked);
    void room.facilitatorActions.giveSeat(present(viewOf(ana).seatTransfers[0]));
    await expectOnScreens(room, room.people, epochOn, 2);
    await writeKey(room, cleo, 'after', 15_000);
    await expectOnScreens(room, room.people, storeKeysOn, ['after', 'before']);
    const seats = viewOf(cleo).seats.map(({ name, bot }) => (bot ? 'a bot' : name));
    expect(seats).toEqual(['Ana', 'Ben', 'a bot', 'Cleo']);
    await expectOnScreens(room, [ana], ({ sessions }) => sessions.length, 2);
  }, twoWithBots));
