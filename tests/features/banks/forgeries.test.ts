/** Well-formed texts that no teller has written, a full bank, and a link that gets slow. None may stop the others. */
import { expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import { accountKey, accountText, type Account } from '#features/banks/program/texts.ts';
import { honestSkew } from '#features/banks/device/game.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, size } from '../../setup/size.ts';
import { ana, ben, cleo, dan, Town } from './town.ts';

const forgeries: readonly (readonly [string, Partial<Account>, string])[] = [
  ['a hold without a record', { hold: { transfer: '0-none', amount: 5 } }, 'paid'],
  ['a hold of an account that does not exist', { hold: { transfer: '99-x', amount: 5 } }, 'paid'],
  ['the last revision', { revision: 999_999_999 }, 'refused'],
  ['the highest balance', { versions: [[0, 999_999]] }, 'refused'],
  ['only a version in the far future', { versions: [[9_999_999_999, 100]] }, 'refused'],
];

test.each(size({ quick: forgeries.slice(0, 1), full: forgeries }))(
  'with %s, a transfer ends, and the audits go on',
  (_, change, outcome) => {
    const town = new Town();
    const forged: Account = { revision: 1, hold: null, versions: [[0, 100]], ...change };
    const value = present(accountText(forged));
    town.banks.simulationOf(1).clients.ask(0, { op: 'put', key: accountKey(1, ben), value });
    town.banks.pass(500);
    expect(town.pay(ana, ben).outcome).toBe(outcome);
    const { count } = town.banks.hub.board.audits;
    town.until(() => town.banks.hub.board.audits.count >= count + 2);
    expect(town.pay(ana, dan).outcome).toBe('paid');
  },
);

if (isFullSize) {
  test('[SH6] a bank that fills up after both holds still settles, and then refuses new transfers', () => {
    const town = new Town();
    town.payUntil(ana, ben, 'decide');
    const { clients } = town.banks.simulationOf(0);
    for (let length = limits.valueCharactersMax; length >= 1; length /= 2) {
      const value = 'x'.repeat(length);
      for (let i = 0; i < (length === limits.valueCharactersMax ? 32 : 2); i++) {
        clients.ask(1, { op: 'put', key: `${length}/${i}`, value });
      }
    }
    town.banks.pass(1_000);
    expect(town.finish(ana).outcome).toBe('paid');
    expect([town.pay(ana, ben).outcome, town.pay(dan, cleo).outcome]).toEqual([
      'refused',
      'refused',
    ]);
    expect(town.balances).toBe('90 110 100 100');
    expect(town.violated()).toEqual([]);
  });

  test('[SH15] if the link gets slow during a transfer, its commit wait grows', () => {
    let toHubTicks = 1;
    const town = new Town({ delaysOf: ({ type }) => [type === 'bankReport' ? toHubTicks : 1] });
    town.phone(ana).skew = honestSkew;
    town.payUntil(ana, ben, 'firstHold');
    // Only one direction is slow, so the phone's estimate of the room's time is 400 ms ahead.
    toHubTicks = 800;
    town.banks.pass(25_000);
    const { timestamp } = town.finish(ana);
    expect(present(timestamp)).toBeLessThan(town.banks.now);
  });
}
