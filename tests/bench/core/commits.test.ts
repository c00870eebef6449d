import { expect, test } from 'vitest';
import { noConsensus } from '#protocols/noconsensus/protocol.ts';
import { measureCommits } from './commits.ts';
import { UnsignedCluster } from './unsigned-cluster.ts';

async function subjectsMeasured(includes: (protocol: string) => boolean) {
  const subjects = new Set<unknown>();
  for await (const row of measureCommits({ repeat: 1, commands: 2, includes, progress() {} })) {
    subjects.add(row['subject']);
  }
  return [...subjects];
}

test('the benchmark of commits ends for every protocol that it measures', async () => {
  const subjects = await subjectsMeasured((protocol) => protocol !== 'small');
  expect(subjects).toEqual(expect.arrayContaining(['raft', 'vr', 'zab']));
});

test('it can be limited to one protocol', async () => {
  expect(await subjectsMeasured((protocol) => protocol === 'vr')).toEqual(['vr']);
});

test('a cluster that never answers is an error, and no endless wait', () => {
  expect(() => new UnsignedCluster(3, noConsensus)).toThrow('does not answer');
});
