/** Votes of many people: who is counted, when a vote closes, and who learns what. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  Ballots,
  ballotsSchema,
  type StoredBallots,
} from '#features/workshop/lessons/votes/ballots.ts';
import { LessonRunner, lessonTimeoutsMs } from '#features/workshop/lessons/runner/lesson-runner.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import {
  lessonLimits,
  type LessonRun,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';
import {
  initialLessonRun,
  restartLessonStep,
  rewindLessonStep,
} from '#features/workshop/lessons/runner/run-transitions.ts';
import { publicLessonViewSchema } from '#features/workshop/lessons/public-view.ts';
import { ModerationFixture } from '../../../runtime/room/moderation-fixture.ts';
import { lessonRolesOf, voteRoundOf, voteStateOf } from '#features/workshop/lessons/lesson-run.ts';
import { unfinishedLessonRecord } from '#features/workshop/lessons/votes/vote-state.ts';
import { replicaIdOfNumber as id } from '#runtime/simulator/machine.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import { VoteCounter, ballotWriteIntervalMs } from '#features/workshop/in-room/vote-counter.ts';
import { playLessonUntil } from './play-lesson.ts';
import { present } from '../../../setup/present.ts';

const cast = lessonRolesOf(twoAreLeftLesson, 0).map((role, i) => ({
  role,
  id: id(i),
  isBot: false,
}));
const ids = (length: number, first = 0) => Array.from({ length }, (_, i) => id(first + i));

function hallOf(
  people: number,
  ballots = new Ballots(),
  run = initialLessonRun(twoAreLeftLesson, cast, 0),
) {
  const known = new Set(ids(people));
  const input = {
    voters: new Set(known),
    areVotersKnown: true,
    isKnown: (one: MemberId) => known.has(one),
    present: ids(cast.length),
    convicted: [],
    wiped: [],
    isForked: false,
    now: 0,
  };
  const box = { ballots, isByName: () => false };
  const runner = new LessonRunner(twoAreLeftLesson, run, () => input, box);
  const round = (): number => voteRoundOf(present(voteStateOf(runner.run)));
  return {
    input,
    ballots,
    runner,
    round,
    vote(who: readonly MemberId[], answer: number, turn = round()) {
      for (const one of who) runner.onVote(one, { turn, answer });
    },
    phaseAfter(ms: number) {
      runner.tick(0);
      runner.tick(ms);
      return runner.run.phase;
    },
    view: () => publicLessonView(twoAreLeftLesson, runner.run, runner.progress, null),
  };
}

describe('counting', () => {
  test('a change replaces a vote, a leaver counts, and a late or impossible vote does not', () => {
    const { input, ballots, runner, round, vote } = hallOf(5);
    vote(ids(3), 0);
    vote([id(0)], 1);
    input.voters.delete(id(1));
    vote([id(3)], 3);
    vote([id(3)], 1, round() + 1);
    expect(runner.progress).toMatchObject({ answered: 3, voters: 5 });
    runner.next();
    vote([id(2), id(4)], 1);
    expect(ballots.counts(round(), 3)).toEqual([2, 1, 0]);
  });

  test('what everybody gets is hardly larger for 1,200 people than for 5, and has no id of a voter', () => {
    const [few = '', many = ''] = [5, 1_200].map((people) => {
      const { runner, vote, view } = hallOf(people);
      vote(ids(people - 1), 1);
      runner.next();
      runner.askAgain();
      vote(ids(people - 1), 0);
      runner.next();
      return JSON.stringify([runner.run, v.parse(publicLessonViewSchema, view())]);
    });
    expect(many.length - few.length).toBeLessThan(30);
    expect(few).not.toContain(id(4));
  });

  test('[T5] a script with ever new keys pushes out only its own votes', () => {
    const { ballots, input, round, vote } = hallOf(10);
    vote(ids(9), 1);
    input.voters.delete(id(0));
    vote(ids(lessonLimits.votersMax + 20, 100), 0);
    vote([id(9)], 1);
    expect(ballots.counts(round(), 3)).toEqual([lessonLimits.votersMax - 10, 10, 0]);
    expect(v.is(ballotsSchema, ballots.stored)).toBe(true);
  });

  test('[T5] nor does it push out a person who votes after its keys, and falls asleep', () => {
    const { ballots, input, round, vote } = hallOf(10);
    vote(ids(lessonLimits.votersMax, 100), 0);
    vote([id(0)], 1);
    input.voters.delete(id(0));
    vote(ids(20, 5_000), 0);
    expect(ballots.answersIn(round()).get(id(0))).toBe(1);
  });

  test('a step that begins again keeps its votes, and “Play this step again” asks anew', () => {
    const { ballots, runner, vote } = hallOf(5);
    vote(ids(2), 1);
    runner.next();
    const after = (move: (...of: Parameters<typeof restartLessonStep>) => LessonRun) =>
      hallOf(5, new Ballots(ballots.stored), move(twoAreLeftLesson, runner.run, cast)).view();
    expect(after(restartLessonStep)).toMatchObject({ phase: 'voted', progress: { answered: 2 } });
    expect(after(rewindLessonStep)).toMatchObject({ phase: 'ask', progress: { answered: 0 } });
  });
});

describe('closing', () => {
  test('[T5] no share of the votes closes a vote, and no time does without the lecturer', () => {
    const { input, runner, vote, phaseAfter } = hallOf(1_200);
    vote(ids(1_199), 0);
    expect(phaseAfter(3_600_000)).toBe('ask');
    expect(runner.progress).toMatchObject({ isCounting: false, secondsLeft: 0 });
    vote([id(1_199)], 0);
    input.areVotersKnown = false;
    expect(phaseAfter(lessonTimeoutsMs.change)).toBe('ask');
    input.areVotersKnown = true;
    expect([phaseAfter(lessonTimeoutsMs.change - 1), phaseAfter(1)]).toEqual(['ask', 'voted']);
    expect(phaseAfter(3_600_000)).toBe('voted');
  });

  test('[T5] neither newcomers nor a second press make the countdown longer', () => {
    const { input, runner, vote, phaseAfter } = hallOf(5);
    runner.startCountdown();
    expect(phaseAfter(lessonTimeoutsMs.vote - 1)).toBe('ask');
    input.voters.add(id(50));
    vote([id(50)], 0);
    runner.startCountdown();
    expect(runner.progress).toMatchObject({ isCounting: true, secondsLeft: 1 });
    expect(phaseAfter(1)).toBe('voted');
  });
});

test('asked again, the first counts stay hidden until both stand side by side, and the last answer scores', () => {
  const { ballots, runner, round, vote, view } = hallOf(5);
  const first = round();
  vote(ids(2), 1);
  vote(ids(2, 2), 0);
  runner.next();
  expect(view()).toMatchObject({ mayAskAgain: true, poll: null });
  runner.askAgain();
  vote([id(4)], 2, first);
  vote([id(1)], 0);
  vote(ids(2, 2), 1);
  expect(view()).toMatchObject({ question: { round: 2 }, progress: { answered: 3 }, poll: null });
  expect(runner.run.votes).toMatchObject([{ counts: [] }]);
  runner.next();
  runner.askAgain();
  const { poll, phase, mayAskAgain } = view();
  expect([phase, mayAskAgain, present(poll).right]).toEqual(['voted', false, null]);
  expect(poll?.answers.map(({ before, count }) => [before, count])).toEqual([
    [2, 1],
    [2, 2],
    [0, 0],
  ]);
  const scorers = () => [...ballots.scores([{ ...present(poll), right: 1 }]).keys()].sort();
  expect(scorers()).toEqual([id(0), id(2), id(3)]);
  ballots.move(id(0), id(7));
  expect(scorers()).toEqual([id(2), id(3), id(7)]);
});

test('a lesson that is stopped keeps its votes', () => {
  const { ballots, runner, vote } = hallOf(5);
  expect(unfinishedLessonRecord(twoAreLeftLesson, runner.run, ballots)).toBeNull();
  vote(ids(2), 1);
  expect(unfinishedLessonRecord(twoAreLeftLesson, runner.run, ballots)?.polls).toMatchObject([
    { right: null, answers: [{ count: 0 }, { count: 2 }, { count: 0 }] },
  ]);
});

describe('the disk', () => {
  const scored = (run: LessonRun): Workshop => ({
    run,
    cards: [],
    agenda: null,
    isScored: true,
    topScores: [],
    isByName: false,
    past: [],
  });

  function counting() {
    const writes: { ballots: StoredBallots; end: () => void }[] = [];
    const confirmedIds: MemberId[] = [];
    const counter = new VoteCounter({
      write: (ballots) =>
        new Promise((resolve) => writes.push({ ballots, end: () => resolve({ ok: true }) })),
      moderation: new ModerationFixture({}).moderation,
      confirmed: (changed) => confirmedIds.push(...changed),
    });
    async function endWrite(): Promise<void> {
      present(writes.at(-1)).end();
      await new Promise((resolve) => setTimeout(resolve));
    }
    return { writes, told: confirmedIds, counter, endWrite };
  }

  test('1,200 votes share one write, and none is confirmed before that is over', async () => {
    const { writes, told: confirmedIds, counter, endWrite } = counting();
    const { runner, round, vote } = hallOf(1_201, counter.ballots);
    const workshop = scored(runner.run);
    vote(ids(1_200), 1);
    counter.tick(ballotWriteIntervalMs, workshop);
    vote([id(1_200)], 1);
    counter.tick(ballotWriteIntervalMs, workshop);
    expect([writes.length, confirmedIds.length, counter.ownOf(id(0)).vote]).toEqual([1, 0, null]);
    await endWrite();
    expect(confirmedIds).toEqual(ids(1_200));
    expect(counter.ownOf(id(0)).vote).toEqual({ turn: round(), answer: 1 });
    const stored = v.parse(ballotsSchema, writes[0]?.ballots);
    expect(hallOf(0, new Ballots(stored), runner.run).runner.progress.answered).toBe(1_200);
    expect(JSON.stringify(stored).length).toBeLessThan(70_000);
  });

  test.each([
    ['gets a point', 'result', 1],
    ['gets none if the step was skipped', 'watch', 0],
  ])('a right answer %s', async (_, last, score) => {
    const simulation = await SimulatedLesson.open(twoAreLeftLesson, 1);
    const { counter, endWrite } = counting();
    simulation.answer(1);
    counter.ballots.cast(id(0), present(simulation.voteUpTo(simulation.run.step)), () => 'here');
    playLessonUntil(simulation, ({ phase }) => phase === last);
    simulation.next();
    counter.tick(0, scored(simulation.run));
    await endWrite();
    expect([counter.ownOf(id(0)).score, counter.topScores.length]).toEqual([score, score]);
  });
});
