/** The keys and texts of accounts and records. Anybody can write a key, so every text is checked when it is read. */
import * as v from 'valibot';

export type BankIndex = 0 | 1;
export const bankIndices = [0, 1] as const;
export const bankNames = ['River Bank', 'Hill Bank'] as const;

/** Accounts have numbers from 0, and alternate between the banks (SH1). */
export const bankOf = (account: number): BankIndex => (account % 2) as BankIndex;

export const openingBalance = 100;
/** The fixed amount of every payment. */
export const paymentAmount = 10;
export const balanceMax = 999_999;
export const accountVersionsMax = 16;
/** Stored values are padded to a fixed length, so that only the first write of a key needs space in the store (SH6). */
export const encodedAccountLength = 512;
const recordCharacters = 24;

const integer = (min: number, max: number) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
const money = integer(-balanceMax, balanceMax);
const transferPattern = /^\d{1,2}-[0-9a-z]{1,18}$/;

const accountSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.strictObject({
    revision: integer(1, 999_999_999),
    hold: v.nullable(
      v.strictObject({ transfer: v.pipe(v.string(), v.regex(transferPattern)), amount: money }),
    ),
    versions: v.pipe(
      v.array(v.strictTuple([integer(0, 9_999_999_999), money])),
      v.minLength(1),
      v.maxLength(accountVersionsMax),
    ),
  }),
);

/** One version of an account's balance. `timestamp` is in ms of the room's time. */
export type BalanceVersion = readonly [timestamp: number, balance: number];

export interface AccountHold {
  readonly transfer: string;
  /** What a commit adds to the balance: negative for the payer. */
  readonly amount: number;
}

export interface Account {
  /** Incremented by each write, so that a late duplicate of a `cas` fails (SH3). 0 means that the key is absent. */
  readonly revision: number;
  readonly hold: AccountHold | null;
  /** The history of the balance, oldest first; never empty. */
  readonly versions: readonly BalanceVersion[];
}

const unwritten: Account = { revision: 0, hold: null, versions: [[0, openingBalance]] };

export const newestVersionOf = ({ versions }: Account): BalanceVersion =>
  versions.at(-1) as BalanceVersion;

/** Adds up the balances. A damaged account (`null`) counts as 0. */
export const sumBalances = (balances: readonly (number | null)[]): number =>
  balances.reduce<number>((sum, balance) => sum + (balance ?? 0), 0);

/** Encodes an account as padded JSON; `null` for an account that was never written. */
export function encodeAccount({ revision, hold, versions }: Account): string | null {
  if (revision === 0) return null;
  return JSON.stringify({ revision, hold, versions }).padEnd(encodedAccountLength);
}

/** Parses a stored account. Returns `null` if the text is damaged: not exactly what `encodeAccount` writes. */
export function decodeAccount(text: string | null): Account | null {
  if (text === null) return unwritten;
  const parsed = v.safeParse(accountSchema, text);
  return parsed.success && encodeAccount(parsed.output) === text ? parsed.output : null;
}

export type TransferDecision =
  | { readonly state: 'commit'; readonly timestamp: number }
  | { readonly state: 'abort' };
export type TransferRecord = TransferDecision | { readonly state: 'open' };

export function encodeTransferRecord(record: TransferRecord): string {
  const text = record.state === 'commit' ? `commit ${record.timestamp}` : record.state;
  return text.padEnd(recordCharacters);
}

export const encodedOpenRecord = encodeTransferRecord({ state: 'open' });
const encodedAbortRecord = encodeTransferRecord({ state: 'abort' });

/** Parses a stored record. Returns `null` if the key is absent or the text is malformed. */
export function decodeTransferRecord(text: string | null): TransferRecord | null {
  if (text === encodedOpenRecord) return { state: 'open' };
  if (text === encodedAbortRecord) return { state: 'abort' };
  const digits = /^commit (\d{1,10}) +$/.exec(text ?? '')?.[1];
  return digits === undefined ? null : { state: 'commit', timestamp: Number(digits) };
}

/** The payer's account, with which a transfer's id begins. The payer's bank stores the transfer's record. */
export const payerOf = (transfer: string): number => Number.parseInt(transfer);

export const accountKey = (account: number): string => `bank/account/${account}`;
export const transferRecordKey = (transfer: string): string => `bank/transfer/${transfer}`;

/** A parsed store key. For the key of a transfer's record, `account` is the payer; otherwise `transfer` is `null`. */
export interface ParsedLedgerKey {
  readonly account: number;
  readonly transfer: string | null;
}

/** Parses the store key of an account or of a transfer record. Returns `null` for any other key. */
export function parseLedgerKey(key: string): ParsedLedgerKey | null {
  const name = key.slice(key.lastIndexOf('/') + 1);
  const account = Number.parseInt(name);
  if (account >= 0 && key === accountKey(account)) return { account, transfer: null };
  const isRecord = transferPattern.test(name) && key === transferRecordKey(name);
  return isRecord ? { account, transfer: name } : null;
}
