/** Classes play the built-in workshops from the first slide to the last, on a classroom's Wi-Fi. */
import { expect, test } from 'vitest';
import { nextAgendaItem } from '#features/workshop/in-room/workshop-controller.ts';
import { agendaForOnePerson } from '#features/workshop/lessons/agenda/agenda.ts';
import { builtInAgendas, shortWorkshop } from '#features/workshop/lessons/content/index.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, isReleaseSize } from '../../setup/suite-size.ts';
import { closingCountsOn, countsTaughtBy, SimulatedWorkshop } from '../lectures/workshop.ts';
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
          await workshop.open(present(builtInAgendas.get(minutes)), { students, manner: 'obey' });
          await workshop.playToEnd();
          const { played, surprises, predictions } = workshop;
          expect(surprises).toEqual([]);
          for (const person of room.people) {
            expect(closingCountsOn(person)).toEqual([
              ...countsTaughtBy(present(played[0]).outcomes.length),
              `${predictions.right} of ${predictions.all} predictions came true.`,
            ]);
          }
        },
        venues.classroom,
      ),
  );
}

test('in a room without guests, lessons replace the experiments', () =>
  SimulatedRoom.play(1, async (room) => {
    await room.open({ people: [{}], bots: 0, keepWriting: false });
    const index = shortWorkshop.items.findIndex(({ type }) => type === 'groups');
    await startLesson(room, room.founder, { agenda: shortWorkshop, index });
    const { workshop } = present(roomLessonsOf(room.founder).controller);
    expect(workshop.run?.lesson).toBe('two-are-left');
    expect(nextAgendaItem(workshop)).toMatchObject({ alone: 'one-liar' });
    expect(agendaForOnePerson(shortWorkshop).items.at(-1)).toEqual({
      type: 'lesson',
      id: 'two-ledgers',
    });
  }));
