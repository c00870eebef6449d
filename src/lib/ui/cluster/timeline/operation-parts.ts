/**
 * Splits the time of one operation by cause. First come the obstacles that the timeline knows: stopped clocks, a missing
 * quorum, and changes of the leader. The rest counts as commit only if it is short, or if traces or a slow device explain
 * it. Whatever nothing explains is unknown.
 */
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import { leadershipOf } from '#ui/cluster/headline/claims.ts';
import { overlapsPeriod, silences } from './leader-changes.ts';
import { clockSlackMs, type OperationSteps } from './operation-steps.ts';
import type { Span } from './spans.ts';
import type { TimedOperation, TimelineEpoch } from './timeline.ts';

export type Cause =
  | 'stopped'
  | 'noQuorum'
  | 'change'
  | 'timeout'
  /** The leader was silent, and came back before it was replaced. */
  | 'leader'
  /** No replica that could serve the request had it, until the client sent it again. */
  | 'retry'
  /** Nothing led on until a replica's timer expired, for example to send a lost message again. */
  | 'timer'
  | 'commit'
  | 'unknown';

export interface Part {
  readonly cause: Cause;
  readonly from: number;
  readonly to: number;
}

/** The parts follow each other, from the call to the end. */
export function partsOf(
  epoch: TimelineEpoch,
  operation: TimedOperation,
  steps: Pick<OperationSteps, 'path'>,
): readonly Part[] {
  const { calledAt, endAt } = operation;
  const obstacles = obstaclesOf(epoch, operation).filter((one) =>
    overlapsPeriod(one, calledAt, endAt),
  );
  // In a room, news of a fault is a little late. So a fault that follows the call at once has held from the call on.
  const knownFrom = calledAt + (epoch.observed.cluster.self === null ? 0 : clockSlackMs);
  const borders = obstacles.flatMap(({ from, to }) => (from < knownFrom ? to : [from, to]));
  const times = [calledAt, ...borders.filter((at) => at > calledAt && at < endAt), endAt];
  times.sort((a, b) => a - b);
  const pieces = times.slice(1).map((to, i): Part => {
    const from = times[i] ?? to;
    return {
      cause: obstacles.find((one) => overlapsPeriod(one, from, to))?.cause ?? 'commit',
      from,
      to,
    };
  });
  const explained = joined(pieces).flatMap((part) =>
    part.cause === 'commit' ? explainRest(epoch, operation, part, steps.path) : part,
  );
  return endAt > calledAt ? joined(explained) : [{ cause: 'commit', from: calledAt, to: endAt }];
}

function joined(parts: readonly Part[]): Part[] {
  const result: Part[] = [];
  for (const part of parts.filter(({ from, to }) => to > from)) {
    const last = result.at(-1);
    if (last?.cause === part.cause) result[result.length - 1] = { ...last, to: part.to };
    else result.push(part);
  }
  return result;
}

/** Whether `span` says that the client of `operation` reaches no quorum. */
export const strands = ({ kind, seats, detail }: Span, { seat }: TimedOperation): boolean =>
  kind === 'noQuorum' && (detail === 'anywhere' || (seat !== null && seats.includes(seat)));

/** Where two overlap, the first counts. An obstacle that the answer has overtaken was none. */
function obstaclesOf({ spans, changes }: TimelineEpoch, operation: TimedOperation): Part[] {
  const answeredAt = operation.answeredAt ?? Infinity;
  const as = (cause: Cause) => (span: Span) => ({ cause, from: span.from, to: span.to });
  const ended = spans.filter(({ to }) => to <= answeredAt);
  const stops = [
    ...spans.filter(({ kind }) => kind === 'freeze'),
    ...ended.filter(({ kind }) => kind === 'clockStop'),
  ].map(as('stopped'));
  if (operation.reported.served === 'local') return stops;
  const stranded = ended.filter((span) => strands(span, operation));
  const needed = changes.filter(({ at }) => at <= answeredAt);
  const leaders = spans.filter(({ kind }) => kind === 'leader');
  const silencesLeader = (span: Span): boolean =>
    silences(span, leaders.findLast(({ from }) => from <= span.from)?.seats[0]);
  return [
    ...stops,
    ...stranded.map(as('noQuorum')),
    ...needed.map(({ waitFrom, timeoutAt, at }): Part => {
      return {
        cause: timeoutAt === null ? 'unknown' : 'change',
        from: timeoutAt ?? waitFrom,
        to: at,
      };
    }),
    ...needed.map(({ waitFrom, at }): Part => ({ cause: 'timeout', from: waitFrom, to: at })),
    ...ended
      .filter((span) => span.to < Infinity && silencesLeader(span))
      .filter((span) => !changes.some(({ silence }) => silence === span))
      .map(as('leader')),
  ];
}

/** These make each step or message take longer, and nothing else. */
const slowing: ReadonlySet<Span['kind']> = new Set(['slowDisk', 'slowLinks']);
const harmless: ReadonlySet<Span['kind']> = new Set(['leader', 'stretch', ...slowing]);

/** Explains a time without an obstacle, step by step along the way to the reply. */
function explainRest(
  { spans, observed, protocol, from: seenFrom }: TimelineEpoch,
  operation: TimedOperation,
  rest: Part,
  path: OperationSteps['path'],
): Part[] {
  const holding = spans.filter((span) => overlapsPeriod(span, rest.from, rest.to));
  const isCalm = holding.every(({ kind }) => harmless.has(kind));
  const isSlowed = holding.some(({ kind }) => slowing.has(kind)) && rest.from >= seenFrom;
  if (isCalm && isSlowed) return [rest];
  const { heartbeatTicks, flightTicks } = observed.cluster.timing;
  const parts: Part[] = [];
  /** Extends the parts up to `at`. Without a cause, only a short time counts as commit. */
  const reach = (at: number, cause?: Cause): void => {
    const from = parts.at(-1)?.to ?? rest.from;
    const to = Math.min(at, rest.to);
    const isBrief = to - from <= heartbeatTicks + 10 * flightTicks || (isCalm && !operation.isSlow);
    if (to > from) parts.push({ cause: cause ?? (isBrief ? 'commit' : 'unknown'), from, to });
  };
  const againAt = (operation.reported.request?.again?.at ?? Infinity) + operation.offsetMs;
  for (const { from: seat, event } of path.toReversed()) {
    const { at, cause } = event;
    // Where the lead goes round, the way leads through a replica that has come back before its turn was given up.
    const absence = holding.find(
      (span) => silences(span, seat) && span.to <= Math.min(at + clockSlackMs, rest.to),
    );
    if (absence && leadershipOf(protocol) === 'rotating' && at - absence.to <= heartbeatTicks) {
      reach(absence.from);
      reach(absence.to, 'leader');
    }
    if (cause.type === 'timeout') {
      reach(at - cause.silentTicks);
      reach(at, protocol.terms.leaderTimers.includes(cause.timer) ? 'timeout' : 'timer');
    } else if (
      cause.type === 'request' &&
      againAt > rest.from &&
      againAt <= Math.min(rest.to, at + clockSlackMs)
    ) {
      if (cause.first.some(({ writer }) => writer === operation.client.member))
        reach(at - flightTicks, 'retry');
    }
    reach(at);
  }
  reach(rest.to);
  return parts;
}

/** `election` or `view change`. */
export const changeNameOf = ({ leaderChangeLabel: label }: Terms): string =>
  label === 'election' ? label : `${label} change`;

/** What follows the length of a part: `1.2 s waited for a timeout`. */
export function describeCause(
  cause: Cause,
  { terms, isUnordered }: AnyOutline,
  { reported }: TimedOperation,
): string {
  const isCommit = reported.served === 'log' && !isUnordered;
  return {
    stopped: 'the clocks stood still',
    noQuorum: 'no quorum in reach',
    change: changeNameOf(terms),
    timeout: 'waited for a timeout',
    leader: `waited for the ${terms.roles.leader}`,
    retry: 'waited for its client’s retry',
    timer: 'waited for a replica’s timer',
    commit: isCommit ? 'commit' : 'request and reply',
    unknown: 'unknown',
  }[cause];
}
