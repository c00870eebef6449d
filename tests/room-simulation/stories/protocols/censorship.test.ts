/** The lie G11 in a room: its forecast, what its liar's screen says, and who waits. */
import { expect, test } from 'vitest';
import { protocolRows } from '../../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../../setup/present.ts';
import {
  cutOff,
  healLinks,
  press,
  sendCommand,
  startLying,
  startNextEpoch,
  storeValue,
  writeKey,
} from '../helpers/actions.ts';
import { ownLiarViewOn } from '../helpers/evidence.ts';
import { commandLineOn, peopleExcept, waitForLeader } from '../helpers/screen.ts';
import { expectOnScreens, inRoom, plainDevices, screenWaitMsMax } from '../helpers/story.ts';

const waitsFor = (liar) => ownLiarViewOn(liar).waitsFor;
const people = plainDevices(4);

test.each(protocolRows(['raft', 'multipaxos', 'vr', 'zab'], ['multipaxos']))(
  '[G11] a leader of %s censors the first other person who writes, and nobody else',
  (protocol) =>
    inRoom(
      async (room) => {
        const liar = await waitForLeader(room, room.people);
        const [victim, other] = peopleExcept(room.people, liar);
        await startLying(room, liar, { what: 'G11' });
        await writeKey(room, liar, 'own');
        await expectOnScreens(room, [liar], waitsFor, 'a command of another person');

        const stateOf = (one) => commandLineOn(one, 'put lunch = rice')?.state;
        sendCommand(victim, 'put lunch = rice');
        await room.pass(screenWaitMsMax);
        await writeKey(room, other, 'other');
        expect([stateOf(victim), waitsFor(liar)]).toEqual(['waiting', null]);
        await press(room, liar, 'Stop lying');
        await expectOnScreens(room, [victim], stateOf, 'done');
      },
      { protocol, people },
    ),
);

test('[G11] a censor spares those who are not chosen, and the orders of a facilitator', () =>
  inRoom(
    async (room, [ana]) => {
      cutOff(ana, peopleExcept(room.people, ana));
      const liar = await waitForLeader(room, peopleExcept(room.people, ana));
      healLinks(ana);
      await writeKey(room, ana, 'back');
      const other = present(peopleExcept(room.people, liar, ana)[0]);
      await startLying(room, other, { what: 'G11' });
      await expectOnScreens(room, [other], waitsFor, 'your turn to lead');
      await startLying(room, liar, { what: 'G11', to: [ana] });
      await writeKey(room, other, 'other');
      sendCommand(ana, 'put lunch = rice');
      await expectOnScreens(room, [liar], waitsFor, null);
      await startNextEpoch(room);
    },
    { people },
  ));

test('[G11] a primary of PBFT is replaced, and then its victim gets the answer', () =>
  inRoom(
    async (room) => {
      const liar = await waitForLeader(room, room.people);
      const honest = peopleExcept(room.people, liar);
      await startLying(room, liar, { what: 'G11' });
      await writeKey(room, liar, 'own', 1_000);
      await storeValue(room, honest[0], 'lunch', 'rice');
      await waitForLeader(room, honest);
    },
    { protocol: 'pbft', people },
  ));

test.each(protocolRows(['hotstuff', 'tendermint', 'jolteon', 'basichotstuff']))(
  '[G11] under %s a later leader proposes the commands of the victim',
  (protocol) =>
    inRoom(
      async (room, [ana, ben]) => {
        await startLying(room, ben, { what: 'G11' });
        await writeKey(room, ben, 'own');
        await expectOnScreens(room, [ben], waitsFor, 'a command of another person');
        for (const word of ['soup', 'rice', 'tea', 'pie'])
          await storeValue(room, ana, 'lunch', word);
        expect(waitsFor(ben)).toBeNull();
      },
      { protocol, people },
    ),
);

test.each(protocolRows(['paxos', 'fastpaxos', 'honeybadger'], ['paxos']))(
  '[G11] under %s no command of a seat reaches a censor, and its screen says so',
  (protocol) =>
    inRoom(
      async (room, [ana, ben]) => {
        await startLying(room, ben, { what: 'G11' });
        for (const writer of [ben, ana]) await writeKey(room, writer, writer.name);
        await expectOnScreens(room, [ben], waitsFor, 'a command of a person without a seat');
      },
      { protocol, people },
    ),
);
