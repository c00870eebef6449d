/** The search from the states in which a file has run new code. `judge.long.test.ts` has its wrong files in the whole judge. */
import { expect, test } from 'vitest';
import { judgeFiles } from '#features/own-code/judge/judge.ts';
import type { JudgedCluster } from '#features/own-code/judge/playing/cluster.ts';
import { JudgedRunPlayer, type PlayedFiles } from '#features/own-code/judge/playing/run-player.ts';
import { CallCache } from '#features/own-code/judge/search/call-cache.ts';
import { searchContinuations } from '#features/own-code/judge/search/continuations.ts';
import { movesFor } from '#features/own-code/judge/search/moves.ts';
import { ScheduleBuilder } from '#features/own-code/judge/search/schedule-builder.ts';
import { StartStates } from '#features/own-code/judge/search/start-states.ts';
import { describeVerdictDetails } from '#features/own-code/judge/verdict.ts';
import { compileRaft } from '#protocols/own/file.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { sandbox } from '../../../runtime/sandbox/sandbox-fixtures.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';
import { buggyRaftFiles, correctRaftFiles } from './files/index.ts';

const sourceOf = (wanted: string): string =>
  present([...correctRaftFiles, ...buggyRaftFiles].find(({ name }) => name === wanted)).source;

function filesOf(source: string): PlayedFiles {
  const open = compileRaft(sandbox, source);
  return { files: [open], neighbour: open, onCall: () => {} };
}

/** S1 has voted for S2, whose first Append conflicts with its log. No rival has stood. */
function reachConflict(run: ScheduleBuilder): void {
  run.elect(1, [2]);
  run.write(1);
  run.elect(2, [3]);
  run.write(2);
  run.replicate(2, 3);
  run.restart(2);
  run.elect(2, [1]);
  run.deliver(run.nextAppend(2, 1));
}

/** Only the last step of that run gives a start state. */
function searchAfterConflict(source: string, budget: number) {
  const files = filesOf(source);
  const states = new StartStates();
  const player = new JudgedRunPlayer(files, { stage: 4, replicas: 3, seed: 1 });
  expect(player.play(() => reachConflict(new ScheduleBuilder(player))).failure).toBeNull();
  states.note(player);
  return searchContinuations(files, states, { stage: 4, budget, onProgress: () => {} });
}

test.each([
  ['from snapshots', ''],
  ['also if the file is too large for snapshots', 'const ballast = new ArrayBuffer(2 ** 21);'],
])('the search brings the rival that a lost vote needs, %s', (_, more) => {
  const { failed } = searchAfterConflict(sourceOf('vote-lost-at-a-conflict') + more, 500);
  expect(present(failed).failure).toMatchObject({ rule: 'one-vote', replica: 1 });
});

test('the search passes the right file, finds further states, and says where its budget ended', () => {
  const { failed, extent } = searchAfterConflict(sourceOf('textbook'), 800);
  expect(failed).toBeNull();
  expect(extent.withTwoMoves).toBeGreaterThan(0);
  expect(extent.withOneMove).toBeGreaterThan(0);
  expect(extent.states).toBeGreaterThan(extent.withTwoMoves + extent.withOneMove);
});

test('a file that writes much in each call uses the budget up sooner, so that the cache stays small', () => {
  const source = sourceOf('textbook');
  const writing = source.replace(
    'm: Message) {',
    '$& state.noise = `${Math.random()}`.repeat(1_000);',
  );
  const tried = (text: string) => searchAfterConflict(text, 300).extent.continuations;
  expect(tried(writing)).toBeLessThan(tried(source) / 3);
});

const stateOf = ({ replicas, posted, ...cluster }: JudgedCluster) => ({
  now: cluster.now,
  posted,
  replicas: replicas.map(({ observed, clock, timers, records }) => [
    observed,
    clock,
    timers,
    records,
  ]),
});

test.each(bySuiteSize({ quick: ['closure'], full: correctRaftFiles.map(({ name }) => name) }))(
  'a fork of %s goes on as the whole run would, whatever other forks have done',
  (name) => {
    const files = filesOf(sourceOf(name));
    const cache = new CallCache(() => {});
    const cached = { ...files, files: files.files.map((open) => cache.wrap(open)) };
    const random = new SeededRandom(1, 'forks');
    const setting = { stage: 5, replicas: 3, seed: 1 } as const;
    let player = new JudgedRunPlayer(cached, setting);
    player.play(() => reachConflict(new ScheduleBuilder(player)));
    for (let depth = 0; depth < 20; depth++) {
      const parent = player;
      const moves = movesFor(new ScheduleBuilder(parent), random.between(1, 3));
      for (const move of nonEmpty(random.shuffle(moves).slice(0, 3))) {
        const fork = parent.fork();
        expect(fork.play(() => move(new ScheduleBuilder(fork))).failure).toBeNull();
        player = fork;
      }
    }
    const whole = new JudgedRunPlayer(files, setting);
    whole.play(() => player.run.steps.forEach((step) => whole.apply(step)));
    expect(player.run.steps.length).toBeGreaterThan(50);
    expect(stateOf(player.cluster)).toEqual(stateOf(whole.cluster));
  },
);

test('the verdict names the lines with a statement that never ran, also behind an if that did', () => {
  const head = 'function unused() {\n  return 1;\n}\nif (me === 0) unused();\n';
  const runsOf = { 1: 3, 2: 0, 3: 0, 4: 0, 5: 0 };
  const { linesNeverRun } = judgeFiles(sandbox, [head + sourceOf('textbook')], { upTo: 1, runsOf });
  const lineOf = (text: string) =>
    (head + sourceOf('textbook')).split('\n').findIndex((line) => line.includes(text)) + 1;
  expect(linesNeverRun.slice(0, 2)).toEqual([2, 4]);
  expect(linesNeverRun).toContain(lineOf('state.log.push({'));
  expect(linesNeverRun).not.toContain(lineOf('return { role'));
});

test('the words say how far the search got, and what never ran', () => {
  const search = { states: 90, withTwoMoves: 20, withOneMove: 60, continuations: 4_000 };
  const details = { runsCutShort: 1, search, linesNeverRun: [4, 9], cost: null };
  expect(describeVerdictDetails(details)).toEqual([
    '1 large run ended early, because the file needed very many calls.',
    'A search tried 4,000 ways to go on from 80 of 90 states. It looked one move ahead, and two from the rarest 20.',
    'Code on lines 4 and 9 never ran, so nothing has tested it.',
  ]);
});
