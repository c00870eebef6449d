/** Fuzz runs with invariants, membership changes and all read modes; then liveness once the faults are healed. */
import { describe, expect, test } from 'vitest';
import { lastIndexOf, lastPositionOf } from '#protocols/shared/log/log.ts';
import { fuzzRaft } from '../fixtures/raft-fuzz-run.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { nonEmpty } from '../../setup/present.ts';

/** `SEEDS=1000-2000 npx vitest run tests/protocols/raft/fuzz` runs more seeds, or repeats one. */
const [first = 0, last = bySuiteSize({ quick: 7, full: 71 })] = (process.env['SEEDS'] ?? '')
  .split('-')
  .flatMap((text) => {
    return text === '' ? [] : [Number(text)];
  });
const parts = 8;

describe(`fuzz runs of seeds ${first} to ${last}`, () => {
  const all = Array.from({ length: parts }, (_, part) => part);
  test.each(all)('[I1–I17] part %i', { timeout: 600_000 }, (part) => {
    for (let seed = first + part; seed <= last; seed += parts) {
      try {
        check(seed);
      } catch (error) {
        throw new Error(`SEEDS=${seed}-${seed} npx vitest run tests/protocols/raft/fuzz`, {
          cause: error,
        });
      }
    }
  });
});

function check(seed: number): void {
  const cluster = fuzzRaft(seed);
  const states = cluster.states();
  expect(cluster.unanswered()).toBe(0);
  expect(cluster.historyProblem()).toBeNull();
  const alarms = ['assumptionBroken', 'acknowledgementIgnored', 'strangerIgnored'];
  expect(cluster.notes.filter(({ note }) => alarms.includes(note.note))).toEqual([]);
  expect(states.filter(({ role }) => role.name === 'leader')).toHaveLength(1);
  expect(new Set(states.map(({ log }) => JSON.stringify(lastPositionOf(log)))).size).toBe(1);
  expect(nonEmpty(states).every(({ commitIndex, log }) => commitIndex === lastIndexOf(log))).toBe(
    true,
  );
  const digests = states.map(({ self }) => cluster.service(self).digest());
  expect(new Set(digests).size).toBe(1);
}
