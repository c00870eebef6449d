/** Paxos in a room: proposers duel, and values collide. */
import { expect, test } from 'vitest';
import { ballotGridOf } from '#ui/cluster/protocols/paxos/ballot-grid.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { sendCommand } from '../helpers/actions.ts';
import { expectEvent, commandLineOn, viewOf, waitForLeader } from '../helpers/screen.ts';
import { expectOnScreens, expectWithin, inOrderedRoom } from '../helpers/story.ts';

const commandOf = ({ name }: Person): string => `put lunch = ${name}`;
const firstSlotOn = (viewer: Person) => present(ballotGridOf(viewOf(viewer).seats, 1));

/** The `writers` write while the room is frozen, so that none is first. Resolves when all are answered. */
async function writeAtOnce(room: SimulatedRoom, writers: readonly Person[]): Promise<void> {
  void room.facilitatorActions.freeze(true);
  await expectOnScreens(room, room.people, (viewer) => viewOf(viewer).header.frozen, true);
  for (const writer of writers) sendCommand(writer, commandOf(writer));
  await room.pass(250);
  void room.facilitatorActions.freeze(false);
  const states = () => writers.map((writer) => commandLineOn(writer, commandOf(writer))?.state);
  await expectWithin(room, 60_000, states, Array(writers.length).fill('done'));
}

test('[SPS5] two proposers duel for one slot, and back-off ends it', () =>
  inOrderedRoom(
    { protocol: 'paxos', pace: 'lecture', seats: 3 },
    async (room, [ana, ben, cleo]) => {
      await writeAtOnce(room, [ben, cleo]);
      await expectEvent(room, ana, /gives up ballot \d+ in slot 1/);
      const notes = firstSlotOn(ana).rows.map(({ note }) => note);
      expect(notes.join()).toContain('wanted put lunch = Ben');
      expect(notes.join()).toContain('wanted put lunch = Cleo');
    },
  ));

test('[FPS4] values collide in a fast step, and each gets a slot', () =>
  inOrderedRoom({ protocol: 'fastpaxos', pace: 'lecture' }, async (room, [ana]) => {
    await waitForLeader(room, room.people);
    await writeAtOnce(room, room.people);
    await expectEvent(room, ana, 'Values collide in slot 1');
    expect(firstSlotOn(ana).text).toContain('Different values got votes in one fast step');
    const slots = room.people.map((writer) =>
      present(commandLineOn(writer, commandOf(writer))?.index),
    );
    expect(new Set(slots).size).toBe(4);
  }));
