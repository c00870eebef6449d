import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { bothSides } from '#features/workshop/lessons/content/basics/both-sides.ts';
import { aNewDisk } from '#features/workshop/lessons/content/crashes/a-new-disk.ts';
import { findTheLiar } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOver } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { castOf, peopleWithoutWipe } from '#features/workshop/lessons/roles/cast.ts';
import { noProgress, patience } from '#features/workshop/lessons/conductor.ts';
import type { Participant } from '#features/workshop/lessons/participant.ts';
import { isAsking, lessonRecordOf } from '#features/workshop/lessons/run.ts';
import { publicRun } from '#features/workshop/lessons/roles/secret-roles.ts';
import { lessonMessages } from '#features/workshop/lessons/messages.ts';
import { replicaNumbered } from '#runtime/simulator/machine.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated.ts';
import { lessonView, ownPart, viewWithNames } from '#features/workshop/ui/lessons/view.ts';
import { pass, playTo } from './play.ts';
import { size } from '../../../setup/size.ts';

const persons = (length: number, isBot = false) =>
  Array.from({ length }, (_, i) => ({
    id: replicaNumbered(isBot ? 100 + i : i),
    isBot,
  }));
const draw = {
  bots: persons(9, true),
  facilitator: replicaNumbered(0),
  holder: null,
  random: Math.random,
};
const conditions = ({ timeline }: SimulatedLesson) =>
  timeline.last.replicas.map(({ condition }) => condition);

describe('acts', () => {
  async function acting() {
    const played = await SimulatedLesson.open(twoAreLeft, 1);
    playTo(played, ({ phase }) => phase === 'act');
    return {
      played,
      ben: played.participants[1] as Participant,
      eva: played.participants[2] as Participant,
    };
  }

  test('bots act for those who do not, and the screen names them', async () => {
    const { played, eva } = await acting();
    eva.press('person');
    pass(played, patience.act - 1_000);
    expect(conditions(played)).toEqual(['running', 'running', 'crashed', 'running']);
    pass(played, 2_000);
    expect(conditions(played)).toEqual(['running', 'running', 'crashed', 'crashed']);
    const view = lessonView(twoAreLeft, played.run, played.conductor.progress, null);
    expect(viewWithNames(view, played.nameOf).status).toContain('A bot did it for 2 players.');
  });

  test('a press can be undone, and so can a crash that the lesson did not ask for', async () => {
    const { played, ben, eva } = await acting();
    eva.press('person');
    played.timeline.act(played.timeline.now + 1, [{ type: 'crash', machine: 1, write: 'lost' }]);
    expect([ben, eva].map((one) => ownPart(twoAreLeft, played.run, one).undo)).toEqual([
      'other controls',
      'press',
    ]);
    ben.undo();
    eva.undo();
    expect(conditions(played)).not.toContain('crashed');
    expect(ownPart(twoAreLeft, played.run, eva)).toMatchObject({ button: 'Crash', undo: null });
  });

  test('a crash that the lesson did not ask for is undone once everybody has acted', async () => {
    const { played } = await acting();
    pass(played, 1_000);
    played.timeline.act(played.timeline.now + 1, [{ type: 'crash', machine: 1, write: 'lost' }]);
    playTo(played, ({ phase }) => phase === 'result');
    expect(played.run.results[0]?.text).toContain('2 of 4 computers run');
  });

  test('while bots play earlier steps again, the caption asks nothing of people', async () => {
    const played = await SimulatedLesson.open(whoTakesOver, 1);
    playTo(played, ({ step, phase }) => step === 1 && phase === 'watch');
    played.back();
    expect(lessonView(whoTakesOver, played.run, played.conductor.progress, null).caption).toBe(
      'Back to step 2. Bots play the earlier steps again.',
    );
  });

  test.each(size({ quick: [2], full: [0, 1, 2, 3] }))(
    'after “Back” in step %i, people act again, and the verdict is the same',
    async (at) => {
      const played = await SimulatedLesson.open(bothSides, 1);
      playTo(played, ({ step, phase }) => step === at && phase === 'watch');
      played.back();
      pass(played, 15_000);
      expect(played.run).toMatchObject({
        step: at,
        phase: at === 0 ? 'ask' : 'act',
        isLate: false,
        epoch: 2,
      });
      playTo(played, ({ phase }) => phase === 'verdict');
      expect(lessonRecordOf(bothSides, played.run)).toMatchObject({
        verdict: bothSides.verdict,
        results: { length: 3 },
      });
    },
  );
});

test('before the evidence, only the liar’s own screen tells who lies; and all messages fit their schema', async () => {
  const played = await SimulatedLesson.open(findTheLiar, 1);
  const knowing = new Set<number>();
  const messageSchema = v.union(lessonMessages.map(({ schema }) => schema));
  playTo(played, (run) => {
    if (run.step === 1 && run.phase === 'act') return true;
    // Alone, only the first player votes.
    const progress = isAsking(run) ? noProgress : played.conductor.progress;
    v.assert(messageSchema, {
      type: 'lesson',
      version: 1,
      progress,
      workshop: {
        run,
        cards: [],
        agenda: null,
        isScored: false,
        best: [],
        isByName: false,
        past: [],
      },
    });
    for (const [i, one] of played.participants.entries()) {
      v.assert(messageSchema, { type: 'lessonReport', version: 1, report: one.report });
      const view = lessonView(findTheLiar, publicRun(findTheLiar, run), progress, null);
      const text = JSON.stringify([view, ownPart(findTheLiar, run, one)]);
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
  const names = (...of: Parameters<typeof castOf>) =>
    castOf(...of).map(({ id, isBot }) =>
      isBot ? `Bot${parseInt(id, 16) - 100}` : `P${parseInt(id, 16)}`,
    );

  test('people get the roles that act, and bots the rest', () => {
    expect(names(twoAreLeft, { ...draw, people: persons(2) })).toEqual([
      'Bot0',
      'Bot1',
      'P0',
      'P1',
    ]);
  });

  test('the facilitator can give the card to anybody', async () => {
    const cast = names(findTheLiar, { ...draw, people: persons(20), holder: replicaNumbered(15) });
    expect([cast[0], new Set(cast).size]).toEqual(['P15', 7]);
  });

  const fourFrom = (first: number) => [...persons(4).slice(first), ...persons(first)];

  test.each([0, 1, 2, 3])('the facilitator never has to wipe its disk (%i)', (first) => {
    expect(names(aNewDisk, { ...draw, people: fourFrom(first) })[0]).toBe('P0');
  });

  test.each([0, 1, 2, 3])('in a group, a bot gets the role that loses its disk (%i)', (first) => {
    const people = fourFrom(first).slice(0, peopleWithoutWipe(aNewDisk));
    const cast = castOf(aNewDisk, { ...draw, people });
    expect(cast.filter(({ isBot }) => isBot).map(({ role }) => role)).toEqual(['A', 'Z']);
    expect(peopleWithoutWipe(twoAreLeft)).toBe(Infinity);
  });
});
