/**
 * Merges the histories of several clients into one, as far as their clocks are known. A question about a clock is sent
 * at `askedAt` and answered at `receivedAt`, both by this tab's clock. The other clock showed its time somewhere in
 * between; before that, the two may have drifted apart by {@link clockDriftMax}. Every operation is widened by this
 * uncertainty. That can hide a violation, but never create one.
 *
 * All histories are checked up to the moment at which the first of them was reported: after that, calls of that client
 * are missing. If one order explains a history, it also explains every beginning of it. Operations in flight at that
 * moment count as unanswered.
 */
import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
import type { HistoryOperation } from '#protocols/shared/checking/linearizability/index.ts';
import type { RecordedOperation } from '#runtime/tab/client/client-history.ts';

/** The assumed bound on relative clock drift: twice the 0.0001 that ordinary devices stay within. */
export const clockDriftMax = 0.0002;

/** The time of another clock, compared with this tab's own. */
export interface ClockSample {
  /** The time that the other clock showed, in ms. */
  readonly now: number;
  readonly askedAt: number;
  readonly receivedAt: number;
}

export interface CollectedHistory {
  readonly client: string;
  /** Relates the client's clock to this tab's; `null` for this tab's own history. */
  readonly clockSample: ClockSample | null;
  /** By the client's own clock: `operations` contains every call before this time. */
  readonly until: number;
  readonly operations: readonly RecordedOperation[];
}

/** The earliest and the latest time by this tab's clock that a time of another clock can mean. */
export function localTimeBounds(
  time: number,
  clockSample: ClockSample | null,
): readonly [number, number] {
  if (!clockSample) return [time, time];
  const { now, askedAt, receivedAt } = clockSample;
  const drift = Math.abs(now - time) * clockDriftMax;
  // Times are reported in whole milliseconds, rounded down.
  return [Math.floor(askedAt + time - now - 1 - drift), Math.ceil(receivedAt + time - now + drift)];
}

/**
 * Merges the clients' histories into one list of operations, timed by this tab's clock.
 * @param judged the read modes that should be linearizable; other reads are left out
 */
export function mergeHistories(
  histories: readonly CollectedHistory[],
  judged: ReadonlySet<ServedReadMode>,
): HistoryOperation[] {
  const end = Math.min(
    ...histories.map(({ until, clockSample }) => localTimeBounds(until, clockSample)[0]),
  );
  return histories.flatMap(({ client, clockSample, operations }) =>
    operations.flatMap(({ command, served, ...operation }): HistoryOperation[] => {
      const calledAt = localTimeBounds(operation.calledAt, clockSample)[0];
      if (!judged.has(served) || calledAt > end) return [];
      const answered = operation.answeredAt === null ? Infinity : operation.answeredAt;
      const answeredAt = localTimeBounds(answered, clockSample)[1];
      if (!(answeredAt <= end))
        return [{ client, command, calledAt, answeredAt: null, result: null }];
      return [{ client, command, calledAt, answeredAt, result: operation.result }];
    }),
  );
}
