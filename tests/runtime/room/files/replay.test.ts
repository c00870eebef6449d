/** Saved runs of students' files: the code runs only when it is allowed to, and a page needs only its tapes. */
import { expect, test } from 'vitest';
import { sampleSource } from '#protocols/own/sample.ts';
import { replayJob, type ForeignCode } from '#runtime/replay/jobs.ts';
import { replay } from '#runtime/replay/replay.ts';
import { playing } from '#runtime/replay/tapes.ts';
import type { Genesis } from '#runtime/room/epoch/genesis.ts';
import { Anonymizer } from '#runtime/room/recording/anonymous.ts';
import type { LifeLine } from '#runtime/room/recording/lines.ts';
import { gzip, joined, lineOf } from '#runtime/room/recording/text.ts';
import { breachesOf } from '#ui/cluster/protocols/own/breaches.ts';
import { carriedOn } from '#ui/screens/saved-run/carry-on.ts';
import { playSavedRun } from '#ui/screens/saved-run/saved-run.ts';
import { rightFiles } from '../../../features/own-code/judge/files/index.ts';
import { code, run } from '../../replay/saved.ts';
import { member } from '../guard/desk.ts';
import { FileCluster } from './cluster.ts';

/** It leads from its start. */
const wrong = sampleSource.replace(/^waitForLeader\(\);/m, "role = 'leader';");
const throwing = sampleSource.replace(/function onMessage.*/, '$&\n  send(99, m);');
const sources = [wrong, sampleSource, rightFiles[1]?.source ?? '', throwing];
const cluster = new FileCluster({ sources, seed: 1 }).run(1_200);
const texts = cluster.lives.map(({ recorder }) => recorder.flushLine());

const genesis: Genesis = {
  version: 1,
  room: run.room,
  epoch: 1,
  protocol: 'own',
  protocolVersion: 1,
  profile: 'fast',
  roster: cluster.voters.map((id, i) => ({ id, publicKey: '0'.repeat(64), name: `Seat ${i}` })),
  carried: null,
  bug: null,
  switches: [],
  createdAt: 0,
};

const heads = cluster.lives.map(({ place, source }, i): LifeLine => {
  const life = { member: member(place), name: `Seat ${place}`, incarnation: i + 1 };
  return { type: 'life', ...life, genesis, base: null, code, source };
});

async function fileWith(change = (head: LifeLine) => head) {
  const lives = heads.map((head, i) => [lineOf(change(head)), new TextEncoder().encode(texts[i])]);
  return joined(await Promise.all([[lineOf(run)], ...lives].map((parts) => gzip(parts))));
}

const file = await fileWith();
/** Its clock stands still, so that a busy machine uses up no budget. */
const tried = (foreignCode: ForeignCode, saved = file) =>
  replayJob(
    { file: saved, code, skipped: [], foreignCode },
    () => undefined,
    () => 0,
  );

test('without permission no file runs, and the result says that there are files', async () => {
  const { words, hasForeignCode, tapes } = await tried('skip');
  expect([words.state, hasForeignCode, tapes.size]).toEqual(['not replayed', true, 0]);
  expect(words.lives[0]?.result).toContain('has not run yet');
});

test('each incarnation plays with its own source, also one whose file has failed', async () => {
  expect((await tried('run')).words.state).toBe('equal');
  const swapped = await fileWith((head) => ({ ...head, source: sampleSource }));
  expect((await tried('run', swapped)).words.state).toBe('different');
});

test('a page shows the run and its broken rule from tapes alone, and cannot carry it on', async () => {
  const tapes = structuredClone((await tried('tape')).tapes);
  const sandboxFor = (life: number) => Promise.resolve(playing(tapes.get(life) ?? []));
  const outcome = await replay(file, () => undefined, { sandboxFor });
  if (!outcome.ok) throw new Error(outcome.error);
  expect(outcome.lives.flatMap(({ problem, difference }) => problem ?? difference ?? [])).toEqual(
    [],
  );
  const { moments } = await playSavedRun(file, outcome, () => undefined);
  const told = moments.flatMap(({ picture }) => breachesOf(picture.seats));
  expect(told[0]?.sentence).toMatch(/^Seat 0’s replica led term \d+ without the votes/);
  expect(new Set(told.map(({ seat }) => seat.name))).toEqual(new Set(['Seat 0']));
  await expect(carriedOn(file, outcome, Date.now() + 60_000)).rejects.toThrow('students’ files');
});

test('[T9] an anonymous run has no source', async () => {
  const head = await new Anonymizer(() => 'Somebody').line(heads[0] as LifeLine);
  expect(head).toMatchObject({ type: 'life' });
  expect(head).not.toHaveProperty('source');
});
