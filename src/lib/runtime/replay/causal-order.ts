/**
 * Puts the steps of all recorded incarnations into one order: a step comes after the steps that sent what it received, and
 * otherwise by time. Each device has its own clock, so their differences are estimated first.
 */
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaStepId } from '#runtime/host/trace/trace.ts';

/** The data of a step that determines its place in the order. */
export interface StepPosition {
  /** The time of the step, in ms since 1970 on the replica's own machine. */
  readonly at: number;
  /**
   * The sender of the message that this step received, and how many steps the sender's incarnation had taken by then.
   * `null` if the step received no message.
   */
  readonly received: {
    readonly from: ReplicaId;
    readonly steps: number;
    /** The step that sent the message, and what the message was. The order does not depend on them. */
    readonly sentIn?: ReplicaStepId | undefined;
    readonly message?: MessageSummary;
  } | null;
}

export interface IncarnationSteps {
  readonly member: ReplicaId;
  readonly epoch: number;
  /**
   * Whether this is a restart: the disk was not empty at the start. The order in the file cannot tell, because the
   * recording of an epoch's first incarnation may be missing.
   */
  readonly isLater: boolean;
  /** The time and the cause of each step, in order. */
  readonly marks: readonly StepPosition[];
}

export interface OrderedStep {
  /** The index of the incarnation that takes its next step. */
  readonly incarnation: number;
  /** The time of the step, in ms since 1970 on the clock of the first incarnation's machine. Never decreases. */
  readonly at: number;
}

/** A step waits this long for the one that caused it, in ms: longer than the error of the estimated clocks. */
const causeWaitMs = 100;
/** A round trip that seems longer than this is probably mismeasured, so one-way estimates are preferred to it. */
const tripMsMax = 1_500;
/** About how many steps are sampled to estimate the clock offsets. The estimate blocks the thread. */
const samplesMax = 200_000;

/**
 * Yields all steps in causal order.
 * @param incarnations the incarnations of all replicas; for each replica, the oldest comes first
 */
export function* inCausalOrder(incarnations: readonly IncarnationSteps[]): Generator<OrderedStep> {
  const ahead = clockOffsetsOf(incarnations);
  const notBefore = epochStartsOf(incarnations, ahead);
  const next = incarnations.map(() => 0);
  /** By replica: the indices of its incarnations that have steps left, the oldest last. */
  const left = new Map<ReplicaId, number[]>(incarnations.map(({ member }) => [member, []]));
  for (const [incarnation, { member, marks }] of incarnations.entries()) {
    if (marks.length > 0) left.get(member)?.unshift(incarnation);
  }
  /** By replica: how many steps it has taken in its present incarnation. */
  const taken = new Map<ReplicaId, number>();
  /** When a step is due. It waits only briefly for its cause: the last steps before a crash may not be recorded. */
  const dueAt = ({ at, received }: StepPosition): number =>
    !received || (taken.get(received.from) ?? 0) >= received.steps ? at : at + causeWaitMs;
  for (let last = -Infinity; ;) {
    let best: { incarnation: number; at: number; due: number } | null = null;
    for (const [member, open] of left) {
      const incarnation = open.at(-1);
      if (incarnation === undefined) continue;
      const { marks, epoch } = incarnations[incarnation] as IncarnationSteps;
      const mark = marks[next[incarnation] ?? 0] as StepPosition;
      const early = ahead.get(member) ?? 0;
      const due = Math.max(dueAt(mark) - early, notBefore.get(epoch) ?? -Infinity);
      if (!best || due < best.due) best = { incarnation, at: mark.at - early, due };
    }
    if (!best) return;
    const { incarnation } = best;
    const steps = (next[incarnation] ?? 0) + 1;
    next[incarnation] = steps;
    const { member, marks } = incarnations[incarnation] as IncarnationSteps;
    if (steps === marks.length) left.get(member)?.pop();
    taken.set(member, steps);
    last = Math.max(last, best.at);
    yield { incarnation, at: last };
  }
}

/**
 * The earliest start of each epoch: the time when most replicas had ended the previous one. The stage switches epochs
 * at the first step of the next one, so one recording with forged times must not start it early (T4).
 */
function epochStartsOf(
  incarnations: readonly IncarnationSteps[],
  ahead: ReadonlyMap<ReplicaId, number>,
): ReadonlyMap<number, number> {
  const ends = new Map<number, Map<ReplicaId, number>>();
  for (const { member, epoch, marks } of incarnations) {
    const last = marks.at(-1);
    if (!last) continue;
    const ofEpoch = ends.get(epoch) ?? new Map<ReplicaId, number>();
    ends.set(epoch, ofEpoch.set(member, last.at - (ahead.get(member) ?? 0)));
  }
  const starts = new Map<number, number>();
  let start = -Infinity;
  for (const [epoch, ofEpoch] of [...ends].sort(([a], [b]) => a - b)) {
    starts.set(epoch, start);
    const times = [...ofEpoch.values()].sort((a, b) => a - b);
    // Use the median of the epoch's recorded end times. Ignore an end that only one member recorded: it may be false.
    if (times.length > 1) start = Math.max(start, times[(times.length - 1) >> 1] as number);
  }
  return starts;
}

/**
 * Estimates how far each machine's clock is ahead of the first machine's, in ms. We assume that the lowest latency is
 * the same in both directions, so the offset is half the difference of the two measured latencies. If all messages went
 * one way, we assume that the lowest latency was 0. Pairs with the shortest round trips are used first.
 */
function clockOffsetsOf(incarnations: readonly IncarnationSteps[]): ReadonlyMap<ReplicaId, number> {
  const quickest = quickestOf(incarnations);
  const pairs = [...quickest.values()].map(({ epoch, from, to, ms }) => {
    const back = quickest.get(`${epoch} ${to} ${from}`)?.ms;
    const errorMs = back === undefined ? tripMsMax : Math.abs(ms + back);
    return { from, to, errorMs, difference: (ms - (back ?? -ms)) / 2 };
  });
  pairs.sort((a, b) => a.errorMs - b.errorMs || a.difference - b.difference);
  const ahead = new Map<ReplicaId, number>();
  for (const { member } of incarnations) {
    if (!ahead.has(member)) ahead.set(member, 0);
    for (let pair; (pair = pairs.find(({ from, to }) => ahead.has(from) !== ahead.has(to)));) {
      const { from, to, difference } = pair;
      if (ahead.has(from)) ahead.set(to, (ahead.get(from) ?? 0) + difference);
      else ahead.set(from, (ahead.get(to) ?? 0) - difference);
    }
  }
  return ahead;
}

/** The lowest measured latency for each key `epoch sender receiver`, in ms. It includes the clock offset. */
function quickestOf(incarnations: readonly IncarnationSteps[]) {
  const quickest = new Map<string, { epoch: number; from: ReplicaId; to: ReplicaId; ms: number }>();
  const steps = incarnations.reduce((sum, { marks }) => sum + marks.length, 0);
  const stride = Math.ceil(steps / samplesMax);
  // For each key `epoch member`: the member's first incarnation in that epoch, and its first restart.
  const firsts = new Map<string, IncarnationSteps>();
  const laters = new Map<string, IncarnationSteps>();
  for (const incarnation of incarnations) {
    const key = `${incarnation.epoch} ${incarnation.member}`;
    if (laters.has(key)) continue;
    (incarnation.isLater || firsts.has(key) ? laters : firsts).set(key, incarnation);
  }
  for (const isLater of [false, true]) {
    const senders = isLater ? laters : firsts;
    for (const { member: to, epoch, marks } of incarnations) {
      for (let i = 0; i < marks.length; i += stride) {
        const { at, received } = marks[i] as StepPosition;
        if (!received || received.from === to) continue;
        const { from } = received;
        // Find the sending step. If a later incarnation sent the message, this step is too early, but that only
        // overestimates the latency.
        const sent = senders.get(`${epoch} ${from}`)?.marks[received.steps - 1];
        if (!sent) continue;
        const pair = `${epoch} ${from} ${to}`;
        const ms = at - sent.at;
        // A negative round-trip time shows that the restarted incarnation did not send this message.
        if (isLater && ms + (quickest.get(`${epoch} ${to} ${from}`)?.ms ?? -Infinity) < 0) continue;
        if (ms < (quickest.get(pair)?.ms ?? Infinity)) quickest.set(pair, { epoch, from, to, ms });
      }
    }
  }
  return quickest;
}
