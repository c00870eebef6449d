/** Votes of many people: who is counted, when a vote closes, and who learns what. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import {
  Ballots,
  ballotsSchema,
  type StoredBallots,
} from '#features/workshop/lessons/votes/ballots.ts';
import { Conductor, patience } from '#features/workshop/lessons/conductor.ts';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import {
  lessonLimits,
  type LessonRun,
  type Workshop,
} from '#features/workshop/lessons/messages.ts';
import { firstRun, runAgain, runBefore } from '#features/workshop/lessons/moves.ts';
import { publicViewSchema } from '#features/workshop/lessons/public-view.ts';
import { rolesOf, roundOf, votingOf } from '#features/workshop/lessons/run.ts';
import { unfinishedRecord } from '#features/workshop/lessons/votes/voting.ts';
import { replicaNumbered as id } from '#runtime/simulator/machine.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated.ts';
import { lessonView } from '#features/workshop/ui/lessons/view.ts';
import { VoteCounter, writePauseMs } from '#features/workshop/in-room/vote-counter.ts';
import { playTo } from './play.ts';
import { present } from '../../../setup/present.ts';

const cast = rolesOf(twoAreLeft, 0).map((role, i) => ({ role, id: id(i), isBot: false }));
const ids = (length: number, first = 0) => Array.from({ length }, (_, i) => id(first + i));

function hallOf(people: number, ballots = new Ballots(), run = firstRun(twoAreLeft, cast, 0)) {
  const around = {
    voters: new Set(ids(people)),
    areVotersKnown: true,
    present: ids(cast.length),
    convicted: [],
    wiped: [],
    isForked: false,
    now: 0,
  };
  const box = { ballots, isByName: () => false };
  const conductor = new Conductor(twoAreLeft, run, () => around, box);
  const round = (): number => roundOf(present(votingOf(conductor.run)));
  return {
    around,
    ballots,
    conductor,
    round,
    vote(who: readonly MemberId[], answer: number, turn = round()) {
      for (const one of who) conductor.onVote(one, { turn, answer });
    },
    phaseAfter(ms: number) {
      conductor.tick(0);
      conductor.tick(ms);
      return conductor.run.phase;
    },
    view: () => lessonView(twoAreLeft, conductor.run, conductor.progress, null),
  };
}

describe('counting', () => {
  test('a change replaces a vote, a leaver counts, and a late or impossible vote does not', () => {
    const { around, ballots, conductor, round, vote } = hallOf(5);
    vote(ids(3), 0);
    vote([id(0)], 1);
    around.voters.delete(id(1));
    vote([id(3)], 3);
    vote([id(3)], 1, round() + 1);
    expect(conductor.progress).toMatchObject({ answered: 3, voters: 5 });
    conductor.next();
    vote([id(2), id(4)], 1);
    expect(ballots.counts(round(), 3)).toEqual([2, 1, 0]);
  });

  test('what everybody gets is hardly larger for 1,200 people than for 5, and has no id of a voter', () => {
    const [few = '', many = ''] = [5, 1_200].map((people) => {
      const { conductor, vote, view } = hallOf(people);
      vote(ids(people - 1), 1);
      conductor.next();
      conductor.askAgain();
      vote(ids(people - 1), 0);
      conductor.next();
      return JSON.stringify([conductor.run, v.parse(publicViewSchema, view())]);
    });
    expect(many.length - few.length).toBeLessThan(30);
    expect(few).not.toContain(id(4));
  });

  test('[T5] a script with ever new keys pushes out only its own votes', () => {
    const { ballots, around, round, vote } = hallOf(10);
    vote(ids(9), 1);
    around.voters.delete(id(0));
    vote(ids(lessonLimits.votersMax + 20, 100), 0);
    vote([id(9)], 1);
    expect(ballots.counts(round(), 3)).toEqual([lessonLimits.votersMax - 10, 10, 0]);
    expect(v.is(ballotsSchema, ballots.stored)).toBe(true);
  });

  test('a step that begins again keeps its votes, and “Back” asks anew', () => {
    const { ballots, conductor, vote } = hallOf(5);
    vote(ids(2), 1);
    conductor.next();
    const after = (move: (...of: Parameters<typeof runAgain>) => LessonRun) =>
      hallOf(5, new Ballots(ballots.stored), move(twoAreLeft, conductor.run, cast)).view();
    expect(after(runAgain)).toMatchObject({ phase: 'voted', progress: { answered: 2 } });
    expect(after(runBefore)).toMatchObject({ phase: 'ask', progress: { answered: 0 } });
  });
});

describe('closing', () => {
  test('[T5] no share of the votes closes a vote, and no time does without the lecturer', () => {
    const { around, conductor, vote, phaseAfter } = hallOf(1_200);
    vote(ids(1_199), 0);
    expect(phaseAfter(3_600_000)).toBe('ask');
    expect(conductor.progress).toMatchObject({ isCounting: false, secondsLeft: 0 });
    vote([id(1_199)], 0);
    around.areVotersKnown = false;
    expect(phaseAfter(patience.change)).toBe('ask');
    around.areVotersKnown = true;
    expect([phaseAfter(patience.change - 1), phaseAfter(1)]).toEqual(['ask', 'voted']);
    expect(phaseAfter(3_600_000)).toBe('voted');
  });

  test('[T5] neither newcomers nor a second press make the countdown longer', () => {
    const { around, conductor, vote, phaseAfter } = hallOf(5);
    conductor.startCountdown();
    expect(phaseAfter(patience.vote - 1)).toBe('ask');
    around.voters.add(id(50));
    vote([id(50)], 0);
    conductor.startCountdown();
    expect(conductor.progress).toMatchObject({ isCounting: true, secondsLeft: 1 });
    expect(phaseAfter(1)).toBe('voted');
  });
});

test('asked again, the first counts stay hidden until both stand side by side, and the last answer scores', () => {
  const { ballots, conductor, round, vote, view } = hallOf(5);
  const first = round();
  vote(ids(2), 1);
  vote(ids(2, 2), 0);
  conductor.next();
  expect(view()).toMatchObject({ mayAskAgain: true, poll: null });
  conductor.askAgain();
  vote([id(4)], 2, first);
  vote([id(1)], 0);
  vote(ids(2, 2), 1);
  expect(view()).toMatchObject({ question: { round: 2 }, progress: { answered: 3 }, poll: null });
  expect(conductor.run.votes).toMatchObject([{ counts: [] }]);
  conductor.next();
  conductor.askAgain();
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
  const { ballots, conductor, vote } = hallOf(5);
  expect(unfinishedRecord(twoAreLeft, conductor.run, ballots)).toBeNull();
  vote(ids(2), 1);
  expect(unfinishedRecord(twoAreLeft, conductor.run, ballots)?.polls).toMatchObject([
    { right: null, answers: [{ count: 0 }, { count: 2 }, { count: 0 }] },
  ]);
});

describe('the disk', () => {
  const scored = (run: LessonRun): Workshop => ({
    run,
    cards: [],
    agenda: null,
    isScored: true,
    best: [],
    isByName: false,
    past: [],
  });

  function counting() {
    const writes: { ballots: StoredBallots; end: () => void }[] = [];
    const told: MemberId[] = [];
    const counter = new VoteCounter({
      write: (ballots) => new Promise<void>((end) => writes.push({ ballots, end })),
      nameOf: () => 'Guest',
      confirmed: (changed) => told.push(...changed),
    });
    async function endWrite(): Promise<void> {
      present(writes.at(-1)).end();
      await new Promise((resolve) => setTimeout(resolve));
    }
    return { writes, told, counter, endWrite };
  }

  test('1,200 votes share one write, and none is confirmed before that is over', async () => {
    const { writes, told, counter, endWrite } = counting();
    const { conductor, round, vote } = hallOf(1_201, counter.ballots);
    const workshop = scored(conductor.run);
    vote(ids(1_200), 1);
    counter.tick(writePauseMs, workshop);
    vote([id(1_200)], 1);
    counter.tick(writePauseMs, workshop);
    expect([writes.length, told.length, counter.ownOf(id(0)).vote]).toEqual([1, 0, null]);
    await endWrite();
    expect(told).toEqual(ids(1_200));
    expect(counter.ownOf(id(0)).vote).toEqual({ turn: round(), answer: 1 });
    const stored = v.parse(ballotsSchema, writes[0]?.ballots);
    expect(hallOf(0, new Ballots(stored), conductor.run).conductor.progress.answered).toBe(1_200);
    expect(JSON.stringify(stored).length).toBeLessThan(70_000);
  });

  test.each([
    ['gets a point', 'result', 1],
    ['gets none if the step was skipped', 'watch', 0],
  ])('a right answer %s', async (_, last, score) => {
    const played = await SimulatedLesson.open(twoAreLeft, 1);
    const { counter, endWrite } = counting();
    played.answer(1);
    counter.ballots.cast(id(0), present(played.vote), () => true);
    playTo(played, ({ phase }) => phase === last);
    played.next();
    counter.tick(0, scored(played.run));
    await endWrite();
    expect([counter.ownOf(id(0)).score, counter.best.length]).toEqual([score, score]);
  });
});
