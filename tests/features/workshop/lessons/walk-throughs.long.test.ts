/**
 * Compares the arrows of each walk-through with what the simulated network has carried. The truth comes from a second
 * play of the same script, and shares no code with the recorder.
 */
import { render } from 'svelte/server';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { isItFinalLesson } from '#features/workshop/lessons/content/byzantine/is-it-final.ts';
import { trustNobodyLesson } from '#features/workshop/lessons/content/byzantine/trust-nobody.ts';
import { whoTakesOverLesson } from '#features/workshop/lessons/content/crashes/who-takes-over.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { lessonClusterOf } from '#features/workshop/lessons/lesson-run.ts';
import { LessonStringTable } from '#features/workshop/lessons/reports/replica-report.ts';
import { MessageRecorder } from '#features/workshop/lessons/walk-throughs/message-recorder.ts';
import {
  messageRecordingSchema,
  recordingLimits,
  type MessageRecording,
} from '#features/workshop/lessons/walk-throughs/recorded-message.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { protocolNamed } from '#protocols/registry.ts';
import type { SceneFlow } from '#runtime/hall/cluster-scene.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import { messageFlowIn, sceneAsSeenBy } from '#ui/cluster/scene/replica-view.ts';
import Scene from '#ui/cluster/scene/Scene.svelte';
import { nonEmpty, present } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { cellsIn } from './claims/claim.ts';
import { playLessonUntil } from './play-lesson.ts';
import { resultWithSceneOf, sceneMismatches } from './scene-mismatches.ts';
import { wallSlidesOf, wordySlides } from './wall-slides.ts';

/** `null` is a client. */
interface Carried {
  readonly from: number | null;
  readonly to: number | null;
  readonly message: unknown;
  readonly hasArrived: boolean;
}

async function trafficOf({ lesson, run, timeline }: SimulatedLesson): Promise<readonly Carried[]> {
  const harness = await protocolNamed(lessonClusterOf(lesson, run).protocol).harness();
  const seatOf = (id: string): number => run.cast.findIndex((one) => one.id === id);
  const all: Carried[] = [];
  const playback = playbackOf(timeline.script, harness, {
    trace({ replica, effects }) {
      for (const { to, message } of effects.filter((one) => one.type === 'send'))
        all.push(
          ...to.map((id) => ({
            from: seatOf(replica),
            to: seatOf(id),
            message,
            hasArrived: false,
          })),
        );
    },
    arrived({ from, to, packet }) {
      const hasArrived = true;
      if (packet.type === 'requests') all.push({ from: null, to, message: packet, hasArrived });
      if (packet.type === 'replies') all.push({ from, to: null, message: packet, hasArrived });
      if (packet.type === 'envelope' && playback.simulation.machines[to]?.isUp)
        all.push(...packet.envelope.messages.map((message) => ({ from, to, message, hasArrived })));
    },
  });
  playback.simulation.start();
  while (playback.next <= timeline.now) playback.runNext();
  return all.filter(({ from, to }) => from !== to);
}

/** Whether `value` has all that `pattern` has. */
const matches = (value: unknown, pattern: unknown): boolean =>
  typeof pattern === 'object' && pattern !== null
    ? Object.entries(pattern).every(([key, part]) => matches(Reflect.get(Object(value), key), part))
    : value === pattern;

const sent = (type: string, fields = {}) => ({ message: { type, ...fields } });
const signed = (type: string, body: object) => sent(type, { statement: { body } });
const certified = (type: string, view: number) => sent(type, { certificate: { view } });
const slotVotes = (view: number) =>
  ['PREPARE', 'COMMIT'].map((type) => signed(type, { view, n: 1 }));

/** By lesson and by the step that runs: the messages of each phase. It gets the newest term or view. */
const figures: Record<string, Record<string, (term: number) => readonly object[]>> = {
  'who-takes-over': {
    Crash: (term) => [
      sent('AppendEntries', { term: 1, entries: { length: 0 } }),
      ...(term > 2 ? [sent('RequestVote', { term: 2, preVote: false })] : []),
      sent('RequestVote', { term, preVote: false }),
      sent('RequestVoteResponse', { term, preVote: false }),
      sent('AppendEntries', { term }),
    ],
  },
  'copy-and-repair': {
    Write: () => [
      sent('requests'),
      sent('AppendEntries', { entries: [{ kind: 'command' }] }),
      sent('AppendEntriesResponse', { matchIndex: 2 }),
      sent('replies'),
      sent('AppendEntries', { leaderCommit: 2 }),
    ],
    Heal: (term) => [
      { to: 0, ...sent('AppendEntries', { term, prevLogIndex: 3 }) },
      { from: 0, ...sent('AppendEntriesResponse', { term, success: false }) },
      { to: 0, ...sent('AppendEntries', { term, prevLogIndex: 2 }) },
      { from: 0, ...sent('AppendEntriesResponse', { term, success: true }) },
    ],
  },
  'trust-nobody': {
    Write: () => [sent('requests'), sent('PRE-PREPARE'), ...slotVotes(0), sent('replies')],
  },
  'only-one-saw-it': {
    Write: () => slotVotes(0).slice(1),
    Heal: (view) => [
      signed('VIEW-CHANGE', { view }),
      signed('NEW-VIEW', { view }),
      ...slotVotes(view),
    ],
  },
  'collect-the-votes': {
    Write: () => [
      sent('NEW-VIEW', { view: 2 }),
      signed('PROPOSAL', { view: 2 }),
      signed('VOTE', { view: 2, phase: 'prepare' }),
      certified('PRE-COMMIT', 2),
      signed('VOTE', { view: 2, phase: 'pre-commit' }),
      certified('COMMIT', 2),
      signed('VOTE', { view: 2, phase: 'commit' }),
      certified('DECIDE', 2),
    ],
  },
  'is-it-final': {
    Write: () =>
      [1, 2, 3, 4].flatMap((view) => [signed('PROPOSAL', { view }), signed('VOTE', { view })]),
  },
};

const arrowText = ({
  from,
  to,
  isLost,
  isRefusal,
}: Pick<Carried, 'from' | 'to'> & { isLost?: boolean; isRefusal?: boolean }) =>
  `${from} → ${to}${isLost ? ', lost' : ''}${isRefusal ? ', no' : ''}`;
const drawnArrowsOf = ({ phases }: SceneFlow) =>
  phases.filter(({ silence }) => !silence).map(({ arrows }) => arrows.map(arrowText).sort());

function trueArrowsOf(traffic: readonly Carried[], pattern: object): readonly string[] {
  const messages = traffic.filter((one) => matches(one, pattern));
  const texts = messages.map(({ from, to, message }) =>
    arrowText({
      from,
      to,
      isLost: !messages.some((one) => matches(one, { from, to, hasArrived: true })),
      isRefusal: matches(message, { success: false }) || matches(message, { voteGranted: false }),
    }),
  );
  return [...new Set(nonEmpty(texts))].sort();
}

function goToResult(simulation: SimulatedLesson, step: number) {
  playLessonUntil(simulation, (run) => run.step === step && run.phase === 'result');
  const { scene } = resultWithSceneOf(simulation);
  return { scene, flow: present(messageFlowIn(scene)) };
}

const withoutDiagram = ['Votes', 'Why three?', 'Why HotStuff?'];

const plays = lessons
  .filter(({ steps }) => steps.some(({ isReview }) => isReview))
  .flatMap((lesson) =>
    bySuiteSize({ quick: [1], full: [1, 2], release: [1, 2, 3, 4, 5] }).map((seed) => ({
      lesson,
      seed,
    })),
  );

/** With this seed, three candidates split the votes of term 2. */
const splitVoteSeed = 22;

test.each([...nonEmpty(plays), { lesson: whoTakesOverLesson, seed: splitVoteSeed }])(
  '$lesson.title draws the messages that were sent, and no others (seed $seed)',
  async ({ lesson, seed }) => {
    const simulation = await SimulatedLesson.open(lesson, seed);
    const reviews = lesson.steps.flatMap(({ isReview, title }, step) =>
      isReview && !withoutDiagram.includes(title) ? step : [],
    );
    for (const step of nonEmpty(reviews)) {
      const { scene, flow } = goToResult(simulation, step);
      const { title } = present(lesson.steps.slice(0, step).findLast((one) => !one.isReview));
      const { term } = present(simulation.timeline.simulation.summary(1));
      const drawn = drawnArrowsOf(flow);
      const patterns = present(figures[lesson.id]?.[title])(term).slice(0, drawn.length);
      const traffic = await trafficOf(simulation);
      const expected = patterns.map((pattern) => trueArrowsOf(traffic, pattern));
      expect(drawn, `step ${step + 1}`).toEqual(expected);
      // Once for a wide screen, and once for a phone.
      const { body } = render(Scene, { props: { scene } });
      const lines = body.replace(/<p class="legend.*?<\/p>/gs, '').match(/marker-end/g);
      expect(lines).toHaveLength(2 * expected.flat().length);
    }
  },
);

test.each([1, splitVoteSeed])(
  'the silence has the timers that the last heartbeat set (seed %i)',
  async (seed) => {
    const simulation = await SimulatedLesson.open(whoTakesOverLesson, seed);
    const { flow } = goToResult(simulation, 2);
    const { run, timeline } = simulation;
    const timerMs = new Map<string, number>();
    const playback = playbackOf(timeline.script, await protocolNamed('raft').harness(), {
      trace({ replica, cause, effects }) {
        if (!matches(cause, sent('AppendEntries', { term: 1 }))) return;
        for (const { timer, ticks } of effects.filter((one) => one.type === 'setTimer'))
          if (timer === 'election') timerMs.set(replica, ticks);
      },
    });
    playback.simulation.start();
    while (playback.next <= timeline.now) playback.runNext();
    const { crashed, timers } = present(flow.phases[1]?.silence);
    expect(crashed).toBe(0);
    expect(timers.map((timer) => timer?.ms)).toEqual(run.cast.map(({ id }) => timerMs.get(id)));
    const timedOut = timers.flatMap((timer, place) => (timer?.isTimeout ? place : []));
    expect(new Set(flow.phases[2]?.arrows.map(({ from }) => from))).toEqual(
      new Set(nonEmpty(timedOut)),
    );
  },
);

test('the wall says why an election failed, and shows its votes', async () => {
  const simulation = await SimulatedLesson.open(whoTakesOverLesson, splitVoteSeed);
  const { flow } = goToResult(simulation, 2);
  const result = resultWithSceneOf(simulation);
  expect(result.sentence).toContain('In term 2, Ben, Eva and Leo split the votes');
  const counts = flow.rows[0]?.cells.flatMap((cell) => cell?.text ?? []);
  expect(counts).toEqual(['1 of 5', '1 of 5', '2 of 5']);
  expect(sceneMismatches(result)).toEqual([]);
  playLessonUntil(simulation, ({ phase }) => phase === 'verdict');
  expect(wordySlides(wallSlidesOf(whoTakesOverLesson, simulation.run))).toEqual([]);
});

test('the table of an election has the requests in the order of their arrival', async () => {
  const simulation = await SimulatedLesson.open(whoTakesOverLesson, splitVoteSeed);
  playLessonUntil(simulation, (run) => run.step === 3 && run.phase === 'result');
  const { scene } = resultWithSceneOf(simulation);
  const { term } = present(simulation.timeline.simulation.summary(1));
  const pattern = { hasArrived: true, ...sent('RequestVote', { term, preVote: false }) };
  const requests = (await trafficOf(simulation)).filter((one) => matches(one, pattern));
  const candidates = new Set(requests.map(({ from }) => from));
  expect(candidates.size).toBeGreaterThan(1);
  for (const [place, seat] of nonEmpty([...scene.seats.entries()].slice(1))) {
    const senders = requests.filter(({ to }) => to === place).map(({ from }) => present(from));
    const order = new Set([...(candidates.has(place) ? [place] : []), ...senders]);
    const cells = cellsIn(scene, 'asked', [seat]);
    expect(cells.map(({ text }) => text)).toEqual([...order].map((i) => scene.seats[i]?.name));
    expect(cells.map(({ state }) => state === 'done')).toEqual([...order].map((_, i) => i === 0));
  }
});

test('the sign of a conflict stands between two honest replicas, not beside the liar', async () => {
  const simulation = await SimulatedLesson.open(isItFinalLesson, 1);
  playLessonUntil(simulation, (run) => run.step === 5 && run.phase === 'result');
  const { body } = render(Scene, { props: { scene: resultWithSceneOf(simulation).scene } });
  const drawn = body.slice(body.indexOf('<div class="parts'));
  const order = drawn.match(/\b(Ana|Ben|Eva|Ida|class="unequal)\b/g)?.slice(0, 5);
  expect(order).toEqual(['Ana', 'Eva', 'class="unequal', 'Ida', 'Ben']);
});

test('the live ring shows a candidate with its term and its votes', async () => {
  const simulation = await SimulatedLesson.open(whoTakesOverLesson, 7);
  const candidate = () => simulation.runner.liveScene?.seats.find(({ facts }) => facts.length > 0);
  playLessonUntil(simulation, () => candidate() !== undefined);
  expect(candidate()).toMatchObject({
    era: 2,
    facts: [{ text: 'candidate', note: '1 of 5 votes' }],
  });
});

test('each PBFT replica counts only the votes that its quorum needs, and the others are grey', async () => {
  const { scene, flow } = goToResult(await SimulatedLesson.open(trustNobodyLesson, 1), 5);
  const counted = flow.phases
    .slice(2)
    .map(({ arrows }) =>
      scene.seats.map(
        (_, place) => arrows.filter(({ to, isFaint }) => to === place && !isFaint).length,
      ),
    );
  expect(counted).toEqual([
    [2, 1, 1, 1],
    [2, 2, 2, 2],
  ]);
});

test('a player’s phone says what its replica sent and received, and lets the other arrows fade', async () => {
  const { scene } = goToResult(await SimulatedLesson.open(trustNobodyLesson, 1), 3);
  const own = sceneAsSeenBy(scene, present(scene.seats[1]));
  expect(own.headline).toBe(
    'You sent PREPARE to Ana, Eva and Ida. You received PREPARE from Eva and Ida.',
  );
  const { arrows } = present(messageFlowIn(own)?.phases.at(-1));
  expect(arrows.filter(({ isFaint }) => !isFaint).map(arrowText)).toEqual([
    '1 → 0',
    '1 → 2',
    '1 → 3',
    '2 → 1',
    '3 → 1',
  ]);
});

/** Up to PBFT's PREPARE: by phase, the seats at which arrows begin if the reports also have what `invent` gives. */
async function sendersWith(
  invent: (receipt: MessageRecording[number]) => MessageRecording[number],
) {
  const simulation = await SimulatedLesson.open(trustNobodyLesson, 1);
  const { runner } = simulation;
  const onReport = runner.onReport.bind(runner);
  runner.onReport = (from, { replica, ...report }) => {
    const recording = (replica?.recording ?? []).flatMap((one) =>
      one.isSent ? one : [one, invent(one)],
    );
    onReport(from, { ...report, replica: replica && { ...replica, recording } });
  };
  const { flow } = goToResult(simulation, 3);
  return flow.phases.map(({ arrows }) => [...new Set(arrows.map(({ from }) => from))]);
}

test('[T4] a false receipt draws no arrow from a replica that has not sent that message', async () => {
  expect(await sendersWith((one) => ({ ...one, peers: [3] }))).toEqual([[null], [0], [1, 2, 3]]);
});

test('[T4] a PREPARE that the primary claims to have sent is not drawn', async () => {
  const senders = await sendersWith((one) => ({ ...one, isSent: one.message.name === 'PREPARE' }));
  expect(senders.at(-1)).toEqual([1, 2, 3]);
});

test('[T5] a flood of messages with huge numbers leaves their receiver a valid recording', async () => {
  const { run, timeline } = await SimulatedLesson.open(trustNobodyLesson, 1);
  const seats = run.cast.map(({ id }) => id);
  const recorder = new MessageRecorder('pbft', seats, new LessonStringTable(trustNobodyLesson));
  const summary = present(timeline.simulation.summary(0));
  const step = {
    replica: present(seats[0]),
    incarnation: 1,
    at: 0,
    lamport: 0,
    clock: [],
    effects: [],
  };
  for (let number = 1; number <= 200; number++) {
    const { message } = signed('PREPARE', { view: 2 ** 40, n: number, digest: 'f'.repeat(64) });
    const cause = { type: 'receive', from: present(seats[1]), message } as const;
    recorder.add({ event: { ...step, number, cause }, summary });
  }
  expect(v.parse(messageRecordingSchema, recorder.recording)).toHaveLength(
    recordingLimits.messagesMax,
  );
});
