/** What a room of four must do under every protocol of the registry. A new protocol needs no change here. */
import { describe, expect, test } from 'vitest';
import { protocolNamed, protocolNames } from '#protocols/registry.ts';
import { readModes } from '#protocols/shared/contract/service/client.ts';
import { isLeading } from '#runtime/cluster/seat-view.ts';
import { startedInstancesOf } from '#ui/cluster/model/consensus-instances.ts';
import { sampleProtocols } from '../../protocols/fixtures/protocol-rows.ts';
import { present } from '../../setup/present.ts';
import { proposeIfWaiting } from '../fuzzer/acts/controls.ts';
import type { Person } from '../person.ts';
import { runLoad, performAction, press, sendCommand, writeKey } from './helpers/actions.ts';
import {
  convictedNamesOn,
  expectSameScreens,
  expectStored,
  seatOn,
  sessionOf,
  viewOf,
  peopleExcept,
} from './helpers/screen.ts';
import {
  expectOnScreens,
  expectWithin,
  inRoom,
  plainDevices,
  screenWaitMsMax,
} from './helpers/story.ts';

const protocols = sampleProtocols(protocolNames);
const withCommands = protocols.filter((name) => !protocolNamed(name).instances);
const withInstances = protocols.filter((name) => protocolNamed(name).instances);
/** A write has left its tab after this time, and is not decided yet. */
const inFlightMs = 10;

/** Where nobody leads, the founder's neighbour does as well as any. */
function mostNeeded(among: readonly Person[]): Person {
  const leads = (person: Person) => isLeading(present(seatOn(person, person)));
  return among.find(leads) ?? present(among[1]);
}

describe.each(withCommands)('%s', (protocol) => {
  test('all write at once; the leader crashes during a write, and catches up; then its tab closes for good', () =>
    inRoom(
      async (room) => {
        const all = room.people;
        await runLoad(room, all);
        const crashed = mostNeeded(all);
        const rest = peopleExcept(all, crashed);
        sendCommand(present(rest[0]), 'put during = x');
        await room.pass(inFlightMs);
        await press(room, crashed, 'Crash');
        await runLoad(room, rest);
        await expectOnScreens(room, all, (one) => seatOn(one, crashed)?.condition, 'crashed');

        await press(room, crashed, 'Restart');
        await writeKey(room, crashed, 'back', screenWaitMsMax);
        await expectStored(room, [crashed], { during: 'x' });
        await expectSameScreens(room, all);

        const gone = mostNeeded(all);
        const left = peopleExcept(all, gone);
        gone.tab.close();
        await runLoad(room, left);
        await writeKey(room, present(left[0]), 'last', screenWaitMsMax);
        await expectStored(room, left, { last: 'x' });
        expect(left.map(convictedNamesOn)).toEqual([[], [], []]);
      },
      { protocol, people: plainDevices(4) },
    ));

  // Just after a change of protocol, the screen still offers the modes of the last one.
  test('a read is answered in every mode, also in one that the protocol lacks', () =>
    inRoom(
      async (room, [ana]) => {
        await writeKey(room, ana, 'k', screenWaitMsMax);
        for (const read of readModes) {
          performAction(ana, { type: 'send', command: { op: 'get', key: 'k', read } });
        }
        const states = () => viewOf(ana).commands.map(({ state }) => state);
        await expectWithin(room, screenWaitMsMax, states, ['done', ...readModes.map(() => 'done')]);
      },
      { protocol, people: plainDevices(4) },
    ));
});

describe.each(withInstances)('%s', (protocol) => {
  const decisionOn = (person: Person) =>
    startedInstancesOf(seatOn(person, person)?.summary ?? null)[0]?.decision;

  test('all inputs are equal, and every replica decides that value', () =>
    inRoom(
      async (room, [ana]) => {
        // The generals never repeat a message, so all replicas must run before the first input.
        await expectOnScreens(room, room.people, ({ view }) => view?.header.alive, 4);
        const { inputs } = present(protocolNamed(protocol).instances);
        for (const person of inputs === 'all' ? room.people : [ana]) {
          expect(proposeIfWaiting(sessionOf(person), viewOf(person), 1)).toBe(true);
        }
        // Coins may decide how many rounds it takes.
        await expectWithin(room, 60_000, () => room.people.map(decisionOn), [1, 1, 1, 1]);
      },
      { protocol, people: plainDevices(4) },
    ));
});
