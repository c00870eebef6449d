/** Guests with a console against a lesson: false reports, and attempts to learn the secret roles. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { deadOrSlowLesson } from '#features/workshop/lessons/content/basics/dead-or-slow.ts';
import { findTheLiarLesson } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { oneLiarLesson } from '#features/workshop/lessons/content/byzantine/one-liar.ts';
import { oneListLesson } from '#features/workshop/lessons/content/basics/one-list.ts';
import { twoAreLeftLesson } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { whoTalksLesson } from '#features/workshop/lessons/content/byzantine/who-talks.ts';
import { lessonTimeoutsMs } from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import {
  lessonLimits,
  lessonReportSchema,
  workshopSchema,
  type ReplicaReport,
  type LessonReport,
  type LessonRun,
} from '#features/workshop/lessons/messages.ts';
import { audienceVoteSchema } from '#runtime/hall/content.ts';
import {
  enterLessonStep,
  initialLessonRun,
} from '#features/workshop/lessons/runner/run-transitions.ts';
import {
  unknownStringPlaceholder,
  LessonStringTable,
} from '#features/workshop/lessons/reports/replica-report.ts';
import {
  playerActOf,
  lessonPlayersOf,
  lessonRecordOf,
  lessonRolesOf,
  memberMentionOf,
  withMentionsResolved,
} from '#features/workshop/lessons/lesson-run.ts';
import {
  publicLessonRun,
  publicSeatOrderOf,
  withOwnRole,
} from '#features/workshop/lessons/roles/secret-roles.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { LessonCipher } from '#features/workshop/in-room/lesson-cipher.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { browserThreadPlatform } from '#runtime/platform/browser-thread.ts';
import { advanceLesson, playLessonUntil } from './play-lesson.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/suite-size.ts';
import { createIdentity } from '../../../setup/identities.ts';

/** `lesson`, in which the player on `machine` changes each of its reports. */
async function withLiar(
  lesson: Lesson,
  machine: number,
  lie: (report: LessonReport) => LessonReport,
) {
  const simulation = await SimulatedLesson.open(lesson, 1);
  const { runner } = simulation;
  const take = runner.onReport.bind(runner);
  runner.onReport = (from, report) =>
    take(
      from,
      from === replicaIdOfNumber(machine) ? v.parse(lessonReportSchema, lie(report)) : report,
    );
  return simulation;
}

const claiming = (change: Partial<ReplicaReport>) => (report: LessonReport) => ({
  ...report,
  replica: report.replica && { ...report.replica, ...change },
});

function firstResult(simulation: SimulatedLesson) {
  playLessonUntil(simulation, ({ phase }) => phase === 'result');
  return withMentionsResolved(simulation.run.results[0], simulation.nameOf);
}

/** The same report, with `text` in the place of one value after the other. */
function* withText(value: unknown, text: string): Generator {
  yield text;
  if (typeof value !== 'object' || value === null) return;
  for (const [key, part] of Object.entries(value)) {
    for (const changed of withText(part, text))
      yield Array.isArray(value) ? value.with(Number(key), changed) : { ...value, [key]: changed };
  }
}

describe('reports', () => {
  test('[T6] no field of a report takes a word', async () => {
    const simulation = await SimulatedLesson.open(whoTakesOverLesson, 1);
    const winner = () =>
      simulation.participants.slice(1).find(({ report }) => report.replica?.leads);
    playLessonUntil(simulation, () => winner() !== undefined);
    const { report } = present(winner());
    const { notes, recording } = present(report.replica);
    expect(Math.min(notes.length, recording.length)).toBeGreaterThan(0);
    expect(v.is(lessonReportSchema, report)).toBe(true);
    expect([...withText(report, 'RUDE')].filter((one) => v.is(lessonReportSchema, one))).toEqual(
      [],
    );
  });

  test('[T6] a value that the lesson did not write does not get into a result', async () => {
    const strings = new LessonStringTable(oneLiarLesson);
    expect(strings.at(strings.numberOf('RUDE'))).toBe(unknownStringPlaceholder);
    const entryWith = (value: string): string =>
      strings.at(
        strings.numberOfEntry({
          kind: 'command',
          batch: { command: { op: 'put', key: 'lunch', value }, more: 1 },
        }),
      );
    expect([entryWith('pizza'), entryWith('pizza RUDE')]).toEqual([
      'put lunch=pizza',
      unknownStringPlaceholder,
    ]);
    expect(strings.at(lessonLimits.countMax)).toBe(unknownStringPlaceholder);
  });

  test('[T6] a finished lesson has ids, so a new name shows in it', async () => {
    const simulation = await SimulatedLesson.open(whoTakesOverLesson, 1);
    playLessonUntil(simulation, ({ phase }) => phase === 'verdict');
    const record = lessonRecordOf(whoTakesOverLesson, simulation.run);
    expect(JSON.stringify(record)).not.toMatch(/Ana|Ben|Eva/);
    expect(withMentionsResolved(record, () => 'Guest').results[0]?.text).toContain('Guest sent');
  });

  test.each([
    ['{L}', '{L} follows {L}.'],
    ['{}$&<b>“', '{}$&<b>“ follows {}$&<b>“.'],
    ['Ana M.', 'Ana M. follows Ana M.'],
  ])('[T6] the name %s stays as it is, and its sentence has one dot', (name, sentence) => {
    const mention = memberMentionOf(replicaIdOfNumber(0));
    expect(withMentionsResolved(`${mention} follows ${mention}.`, () => name)).toBe(sentence);
  });

  test('[T4] a seat that claims to lead does not become the leader of a result', async () => {
    const claim = claiming({ leads: true, term: 999 });
    const simulation = await withLiar(whoTakesOverLesson, 4, (report) =>
      simulation.run.phase === 'watch' ? claim(report) : report,
    );
    firstResult(simulation);
    const { results, reviews = [] } = simulation.run;
    expect([...results, ...reviews].map(({ text }) => text).join()).not.toMatch(/\b999\b/);
  });

  test('[T4] a result that needs one report names its sender', async () => {
    const answers = [{ ok: true, value: null, ms: 1, sends: 1 }];
    expect(firstResult(await withLiar(twoAreLeftLesson, 0, claiming({ answers })))).toMatchObject({
      isExpected: false,
      source: expect.stringMatching(/^Reported by Ana/),
    });
  });

  test('[T4] one false store neither decides a step nor stops it', async () => {
    const simulation = await withLiar(oneListLesson, 0, claiming({ store: [] }));
    expect(firstResult(simulation)).toMatchObject({
      text: expect.stringMatching(/^All 4 replicas have (pizza|soup|rice)/),
      source: expect.stringContaining('The report of Ana did not fit the others'),
    });
  });

  if (isFullSize) {
    test('[T4] a report that changes for ever, and waits for a command that it never had, stops no step', async () => {
      let term = 0;
      const simulation = await withLiar(oneListLesson, 4, (report) =>
        claiming({ term: term++, answers: [null] })(report),
      );
      expect(firstResult(simulation)?.isExpected).toBe(true);
    });
  }

  test('[T4] one huge count does not decide a sum', async () => {
    const simulation = await withLiar(
      whoTalksLesson,
      1,
      claiming({ messages: lessonLimits.countMax }),
    );
    expect(firstResult(simulation)?.figure).toBeLessThan(150);
    const workshop = {
      run: simulation.run,
      cards: [],
      agenda: null,
      isScored: false,
      topScores: [],
      isByName: false,
      past: [],
    };
    expect(v.is(workshopSchema, workshop)).toBe(true);
  });

  // The runner waits for all its timeouts.
  if (isFullSize) {
    test('[T5] a player that denies its act and its effect only delays the result', async () => {
      const simulation = await withLiar(whoTakesOverLesson, 0, (report) => ({
        ...claiming({ condition: 'running' })(report),
        actedBy: null,
      }));
      playLessonUntil(simulation, ({ phase }) => phase === 'act');
      advanceLesson(
        simulation,
        lessonTimeoutsMs.act + lessonTimeoutsMs.lateAct + lessonTimeoutsMs.total + 1_000,
      );
      expect(simulation.run.results[0]?.text).toMatch(/^The step has waited too long/);
    });
  }

  test('[T4] a member without a role reports on no replica, and delays nothing', async () => {
    const honest = await SimulatedLesson.open(oneListLesson, 1);
    const simulation = await SimulatedLesson.open(oneListLesson, 1);
    playLessonUntil(honest, ({ phase }) => phase === 'result');
    playLessonUntil(simulation, ({ phase }) => {
      const { report } = simulation.participants[0] ?? expect.unreachable();
      simulation.runner.onReport(
        replicaIdOfNumber(50),
        claiming({ term: simulation.timeline.now })(report),
      );
      return phase === 'result';
    });
    expect(simulation.run.results).toEqual(honest.run.results);
  });
});

describe.each([findTheLiarLesson, deadOrSlowLesson])('the secret roles of “$title”', (lesson) => {
  /** The players with these numbers have the roles L, A, B … */
  function dealt(numbers: readonly number[]): LessonRun {
    const cast = lessonRolesOf(lesson, 5).map((role, i) => ({
      role,
      id: replicaIdOfNumber(numbers[i] as number),
      isBot: false,
    }));
    return initialLessonRun(lesson, cast, 0);
  }
  // A, B and C are the same three people in both: a question may name them as its suspects.
  const one = dealt([4, 1, 2, 3, 0]);
  const other = dealt([0, 3, 1, 2, 4]);

  test('[T6] the public run is the same, whoever has which card, until the vote on them has closed', () => {
    expect(publicLessonRun(lesson, one)).toEqual(publicLessonRun(lesson, other));
    const asked = enterLessonStep(lesson, one, 1);
    const askedToo = enterLessonStep(lesson, other, 1);
    expect(publicLessonRun(lesson, asked)).toEqual(publicLessonRun(lesson, askedToo));
    expect(publicLessonRun(lesson, { ...asked, phase: 'act' }).cast).toEqual(one.cast);
  });

  test('the public run has the true suspects', () => {
    const asked = enterLessonStep(lesson, one, 1);
    const { ask } = lesson.steps[1] ?? {};
    const suspects = (run: LessonRun) =>
      lessonPlayersOf(lesson, run, ask && 'suspects' in ask ? ask.suspects : []).map(
        ({ id }) => id,
      );
    expect(suspects(publicLessonRun(lesson, asked)).sort()).toEqual(suspects(asked).sort());
  });

  test('with its card, a player has its true act', () => {
    for (const { id, role } of nonEmpty(one.cast)) {
      const known = withOwnRole(publicLessonRun(lesson, one), id, role);
      expect(playerActOf(lesson, known, id)).toBe(playerActOf(lesson, one, id));
    }
  });

  test('[T6] the ring tells only who the primary is, where the protocol has a first one', () => {
    const inOrder = [0, 1, 2, 3, 4].map(replicaIdOfNumber);
    expect(publicSeatOrderOf(lesson, other)).toEqual(inOrder);
    expect(publicSeatOrderOf(lesson, one)).toEqual(
      lesson === findTheLiarLesson ? [4, 0, 1, 2, 3].map(replicaIdOfNumber) : inOrder,
    );
  });
});

describe('the cipher', () => {
  const all = [
    createIdentity(browserThreadPlatform),
    createIdentity(browserThreadPlatform),
    createIdentity(browserThreadPlatform),
  ] as const;
  const [ana, ben] = all;
  const [anas, bens, eves] = all.map(
    (own) =>
      new LessonCipher(
        browserThreadPlatform,
        own,
        (id) => all.find((one) => one.id === id)?.publicKey ?? null,
      ),
  ) as [LessonCipher, LessonCipher, LessonCipher];

  test('[T6] only its holder opens a card, and equal cards look different', () => {
    const card = anas.sealCard(ben.id, 'L') ?? '';
    expect([bens.openCard(ana.id, card), eves.openCard(ana.id, card)]).toEqual(['L', null]);
    expect(anas.sealCard(ben.id, 'L')).not.toBe(card);
  });

  test('[T6] only its receiver opens a vote or the ballots, and all votes have one length', () => {
    const vote = { turn: Date.now(), answer: 2 };
    const sealed = bens.sealVote(ana.id, vote) ?? '';
    const opened = [anas, eves].map((seals) => seals.openVote(ben.id, sealed, audienceVoteSchema));
    expect(opened).toEqual([vote, null]);
    expect(anas.sealVote(ben.id, { vote, score: 200 })).toHaveLength(sealed.length);
    const ballots = { turns: [1], voters: [[ana.id, 'Ana', '2']] } as const;
    const all = anas.sealBallots(ben.id, ballots) ?? '';
    expect([bens.openBallots(ana.id, all), eves.openBallots(ana.id, all)]).toEqual([ballots, null]);
    expect(bens.openBallots(ana.id, sealed)).toBeNull();
  });

  test('[T6] only the presenter opens a sealed report, and all have one length', async () => {
    const simulation = await SimulatedLesson.open(findTheLiarLesson, 1);
    playLessonUntil(simulation, ({ phase }) => phase === 'result');
    const reports = simulation.participants.map(({ report }) => report);
    const note = { note: 'proposed', number: 1, ids: [ana.id], reason: null } as const;
    const notes = Array.from({ length: lessonLimits.notesMax }, () => note);
    const longest = claiming({ notes })(reports[0] as LessonReport);
    const sealed = [...reports, longest].map((report) => bens.sealReport(ana.id, report) ?? '');
    expect(new Set(sealed.map(({ length }) => length)).size).toBe(1);
    expect(sealed.slice(0, -1).map((one) => anas.openReport(ben.id, one))).toEqual(reports);
    expect(eves.openReport(ben.id, sealed[0] ?? '')).toBeNull();
  });
});
