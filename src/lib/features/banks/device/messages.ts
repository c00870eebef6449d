/** The messages between the phones and the hub, in the big room. Their texts are never shown, so need no moderation. */
import * as v from 'valibot';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/client.ts';
import type { Frozen } from '#protocols/shared/contract/summary.ts';
import type { ActivityMessage } from '#runtime/room/activity.ts';
import { allowedSenders } from '#runtime/room/guard/message-rule.ts';

export const bankingLimits = {
  peopleMax: 64,
  /** A report has so many transfers of its sender, and the board so many of everybody. */
  reportedMax: 3,
  shownMax: 6,
  /** The length of an account's text. */
  textCharactersMax: 512,
} as const;

const list = <S extends v.GenericSchema>(item: S, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));
const upTo = (max: number) => v.pipe(integerSchema, v.maxValue(max));
const signed = v.pipe(v.number(), v.safeInteger());
const text = (lengthMax: number) => v.pipe(v.string(), v.maxLength(lengthMax));
type Of<S extends v.GenericSchema> = Frozen<v.InferOutput<S>>;

const account = upTo(bankingLimits.peopleMax - 1);

export const clockEpsilonsMs = [100, 1_000, 5_000] as const;

const gameSchema = v.strictObject({
  /** Its place in `scenes`. */
  scene: upTo(99),
  /** Another number means fresh accounts. */
  ledger: integerSchema,
  /** They change only together with the ledger. */
  switches: v.strictObject({
    epsilonMs: v.picklist(clockEpsilonsMs),
    hasRecord: v.boolean(),
    hasCommitWait: v.boolean(),
  }),
  /** The accounts that take part in the scripted payments of a scene. */
  participants: v.strictTuple([account, account, account, account]),
  /** Whether the phones press their buttons by themselves. */
  isAutomatic: v.boolean(),
});
export type BankGame = v.InferOutput<typeof gameSchema>;
export type BankSwitches = BankGame['switches'];

/** A part of the big room's config. */
export const banksConfigSchema = v.strictObject({
  /** The facilitator whose tab is the hub. */
  tab: replicaIdSchema,
  /** `Date.now()` of that tab when the room's time was 0. */
  startedAt: integerSchema,
  /** The owner of each account. */
  people: v.pipe(list(replicaIdSchema, bankingLimits.peopleMax), v.minLength(4)),
  /** The protocol with which each bank starts. */
  protocols: v.strictTuple([text(24), text(24)]),
  game: gameSchema,
});
export type BanksConfig = v.InferOutput<typeof banksConfigSchema>;

/** SH5. `isCarried`: the epoch began with the data of the one before. */
const epochSchema = v.strictObject({ number: integerSchema, isCarried: v.boolean() });
export type BankEpoch = Of<typeof epochSchema>;

const clusterSchema = v.strictObject({
  protocol: text(24),
  seats: upTo(31),
  /** The place of the leader among the seats. */
  leader: v.nullable(upTo(30)),
});
export type BankCluster = Of<typeof clusterSchema>;

/** Times are in ms of the room's time, without the offset of the teller's clock. */
const transferEntries = {
  to: account,
  beganAt: signed,
  /** When its person got the outcome. */
  answeredAt: v.nullable(signed),
  timestamp: v.nullable(signed),
  /** `left`: its teller has ended without an outcome. */
  state: v.picklist(['running', 'blocked', 'paid', 'aborted', 'left']),
};

const reportSchema = v.strictObject({
  /** Both are `null` before the bank has started. */
  cluster: v.nullable(clusterSchema),
  epoch: v.nullable(epochSchema),
  /** The chosen answer of each round. */
  votes: list(v.nullable(upTo(2)), 3),
  transfers: list(v.strictObject(transferEntries), bankingLimits.reportedMax),
});
export type BankPhoneReport = Of<typeof reportSchema>;

/** `silent`: the bank has answered no command for some seconds. `emptied`: it has started empty (SH5). */
const conditionSchema = v.picklist(['sound', 'silent', 'emptied']);
export type BankCondition = Of<typeof conditionSchema>;

const boardSchema = v.strictObject({
  clusters: v.strictTuple([v.nullable(clusterSchema), v.nullable(clusterSchema)]),
  /** `balance`: the newest that the hub has read; `null` if the account is damaged. */
  accounts: list(
    v.strictObject({
      balance: v.nullable(signed),
      hold: v.nullable(v.strictObject({ amount: signed, payer: upTo(99) })),
      isHere: v.boolean(),
    }),
    bankingLimits.peopleMax,
  ),
  /** The lowest and the highest sum of the newest balances so far. */
  range: v.strictTuple([signed, signed]),
  /** `sum`: of the last audit. `runningMs`: the age of the next one, in whole seconds. */
  audits: v.strictObject({
    sum: v.nullable(signed),
    count: integerSchema,
    wrong: integerSchema,
    runningMs: integerSchema,
  }),
  transfers: list(v.strictObject({ from: account, ...transferEntries }), bankingLimits.shownMax),
  /** By round and answer. */
  votes: list(list(integerSchema, 3), 3),
  conditions: v.strictTuple([conditionSchema, conditionSchema]),
});
export type BanksStatusBoard = Of<typeof boardSchema>;
export type ReportedTransfer = BankPhoneReport['transfers'][number];
export type BoardTransfer = BanksStatusBoard['transfers'][number];

/** Only ASCII, so that a message that the hub passes on cannot grow beyond its row. */
const ascii = (lengthMax: number) => v.pipe(text(lengthMax), v.regex(/^[ -~]*$/));
const key = ascii(64);
export const forwardedBankValueSchema = ascii(bankingLimits.textCharactersMax);
const value = forwardedBankValueSchema;
const commandSchema = v.variant('op', [
  v.strictObject({ op: v.literal('get'), key }),
  v.strictObject({ op: v.literal('cas'), key, expected: v.nullable(value), value }),
]);

/** Only a command that has executed is answered. */
const resultSchema = v.variant('ok', [
  v.strictObject({ ok: v.literal(true), value: v.nullable(value) }),
  v.strictObject({
    ok: v.literal(false),
    error: v.picklist(['cas-mismatch', 'state-full']),
    value: v.nullable(value),
  }),
]);
export type ForwardedBankResult = Of<typeof resultSchema>;

const message = <T extends string, E extends v.ObjectEntries>(type: T, entries: E) =>
  v.strictObject({ type: v.literal(type), ledger: integerSchema, ...entries });

const { all, facilitators } = allowedSenders;

export const bankingMessages = [
  // Routing (SH2): from a phone to the hub, from the hub to a proxy, and back along both. The hub forwards 15
  // commands of a sender in a second, and at most 60 to one proxy (shard-router.ts).
  {
    schema: message('bankCommand', { id: integerSchema, command: commandSchema }),
    rule: { from: all, kB: 1.6, rate: [30, 48], travels: 'to one' },
  },
  {
    schema: message('bankRouted', { id: integerSchema, command: commandSchema }),
    rule: { from: facilitators, kB: 1.6, rate: [150, 240], travels: 'to one' },
  },
  {
    schema: message('bankAnswer', { id: integerSchema, result: resultSchema, epoch: epochSchema }),
    rule: { from: all, kB: 1.3, rate: [150, 195], travels: 'to one' },
  },
  // A phone and the hub each tick four times a second. The hub answers each report with the room's time (SH14).
  // `sentAt` is by the phone's own clock.
  {
    schema: message('bankReport', { sentAt: signed, report: reportSchema }),
    rule: { from: all, kB: 0.9, rate: [10, 9], travels: 'to one' },
  },
  {
    schema: message('bankTime', { sentAt: signed, roomTime: signed }),
    rule: { from: facilitators, kB: 0.2, rate: [10, 2], travels: 'to one' },
  },
  {
    schema: message('bankBoard', { board: boardSchema }),
    rule: { from: facilitators, kB: 8, rate: [10, 80], travels: 'to all' },
  },
] as const;
export type BankingMessage = ActivityMessage<typeof bankingMessages>;
export type BankingMessageOf<T> = Extract<BankingMessage, { type: T }>;
