/** Two banks under random faults, and their planted bugs. */
import { expect, test } from 'vitest';
import { bankBugs } from '#features/banks/program/testing/bugs.ts';
import { honestSkew } from '#features/banks/device/game.ts';
import { runBankStorm } from '#features/banks/simulation/storm.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, size } from '../../setup/size.ts';
import { ana, ben, dan, cleo, Town } from './town.ts';

function audit(town: Town, account: number): void {
  const runner = town.audit(town.phone(account));
  town.until(() => runner.hasEnded);
}

/** A helper aborts while the teller sleeps before its decision. */
function sleepBeforeDeciding(town: Town): void {
  town.payUntil(ana, ben, 'decide');
  town.banks.pass(30_000);
  town.finish(ana);
}

function payOneAfterTheOther(town: Town, skew: number): void {
  town.phone(ana).skew = skew;
  town.phone(cleo).skew = -skew;
  town.pay(ana, ben);
  town.pay(cleo, dan);
  audit(town, cleo);
}

/** For each bug a schedule, and an invariant that it breaks there. */
const schedules: Record<string, readonly [string, (town: Town, skew: number) => void]> = {
  'decide-by-put': ['SHI1', sleepBeforeDeciding],
  'help-without-deciding': ['SHI3', sleepBeforeDeciding],
  'tell-what-was-wanted': ['SHI3', sleepBeforeDeciding],
  'no-commit-wait': ['SHI5', payOneAfterTheOther],
  'clocks-off-by-3-epsilon': ['SHI5', payOneAfterTheOther],
  'timestamp-before-holds': [
    'SHI6',
    (town) => {
      town.payUntil(ana, ben, 'firstHold');
      town.banks.pass(100);
      audit(town, dan);
      town.finish(ana);
    },
  ],
  'audit-does-not-wait': [
    'SHI6',
    (town, skew) => {
      town.phone(dan).skew = skew;
      audit(town, dan);
      town.pay(ana, ben);
    },
  ],
  'audit-ignores-holds': [
    'SHI6',
    (town) => {
      town.payUntil(ana, ben, 'settle');
      audit(town, dan);
      town.finish(ana);
    },
  ],
};

const planted = size({ quick: bankBugs.slice(-1), full: bankBugs });

test.each(planted)('a written schedule finds $name', ({ name, rules, skew = honestSkew }) => {
  const [id, play] = present(schedules[name]);
  const town = new Town({ epsilonMs: 1_000, rules });
  play(town, skew);
  expect(town.violated()).toContain(id);
});

/** Where the search for a bug begins, if not at seed 1. */
const firstSeeds: Readonly<Record<string, number>> = {
  'no-commit-wait': 19,
  'audit-does-not-wait': 4,
};

if (isFullSize) {
  test.each(bankBugs)('the honest rules pass the schedule for $name', ({ name }) => {
    const town = new Town({ epsilonMs: 1_000 });
    present(schedules[name])[1](town, honestSkew);
    expect(town.violated()).toEqual([]);
    expect(town.checker.counts.transfers).toBeGreaterThan(0);
  });

  test.each(bankBugs)('random faults find $name by $breaks', (bug) => {
    const harnesses = [harnessOf('raft'), harnessOf('raft')] as const;
    const isFoundBy = (seed: number): boolean =>
      runBankStorm({ harnesses, nodes: 4, seed, eventsMax: 20_000, bug }).violations.some(
        ({ id }) => id === bug.breaks,
      );
    let seed = firstSeeds[bug.name] ?? 1;
    while (seed < 60 && !isFoundBy(seed)) seed++;
    expect(seed).toBeLessThan(60);
  });

  test.each([
    ['raft', 'raft'],
    ['multipaxos', 'pbft'],
  ] as const)('[SHI1 to SHI6] hold between %s and %s under all faults', (first, second) => {
    const harnesses = [harnessOf(first), harnessOf(second)] as const;
    const outcomes = [1, 2, 4].map((seed) =>
      runBankStorm({ harnesses, nodes: 4, seed, eventsMax: 15_000 }),
    );
    expect(outcomes.flatMap(({ violations }) => violations)).toEqual([]);
    expect(outcomes.filter((one) => one.isSettled && one.counts.paid > 0)).not.toEqual([]);
  });
}
