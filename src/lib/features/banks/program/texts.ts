/** The keys and texts of accounts and records. Anybody can write a key, so every text is checked when it is read. */
import * as v from 'valibot';

export type Bank = 0 | 1;
export const banks = [0, 1] as const;

/** Accounts have numbers from 0, and alternate between the banks (SH1). */
export const bankOf = (account: number): Bank => (account % 2) as Bank;

export const openingBalance = 100;
export const balanceMax = 999_999;
export const versionsKept = 16;
/** Texts are padded to these lengths, so that no step after the first needs more room in a store (SH6). */
export const accountCharacters = 512;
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
      v.maxLength(versionsKept),
    ),
  }),
);

/** `timestamp`: in ms of the room's time. */
export type Version = readonly [timestamp: number, balance: number];

export interface Hold {
  readonly transfer: string;
  /** What a commit adds to the balance: negative for the payer. */
  readonly amount: number;
}

export interface Account {
  /** Rises with each write, so that a late copy of a command finds no match (SH3). 0: the key is absent. */
  readonly revision: number;
  readonly hold: Hold | null;
  /** At least one; the oldest first. */
  readonly versions: readonly Version[];
}

const unwritten: Account = { revision: 0, hold: null, versions: [[0, openingBalance]] };

export const newestOf = ({ versions }: Account): Version => versions.at(-1) as Version;

/** `null` for an account that was never written. */
export function accountText({ revision, hold, versions }: Account): string | null {
  if (revision === 0) return null;
  return JSON.stringify({ revision, hold, versions }).padEnd(accountCharacters);
}

/** `null` if no program has written this text. */
export function accountOf(text: string | null): Account | null {
  if (text === null) return unwritten;
  const parsed = v.safeParse(accountSchema, text);
  return parsed.success && accountText(parsed.output) === text ? parsed.output : null;
}

export type Decision =
  | { readonly state: 'commit'; readonly timestamp: number }
  | { readonly state: 'abort' };
export type TransferRecord = Decision | { readonly state: 'open' };

export function recordText(record: TransferRecord): string {
  const text = record.state === 'commit' ? `commit ${record.timestamp}` : record.state;
  return text.padEnd(recordCharacters);
}

export const openText = recordText({ state: 'open' });
export const abortText = recordText({ state: 'abort' });

/** `null` if the key is absent, or if no program has written this text. */
export function recordOf(text: string | null): TransferRecord | null {
  if (text === openText) return { state: 'open' };
  if (text === abortText) return { state: 'abort' };
  const digits = /^commit (\d{1,10}) +$/.exec(text ?? '')?.[1];
  return digits === undefined ? null : { state: 'commit', timestamp: Number(digits) };
}

/** The id of a transfer begins with its payer's account, which tells the bank of its record. */
export const payerOf = (transfer: string): number => Number.parseInt(transfer);

/** `ledger`: each start with fresh accounts has another number, and so other keys. */
export const accountKey = (ledger: number, account: number): string =>
  `bank/${ledger}/account/${account}`;
export const recordKey = (ledger: number, transfer: string): string =>
  `bank/${ledger}/transfer/${transfer}`;

/** `account`: the account itself, or the payer of `transfer`. */
export interface KeyMeaning {
  readonly account: number;
  readonly transfer: string | null;
}

/** `null` if `key` is no key of this ledger. */
export function meaningOf(ledger: number, key: string): KeyMeaning | null {
  const name = key.slice(key.lastIndexOf('/') + 1);
  const account = Number.parseInt(name);
  if (account >= 0 && key === accountKey(ledger, account)) return { account, transfer: null };
  const isRecord = transferPattern.test(name) && key === recordKey(ledger, name);
  return isRecord ? { account, transfer: name } : null;
}
