/** The timeline of a run at one moment: each epoch with its operations, and with the changes of its leader. */
import { suspicionTicks } from '#protocols/shared/client/core.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed, type AnyOutline } from '#protocols/registry.ts';
import {
  isAnsweredByLog,
  type KnownClient,
  type Operation,
} from '#runtime/cluster/operation-store.ts';
import { clientOfMember } from '#runtime/simulator/client-members.ts';
import { stateOf } from '#ui/cluster/model/events/command-history.ts';
import { leaderChangesOf, type TimedLeaderChange } from './leader-changes.ts';
import type { Span } from './spans.ts';
import type { ObservedEpoch, TimelineRecorder } from './timeline-recorder.ts';

export interface TimedOperation extends Operation {
  /** `unknown`: no answer will come, or the answer leaves the outcome open. `lost`: acknowledged, and later undone. */
  readonly state: 'done' | 'waiting' | 'unknown' | 'refused' | 'lost';
  /** The time of its answer, or else until when it has waited. */
  readonly endAt: number;
  readonly isSlow: boolean;
  /** The seat that shares a tab with its client, if any. */
  readonly seat: ReplicaId | null;
}

export interface TimelineEpoch {
  readonly observed: ObservedEpoch;
  /** The number by which screens call its cluster. */
  readonly number: number;
  readonly protocol: AnyOutline;
  readonly from: number;
  readonly to: number;
  /** An operation that takes longer is slow, in ms: its client has then begun to doubt its replica. */
  readonly slowMs: number;
  readonly spans: readonly Span[];
  /** In the order of their calls. */
  readonly operations: readonly TimedOperation[];
  /** When clients got answers from the log, in ascending order. */
  readonly answers: readonly number[];
  readonly changes: readonly TimedLeaderChange[];
}

export interface Timeline {
  readonly recorder: TimelineRecorder;
  readonly from: number;
  readonly to: number;
  readonly epochs: readonly TimelineEpoch[];
  /** Without those of removed members (T4). */
  readonly clients: readonly KnownClient[];
}

export const durationOf = ({ calledAt, endAt }: TimedOperation): number => endAt - calledAt;

/** @param now the end of the run, unless its last epoch has ended before */
export function timelineOf(recorder: TimelineRecorder, now: number): Timeline {
  const { epochs: all, operations: store } = recorder;
  const removed = new Set(all.at(-1)?.cluster.removed);
  const clients = store.clients().filter(({ member }) => !removed.has(member));
  const byEpoch = new Map(all.map((one): [ObservedEpoch, Operation[]] => [one, []]));
  const partsOf = new Map(all.map(({ key }) => [key, all.filter((one) => one.key === key)]));
  for (const operation of store.operations()) {
    const { client, answeredAt } = operation;
    const parts = partsOf.get(client.epoch) ?? [];
    const part = parts.findLast(({ from }) => from <= (answeredAt ?? Infinity)) ?? parts[0];
    if (part && !removed.has(client.member)) byEpoch.get(part)?.push(operation);
  }
  // Ids grow with time, so the last client of a member has taken the place of its others.
  const newest = new Map<string, string>();
  for (const { member, epoch, id } of clients)
    if (id > (newest.get(member + epoch) ?? '')) newest.set(member + epoch, id);
  const isReplaced = ({ member, epoch, id }: KnownClient): boolean =>
    newest.get(member + epoch) !== id;
  const epochs = [...byEpoch].map(([observed, operations]) => {
    const spans = spansOf(observed, partsOf.get(observed.key) ?? []);
    const number = recorder.earlierClusters + observed.cluster.genesis.epoch;
    return epochOf(observed, spans, operations, {
      number,
      now,
      isReplaced,
      isLast: observed === all.at(-1),
    });
  });
  return { recorder, from: epochs[0]?.from ?? 0, to: epochs.at(-1)?.to ?? now, epochs, clients };
}

/** After a reload, the observer's replica may believe in a leader whom an earlier part has seen replaced. */
function spansOf(observed: ObservedEpoch, parts: readonly ObservedEpoch[]): readonly Span[] {
  const earlier = parts[parts.indexOf(observed) - 1]?.spans ?? [];
  const newestEra = earlier.findLast(({ kind }) => kind === 'leader')?.era ?? 0;
  return observed.spans.filter(
    ({ from, era }) => from <= observed.to && (era ?? Infinity) >= newestEra,
  );
}

interface Present extends Pick<TimelineEpoch, 'number'> {
  readonly now: number;
  /** Whether the run ends in this epoch. What waits at that end may still get its answer. */
  readonly isLast: boolean;
  readonly isReplaced: (client: KnownClient) => boolean;
}

function epochOf(
  observed: ObservedEpoch,
  spans: readonly Span[],
  reported: readonly Operation[],
  { number, now, isLast, isReplaced }: Present,
): TimelineEpoch {
  const { from, cluster } = observed;
  const { genesis, timing, membership } = cluster;
  const to = Math.max(from, Math.min(now, observed.to));
  const { clientRetryTicks: retryTicks, flightTicks } = timing;
  const slowMs = suspicionTicks({ retryTicks, flightTicks }) + 4 * flightTicks;
  const seats = new Set([...genesis.roster.map(({ id }) => id), ...membership.members]);
  const timed = (operation: Operation): TimedOperation => {
    const { client, calledAt, answeredAt, offsetMs } = operation;
    const lastWordAt = client.endedAt ?? (isReplaced(client) ? client.reportedAt + offsetMs : to);
    const endAt = Math.max(calledAt, answeredAt ?? Math.min(to, lastWordAt));
    const isOver = !isLast || lastWordAt < to;
    const simulated = genesis.roster[clientOfMember(client.member) ?? -1]?.id ?? null;
    return {
      ...operation,
      state: answerStateOf(operation, observed) ?? (isOver ? 'unknown' : 'waiting'),
      endAt,
      isSlow: endAt - calledAt > slowMs,
      seat: seats.has(client.member) ? client.member : simulated,
    };
  };
  const operations = reported.map(timed).sort((a, b) => a.calledAt - b.calledAt);
  const answers = operations.flatMap((one) => (isAnsweredByLog(one) ? one.endAt : []));
  answers.sort((a, b) => a - b);
  const protocol = protocolNamed(genesis.protocol);
  const epoch = { observed, number, protocol, from, to, slowMs, spans, operations, answers };
  return { ...epoch, changes: leaderChangesOf(epoch) };
}

function answerStateOf(
  { client, calledAt, reported: { command, request, answer } }: Operation,
  { replaced, lostWrites, cluster }: ObservedEpoch,
): TimedOperation['state'] | null {
  if (!answer) return null;
  // A member's numbers begin again after a reload, so an earlier loss is not that of this write.
  const lostAt = lostWrites.get(`${client.member} ${request?.seq}`) ?? -Infinity;
  const { countsCommands } = protocolNamed(cluster.genesis.protocol).terms;
  const isLost = (countsCommands && replaced.has(answer.index)) || lostAt >= calledAt;
  return isLost && command.op !== 'get' && answer.result.ok ? 'lost' : stateOf(answer.result);
}

/** The operation with this id, and its epoch. */
export function findOperation(
  { epochs }: Timeline,
  id: string | null,
): { readonly epoch: TimelineEpoch; readonly operation: TimedOperation } | null {
  for (const epoch of id === null ? [] : epochs) {
    const operation = epoch.operations.find((one) => one.id === id);
    if (operation) return { epoch, operation };
  }
  return null;
}

/** The operations that are drawn. A latecomer also has earlier ones, which only the check uses. */
export const shownOperationsOf = ({ epochs, from }: Timeline): TimedOperation[] =>
  epochs.flatMap(({ operations }) => operations.filter(({ endAt }) => endAt >= from));

export function slowestOperationsOf(timeline: Timeline, count: number): TimedOperation[] {
  const all = shownOperationsOf(timeline).sort((a, b) => durationOf(b) - durationOf(a));
  return all.slice(0, count);
}
