/** A room's limit on the size of commands, against honest and changed tabs. */
import { describe, expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { hasLog } from '#protocols/shared/contract/protocol.ts';
import { protocolNamed, roomProtocolNames, type RoomProtocolName } from '#protocols/registry.ts';
import { protocolRows } from '../../protocols/fixtures/protocol-rows.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import type { Person } from '../person.ts';
import type { SimulatedRoom } from '../simulated-room.ts';
import { watchLeader } from '../venue/situations.ts';
import {
  performAction,
  press,
  runCommand,
  startNextEpoch,
  storeValue,
  writeKey,
} from './helpers/actions.ts';
import { peopleExcept, viewOf } from './helpers/screen.ts';
import { expectWithin, inOrderedRoom, inRoom, screenWaitMsMax } from './helpers/story.ts';

const longestValue = 'x'.repeat(limits.roomCommandBytesMax - 'fits'.length);

/** Sends one byte too many, without the field's check. */
function sendLongCommand(person: Person): void {
  const command = { op: 'put', key: 'long', value: `${longestValue}x` } as const;
  performAction(person, { type: 'send', command });
}

const replicaOf = ({ device }: Person) => [...device.replicas].at(-1)?.inspect();

const holdersOf = (key: string, people: readonly Person[]): string[] =>
  people.filter((one) => replicaOf(one)?.read(key)).map(({ name }) => name);

/** Starts a new epoch, in which the client and the replica of `person` have no limit. */
async function changeCode(room: SimulatedRoom, person: Person): Promise<void> {
  person.device.commandBytesMax = Infinity;
  await startNextEpoch(room, { state: 'empty' });
  await writeKey(room, room.founder, 'first', screenWaitMsMax);
}

/** Restarts only the replica. If it has led, another one takes over meanwhile. */
async function restartWithLimit(room: SimulatedRoom, person: Person, bytesMax: number) {
  person.device.commandBytesMax = bytesMax;
  await press(room, person, 'Crash');
  await writeKey(room, room.founder, 'meanwhile', screenWaitMsMax);
  await press(room, person, 'Restart');
  await writeKey(room, person, 'back', screenWaitMsMax);
}

test('a client refuses a long command at once, and goes on', () =>
  inRoom(async (room, [ana, ben]) => {
    sendLongCommand(ben);
    const outcome = 'refused: a command in a room has at most 1600 bytes';
    await expectWithin(room, 500, () => viewOf(ben).commands.at(-1)?.outcome, outcome);
    await storeValue(room, ben, 'fits', longestValue);
    expect(viewOf(ana).vitals.refusedByPeer).toEqual([]);
  }));

const withClients = bySuiteSize<readonly RoomProtocolName[]>({
  quick: ['raft', 'pbft'],
  // These run in a sandbox, and have no log.
  full: protocolRows(
    roomProtocolNames.filter((name) => !protocolNamed(name).instances),
    ['own', 'noconsensus'],
  ),
});

describe.each(withClients)('%s', (protocol) => {
  const outline = protocolNamed(protocol);

  test('no replica takes the long command of a changed client, and the leader stays', () =>
    inOrderedRoom({ protocol }, async (room, [, ben, , dan]) => {
      await changeCode(room, dan);
      await restartWithLimit(room, dan, limits.roomCommandBytesMax);
      const isDeposed = watchLeader(room, protocol);
      sendLongCommand(dan);
      await room.pass(screenWaitMsMax);
      await storeValue(room, ben, 'fits', longestValue);
      expect(holdersOf('long', room.people)).toEqual([]);
      expect(viewOf(ben).vitals.refusedByPeer).toMatchObject([{ peer: 'Dan' }]);
      expect(isDeposed()).toBe(false);
    }));

  if (hasLog(outline))
    test('a changed replica cannot get a long command ordered, and the others go on', () =>
      inOrderedRoom({ protocol }, async (room, [, ben, , dan]) => {
        await changeCode(room, dan);
        await restartWithLimit(room, dan, Infinity);
        // Where leaders take turns, the changed replica loses its own.
        const hasTurn = outline.turnsPerWrite || replicaOf(dan)?.summary.role === 'leader';
        const isDeposed = watchLeader(room, protocol);
        sendLongCommand(dan);
        await room.pass(screenWaitMsMax);
        await storeValue(room, ben, 'fits', longestValue);
        expect(holdersOf('long', peopleExcept(room.people, dan))).toEqual([]);
        if (!hasTurn) expect(isDeposed()).toBe(false);
      }));

  test('a carried value that is longer than the limit can be read, extended and replaced', () =>
    inOrderedRoom({ protocol: 'raft' }, async (room, [, ben]) => {
      await storeValue(room, ben, 'fits', longestValue);
      await runCommand(room, ben, `append fits = ${longestValue}`);
      await startNextEpoch(room, { protocol });
      await room.pass(2_000);
      for (const typed of ['get fits', 'append fits = x']) {
        expect(await runCommand(room, ben, typed)).toMatchObject({ state: 'done' });
      }
      const lengths = () => room.people.map((one) => replicaOf(one)?.read('fits')?.length);
      await expectWithin(
        room,
        screenWaitMsMax,
        lengths,
        room.people.map(() => 2 * longestValue.length + 1),
      );
      await writeKey(room, ben, 'fits');
    }));
});

test('PBFT replaces a primary that proposes a long command', () =>
  inOrderedRoom({ protocol: 'pbft' }, async (room, [ana, ben]) => {
    await changeCode(room, ana);
    sendLongCommand(ana);
    await room.pass(500);
    await writeKey(room, ben, 'after', screenWaitMsMax);
    expect(replicaOf(ben)?.summary.term).toBe(1);
    expect(holdersOf('long', room.people)).toEqual([]);
  }));
