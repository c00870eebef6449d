/** The shard router, against members who lie or flood, and the room's time. */
import { expect, test } from 'vitest';
import {
  encodedAbortRecord,
  encodedAccountLength,
  accountKey,
  decodeAccount,
  encodeAccount,
  encodedOpenRecord,
  transferRecordKey,
  encodeTransferRecord,
  accountVersionsMax,
  type Account,
} from '#features/banks/program/account-encoding.ts';
import type { ProgramCommand } from '#protocols/shared/programs/program.ts';
import { bankingLimits } from '#features/banks/device/messages.ts';
import { RoomTimeEstimator } from '#features/banks/device/room-time-estimator.ts';
import {
  destinationBankOf,
  ShardRouter,
  shardRouterLimits,
  type EpochsByAccount,
} from '#features/banks/device/shard-router.ts';
import { present } from '../../setup/present.ts';

const ledger = { number: 7, accounts: 64 };
const account = accountKey(7, 1);
const record = transferRecordKey(7, '1-abc');
const revision = (number: number, change: Partial<Account> = {}): string =>
  present(encodeAccount({ revision: number, hold: null, versions: [[0, 100]], ...change }));
const held = (number: number, transfer = '0-abc', amount = 10): string =>
  revision(number, { hold: { transfer, amount } });
const paid = (number: number, balance: number): string =>
  revision(number, {
    versions: [
      [0, 100],
      [9, balance],
    ],
  });
const get = (key: string): ProgramCommand => ({ op: 'get', key });
const cas = (key: string, expected: string | null, value: string): ProgramCommand => ({
  op: 'cas',
  key,
  expected,
  value,
});
const commit = encodeTransferRecord({ state: 'commit', timestamp: 5 });

function createRouter(
  proxies: readonly number[] = [1, 3],
  disk = { stored: [] as EpochsByAccount },
) {
  const forwardedCommands: { proxy: number; id: number }[] = [];
  const answers: (string | null)[] = [];
  const time = { now: 0 };
  const router = new ShardRouter({
    ledger,
    firstId: 0,
    now: () => time.now,
    proxiesOf: () => proxies,
    send: (proxy, { id }) => forwardedCommands.push({ proxy, id }),
    stored: disk.stored,
    save: (epochs) => (disk.stored = epochs),
  });
  const ask = (sender: number): void =>
    router.forward(sender, get(account), ({ value }) => answers.push(value));
  const answer = (from: number, id: number, epoch = { number: 1, isCarried: false }): void => {
    const result = { ok: true, value: `from ${from}` } as const;
    router.onAnswer(from, { type: 'bankAnswer', ledger: 7, id, result, epoch });
  };
  return { router, forwardedCommands, answers, time, ask, answer };
}

test('[SH2] the router forwards what tellers, helpers and auditors need', () => {
  const commands = [
    get(account),
    get(record),
    cas(account, null, held(1)),
    cas(account, held(4), revision(5)),
    cas(account, held(4, '1-abc', -10), paid(5, 90)),
    cas(record, encodedOpenRecord, encodedAbortRecord),
  ];
  expect(commands.map((command) => destinationBankOf(command, ledger, 0))).toEqual([
    1, 1, 1, 1, 1, 1,
  ]);
});

test.each([
  ['another key', get('lunch')],
  ['another ledger', get(accountKey(6, 1))],
  ['an account of nobody', get(accountKey(7, 65))],
  ['another spelling of a key', get('bank/7/account/01')],
  ['free text', cas(account, null, 'rude words')],
  ['text behind an account', cas(account, null, `${revision(1).trim()} rude`)],
  ['an older revision', cas(account, revision(5), revision(4))],
  ['a key of the own bank', get(accountKey(7, 2))],
  ['a balance without a hold', cas(account, null, paid(1, 0))],
  ['another balance than the hold gives', cas(account, held(4), paid(5, 0))],
  ['a hold that takes money', cas(account, null, held(1, '0-abc', -10))],
  ['a hold of another amount', cas(account, null, held(1, '0-abc', 9_000))],
  ['a hold in the name of another', cas(account, null, held(1, '2-abc'))],
  ['a hold in the place of another', cas(account, held(4, '2-abc'), held(5))],
  ['a new record', cas(record, null, encodedAbortRecord)],
  ['a commit', cas(record, encodedOpenRecord, commit)],
  ['a second decision', cas(record, commit, encodedAbortRecord)],
])('[SH2] the router does not forward %s', (_, command) => {
  expect(destinationBankOf(command, ledger, 0)).toBeNull();
});

test('[SH2] a sender who floods gets its share, and the next sender is served', () => {
  const { forwardedCommands, ask } = createRouter();
  for (let i = 0; i < 1_000; i++) ask(0);
  ask(2);
  expect(forwardedCommands).toHaveLength(shardRouterLimits.commandsPerSender + 1);
});

test('[SH2] many senders together cannot flood one proxy', () => {
  const { forwardedCommands, ask, time } = createRouter([1]);
  const flood = (): number => {
    for (let i = 0; i < 1_000; i++) ask((2 * i) % 64);
    return forwardedCommands.length;
  };
  expect(flood()).toBe(shardRouterLimits.commandsPerProxy);
  time.now = 1_000;
  expect(flood()).toBe(shardRouterLimits.pendingPerProxy);
  time.now = shardRouterLimits.openMs;
  expect(flood()).toBeGreaterThan(shardRouterLimits.pendingPerProxy);
});

test('[SH2] a silent proxy is avoided, and only the proxy that was asked can answer, once', () => {
  const { forwardedCommands, answers, ask, answer } = createRouter();
  ask(0);
  ask(0);
  for (const from of [1, 3, 3]) answer(from, 1);
  ask(0);
  expect(forwardedCommands.map(({ proxy }) => proxy)).toEqual([1, 3, 3]);
  expect(answers).toEqual(['from 3']);
});

test('[SH2] a repeated command avoids the silent proxy, even if the other one is busier', () => {
  const { forwardedCommands, ask, answer, time } = createRouter();
  ask(0);
  time.now = 4_000;
  for (let i = 0; i < 3; i++) ask(0);
  answer(3, 1);
  expect(forwardedCommands.map(({ proxy }) => proxy)).toEqual([1, 3, 3, 3]);
});

test('[SH2] a bank is silent from five seconds without an answer until the next one', () => {
  const { router, ask, answer, time } = createRouter();
  ask(0);
  time.now = 5_001;
  expect([router.conditionOf(0), router.conditionOf(1)]).toEqual(['sound', 'silent']);
  answer(1, 0);
  expect(router.conditionOf(1)).toBe('sound');
});

test.each([
  [{ number: 2, isCarried: true }, 'sound'],
  [{ number: 2, isCarried: false }, 'emptied'],
  [{ number: 3, isCarried: true }, 'emptied'],
])('[SH5] after epoch 1, an answer from %o means that the bank is %s', (epoch, condition) => {
  const { router, answers, ask, answer } = createRouter([1]);
  ask(0);
  answer(1, 0);
  ask(0);
  answer(1, 1, epoch);
  expect(router.conditionOf(1)).toBe(condition);
  expect(answers).toHaveLength(condition === 'sound' ? 2 : 1);
});

test('[SH5] one of two proxies cannot end the step, and forwards nothing after it has tried', () => {
  const { router, forwardedCommands, answers, ask, answer } = createRouter();
  const empty = { number: 2, isCarried: false };
  router.onEpoch(1, { number: 0, isCarried: false });
  ask(0);
  answer(1, 0, empty);
  ask(0);
  answer(3, 1);
  expect(forwardedCommands.map(({ proxy }) => proxy)).toEqual([1, 3]);
  expect([answers, router.conditionOf(1)]).toEqual([['from 3'], 'sound']);
  router.onEpoch(3, empty);
  expect(router.conditionOf(1)).toBe('emptied');
});

test('[SH5] after a reload of the hub, an empty bank is still empty, and one liar still cannot say so', () => {
  const disk = { stored: [] };
  const empty = { number: 2, isCarried: false };
  const before = createRouter([1, 3], disk).router;
  for (const from of [1, 3]) before.onEpoch(from, { number: 1, isCarried: false });
  before.onEpoch(1, empty);
  const { router, forwardedCommands, ask } = createRouter([1], disk);
  router.onEpoch(1, empty);
  ask(0);
  expect([forwardedCommands, router.conditionOf(1)]).toEqual([[], 'sound']);
  router.onEpoch(3, { number: 3, isCarried: true });
  expect(router.conditionOf(1)).toBe('emptied');
});

test('[SH6] the largest account is as long as the smallest, and can be forwarded', () => {
  const hold = { transfer: `63-${'z'.repeat(18)}`, amount: -999_999 };
  const versions = Array.from(
    { length: accountVersionsMax },
    () => [9_999_999_999, -999_999] as const,
  );
  const largest = { revision: 999_999_999, hold, versions };
  expect(decodeAccount(encodeAccount(largest))).toEqual(largest);
  expect(encodeAccount(largest)).toHaveLength(revision(1).length);
  expect(bankingLimits.textCharactersMax).toBe(encodedAccountLength);
});

test('[SH14] the shortest round trip counts, until the own clock has stood still', () => {
  const time = new RoomTimeEstimator();
  time.add(0, 1_005, 10);
  time.add(100, 1_190, 200);
  expect(time.best).toEqual({ differenceMs: 1_000, errorMs: 6 });
  time.add(300, 61_320, 340);
  expect(time.best).toEqual({ differenceMs: 61_000, errorMs: 21 });
});
