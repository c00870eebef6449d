/** Guests with a console against a lesson: false reports, and attempts to learn the secret roles. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { deadOrSlow } from '#features/workshop/lessons/content/basics/dead-or-slow.ts';
import { findTheLiar } from '#features/workshop/lessons/content/byzantine/find-the-liar.ts';
import { oneLiar } from '#features/workshop/lessons/content/byzantine/one-liar.ts';
import { oneList } from '#features/workshop/lessons/content/basics/one-list.ts';
import { twoAreLeft } from '#features/workshop/lessons/content/crashes/two-are-left.ts';
import { whoTakesOver } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { whoTalks } from '#features/workshop/lessons/content/byzantine/who-talks.ts';
import { patience } from '#features/workshop/lessons/conductor.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import {
  lessonLimits,
  reportSchema,
  workshopSchema,
  type ReplicaReport,
  type LessonReport,
  type LessonRun,
} from '#features/workshop/lessons/messages.ts';
import { voteSchema } from '#runtime/hall/content.ts';
import { entered, firstRun } from '#features/workshop/lessons/moves.ts';
import { otherWord, Words } from '#features/workshop/lessons/report.ts';
import {
  actOf,
  playersOf,
  lessonRecordOf,
  rolesOf,
  withNames,
} from '#features/workshop/lessons/run.ts';
import {
  publicRun,
  secretSeatsOf,
  withCard,
} from '#features/workshop/lessons/roles/secret-roles.ts';
import { createIdentity } from '#runtime/room/seats/identity.ts';
import { replicaNumbered } from '#runtime/simulator/machine.ts';
import { LessonSeals } from '#features/workshop/in-room/envelopes.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated.ts';
import { browserThread } from '#runtime/platform/browser-thread.ts';
import { pass, playTo } from './play.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { isFullSize } from '../../../setup/size.ts';

/** `lesson`, in which the player on `machine` changes each of its reports. */
async function withLiar(
  lesson: Lesson,
  machine: number,
  lie: (report: LessonReport) => LessonReport,
) {
  const played = await SimulatedLesson.open(lesson, 1);
  const { conductor } = played;
  const take = conductor.onReport.bind(conductor);
  conductor.onReport = (from, report) =>
    take(from, from === replicaNumbered(machine) ? v.parse(reportSchema, lie(report)) : report);
  return played;
}

const claiming = (change: Partial<ReplicaReport>) => (report: LessonReport) => ({
  ...report,
  replica: report.replica && { ...report.replica, ...change },
});

function firstResult(played: SimulatedLesson) {
  playTo(played, ({ phase }) => phase === 'result');
  return withNames(played.run.results[0], played.nameOf);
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
    const played = await SimulatedLesson.open(whoTakesOver, 1);
    playTo(played, ({ phase }) => phase === 'result');
    const reports = played.participants.map(({ report }) => report);
    expect(reports.some(({ replica }) => replica?.notes.length)).toBe(true);
    for (const report of nonEmpty(reports)) {
      expect(v.is(reportSchema, report)).toBe(true);
      expect([...withText(report, 'RUDE')].filter((one) => v.is(reportSchema, one))).toEqual([]);
    }
  });

  test('[T6] a value that the lesson did not write does not get into a result', async () => {
    const words = new Words(oneLiar);
    expect(words.at(words.numberOf('RUDE'))).toBe(otherWord);
    const entryWith = (value: string): string =>
      words.at(
        words.numberOfEntry({
          kind: 'command',
          batch: { command: { op: 'put', key: 'price', value }, more: 1 },
        }),
      );
    expect([entryWith('10'), entryWith('10 RUDE')]).toEqual(['put price=10', otherWord]);
    expect(words.at(lessonLimits.countMax)).toBe(otherWord);
  });

  test('[T6] a finished lesson has ids, so a new name shows in it', async () => {
    const played = await SimulatedLesson.open(whoTakesOver, 1);
    playTo(played, ({ phase }) => phase === 'verdict');
    const record = lessonRecordOf(whoTakesOver, played.run);
    expect(JSON.stringify(record)).not.toMatch(/Ana|Ben|Eva/);
    expect(withNames(record, () => 'Guest').results[0]?.text).toContain('Guest leads');
  });

  test('[T4] a seat that claims to lead does not become the leader of a result', async () => {
    const claim = claiming({ leads: true, term: 999 });
    const played = await withLiar(whoTakesOver, 4, (report) =>
      played.run.phase === 'watch' ? claim(report) : report,
    );
    expect(present(firstResult(played)).text).not.toContain('999');
  });

  test('[T4] a result that needs one report names its sender', async () => {
    const answers = [{ ok: true, value: null, ms: 1 }];
    expect(firstResult(await withLiar(twoAreLeft, 0, claiming({ answers })))).toMatchObject({
      isExpected: false,
      source: expect.stringMatching(/^Reported by Ana/),
    });
  });

  test('[T4] one false store neither decides a step nor stops it', async () => {
    const played = await withLiar(oneList, 0, claiming({ store: [] }));
    expect(firstResult(played)).toMatchObject({
      text: expect.stringMatching(/^All 4 computers have (pizza|soup|rice)/),
      source: expect.stringContaining('The report of Ana did not fit the others'),
    });
  });

  if (isFullSize) {
    test('[T4] a report that changes for ever, and waits for a command that it never had, stops no step', async () => {
      let term = 0;
      const played = await withLiar(oneList, 4, (report) =>
        claiming({ term: term++, answers: [null] })(report),
      );
      expect(firstResult(played)?.isExpected).toBe(true);
    });
  }

  test('[T4] one huge count does not decide a sum', async () => {
    const played = await withLiar(whoTalks, 1, claiming({ messages: lessonLimits.countMax }));
    expect(firstResult(played)?.figure).toBeLessThan(150);
    const workshop = {
      run: played.run,
      cards: [],
      agenda: null,
      isScored: false,
      best: [],
      isByName: false,
      past: [],
    };
    expect(v.is(workshopSchema, workshop)).toBe(true);
  });

  // The runner waits for all its timeouts.
  if (isFullSize) {
    test('[T5] a player that denies its act and its effect only delays the result', async () => {
      const played = await withLiar(whoTakesOver, 0, (report) => ({
        ...claiming({ condition: 'running' })(report),
        actedBy: null,
      }));
      playTo(played, ({ phase }) => phase === 'act');
      pass(played, patience.act + patience.lateAct + patience.total + 1_000);
      expect(played.run.results[0]?.text).toMatch(/^The step has waited too long/);
    });
  }

  test('[T4] a member without a role reports on no replica, and delays nothing', async () => {
    const honest = await SimulatedLesson.open(oneList, 1);
    const played = await SimulatedLesson.open(oneList, 1);
    playTo(honest, ({ phase }) => phase === 'result');
    playTo(played, ({ phase }) => {
      const { report } = played.participants[0] ?? expect.unreachable();
      played.conductor.onReport(
        replicaNumbered(50),
        claiming({ term: played.timeline.now })(report),
      );
      return phase === 'result';
    });
    expect(played.run.results).toEqual(honest.run.results);
  });
});

describe.each([findTheLiar, deadOrSlow])('the secret roles of “$title”', (lesson) => {
  /** The players with these numbers have the roles L, A, B … */
  function dealt(numbers: readonly number[]): LessonRun {
    const cast = rolesOf(lesson, 5).map((role, i) => ({
      role,
      id: replicaNumbered(numbers[i] as number),
      isBot: false,
    }));
    return firstRun(lesson, cast, 0);
  }
  // A, B and C are the same three people in both: a question may name them as its suspects.
  const one = dealt([4, 1, 2, 3, 0]);
  const other = dealt([0, 3, 1, 2, 4]);

  test('[T6] the public run is the same, whoever has which card, until the vote on them has closed', () => {
    expect(publicRun(lesson, one)).toEqual(publicRun(lesson, other));
    const asked = entered(lesson, one, 1);
    const askedToo = entered(lesson, other, 1);
    expect(publicRun(lesson, asked)).toEqual(publicRun(lesson, askedToo));
    expect(publicRun(lesson, { ...asked, phase: 'act' }).cast).toEqual(one.cast);
  });

  test('the public run has the true suspects', () => {
    const asked = entered(lesson, one, 1);
    const { ask } = lesson.steps[1] ?? {};
    const suspects = (run: LessonRun) =>
      playersOf(lesson, run, ask && 'suspects' in ask ? ask.suspects : []).map(({ id }) => id);
    expect(suspects(publicRun(lesson, asked)).sort()).toEqual(suspects(asked).sort());
  });

  test('with its card, a player has its true act', () => {
    for (const { id, role } of nonEmpty(one.cast)) {
      const known = withCard(publicRun(lesson, one), id, role);
      expect(actOf(lesson, known, id)).toBe(actOf(lesson, one, id));
    }
  });

  test('[T6] the ring tells only who the primary is, where the protocol has a first one', () => {
    const inOrder = [0, 1, 2, 3, 4].map(replicaNumbered);
    expect(secretSeatsOf(lesson, other)).toEqual(inOrder);
    expect(secretSeatsOf(lesson, one)).toEqual(
      lesson === findTheLiar ? [4, 0, 1, 2, 3].map(replicaNumbered) : inOrder,
    );
  });
});

describe('the cipher', () => {
  const all = [
    createIdentity(browserThread),
    createIdentity(browserThread),
    createIdentity(browserThread),
  ] as const;
  const [ana, ben] = all;
  const [anas, bens, eves] = all.map(
    (own) =>
      new LessonSeals(
        browserThread,
        own,
        (id) => all.find((one) => one.id === id)?.publicKey ?? null,
      ),
  ) as [LessonSeals, LessonSeals, LessonSeals];

  test('[T6] only its holder opens a card, and equal cards look different', () => {
    const card = anas.sealCard(ben.id, 'L') ?? '';
    expect([bens.openCard(ana.id, card), eves.openCard(ana.id, card)]).toEqual(['L', null]);
    expect(anas.sealCard(ben.id, 'L')).not.toBe(card);
  });

  test('[T6] only its receiver opens a vote or the ballots, and all votes have one length', () => {
    const vote = { turn: Date.now(), answer: 2 };
    const sealed = bens.sealVote(ana.id, vote) ?? '';
    const opened = [anas, eves].map((seals) => seals.openVote(ben.id, sealed, voteSchema));
    expect(opened).toEqual([vote, null]);
    expect(anas.sealVote(ben.id, { vote, score: 200 })).toHaveLength(sealed.length);
    const ballots = { turns: [1], voters: [[ana.id, 'Ana', '2']] } as const;
    const all = anas.sealBallots(ben.id, ballots) ?? '';
    expect([bens.openBallots(ana.id, all), eves.openBallots(ana.id, all)]).toEqual([ballots, null]);
    expect(bens.openBallots(ana.id, sealed)).toBeNull();
  });

  test('[T6] only the presenter opens a sealed report, and all have one length', async () => {
    const played = await SimulatedLesson.open(findTheLiar, 1);
    playTo(played, ({ phase }) => phase === 'result');
    const reports = played.participants.map(({ report }) => report);
    const note = { note: 'proposed', number: 1, ids: [ana.id], reason: null } as const;
    const notes = Array.from({ length: lessonLimits.notesMax }, () => note);
    const longest = claiming({ notes })(reports[0] as LessonReport);
    const sealed = [...reports, longest].map((report) => bens.sealReport(ana.id, report) ?? '');
    expect(new Set(sealed.map(({ length }) => length)).size).toBe(1);
    expect(sealed.slice(0, -1).map((one) => anas.openReport(ben.id, one))).toEqual(reports);
    expect(eves.openReport(ben.id, sealed[0] ?? '')).toBeNull();
  });
});
