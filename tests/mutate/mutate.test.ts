import { expect, test } from 'vitest';
import { protocolNames } from '#protocols/registry.ts';
import { changesIn, draw } from './changes.ts';
import { allSubjects, type Subject } from './subjects.ts';
import { FailsUnchanged, judge } from './trial.ts';
import { present } from '../setup/present.ts';
import { isFullSize } from '../setup/size.ts';

const example: Subject = {
  name: 'example',
  files: ['tests/mutate/example/code.ts'],
  ownTests: ['tests/mutate/example/checks.ts'],
  otherTests: [],
  protocols: [],
};
const options = { jobs: 1, cpuMsPerChange: Infinity, progress() {} };
const { changes, wording } = await changesIn(example.files);

if (isFullSize) {
  test('each change gets the verdict that it deserves', async () => {
    const { verdicts } = await judge(example, changes, options);
    const outcomes = verdicts.map(({ change, outcome }) => [change.after, outcome]);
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
    await expect(judge(failing, changes, options)).rejects.toThrow(FailsUnchanged);
  });
}

test('a sentence is not changed', () => {
  expect(wording).toBe(1);
  expect(changes.filter(({ before }) => before.includes('Nobody'))).toEqual([]);
});

test('the seed decides which changes are drawn', () => {
  expect(draw(changes, 5, 1)).toHaveLength(5);
  expect(draw(changes, 5, 1)).toEqual(draw(changes, 5, 1));
  expect(draw(changes, 5, 1)).not.toEqual(draw(changes, 5, 2));
});

test('every protocol has a row, with tests of its own and without its code for testing', async () => {
  const subjects = await allSubjects();
  const covered = new Set(
    subjects.filter(({ name }) => name !== 'shared/client').flatMap(({ protocols }) => protocols),
  );
  expect(protocolNames.filter((name) => !covered.has(name))).toEqual(['small']);
  const raft = subjects.find(({ name }) => name === 'raft');
  expect(raft?.files).toContain('protocols/raft/rules.ts');
  expect(present(raft).files).not.toContain('protocols/raft/testing/bugs.ts');
  expect(raft?.ownTests).toContain('tests/protocols/raft/election.test.ts');
  expect(raft?.otherTests).toContain('tests/protocols/conformance.test.ts');
});

test('every folder has code and tests of its own, and a layer runs under the protocols that import it', async () => {
  const subjects = await allSubjects();
  const empty = subjects.filter(({ files, ownTests }) => !files.length || !ownTests.length);
  expect(empty.map(({ name }) => name)).toEqual([]);
  const log = present(subjects.find(({ name }) => name === 'shared/log'));
  expect(log.protocols).toContain('raft');
  expect(log.protocols).not.toContain('pbft');
});
