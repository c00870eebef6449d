/**
 * Puts the steps of all recorded lives into one order: a step comes after the steps that sent what it received, and
 * otherwise by time. Each device has its own clock, so their differences are estimated first.
 */
import type { ReplicaId } from '#protocols/contract/ids.ts';

/** The facts about a step that determine its place in the order. */
export interface Mark {
  /** In ms since 1970 on the replica's own machine. */
  readonly at: number;
  /** The message that it received: from whom, and how many steps the sender had taken in its life; `null`: none. */
  readonly heard: { readonly from: ReplicaId; readonly steps: number } | null;
}

export interface MarkedLife {
  readonly member: ReplicaId;
  readonly epoch: number;
  /** Whether its disk was not empty at its start. After a reload, the first life of an epoch is not in the file. */
  readonly isLater: boolean;
  /** Of its steps, in order. */
  readonly marks: readonly Mark[];
}

export interface Turn {
  /** The index of the life that takes its next step. */
  readonly life: number;
  /** In ms since 1970 on the clock of the first life's machine. Never decreases. */
  readonly at: number;
}

/** A step waits this long for the one that caused it, in ms: longer than the error of the estimated clocks. */
const patienceMs = 100;
/** A round trip that seems longer than this, in ms, is probably wrong: messages in one direction tell more. */
const tripMsMax = 1_500;

/** @param lives the lives of each replica, oldest first */
export function* inOrder(lives: readonly MarkedLife[]): Generator<Turn> {
  const ahead = clocksOf(lives);
  const next = lives.map(() => 0);
  /** By replica: how many steps it has taken in its present life. */
  const taken = new Map<ReplicaId, number>();
  /** When a step is due, even without its cause: the last steps before a crash may not be recorded. */
  const dueAt = ({ at, heard }: Mark): number =>
    !heard || (taken.get(heard.from) ?? 0) >= heard.steps ? at : at + patienceMs;
  for (let last = -Infinity; ;) {
    let best: { life: number; at: number; due: number } | null = null;
    for (const [life, { member, marks }] of lives.entries()) {
      const mark = marks[next[life] ?? 0];
      if (!mark) continue;
      const early = ahead.get(member) ?? 0;
      const due = dueAt(mark) - early;
      if (!best || due < best.due) best = { life, at: mark.at - early, due };
    }
    if (!best) return;
    const { life } = best;
    const steps = (next[life] ?? 0) + 1;
    next[life] = steps;
    taken.set((lives[life] as MarkedLife).member, steps);
    last = Math.max(last, best.at);
    yield { life, at: last };
  }
}

/**
 * How far the clock of each machine is ahead of the first one's, in ms. The fastest messages in both directions took
 * about the same time, so half the difference of their apparent times is that of the clocks. If all messages went in
 * one direction, the fastest is taken to have needed no time. The pairs with the shortest round trips are used first.
 */
function clocksOf(lives: readonly MarkedLife[]): ReadonlyMap<ReplicaId, number> {
  const quickest = quickestOf(lives);
  const pairs = [...quickest.values()].map(({ epoch, from, to, ms }) => {
    const back = quickest.get(`${epoch} ${to} ${from}`)?.ms;
    const errorMs = back === undefined ? tripMsMax : Math.abs(ms + back);
    return { from, to, errorMs, difference: (ms - (back ?? -ms)) / 2 };
  });
  pairs.sort((a, b) => a.errorMs - b.errorMs || a.difference - b.difference);
  const ahead = new Map<ReplicaId, number>();
  for (const { member } of lives) {
    if (!ahead.has(member)) ahead.set(member, 0);
    for (let pair; (pair = pairs.find(({ from, to }) => ahead.has(from) !== ahead.has(to)));) {
      const { from, to, difference } = pair;
      if (ahead.has(from)) ahead.set(to, (ahead.get(from) ?? 0) + difference);
      else ahead.set(from, (ahead.get(to) ?? 0) - difference);
    }
  }
  return ahead;
}

/** By `epoch sender receiver`: the shortest time of a message, in ms, by the clocks of both. */
function quickestOf(lives: readonly MarkedLife[]) {
  const quickest = new Map<string, { epoch: number; from: ReplicaId; to: ReplicaId; ms: number }>();
  for (const isLater of [false, true]) {
    for (const { member: to, epoch, marks } of lives) {
      const all = lives.filter((life) => life.epoch === epoch);
      const firsts = all.filter(
        (life) => !life.isLater && all.find(({ member }) => member === life.member) === life,
      );
      const senders = isLater ? all.filter((life) => !firsts.includes(life)) : firsts;
      for (const { at, heard } of marks) {
        if (!heard || heard.from === to) continue;
        const { from, steps } = heard;
        // If it sent the message in a later life, this step was earlier, and the message only seems slower.
        const sent = senders.find((life) => life.member === from)?.marks[steps - 1];
        if (!sent) continue;
        const [pair, ms] = [`${epoch} ${from} ${to}`, at - sent.at];
        // A step of a later life cannot have sent it if a round trip would then take less than no time.
        if (isLater && ms + (quickest.get(`${epoch} ${to} ${from}`)?.ms ?? -Infinity) < 0) continue;
        if (ms < (quickest.get(pair)?.ms ?? Infinity)) quickest.set(pair, { epoch, from, to, ms });
      }
    }
  }
  return quickest;
}
