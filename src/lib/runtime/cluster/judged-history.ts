/**
 * Makes the history that the check of linearizability and a Jepsen file get, from the operations of one epoch.
 *
 * Each tab has its own clock. A question about it is sent at `askedAt` and answered at `receivedAt`, so it showed its
 * time somewhere in between. Before and after, the clocks may drift by {@link clockDriftMax}. Every operation is widened
 * by this uncertainty. That can hide a violation, but never create one.
 */
import type { HistoryOperation } from '#protocols/shared/checking/linearizability/index.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { wasExecuted } from '#protocols/shared/contract/service/client.ts';
import { mapCommandTexts, type StoreCommand } from '#protocols/shared/contract/service/commands.ts';
import { formatJepsenHistory, type StoreCall } from './jepsen-history.ts';
import type { ClockSample, KnownClient, Operation } from './operation-store.ts';

/** The assumed bound on relative clock drift: twice the 0.0001 that ordinary devices stay within. */
export const clockDriftMax = 0.0002;

export interface JudgedOperation extends StoreCall {
  /** The id of the operation; `null` for a write that stands for a value which the epoch may have begun with. */
  readonly id: string | null;
}

export interface HistoryOptions extends Pick<JudgedHistory, 'number'> {
  /** Later calls are left out, and later answers count as missing: some client may not have reported that far. */
  readonly until: number;
  /** Whether the store was empty when the epoch began. */
  readonly beginsEmpty: boolean;
  readonly judgesLocalReads: boolean;
  /** Whether `text` may stand for several texts, because it is cut off or hidden. */
  readonly isInexact: (text: string) => boolean;
  /** Whether numbers stand for the values, so that no value is the concatenation of others. */
  readonly isAnonymous: boolean;
}

export interface JudgedHistory {
  /** The number of its epoch. */
  readonly number: number;
  /** In the order of their calls. */
  readonly operations: readonly JudgedOperation[];
  /** The keys whose texts do not suffice for a verdict. */
  readonly keysLeftOut: number;
}

/** The earliest and the latest time of the observer that `time` of another clock can mean. */
export function localTimeBounds(time: number, sample: ClockSample): readonly [number, number] {
  const { now, askedAt, receivedAt } = sample;
  const drift = Math.abs(now - time) * clockDriftMax;
  // Times are reported in whole milliseconds, rounded down.
  return [Math.floor(askedAt + time - now - 1 - drift), Math.ceil(receivedAt + time - now + drift)];
}

/** The bounds of `time` by the client's best sample; `null` if it has none. */
function boundsIn({ samples }: KnownClient, time: number): readonly [number, number] | null {
  const all = samples.map((sample) => localTimeBounds(time, sample));
  return all.sort(([a, b], [c, d]) => b - a - (d - c))[0] ?? null;
}

/** The time up to which `client` has reported all its calls. */
function completeUntil(client: KnownClient): number {
  if (client.kept < client.total) return -Infinity;
  if (client.isLocal || client.endedAt !== null) return Infinity;
  return boundsIn(client, client.reportedAt)?.[0] ?? -Infinity;
}

/** The members whose operations before `time` may be missing. */
export const incompleteMembersAt = (clients: readonly KnownClient[], time: number): MemberId[] =>
  clients.flatMap((client) => (completeUntil(client) < time ? client.member : []));

/** @param operations with the texts that are to be judged */
export function judgedHistoryOf(
  operations: readonly Operation[],
  options: HistoryOptions,
): JudgedHistory {
  const earliest = operations.reduce((min, { calledAt }) => Math.min(min, calledAt), Infinity);
  const byKey = new Map<string, JudgedOperation[]>();
  for (const operation of operations) {
    if (operation.reported.served === 'local' && !options.judgesLocalReads) continue;
    const call = widened(operation, earliest, options.until);
    if (call.calledAt > options.until) continue;
    const ofKey = byKey.get(call.command.key) ?? [];
    byKey.set(call.command.key, ofKey);
    ofKey.push(call);
  }
  const exact = [...byKey].filter(([key, calls]) => canBeJudged(key, calls, options));
  const judged = exact.flatMap(([key, calls]) =>
    options.beginsEmpty ? calls : [...initialWritesOf(key, calls), ...calls],
  );
  return {
    number: options.number,
    operations: judged.sort((a, b) => a.calledAt - b.calledAt),
    keysLeftOut: byKey.size - exact.length,
  };
}

/** Without a sample of its client's clock, an operation may have begun before all others. */
function widened(operation: Operation, earliest: number, until: number): JudgedOperation {
  const { id, client, reported } = operation;
  const { answer } = reported;
  let { calledAt, answeredAt } = operation;
  if (!client.isLocal) {
    calledAt = boundsIn(client, reported.calledAt)?.[0] ?? earliest - 1;
    if (answer) answeredAt = boundsIn(client, answer.at)?.[1] ?? answeredAt;
  }
  const call = { id, client: client.id, command: reported.command as StoreCommand, calledAt };
  if (!answer || answeredAt === null || answeredAt > until)
    return { ...call, answeredAt: null, result: null };
  return { ...call, answeredAt: Math.max(calledAt, answeredAt), result: answer.result };
}

/** Reads and blind writes stay linearizable if several values get one text. Comparisons and appends do not. */
function canBeJudged(
  key: string,
  calls: readonly JudgedOperation[],
  { isInexact, isAnonymous }: HistoryOptions,
): boolean {
  const ops = new Set(calls.map(({ command }) => command.op));
  if (isInexact(key) || (isAnonymous && ops.has('append'))) return false;
  if (calls.some(({ result }) => result?.ok === false && result.error === 'value-too-long'))
    return false;
  if (!ops.has('cas') && !ops.has('append')) return true;
  const texts = calls.flatMap(({ command, result }) => [...Object.values(command), result?.value]);
  return !texts.some((text) => text && isInexact(text));
}

/**
 * No operation tells what a carried store began with. So each value that the first operations on `key` may have found
 * gets a write before them. These writes and one `delete` are concurrent, so any of them may be the last.
 */
function initialWritesOf(key: string, calls: readonly JudgedOperation[]): JudgedOperation[] {
  let overwrittenAt = Infinity;
  let at = Infinity;
  for (const { command, result, calledAt, answeredAt } of calls) {
    at = Math.min(at, calledAt - 1);
    if (command.op !== 'get' && result?.ok)
      overwrittenAt = Math.min(overwrittenAt, answeredAt ?? Infinity);
  }
  const early = calls.filter(({ calledAt }) => calledAt <= overwrittenAt);
  const values = [...new Set(early.flatMap(valuesFoundBy))];
  const [first] = values;
  if (first === undefined) return [];
  const write = (command: StoreCommand, time: number, value: string): JudgedOperation => {
    const result = { ok: true, value } as const;
    return { id: null, client: 'start', command, result, calledAt: time, answeredAt: time };
  };
  return [
    // A `delete` answers with the value that it has found.
    write({ op: 'put', key, value: first }, at - 1, first),
    write({ op: 'delete', key }, at, first),
    ...values.map((value) => write({ op: 'put', key, value }, at, value)),
  ];
}

/** The values that the key may have had right before `call`. */
function valuesFoundBy({ command, result }: HistoryOperation): string[] {
  const expected = command.op === 'cas' && command.expected !== null ? [command.expected] : [];
  if (!result || !wasExecuted(result) || result.value === null) return expected;
  if (command.op !== 'append') return [...expected, result.value];
  return [result.value.slice(0, Math.max(0, result.value.length - command.value.length))];
}

/** The lines of one Jepsen file. Epochs share no state, so if there are several, each key gets its epoch as a prefix. */
export function jepsenLinesOf(histories: readonly JudgedHistory[]): Generator<string> {
  const all = histories.flatMap(({ number, operations }) =>
    operations.map((call) => ({ call, prefix: histories.length > 1 ? `${number}/` : '' })),
  );
  const start = all.reduce((min, { call }) => Math.min(min, call.calledAt), Infinity);
  const events = all.flatMap(({ call: { command, calledAt, answeredAt, ...rest }, prefix }) => {
    const call = {
      ...rest,
      command: mapCommandTexts(command, (text, kind) => (kind === 'key' ? prefix + text : text)),
      calledAt: calledAt - start,
      answeredAt: answeredAt === null ? null : answeredAt - start,
    };
    const answers = call.answeredAt === null ? [] : [{ call, at: call.answeredAt, rank: 1 }];
    return [{ call, at: call.calledAt, rank: 0 }, ...answers];
  });
  // A call and an answer at the same time overlap.
  events.sort((a, b) => a.at - b.at || a.rank - b.rank);
  const calls = events.map(({ call }) => call);
  return formatJepsenHistory(calls, events.at(-1)?.at ?? 0);
}
