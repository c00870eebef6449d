/** The hub's board, against phones that reload or lie. */
import { expect, test } from 'vitest';
import { bankRules } from '#features/banks/program/rules.ts';
import { accountKey } from '#features/banks/program/account-encoding.ts';
import {
  bankGameAtScene,
  initialBankGame,
  bankScenes,
  type BankSceneName,
} from '#features/banks/device/game.ts';
import { BanksHub } from '#features/banks/device/hub.ts';
import type { BankPhoneReport, ReportedTransfer } from '#features/banks/device/messages.ts';
import { describeBanksProblem } from '#features/banks/ui/view.ts';

const names = ['Ana', 'Ben', 'Cleo', 'Dan', 'Eva', 'Finn'];
const cluster = { protocol: 'raft', seats: 3, leader: 0 };
const running: ReportedTransfer = {
  to: 1,
  beganAt: 0,
  answeredAt: null,
  timestamp: null,
  state: 'running',
};

/** Everybody but `absent` has reported. The hub's own programs do not run. */
function openHub(name: BankSceneName, absent?: number) {
  const scene = bankScenes.findIndex((one) => one.name === name);
  const game = bankGameAtScene(
    initialBankGame,
    scene,
    names.map(() => true),
  );
  const { ledger } = game;
  const forwardedCommands: number[] = [];
  const time = { now: 0 };
  const hub = new BanksHub(
    {
      accounts: names.length,
      rules: bankRules,
      now: () => time.now,
      random: () => 0,
      run: () => expect.unreachable(),
      send: (to, { type }) => void (type === 'bankRouted' && forwardedCommands.push(to)),
      broadcast: () => undefined,
    },
    game,
  );
  const report = (from: number, change: Partial<BankPhoneReport> = {}): void => {
    const epoch = { number: 1, isCarried: false };
    const whole = { cluster, epoch, votes: [null, null, null], transfers: [], ...change };
    hub.onMessage(from, { type: 'bankReport', ledger, sentAt: 0, report: whole });
  };
  const ask = (from: number, account: number): void => {
    const command = { op: 'get', key: accountKey(ledger, account) } as const;
    hub.onMessage(from, { type: 'bankCommand', ledger, id: 1, command });
  };
  const problem = (): string =>
    describeBanksProblem({
      game,
      board: hub.board,
      names,
      phone: null,
      controlsGame: true,
      isAlone: false,
      problem: '',
    });
  for (const account of names.keys()) if (account !== absent) report(account);
  return { hub, forwardedCommands, time, report, ask, trouble: problem };
}

test('after a reload, a vote still counts, and the teller is gone', () => {
  const { hub, report } = openHub('withRecord');
  report(0, { votes: [null, 2, null], transfers: [running] });
  report(0);
  expect(hub.board.votes[1]).toEqual([0, 0, 1]);
  expect(hub.board.transfers).toEqual([{ ...running, from: 0, state: 'left' }]);
});

test.each(['noWait', 'orderVerdict'] as const)(
  'in %s, only the scripted payers send commands and report transfers',
  (name) => {
    const { hub, forwardedCommands, report, ask } = openHub(name);
    for (const from of [0, 4]) {
      report(from, { transfers: [running] });
      ask(from, 1);
    }
    expect(hub.board.transfers.map(({ from }) => from)).toEqual([0]);
    expect(forwardedCommands).toHaveLength(1);
  },
);

test('one reporter neither renames its bank nor empties it, and most of them do', () => {
  const { hub, report, trouble: problem } = openHub('free');
  const epoch = { number: 2, isCarried: false };
  report(0, { cluster: { protocol: 'pbft', seats: 31, leader: 30 }, epoch });
  expect([hub.board.clusters[0], problem()]).toEqual([cluster, '']);
  report(2, { epoch });
  expect(problem()).toMatch(/^River Bank has started empty/);
});

test('the screens name a missing payer, and the missing tab of a silent bank', () => {
  expect(openHub('tellerAlone', 0).trouble()).toMatch(/^Ana is not here/);
  const free = openHub('free', 0);
  free.ask(1, 0);
  free.time.now = 5_001;
  for (const account of [1, 2]) free.report(account);
  expect(free.trouble()).toMatch(/^River Bank does not answer. Ana must come back/);
});
