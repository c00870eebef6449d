/** The messages between the players of a lesson and Hill Bank. Their texts are never shown, so need no moderation. */
import * as v from 'valibot';
import { encodedAccountLength } from '#features/banks/program/account-encoding.ts';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { DeepReadonly } from '#protocols/shared/contract/display/summary.ts';
import type { ActivityMessage } from '#runtime/room/activity.ts';
import { allowedSenders } from '#runtime/room/guard/message-rule.ts';

/** Allows only printable ASCII, so that the length limit also keeps a message within its size limit in bytes. */
const ascii = (lengthMax: number) =>
  v.pipe(v.string(), v.maxLength(lengthMax), v.regex(/^[ -~]*$/));
const key = ascii(64);
const value = ascii(encodedAccountLength);

const commandSchema = v.variant('op', [
  v.strictObject({ op: v.literal('get'), key }),
  v.strictObject({ op: v.literal('cas'), key, expected: v.nullable(value), value }),
]);

const resultSchema = v.variant('ok', [
  v.strictObject({ ok: v.literal(true), value: v.nullable(value) }),
  v.strictObject({
    ok: v.literal(false),
    error: v.literal('cas-mismatch'),
    value: v.nullable(value),
  }),
]);
export type HillBankResult = DeepReadonly<v.InferOutput<typeof resultSchema>>;

const { all, facilitators } = allowedSenders;

/** `epoch` is the epoch of the lesson's cluster; each has its own Hill Bank. The player chooses the request's `id`. */
export const bankingMessages = [
  {
    schema: v.strictObject({
      type: v.literal('bankRequest'),
      epoch: integerSchema,
      id: integerSchema,
      /** The command for Hill Bank to execute; `null` if the request only asks for the room's time. */
      command: v.nullable(commandSchema),
    }),
    rule: { from: all, kB: 1.6, rate: [30, 48], travels: 'to one' },
  },
  {
    schema: v.strictObject({
      type: v.literal('bankAnswer'),
      epoch: integerSchema,
      id: integerSchema,
      result: v.nullable(resultSchema),
      /** The room's time at the answer, in ms. Players synchronize their clocks with it (SH14). */
      roomTime: integerSchema,
    }),
    rule: { from: facilitators, kB: 1.3, rate: [45, 60], travels: 'to one' },
  },
] as const;
export type BankingMessage = ActivityMessage<typeof bankingMessages>;
export type BankRequest = Extract<BankingMessage, { type: 'bankRequest' }>;
export type BankAnswer = Extract<BankingMessage, { type: 'bankAnswer' }>;
