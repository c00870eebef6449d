/** Saved runs of students' files: the code runs only when it is allowed to, and a page needs only its tapes. */
import { expect, test } from 'vitest';
import { ownOutline } from '#protocols/own/outline.ts';
import { sampleSource } from '#protocols/own/sample.ts';
import { replayJob, type ForeignCodeMode } from '#runtime/replay/jobs.ts';
import { replaySavedRun } from '#runtime/replay/replay.ts';
import { replayingSandbox } from '#runtime/replay/recorded-sandbox.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import { Anonymizer } from '#runtime/saved-run/anonymizer.ts';
import type { IncarnationHeader } from '#runtime/room/recording/saved-run-format.ts';
import { concatChunks, encodeJsonLine } from '#runtime/room/recording/gzip-lines.ts';
import { ruleBreachesOf } from '#ui/cluster/protocols/own/rule-breaches.ts';
import { setupFromSavedRun } from '#ui/screens/saved-run/continue-run.ts';
import { playSavedRun } from '#ui/screens/saved-run/play-saved-run.ts';
import { correctRaftFiles } from '../../../features/own-code/judge/files/index.ts';
import { testCodeVersion, testSavedRunHeader } from '../../replay/saved-run-fixtures.ts';
import { numberedMemberId } from '../guard/guard-fixture.ts';
import { StudentFileCluster } from './student-file-cluster.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { gzip } from '#runtime/platform/gzip.ts';
import { messagesSentDuring } from '../../../ui/cluster/timeline/sent-messages.ts';

/** It leads from its start. */
const wrong = sampleSource.replace(/^waitForLeader\(\);/m, "role = 'leader';");
const throwing = sampleSource.replace(/function onMessage.*/, '$&\n  send(99, m);');
const sources = [wrong, sampleSource, correctRaftFiles[1]?.source ?? '', throwing];
const cluster = new StudentFileCluster({ sources, seed: 1 }).run(1_200);
const texts = cluster.incarnations.map(({ recorder }) => recorder.flushLine());

const genesis: Genesis = {
  version: 1,
  room: testSavedRunHeader.room,
  epoch: 1,
  protocol: 'own',
  protocolVersion: ownOutline.version,
  profile: 'fast',
  roster: cluster.voters.map((id, i) => ({ id, publicKey: '0'.repeat(64), name: `Seat ${i}` })),
  founder: replicaIdOfNumber(0),
  members: [],
  carried: null,
  bug: null,
  switches: [],
  createdAt: 0,
};

const heads = cluster.incarnations.map(({ place, source }, i): IncarnationHeader => {
  const identity = { member: numberedMemberId(place), name: `Seat ${place}`, incarnation: i + 1 };
  return { type: 'life', ...identity, genesis, base: null, code: testCodeVersion, source };
});

async function fileWith(change = (head: IncarnationHeader) => head) {
  const incarnations = heads.map((head, i) => [
    encodeJsonLine(change(head)),
    new TextEncoder().encode(texts[i]),
  ]);
  return concatChunks(
    await Promise.all(
      [[encodeJsonLine(testSavedRunHeader)], ...incarnations].map((parts) => gzip(parts)),
    ),
  );
}

const file = await fileWith();
/** Its clock stands still, so that a busy machine uses up no budget. */
const tried = (foreignCode: ForeignCodeMode, saved = file) =>
  replayJob(
    { file: saved, code: testCodeVersion, skipped: [], foreignCode },
    () => undefined,
    () => 0,
  );

test('without permission no file runs, and the result says that there are files', async () => {
  const { report, hasForeignCode, sandboxLogs } = await tried('skip');
  expect([report.state, hasForeignCode, sandboxLogs.size]).toEqual(['not replayed', true, 0]);
  expect(report.incarnations[0]?.result).toContain('has not run yet');
});

test('each incarnation plays with its own source, also one whose file has failed', async () => {
  expect((await tried('run')).report.state).toBe('equal');
  const swapped = await fileWith((head) => ({ ...head, source: sampleSource }));
  expect((await tried('run', swapped)).report.state).toBe('different');
});

test('a page shows the run and its broken rule from tapes alone, and cannot carry it on', async () => {
  const sandboxLogs = structuredClone((await tried('record')).sandboxLogs);
  const sandboxFor = (incarnation: number) =>
    Promise.resolve(replayingSandbox(sandboxLogs.get(incarnation) ?? []));
  const outcome = await replaySavedRun(file, () => undefined, { sandboxFor });
  if (!outcome.ok) throw new Error(outcome.error);
  expect(
    outcome.incarnations.flatMap(({ problem, difference }) => problem ?? difference ?? []),
  ).toEqual([]);
  const { moments } = await playSavedRun(file, outcome, () => undefined);
  const breaches = moments.flatMap(({ picture }) => ruleBreachesOf(picture.seats));
  expect(breaches[0]?.sentence).toMatch(/^Seat 0’s replica led term \d+ without the votes/);
  expect(new Set(breaches.map(({ seat }) => seat.name))).toEqual(new Set(['Seat 0']));
  await expect(setupFromSavedRun(file, outcome, Date.now() + 60_000)).rejects.toThrow(
    'students’ files',
  );
});

test('without running the files, a page shows their messages, and says that their state is not recorded', async () => {
  const outcome = await replaySavedRun(file, () => undefined);
  if (!outcome.ok) throw new Error(outcome.error);
  const run = await playSavedRun(file, outcome, () => undefined);
  const last = run.moments.at(-1);
  expect(messagesSentDuring(run)).toBeGreaterThan(0);
  expect(new Set(last?.picture.seats.map(({ isUnrecorded }) => isUnrecorded))).toEqual(
    new Set([true]),
  );
});

test('[T9] an anonymous run has no source', async () => {
  const head = await new Anonymizer(() => 'Somebody').line(heads[0] as IncarnationHeader);
  expect(head).toMatchObject({ type: 'life' });
  expect(head).not.toHaveProperty('source');
});
