/** Classes play the built-in workshops from the first slide to the last, on a classroom's Wi-Fi. */
import { expect, test } from 'vitest';
import { nextAgendaItem } from '#features/workshop/in-room/workshop-controller.ts';
import { builtInAgendas, shortWorkshop } from '#features/workshop/lessons/content/index.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, isReleaseSize } from '../../setup/suite-size.ts';
import { closingCountsOn, SimulatedWorkshop } from '../lectures/workshop.ts';
import { SimulatedRoom } from '../simulated-room.ts';
import { venues } from '../world/venue.ts';
import { roomLessonsOf, startLesson } from './helpers/lessons.ts';

const classOf = (students: number, minutes = 45) => ({ students, minutes });

const classes = isReleaseSize
  ? [classOf(1), classOf(2), classOf(12), classOf(40), classOf(2, 90), classOf(12, 90)]
  : [classOf(1), classOf(2, 90)];

if (isFullSize) {
  test.each(classes)(
    'a class of $students plays the workshop of $minutes minutes, and its closing counts are true',
    { timeout: 1_800_000 },
    ({ students, minutes }) =>
      SimulatedRoom.play(
        1,
        async (room) => {
          const workshop = new SimulatedWorkshop(room);
          await workshop.play(present(builtInAgendas.get(minutes)), students);
          const { groupCount: n, effects, predictions } = workshop;
          const clusters = n === 1 ? 'cluster' : 'clusters';
          expect(effects).toEqual([n, n, n, 0]);
          for (const person of room.people) {
            expect(closingCountsOn(person)).toEqual([
              `${n} of ${n} Raft ${clusters} replaced a crashed leader.`,
              `${n} of ${n} Raft ${clusters} stopped without a quorum.`,
              `${n} of ${n} Raft ${clusters} broke when a replica lied.`,
              `0 of ${n} PBFT ${clusters} broke when a replica lied.`,
              `${predictions.right} of ${predictions.all} predictions came true.`,
            ]);
          }
        },
        venues.classroom,
      ),
  );
}

test('in a room without guests, a lesson replaces each pair of groups items', () =>
  SimulatedRoom.play(1, async (room) => {
    await room.open({ people: [{}], bots: 0, keepWriting: false });
    const index = shortWorkshop.items.findIndex(({ type }) => type === 'groups');
    await startLesson(room, room.founder, { agenda: shortWorkshop, index });
    const { workshop } = present(roomLessonsOf(room.founder).controller);
    expect(workshop.run?.lesson).toBe('two-are-left');
    expect(nextAgendaItem(workshop)).toMatchObject({ alone: 'one-liar' });
  }));
