/** The banks on the worst store, with new epochs at random times. */
import { expect, test } from 'vitest';
import { auditorCoroutine } from '#features/banks/program/auditor.ts';
import { programFromCoroutine, type Coroutine } from '#features/banks/program/coroutine.ts';
import { bankRules } from '#features/banks/program/rules.ts';
import { tellerCoroutine } from '#features/banks/program/teller.ts';
import { bankOf, paymentAmount, type BankIndex } from '#features/banks/program/account-encoding.ts';
import { BankChecker, type BankCheckInput } from '#features/banks/simulation/checker.ts';
import { present } from '../../setup/present.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import {
  StoreClientDevice,
  RandomScheduler,
  AdversarialStore,
} from '../../protocols/shared/programs/adversarial-store.ts';

const seeds = Array.from(
  { length: bySuiteSize({ quick: 1, full: 3, release: 10 }) },
  (_, i) => i + 1,
);
const runTicks = bySuiteSize({ quick: 200_000, full: 500_000 });

test.each(seeds)('[SHI1 to SHI6] hold across epochs that carry their data: %i', (seed) => {
  const world = new RandomScheduler(seed);
  const { random, queue } = world;
  const accounts = 6;
  const stores = [new AdversarialStore(world), new AdversarialStore(world)] as const;
  const history: BankCheckInput['history'][number][] = [];
  for (const store of stores)
    store.onExecuted = (command, result) => history.push({ command, result });
  const rules = { ...bankRules, patience: () => 2_000 };
  const ledger = {
    accounts,
    epsilonMs: 100,
    hasRecord: true,
    hasCommitWait: true,
    rules,
  };
  const checker = new BankChecker(accounts);
  const devices = Array.from(
    { length: accounts },
    (_, i) => new StoreClientDevice(stores[bankOf(i)]),
  );
  function run<Output>(
    account: number,
    coroutine: Coroutine<Output>,
    output: (output: Output) => void,
  ) {
    const offsetMs = random.pick([-100, 100]);
    return present(devices[account]).run(programFromCoroutine(coroutine, bankOf(account)), {
      output,
      timeOfDay: () => queue.now + offsetMs,
      routeTo: (bank) => (command, answer) => {
        const store = stores[Number(bank) as BankIndex];
        do store.send(store.epoch, command, answer);
        while (random.chance(150));
      },
    });
  }
  function audit(): void {
    const beganAt = queue.now;
    run(random.between(0, accounts - 1), auditorCoroutine(ledger), (found) =>
      checker.onAudit(found, beganAt),
    );
  }
  const faultTicks = runTicks;
  const unfinished = new Set<object>();
  const during = (mean: number, act: () => void) =>
    world.repeat(mean, () => queue.now < faultTicks && act());
  during(3_000, () => {
    const from = random.between(0, accounts - 1);
    const payment = {
      from,
      to: (from + random.between(1, accounts - 1)) % accounts,
      amount: paymentAmount,
    };
    const runner = run(from, tellerCoroutine(ledger, payment), (progress) => {
      checker.onProgress(progress, payment, queue.now);
      if (progress.step === 'done') unfinished.delete(payment);
    });
    if (random.chance(200)) world.after(random.exponential(500), () => runner.end());
    else unfinished.add(payment);
  });
  during(5_000, audit);
  during(10_000, () => random.pick(devices).pause(random.exponential(3_000)));
  during(10_000, () => random.pick(stores).beginEpoch({ isEmpty: false }));
  world.pass(faultTicks + 100_000);
  audit();
  world.pass(100_000);
  expect(checker.judge({ history, isSettled: true, trustsClocks: true })).toEqual([]);
  expect(unfinished.size).toBe(0);
  expect(Math.min(...Object.values(checker.counts))).toBeGreaterThan(0);
});
