/** Paxos in a room: proposers duel, and values collide. */
import { expect, test } from 'vitest';
import { ballotGridOf } from '#ui/cluster/protocols/paxos/table.ts';
import { present } from '../../../setup/present.ts';
import type { Classroom } from '../../classroom.ts';
import type { Person } from '../../person.ts';
import { send } from '../helpers/actions.ts';
import { expectEvent, lineOn, viewOf, waitForLeader } from '../helpers/screen.ts';
import { expectOnScreens, expectWithin, inSeats } from '../helpers/story.ts';

const commandOf = ({ name }: Person): string => `put lunch = ${name}`;
const firstSlotOn = (viewer: Person) => present(ballotGridOf(viewOf(viewer).seats, 1));

/** The `writers` write while the room is frozen, so that none is first. Resolves when all are answered. */
async function writeAtOnce(room: Classroom, writers: readonly Person[]): Promise<void> {
  void room.orders.freeze(true);
  await expectOnScreens(room, room.people, (viewer) => viewOf(viewer).header.frozen, true);
  for (const writer of writers) send(writer, commandOf(writer));
  await room.pass(250);
  void room.orders.freeze(false);
  const states = () => writers.map((writer) => lineOn(writer, commandOf(writer))?.state);
  await expectWithin(room, 60_000, states, Array(writers.length).fill('done'));
}

test('[SPS5] two proposers duel for one slot, and back-off ends it', () =>
  inSeats({ protocol: 'paxos', pace: 'lecture', seats: 3 }, async (room, [ana, ben, cleo]) => {
    await writeAtOnce(room, [ben, cleo]);
    await expectEvent(room, ana, /gives up ballot \d+ in slot 1/);
    const notes = firstSlotOn(ana).rows.map(({ note }) => note);
    expect(notes.join()).toContain('wanted put lunch = Ben');
    expect(notes.join()).toContain('wanted put lunch = Cleo');
  }));

test('[FPS4] values collide in a fast step, and each gets a slot', () =>
  inSeats({ protocol: 'fastpaxos', pace: 'lecture' }, async (room, [ana]) => {
    await waitForLeader(room, room.people);
    await writeAtOnce(room, room.people);
    await expectEvent(room, ana, 'Values collide in slot 1');
    expect(firstSlotOn(ana).text).toContain('Different values got votes in one fast step');
    const slots = room.people.map((writer) => present(lineOn(writer, commandOf(writer))?.index));
    expect(new Set(slots).size).toBe(4);
  }));
