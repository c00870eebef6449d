/** Finds when the leader of an epoch was changed, and what the time before that was spent on. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { isAnsweredByLog } from '#runtime/cluster/operation-store.ts';
import { confirmationsNeededAmong } from '#runtime/membership/corroboration.ts';
import type { Span } from './spans.ts';
import type { ChangeMark } from './timeline-recorder.ts';
import type { TimelineEpoch } from './timeline.ts';

export interface TimedLeaderChange {
  /** From here on, the replicas waited for a leader that did not serve them. */
  readonly waitFrom: number;
  /** When the first of them gave up; `Infinity` if none has yet, and `null` if the traces do not say. */
  readonly timeoutAt: number | null;
  /** When the next leader began; `Infinity` if none has. */
  readonly at: number;
  /** Both are `null` where the lead goes round. The first leader of an epoch has none before it. */
  readonly before: Span | null;
  readonly leader: Span | null;
  /** What silenced the leader before, if that is known. */
  readonly silence: Span | null;
}

type Epoch = Omit<TimelineEpoch, 'changes'>;

/** A false trace could claim any number of changes. */
const changesMax = 512;

export const overlapsPeriod = (
  span: Pick<Span, 'from' | 'to'>,
  from: number,
  to: number,
): boolean => span.from < to && span.to > from;

/** Whether `span` keeps `seat` from leading. */
export const silences = ({ kind, seats, detail }: Span, seat: ReplicaId | undefined): boolean =>
  seat !== undefined &&
  seats.includes(seat) &&
  (['down', 'paused', 'away'].includes(kind) || (kind === 'noQuorum' && detail !== 'anywhere'));

export function leaderChangesOf(epoch: Epoch): readonly TimedLeaderChange[] {
  // Replicas that cannot reach a quorum time out in vain, and a liar's trace may say anything.
  const excuses = epoch.spans.filter(({ kind }) => kind === 'noQuorum' || kind === 'lie');
  const marks = epoch.observed.marks.filter(({ type, seat, at }) => {
    const holding = excuses.filter(
      (one) => one.seats.includes(seat) && overlapsPeriod(one, at, at),
    );
    const isStable = epoch.protocol.terms.staleLeaderText !== null;
    return holding.every(({ kind }) => isStable && (kind === 'lie' || type === 'end'));
  });
  const find = epoch.protocol.terms.staleLeaderText ? successions : skippedTurns;
  return find(epoch, marks).slice(-changesMax);
}

/** The first of `timeouts` after the last answer before `at`. Earlier ones have not stopped the cluster. */
function decisiveOf(
  timeouts: readonly ChangeMark[],
  { answers }: Epoch,
  at: number,
): ChangeMark | undefined {
  const last = timeouts.at(-1);
  const answeredAt = answers.findLast((time) => time < Math.min(at, last?.at ?? at)) ?? -Infinity;
  return timeouts.find((mark) => mark.at > answeredAt);
}

/** The changes of a leader that stays until it fails. */
function successions(epoch: Epoch, marks: readonly ChangeMark[]): TimedLeaderChange[] {
  const leaders = epoch.spans.filter(({ kind }) => kind === 'leader').slice(-changesMax);
  const changes: TimedLeaderChange[] = [];
  let since = -Infinity;
  for (const [i, leader] of [...leaders, null].entries()) {
    const before = leaders[i - 1] ?? null;
    if (leader && leader.era === before?.era) continue;
    const seenAt = leader?.from ?? Infinity;
    const between = marks.filter(({ at }) => at > since && at <= seenAt + 1);
    const end = between.findLast(({ type, seat }) => type === 'end' && seat === leader?.seats[0]);
    const knownAt = end?.at ?? seenAt;
    // A leader that crashes is no leader from then on, but one that is cut off still believes it.
    const endedAt = Math.min(before?.to ?? knownAt, knownAt, epoch.to);
    const silence =
      epoch.spans.find(
        (span) => silences(span, before?.seats[0]) && span.from <= endedAt && span.to >= endedAt,
      ) ?? null;
    // Behind a cut, a screen learns late of the next leader. Its answers show when it had begun at the latest.
    const at = end || !silence ? knownAt : Math.min(knownAt, firstAnswerAfter(epoch, silence.from));
    const notBefore = silence && silence.kind !== 'away' ? silence.from : since;
    const timeouts = between.filter(
      (mark) => mark.type === 'timeout' && mark.at <= at && mark.at >= notBefore,
    );
    const timeout = decisiveOf(timeouts, epoch, at);
    since = knownAt;
    const isStillLeading = !leader && before?.to === Infinity && !silence;
    // Without any of these, the screen has only learnt late of a leader that began at some earlier time.
    if (isStillLeading || !(timeout || (before && (end || silence)))) continue;
    const timerSetAt = Math.min(endedAt, timeout?.since ?? at);
    // A silent tab is noticed only some seconds after its last word.
    const silentFrom =
      silence?.kind === 'away' ? Math.min(silence.from, timerSetAt) : silence?.from;
    const waitFrom = before ? (silentFrom ?? lieBegin(epoch, before, timerSetAt)) : epoch.from;
    const timeoutAt = timeout?.at ?? (leader ? null : Infinity);
    changes.push({ waitFrom, timeoutAt, at, before, leader, silence });
  }
  return changes;
}

/** When the log first answered an operation that was called after `time`; `Infinity` if it has not. */
const firstAnswerAfter = ({ operations }: Epoch, time: number): number =>
  operations.reduce(
    (min, one) => (one.calledAt > time && isAnsweredByLog(one) ? Math.min(min, one.endAt) : min),
    Infinity,
  );

/** A lying leader has stopped serving with its last answer before `at`. For any other leader, this is `at`. */
function lieBegin({ spans, answers }: Epoch, leader: Span, at: number): number {
  const lie = spans.find(
    (span) =>
      span.kind === 'lie' && span.seats[0] === leader.seats[0] && overlapsPeriod(span, at, at),
  );
  return lie ? Math.max(lie.from, answers.findLast((time) => time < at) ?? -Infinity) : at;
}

/** Where the lead goes round: the turns that the replicas gave up. */
function skippedTurns(epoch: Epoch, marks: readonly ChangeMark[]): TimedLeaderChange[] {
  const { cluster } = epoch.observed;
  const changes: TimedLeaderChange[] = [];
  // Fewer timeouts end no turn, and a false trace could claim them.
  const needed = confirmationsNeededAmong(cluster.membership.voters.length, cluster.genesis);
  const areEnough = (some: readonly ChangeMark[]): boolean =>
    new Set(some.map(({ seat }) => seat)).size >= needed;
  const add = (timeouts: readonly ChangeMark[], at: number): void => {
    const timeout = decisiveOf(timeouts, epoch, at);
    const nobody = { before: null, leader: null, silence: null };
    if (timeout) changes.push({ waitFrom: timeout.since, timeoutAt: timeout.at, at, ...nobody });
  };
  let timeouts: ChangeMark[] = [];
  let ends: ChangeMark[] = [];
  for (const mark of marks) {
    if (mark.type === 'timeout') timeouts.push(mark);
    else if (timeouts.length > 0) ends.push(mark);
    if (mark.type === 'timeout' || !areEnough(ends)) continue;
    const at = ends[0]?.at ?? mark.at;
    const earlier = timeouts.filter((timeout) => timeout.at <= at);
    if (areEnough(earlier)) add(earlier, at);
    timeouts = [];
    ends = [];
  }
  const lastAnswer = epoch.answers.at(-1) ?? -Infinity;
  const open = timeouts.filter(({ at }) => at > lastAnswer);
  if (areEnough(open)) add(open, Infinity);
  return changes;
}
