/** Bots play the three rounds of two banks, and each verdict must be what the board has shown. */
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { initialBanksBoard } from '#features/banks/device/status-board.ts';
import {
  bankGameAtScene,
  initialBankGame,
  withNextBankPlayers,
  bankScenes,
  type BankSceneName,
} from '#features/banks/device/game.ts';
import {
  bankingLimits,
  bankingMessages,
  type BankingMessage,
} from '#features/banks/device/messages.ts';
import { bankDictionary } from '#features/banks/ui/glossary.ts';
import { splitAtGlossaryWords } from '#ui/base/kit/glossary/glossary.ts';
import { describeBankScene } from '#features/banks/ui/round-text.ts';
import { ben, cleo, dan, BanksFixture } from './banks-fixture.ts';

const names = ['Ana', 'Ben', 'Cleo', 'Dan'];
const fits = (message: BankingMessage): boolean =>
  bankingMessages.some(
    ({ schema, rule }) =>
      v.is(schema, message) && JSON.stringify(message).length <= rule.kB * 1_000,
  );

/** Lets the phones play a scene for `ticks`. Returns the sentence below the caption, and the states of the transfers. */
function play(name: BankSceneName, ticks: number) {
  const unfit: BankingMessage[] = [];
  const delaysOf = (message: BankingMessage): number[] => {
    if (!fits(message)) unfit.push(message);
    return [10];
  };
  const { banks } = new BanksFixture({ delaysOf });
  const scene = bankScenes.findIndex((one) => one.name === name);
  const game = {
    ...bankGameAtScene(initialBankGame, scene, [true, true, true, true]),
    isAutomatic: true,
  };
  banks.update(game);
  banks.pass(ticks);
  const { board } = banks.hub;
  const { result } = describeBankScene({
    game,
    board,
    names,
    phone: null,
    controlsGame: true,
    isAlone: true,
    problem: '',
  });
  expect(unfit).toEqual([]);
  return { result, states: board.transfers.map(({ state }) => state) };
}

test('round 1: the newest balances flicker, and every audit is right', () => {
  expect(play('everybodyPays', 15_000).result).toMatch(
    /anything from 3\d0 to 4[1-9]0\. \d+ audits, 0 with a wrong sum/,
  );
});

test('round 2: a teller that decides alone blocks both accounts, and a record frees them', () => {
  expect(play('tellerAlone', 15_000)).toEqual({
    result: 'Held now: Ana and Ben.',
    states: ['left', 'blocked'],
  });
  expect(play('withRecord', 15_000)).toEqual({
    result: 'A helper has aborted the transfer of Ana. No account is held.',
    states: ['left', 'paid'],
  });
});

test('round 3: timestamps cross without the wait, which takes twice ε', () => {
  expect(play('noWait', 3_000).result).toMatch(/^Cleo paid after Ana, but .* 7\.\d+ s earlier/);
  expect(play('longWait', 23_000).result).toMatch(/true order.*took 10\.\d+ s/);
  expect(play('shortWait', 3_000).result).toMatch(/true order.*took 0\.\d+ s/);
});

test('both scripted payers are here, if two people are', () => {
  expect(bankGameAtScene(initialBankGame, 4, [false, true, false, true]).participants).toEqual([
    1, 0, 3, 2,
  ]);
  expect(bankGameAtScene(initialBankGame, 4, [false, true, true, true, true]).participants).toEqual(
    [1, 2, 3, 4],
  );
});

test('other people can take a step, and they keep the next one', () => {
  const here = [true, true, true, true, true];
  const again = withNextBankPlayers(bankGameAtScene(initialBankGame, 4, here), here);
  expect([again.participants, bankGameAtScene(again, 5, here).participants]).toEqual([
    [1, 2, 3, 4],
    [1, 2, 3, 4],
  ]);
});

test('[SH12] the audit does not abort a teller that only waits for an abandoned hold', () => {
  const fixture = new BanksFixture();
  const { hub } = fixture.banks;
  const { count } = hub.board.audits;
  // Both holds come between two audits, so the next audit meets them at once.
  fixture.until(() => hub.board.audits.count > count);
  fixture.payUntil(cleo, dan, 'wait');
  fixture.phone(cleo).walkAway();
  fixture.payUntil(ben, dan, 'secondHold');
  fixture.banks.pass(2_000);
  // The bank with the abandoned record is away for a while.
  const heal = () => fixture.banks.inject(0, { type: 'heal', core: [0, 1, 2] });
  for (const machine of [0, 1, 2])
    fixture.banks.inject(0, { type: 'crash', machine, write: 'lost' });
  fixture.banks.after(10_000, heal);
  expect(fixture.finish(ben).outcome).toBe('paid');
});

test('the glossary does not read commit wait or two-phase commit as a commit', () => {
  const pieces = splitAtGlossaryWords(
    'Commit wait, two-phase commit, and a commit',
    bankDictionary,
  );
  expect(pieces.flatMap(({ word }) => word?.name ?? [])).toEqual([
    'commit wait',
    'two-phase commit',
    'commit',
  ]);
});

test('[T3] no report can make the board of a full room too large for its row', () => {
  const huge = -Number.MAX_SAFE_INTEGER;
  const empty = initialBanksBoard(bankingLimits.peopleMax);
  const hold = { amount: -999_999, payer: 99 };
  const cluster = { protocol: '\u0001'.repeat(24), seats: 31, leader: null };
  const times = { beganAt: huge, answeredAt: huge, timestamp: huge };
  const transfer = { from: 63, to: 63, ...times, state: 'running' } as const;
  const board = {
    ...empty,
    clusters: [cluster, cluster] as const,
    accounts: empty.accounts.map((account) => ({ ...account, balance: -999_999, hold })),
    transfers: Array.from({ length: bankingLimits.shownMax }, () => transfer),
  };
  expect(fits({ type: 'bankBoard', ledger: 2 ** 50, board })).toBe(true);
});
