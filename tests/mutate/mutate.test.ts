import { expect, test } from 'vitest';
import { protocolNames } from '#protocols/registry.ts';
import { mutantsIn, sampleMutants } from './mutants.ts';
import { allMutationSubjects, type MutationSubject } from './subjects.ts';
import { BaselineFailure, testMutants } from './test-mutants.ts';
import { present } from '../setup/present.ts';
import { isFullSize } from '../setup/suite-size.ts';

const example: MutationSubject = {
  name: 'example',
  files: ['tests/mutate/example/code.ts'],
  ownTests: ['tests/mutate/example/checks.ts'],
  otherTests: [],
  protocols: [],
};
const options = { jobs: 1, cpuMsPerMutant: Infinity, progress() {} };
const { mutants, wording } = await mutantsIn(example.files);

if (isFullSize) {
  test('each change gets the verdict that it deserves', async () => {
    const { verdicts } = await testMutants(example, mutants, options);
    const outcomes = verdicts.map(({ mutant, outcome }) => [mutant.after, outcome]);
    expect(Object.fromEntries(outcomes)).toMatchObject({
      '[]': 'killed',
      'age < 18': 'killed',
      'age > 18': 'survived',
      '+a': 'unreached',
      'count--': 'endless',
      '2 / a': 'survived',
    });
  });

  test('there is no score if a test fails on the unchanged code', async () => {
    const failing = { ...example, protocols: ['raft'] };
    await expect(testMutants(failing, mutants, options)).rejects.toThrow(BaselineFailure);
  });
}

test('a sentence is not changed', () => {
  expect(wording).toBe(1);
  expect(mutants.filter(({ before }) => before.includes('Nobody'))).toEqual([]);
});

test('the seed decides which changes are drawn', () => {
  expect(sampleMutants(mutants, 5, 1)).toHaveLength(5);
  expect(sampleMutants(mutants, 5, 1)).toEqual(sampleMutants(mutants, 5, 1));
  expect(sampleMutants(mutants, 5, 1)).not.toEqual(sampleMutants(mutants, 5, 2));
});

test('every protocol has a row, with tests of its own and without its faults', async () => {
  const subjects = await allMutationSubjects();
  const covered = new Set(
    subjects.filter(({ name }) => name !== 'shared/client').flatMap(({ protocols }) => protocols),
  );
  expect(protocolNames.filter((name) => !covered.has(name))).toEqual(['small']);
  const raft = subjects.find(({ name }) => name === 'raft');
  expect(raft?.files).toContain('protocols/raft/rules.ts');
  expect(present(raft).files).not.toContain('protocols/raft/faults/bugs.ts');
  expect(raft?.ownTests).toContain('tests/protocols/raft/election.test.ts');
  expect(raft?.otherTests).toContain('tests/protocols/conformance.long.test.ts');
});

test('every folder has code and tests of its own, and a layer runs under the protocols that import it', async () => {
  const subjects = await allMutationSubjects();
  const empty = subjects.filter(({ files, ownTests }) => !files.length || !ownTests.length);
  expect(empty.map(({ name }) => name)).toEqual([]);
  const log = present(subjects.find(({ name }) => name === 'shared/log'));
  expect(log.protocols).toContain('raft');
  expect(log.protocols).not.toContain('pbft');
});
