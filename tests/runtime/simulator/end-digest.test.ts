import { expect, test } from 'vitest';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { withEndDigest } from '#runtime/simulator/scripts/end-digest.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { putStep, scriptWith } from '../budget/hostile-scripts.ts';

const raft = harnessOf('raft');
const elect: ScriptStep = { type: 'ring', at: 0, machine: 0, timer: 'election' };
const script = scriptWith({ steps: [elect, putStep], until: 2_000 });

async function digestOf(changes: Partial<typeof script>, harness = raft) {
  return (await withEndDigest({ ...script, ...changes }, harness)).endDigest;
}

test('other delays, names and fields of a summary leave the digest as it is', async () => {
  const network = { ...script.world.network, delayMin: 7 };
  const world = { ...script.world, network, seed: 2, names: ['Ana', 'Ben', 'Eva'] };
  const summarize: AnyHarness['protocol']['summarize'] = (state) => ({
    ...raft.protocol.summarize(state),
    detail: 'a reworded note',
  });
  const reworded = { ...raft, protocol: { ...raft.protocol, summarize } };
  expect(await digestOf({ title: 'other', world }, reworded)).toBe(await digestOf({}));
});

test.each<[string, ScriptStep[]]>([
  ['leader', [{ ...elect, machine: 1 }, putStep]],
  ['value', [elect, { ...putStep, command: { op: 'put', key: 'a', value: 'c' } } as ScriptStep]],
  ['condition', [elect, putStep, { type: 'pause', at: 2_000, machine: 2 }]],
  ['answer', [elect, putStep, { type: 'query', at: 1_500, client: 0, key: 'a' }]],
])('another %s gives another digest', async (_, steps) => {
  expect(await digestOf({ steps })).not.toBe(await digestOf({}));
});
