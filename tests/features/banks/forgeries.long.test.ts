/** Well-formed texts that no teller has written, a full bank, and a time that gets uncertain. None may stop the others. */
import { expect, test } from 'vitest';
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  accountKey,
  encodeAccount,
  type Account,
} from '#features/banks/program/account-encoding.ts';
import { honestClockSkew } from '#features/banks/device/phone.ts';
import { present } from '../../setup/present.ts';
import { isFullSize, bySuiteSize } from '../../setup/suite-size.ts';
import { ana, ben, cleo, dan, BanksFixture } from './banks-fixture.ts';

const forgeries: readonly (readonly [string, Partial<Account>, string])[] = [
  ['a hold without a record', { hold: { transfer: '0-none', amount: 5 } }, 'paid'],
  ['a hold of an account that does not exist', { hold: { transfer: '99-x', amount: 5 } }, 'paid'],
  ['the last revision', { revision: 999_999_999 }, 'refused'],
  ['the highest balance', { versions: [[0, 999_999]] }, 'refused'],
  ['only a version in the far future', { versions: [[9_999_999_999, 100]] }, 'refused'],
];

test.each(bySuiteSize({ quick: forgeries.slice(0, 1), full: forgeries }))(
  'with %s, a transfer ends, and the audits go on',
  (_, change, outcome) => {
    const fixture = new BanksFixture();
    const forged: Account = { revision: 1, hold: null, versions: [[0, 100]], ...change };
    const value = present(encodeAccount(forged));
    fixture.banks.simulationOf(1).clients.ask(0, { op: 'put', key: accountKey(ben), value });
    fixture.banks.pass(500);
    expect(fixture.pay(ana, ben).outcome).toBe(outcome);
    const { count } = fixture.banks.monitor.audits;
    fixture.until(() => fixture.banks.monitor.audits.count >= count + 2);
    expect(fixture.pay(ana, dan).outcome).toBe('paid');
  },
);

if (isFullSize) {
  test('[SH6] a bank whose people fill their quotas after both holds still settles, and then refuses new transfers', () => {
    const fixture = new BanksFixture();
    fixture.payUntil(ana, ben, 'decide');
    const { clients } = fixture.banks.simulationOf(0);
    for (let length = limits.valueCharactersMax; length >= 1; length /= 2) {
      const value = 'x'.repeat(length);
      for (let i = 0; i < (length === limits.valueCharactersMax ? 32 : 2); i++) {
        for (const client of [0, 1]) {
          clients.ask(client, { op: 'put', key: `${client}/${length}/${i}`, value });
        }
      }
    }
    fixture.banks.pass(1_000);
    expect(fixture.finish(ana).outcome).toBe('paid');
    expect([fixture.pay(ana, ben).outcome, fixture.pay(dan, cleo).outcome]).toEqual([
      'refused',
      'refused',
    ]);
    expect(fixture.balances).toBe('90 110 100 100');
    expect(fixture.violated()).toEqual([]);
  });

  test('[SH15] if the room’s time gets uncertain during a transfer, its commit wait grows', () => {
    let errorMs = 0;
    const fixture = new BanksFixture({ timeErrorMs: () => errorMs });
    fixture.phone(ana).skew = honestClockSkew;
    fixture.payUntil(ana, ben, 'firstHold');
    errorMs = 400;
    const { timestamp } = fixture.finish(ana);
    expect(present(timestamp)).toBeLessThan(fixture.banks.now);
  });
}
