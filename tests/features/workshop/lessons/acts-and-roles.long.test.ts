import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { bothSidesLesson } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { aNewDiskLesson } from '#features/workshop/lessons/content/crashes/a-new-disk.ts';
import { findTheLiarLesson } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { assignRoles } from '#features/workshop/lessons/roles/assign-roles.ts';
import {
  emptyLessonProgress,
  lessonTimeoutsMs,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { LessonParticipant } from '#features/workshop/lessons/participant/participant.ts';
import {
  isQuestionPhase,
  lessonRecordOf,
  withMentionsResolved,
} from '#features/workshop/lessons/lesson-run.ts';
import { publicLessonRun } from '#features/workshop/lessons/roles/secret-roles.ts';
import { lessonMessages } from '#features/workshop/lessons/messages.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { publicLessonView, ownRoleView } from '#features/workshop/ui/lessons/view.ts';
import { advanceLesson, playLessonUntil } from './play-lesson.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

const persons = (length: number, isBot = false) =>
  Array.from({ length }, (_, i) => ({
    id: replicaIdOfNumber(isBot ? 100 + i : i),
    isBot,
  }));
const draw = {
  bots: persons(9, true),
  facilitator: replicaIdOfNumber(0),
  holder: null,
  random: Math.random,
};
const conditions = ({ timeline }: SimulatedLesson) =>
  timeline.last.replicas.map(({ condition }) => condition);

describe('acts', () => {
  async function acting() {
    const simulation = await SimulatedLesson.open(twoAreLeftLesson, 1);
    playLessonUntil(simulation, ({ phase }) => phase === 'act');
    return {
      simulation,
      ben: simulation.participants[1] as LessonParticipant,
      eva: simulation.participants[2] as LessonParticipant,
    };
  }

  test('bots act for those who do not, and the screen names them', async () => {
    const { simulation, eva } = await acting();
    eva.press('person');
    advanceLesson(simulation, lessonTimeoutsMs.act - 1_000);
    expect(conditions(simulation)).toEqual(['running', 'running', 'crashed', 'running']);
    advanceLesson(simulation, 2_000);
    expect(conditions(simulation)).toEqual(['running', 'running', 'crashed', 'crashed']);
    const view = publicLessonView(
      twoAreLeftLesson,
      simulation.run,
      simulation.runner.progress,
      null,
    );
    expect(withMentionsResolved(view, simulation.nameOf).status).toContain(
      'A bot did it for 2 people.',
    );
  });

  test('a press can be undone, and so can a crash that the lesson did not ask for', async () => {
    const { simulation, ben, eva } = await acting();
    eva.press('person');
    simulation.timeline.act(simulation.timeline.now + 1, [
      { type: 'crash', machine: 1, write: 'lost' },
    ]);
    expect(
      [ben, eva].map((one) => ownRoleView(twoAreLeftLesson, simulation.run, one).undo),
    ).toEqual(['other controls', 'press']);
    ben.undo();
    eva.undo();
    expect(conditions(simulation)).not.toContain('crashed');
    expect(ownRoleView(twoAreLeftLesson, simulation.run, eva)).toMatchObject({
      button: 'Crash',
      undo: null,
    });
  });

  test('a crash that the lesson did not ask for is undone once everybody has acted', async () => {
    const { simulation } = await acting();
    advanceLesson(simulation, 1_000);
    simulation.timeline.act(simulation.timeline.now + 1, [
      { type: 'crash', machine: 1, write: 'lost' },
    ]);
    playLessonUntil(simulation, ({ phase }) => phase === 'result');
    expect(simulation.run.results[0]?.text).toContain('2 of 4 replicas run');
  });

  test('while bots play earlier steps again, the caption asks nothing of people', async () => {
    const simulation = await SimulatedLesson.open(whoTakesOverLesson, 1);
    playLessonUntil(simulation, ({ step, phase }) => step === 5 && phase === 'watch');
    simulation.playAgain();
    expect(
      publicLessonView(whoTakesOverLesson, simulation.run, simulation.runner.progress, null)
        .caption,
    ).toBe('Back to step 6. Bots play the earlier steps again.');
  });

  test.each(bySuiteSize({ quick: [2], full: [0, 1, 2, 3] }))(
    'after “Play again” in step %i, people act again, and the verdict is the same',
    async (at) => {
      const simulation = await SimulatedLesson.open(bothSidesLesson, 1);
      playLessonUntil(simulation, ({ step, phase }) => step === at && phase === 'watch');
      simulation.playAgain();
      advanceLesson(simulation, 15_000);
      expect(simulation.run).toMatchObject({
        step: at,
        phase: at === 0 ? 'ask' : 'act',
        isLate: false,
        epoch: 2,
      });
      playLessonUntil(simulation, ({ phase }) => phase === 'verdict');
      expect(lessonRecordOf(bothSidesLesson, simulation.run)).toMatchObject({
        verdict: bothSidesLesson.verdict,
        results: { length: 3 },
      });
    },
  );
});

test('before the evidence, only the liar’s own screen tells who lies; and all messages fit their schema', async () => {
  const simulation = await SimulatedLesson.open(findTheLiarLesson, 1);
  const knowing = new Set<number>();
  const messageSchema = v.union(lessonMessages.map(({ schema }) => schema));
  playLessonUntil(simulation, (run) => {
    if (run.step === 1 && run.phase === 'act') return true;
    // Alone, only the first player votes.
    const progress = isQuestionPhase(run) ? emptyLessonProgress : simulation.runner.progress;
    v.assert(messageSchema, {
      type: 'lesson',
      version: 1,
      progress,
      workshop: {
        run,
        cards: [],
        agenda: null,
        isScored: false,
        topScores: [],
        isByName: false,
        past: [],
      },
    });
    for (const [i, one] of simulation.participants.entries()) {
      v.assert(messageSchema, { type: 'lessonReport', version: 1, report: one.report });
      const view = publicLessonView(
        findTheLiarLesson,
        publicLessonRun(findTheLiarLesson, run),
        progress,
        null,
      );
      const text = JSON.stringify([view, ownRoleView(findTheLiarLesson, run, one)]);
      expect(view.isHidden).toBe(true);
      // Every player appears equally often.
      expect(new Set(run.cast.map(({ id }) => text.split(id).length)).size).toBe(1);
      if (text.includes('You are the liar')) knowing.add(i);
    }
    return false;
  });
  expect([...knowing]).toEqual([0]);
});

describe('roles', () => {
  const names = (...of: Parameters<typeof assignRoles>) =>
    assignRoles(...of).map(({ id, isBot }) =>
      isBot ? `Bot${parseInt(id, 16) - 100}` : `P${parseInt(id, 16)}`,
    );

  test('people get the roles that act, and bots the rest', () => {
    expect(names(twoAreLeftLesson, { ...draw, people: persons(2) })).toEqual([
      'Bot0',
      'Bot1',
      'P0',
      'P1',
    ]);
  });

  test('the facilitator can give the card to anybody', async () => {
    const cast = names(findTheLiarLesson, {
      ...draw,
      people: persons(20),
      holder: replicaIdOfNumber(15),
    });
    expect([cast[0], new Set(cast).size]).toEqual(['P15', 7]);
  });

  const fourFrom = (first: number) => [...persons(4).slice(first), ...persons(first)];

  test.each([0, 1, 2, 3])('the facilitator never has to wipe its disk (%i)', (first) => {
    expect(names(aNewDiskLesson, { ...draw, people: fourFrom(first) })[0]).toBe('P0');
  });
});
