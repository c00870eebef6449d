/**
 * The moves of the search: the events that can happen next to one replica. A check sees one call of one replica, so a
 * bug shows in that replica's later calls. The other replicas act only to produce real messages for it.
 */
import type { OwnMessage } from '#protocols/own/messages.ts';
import type { PostedMessage } from '../playing/cluster.ts';
import type { ScheduleBuilder } from './schedule-builder.ts';

/** One event that the search tries, such as a rival's RequestVote. It plays one or several steps. */
export type Move = (run: ScheduleBuilder) => void;

/** The search skips a rival candidate that is more terms behind than this: each term costs it one election. */
const termsBehindMax = 6;

/** The moves that can follow in `run` for the replica `id`. */
export function movesFor(run: ScheduleBuilder, id: number): Move[] {
  const others = differentOthers(run, id);
  const deliveries = oldMessagesFor(run, id).map(
    ({ id: index }): Move =>
      (next) =>
        next.deliver(next.posted[index]),
  );
  return [
    ...others.flatMap((other) => rivalMoves(run, id, other)),
    ...deliveries,
    (next) => next.wait(id),
    ...(run.stage === 5 ? [(next: ScheduleBuilder) => next.restart(id)] : []),
    ...(run.leads(id) ? leaderMoves(run, id, others) : followerMoves(run, id, others)),
  ];
}

/**
 * Symmetry reduction: of the other replicas that have the same observable state, keeps only one. It keeps the last,
 * because the runs mostly use the first.
 */
function differentOthers(run: ScheduleBuilder, id: number): number[] {
  const lookOf = (other: number): string => {
    const { role, term, log } = run.at(other);
    const last = run.posted.findLast(({ from, to }) => from === other && to === id);
    return JSON.stringify([role, term, log.length, log.at(-1), last?.message, last?.arrivals]);
  };
  return [...new Map(run.othersThan(id).map((other) => [lookOf(other), other])).values()];
}

/**
 * Moves in which `rival` starts an election in the term of `id`, or in the next term. The rival asks `id` for its vote,
 * or wins without that vote.
 */
function rivalMoves(run: ScheduleBuilder, id: number, rival: number): Move[] {
  const { term } = run.at(id);
  const behind = term - run.at(rival).term;
  // A stale leader starts an election only after a crash, and only stage 5 has crashes.
  const canStand = !run.leads(rival) || (run.stage === 5 && behind > 0);
  if (!canStand || behind < 0 || behind > termsBehindMax) return [];
  const standIn = (next: ScheduleBuilder, wanted: number): void => {
    if (next.leads(rival)) next.restart(rival);
    for (let i = next.at(rival).term; i < wanted; i++) next.stand(rival);
  };
  const asksIn =
    (wanted: number): Move =>
    (next) => {
      standIn(next, wanted);
      next.ask(rival, id);
    };
  if (behind === 0) return [asksIn(term + 1)];

  const others = run.othersThan(rival);
  const voters = run.enoughOf(others.filter((voter) => run.at(voter).term < term));
  const wins: Move = (next) => {
    standIn(next, term);
    for (const voter of voters) next.deliver(next.ask(rival, voter));
    next.exchange(rival, id);
  };
  const canWin = voters.length === run.enoughOf(others).length;
  return [asksIn(term), asksIn(term + 1), ...(canWin ? [wins] : [])];
}

/** The moves for a leader: a client writes, or a follower receives its missing entries and answers. */
function leaderMoves(run: ScheduleBuilder, id: number, others: readonly number[]): Move[] {
  const moves: Move[] = [];
  for (const follower of others) moves.push((next) => next.replicate(id, follower));
  if (run.stage >= 3) moves.push((next) => next.write(id));
  return moves;
}

/**
 * The moves for a follower or candidate: it wins an election, gets one vote, or gets an Append. The Append may come
 * from a new leader, elected with or without this replica's vote.
 */
function followerMoves(run: ScheduleBuilder, id: number, others: readonly number[]): Move[] {
  const moves: Move[] = [(next) => next.elect(id)];
  for (const other of others) {
    if (run.at(id).role === 'candidate') moves.push((next) => next.deliver(next.ask(id, other)));
    const voters = run.enoughOf(run.othersThan(id).filter((voter) => voter !== other));
    moves.push((next) => {
      if (!next.leads(other)) next.elect(other, voters);
      else if (next.stage >= 3) next.write(other);
      next.exchange(other, id);
    });
    if (run.stage < 4 || run.hasLogOf(id, other)) continue;
    moves.push((next) => {
      if (!next.leads(other)) next.elect(other, run.enoughOf([id, ...voters]));
      next.replicateInPieces(other, id);
    });
  }
  return moves;
}

const isPositive = (message: OwnMessage): boolean =>
  message.type === 'Vote' ? message.granted : message.type !== 'Appended' || message.success;

/**
 * Selects earlier messages to deliver to the replica, perhaps as duplicates. It groups them by sender, term, type and
 * outcome, and takes the first and last of each group. Messages of older terms are grouped only by type and outcome,
 * and only the last is taken.
 */
function oldMessagesFor(run: ScheduleBuilder, id: number): PostedMessage[] {
  const { term } = run.at(id);
  const kinds = new Map<string, [first: PostedMessage, last: PostedMessage]>();
  for (const posted of run.posted) {
    const { from, to, message } = posted;
    if (to !== id) continue;
    const origin = message.term < term ? 'old' : `${from} ${message.term}`;
    const kind = `${origin} ${message.type} ${isPositive(message)}`;
    const first = message.term < term ? posted : (kinds.get(kind)?.[0] ?? posted);
    kinds.set(kind, [first, posted]);
  }
  return [...kinds.values()].flatMap(([first, last]) =>
    JSON.stringify(first.message) === JSON.stringify(last.message) ? [last] : [first, last],
  );
}
