/** Every planted bug of every protocol is found, by the check that is meant to find it. */
import { describe, expect, test } from 'vitest';
import { protocolNames } from '#protocols/registry.ts';
import { searchForBug } from '#runtime/simulator/bug-search.ts';
import { runScript } from '#runtime/simulator/run.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { expectedBugDetectors } from './bug-detectors.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';

describe.each(protocolNames)('%s', (protocol) => {
  const harness = harnessOf(protocol);
  const { bugs } = harness;
  const table = expectedBugDetectors[protocol] ?? {};

  test('each bug has a name of its own, and a row in bug-detectors.ts', () => {
    expect(bugs.map(({ name }) => name).sort()).toEqual(Object.keys(table).sort());
  });

  test('a bug says why it is harmless exactly if it breaks only a rule', () => {
    const explained = bugs.filter(({ whyHarmless }) => whyHarmless !== undefined);
    expect(explained).toEqual(bugs.filter(({ breaks }) => breaks === 'rule'));
  });

  // This schedule takes seconds. At the quick size, the tests of P19 guard its rule.
  const brief = bugs.filter(({ name }) => name !== 'patience-never-reset');
  const scripted = bySuiteSize({ quick: brief, full: bugs }).flatMap((bug) =>
    bug.scripts.map((script) => ({ bug, script })),
  );
  test.each(scripted)(
    '$bug.name is found by its schedule, which the honest protocol passes',
    ({ bug, script }) => {
      expect(runScript({ harness, bug }, script).violation?.id).toBe(present(table[bug.name]));
      expect(runScript({ harness }, script).violation).toBeNull();
    },
  );

  const searched = bugs.filter(({ scripts }) => scripts.length === 0);
  // Raft's searches are the shortest.
  const few = protocol === 'raft' ? searched.slice(0, 1) : [];
  test.each(bySuiteSize({ quick: few, full: searched }))(
    '$name is found without a schedule',
    (bug) => {
      const by = present(table[bug.name]);
      // The search for livelocks costs little, so it goes first. A search throws if the honest protocol fails too.
      let { found } = searchForBug({ harness, bug, eventsMax: 0 });
      // In some runs, another check finds the bug first.
      for (let firstSeed = 1, eventsMax = 500_000; found?.violation.id !== by && eventsMax > 0;) {
        const result = searchForBug({ harness, bug, eventsMax, firstSeed });
        found = result.found;
        firstSeed += result.seeds;
        eventsMax -= result.events;
      }
      expect(found?.violation.id).toBe(by);
    },
  );
});
