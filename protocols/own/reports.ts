/** Parses the untrusted reports of the runtime inside the sandbox. The file can forge all of it, so a schema checks every part. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { ownCommandSchema, ownEntrySchema, ownMessageSchema } from './messages.ts';

const nameSchema = v.pipe(v.string(), v.regex(/^[\w$][\w$ .:/-]{0,31}$/));
/** A timer's delay. It must be positive, since timers of 0 ms could block the host's event loop for ever. */
const delayMsSchema = v.pipe(
  v.number(),
  v.gtValue(0),
  v.maxValue(3_600_000),
  v.transform(Math.ceil),
);
const nestingDepthMax = 16;

const isWithinDepthLimit = (value: unknown, depth = 0): boolean =>
  typeof value !== 'object' ||
  value === null ||
  (depth < nestingDepthMax &&
    Object.values(value).every((part) => isWithinDepthLimit(part, depth + 1)));

export const reportSchema = v.variant('type', [
  v.object({
    type: v.literal('send'),
    to: integerSchema,
    message: ownMessageSchema,
    /** How many leading entries of an Append were omitted, because the host has them in its copy of the log. */
    stored: integerSchema,
  }),
  v.object({
    type: v.literal('setTimer'),
    name: nameSchema,
    min: delayMsSchema,
    max: delayMsSchema,
  }),
  v.object({ type: v.literal('cancelTimer'), name: nameSchema }),
  v.object({ type: v.literal('commit'), index: integerSchema, command: ownCommandSchema }),
  v.object({ type: v.literal('print'), text: v.string() }),
  v.object({ type: v.literal('log'), kept: integerSchema, added: v.array(ownEntrySchema) }),
  v.object({
    type: v.literal('field'),
    name: nameSchema,
    value: v.optional(v.custom<Json>((x) => isWithinDepthLimit(x))),
  }),
  v.object({ type: v.literal('disk'), isObject: v.boolean() }),
  v.object({ type: v.literal('unstorable'), name: v.string(), kind: v.string() }),
  v.object({ type: v.literal('no log') }),
  v.object({ type: v.literal('missing'), name: nameSchema }),
]);
export type RuntimeReport = v.InferOutput<typeof reportSchema>;

export const statusSchema = v.object({
  role: v.picklist(['follower', 'candidate', 'leader']),
  term: integerSchema,
  leader: v.nullable(integerSchema),
});

export const tamperingErrorText =
  'The file has changed built-in objects, so that its calls cannot be read.';

const wholeNumberText = 'a whole number from 0';
const validTimeText = 'a time above 0 ms, and of at most an hour';
const expectedEntryText = 'an entry, { term, command }';
const expectedTextByField: Readonly<Record<string, string>> = {
  to: 'the number of another replica',
  message: 'an object with a type',
  type: "'RequestVote', 'Vote', 'Append' or 'Appended'",
  granted: 'true or false',
  success: 'true or false',
  entries: 'a list of at most 1,024 entries',
  command: "a client's command, or null",
  name: 'a string of at most 32 letters, digits, spaces and dashes',
  min: validTimeText,
  max: validTimeText,
  value: `at most ${nestingDepthMax} levels deep`,
  role: "'follower', 'candidate' or 'leader'",
  leader: 'the number of a replica, or null',
};

/** Describes a value for an error message. After JSON, `null` may stand for `NaN`, or for `undefined` in a list. */
function describeValue(value: unknown, isItem: boolean): string {
  if (value === undefined) return 'missing or undefined';
  if (value === null) return isItem ? 'undefined or null' : 'NaN or null';
  if (Array.isArray(value)) return `a list of ${value.length}`;
  return typeof value === 'object' ? 'an object' : JSON.stringify(value).slice(0, 40);
}

/** Describes where an invalid value is, in terms of the student's API, for an error message. */
function describePath(report: unknown, keys: readonly unknown[]): string {
  const { type, message, kept, stored } = Object(report) as Record<string, unknown>;
  const item = keys.find((key) => typeof key === 'number');
  if (type === 'log') return `entry ${Number(kept) + (item ?? 0) + 1} of the log`;
  if (type === 'field') return 'a field of the disk';
  if (type !== 'send') return `${typeof type === 'string' ? type : 'status'}()`;
  if (keys.length === 1 || keys[1] === 'type') return keys.length === 1 ? 'send()' : 'this message';
  const messageName = `this ${String((message as { type: string }).type)}`;
  return item === undefined ? messageName : `entries[${Number(stored) + item}] of ${messageName}`;
}

/** Says what is wrong with a report or a status. */
export function describeIssue(report: unknown, issue: v.BaseIssue<unknown>): string {
  const keys = issue.path?.map(({ key }) => key) ?? [];
  const last = keys.at(-1);
  if (last === undefined || (keys.length === 1 && last === 'type')) return tamperingErrorText;
  const pathText = describePath(report, keys);
  const found = describeValue(issue.path?.at(-1)?.value, typeof last === 'number');
  if (typeof last === 'number')
    return `Expected ${expectedEntryText}, as ${pathText}, but it is ${found}.`;
  const field = String(last).slice(0, 40);
  if (issue.expected === 'never') {
    const hint = /^(from|sender|\w+Id)$/.test(field)
      ? ' The receiver gets the sender as from.'
      : '';
    return `There is no field ${field} in ${pathText}, and you cannot add one.${hint}`;
  }
  const hint = field === 'entries' && issue.type === 'max_length' ? ' Send the rest later.' : '';
  return `In ${pathText}, ${field} must be ${expectedTextByField[field] ?? wholeNumberText}, but it is ${found}.${hint}`;
}
