/** Two banks under random faults, and their planted bugs. */
import { expect, test } from 'vitest';
import { bankBugs } from '#features/banks/program/faults/bugs.ts';
import { honestClockSkew } from '#features/banks/device/phone.ts';
import { runBanksFuzz } from '#features/banks/simulation/fuzz-run.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import { ana, ben, dan, cleo, BanksFixture } from './banks-fixture.ts';

function audit(fixture: BanksFixture, account: number): void {
  const runner = fixture.audit(fixture.phone(account));
  fixture.until(() => runner.hasEnded);
}

/** A helper aborts while the teller sleeps before its decision. */
function sleepBeforeDeciding(fixture: BanksFixture): void {
  fixture.payUntil(ana, ben, 'decide');
  fixture.banks.pass(30_000);
  fixture.finish(ana);
}

function payOneAfterTheOther(fixture: BanksFixture, skew: number): void {
  fixture.phone(ana).skew = skew;
  fixture.phone(cleo).skew = -skew;
  fixture.pay(ana, ben);
  fixture.pay(cleo, dan);
  audit(fixture, cleo);
}

/** For each bug a schedule, and an invariant that it breaks there. */
const schedules: Record<string, readonly [string, (fixture: BanksFixture, skew: number) => void]> =
  {
    'decide-by-put': ['SHI1', sleepBeforeDeciding],
    'help-without-deciding': ['SHI3', sleepBeforeDeciding],
    'tell-what-was-wanted': ['SHI3', sleepBeforeDeciding],
    'no-commit-wait': ['SHI5', payOneAfterTheOther],
    'clocks-off-by-3-epsilon': ['SHI5', payOneAfterTheOther],
    'timestamp-before-holds': [
      'SHI6',
      (fixture) => {
        fixture.payUntil(ana, ben, 'firstHold');
        fixture.banks.pass(100);
        audit(fixture, dan);
        fixture.finish(ana);
      },
    ],
    'audit-does-not-wait': [
      'SHI6',
      (fixture, skew) => {
        fixture.phone(dan).skew = skew;
        audit(fixture, dan);
        fixture.pay(ana, ben);
      },
    ],
    'audit-ignores-holds': [
      'SHI6',
      (fixture) => {
        fixture.payUntil(ana, ben, 'settle');
        audit(fixture, dan);
        fixture.finish(ana);
      },
    ],
  };

const planted = bySuiteSize({ quick: bankBugs.slice(-1), full: bankBugs });

test.each(planted)('a written schedule finds $name', ({ name, rules, skew = honestClockSkew }) => {
  const [id, play] = present(schedules[name]);
  const fixture = new BanksFixture({ epsilonMs: 1_000, rules });
  play(fixture, skew);
  expect(fixture.violated()).toContain(id);
});

/** Where the search for a bug begins, if not at seed 1. */
const firstSeeds: Readonly<Record<string, number>> = {
  'no-commit-wait': 19,
  'audit-does-not-wait': 4,
};

if (isFullSize) {
  test.each(bankBugs)('the honest rules pass the schedule for $name', ({ name }) => {
    const fixture = new BanksFixture({ epsilonMs: 1_000 });
    present(schedules[name])[1](fixture, honestClockSkew);
    expect(fixture.violated()).toEqual([]);
    expect(fixture.checker.counts.transfers).toBeGreaterThan(0);
  });

  test.each(bankBugs)('random faults find $name by $breaks', (bug) => {
    const harnesses = [harnessOf('raft'), harnessOf('raft')] as const;
    const isFoundBy = (seed: number): boolean =>
      runBanksFuzz({ harnesses, nodes: 4, seed, eventsMax: 20_000, bug }).violations.some(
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
      runBanksFuzz({ harnesses, nodes: 4, seed, eventsMax: 15_000 }),
    );
    expect(outcomes.flatMap(({ violations }) => violations)).toEqual([]);
    expect(outcomes.filter((one) => one.isSettled && one.counts.paid > 0)).not.toEqual([]);
  });
}
