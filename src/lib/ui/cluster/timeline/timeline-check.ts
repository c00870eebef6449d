/** Checks each cluster of a timeline for linearizability, and says what the verdict rests on. */
import type { HistoryVerdict } from '#protocols/shared/checking/linearizability/index.ts';
import { ownerOf, type ClientId, type MemberId } from '#protocols/shared/contract/ids.ts';
import { claimSourceIn } from '#runtime/cluster/cluster-model.ts';
import {
  incompleteMembersAt,
  judgedHistoryOf,
  type JudgedHistory,
  type JudgedOperation,
} from '#runtime/cluster/judged-history.ts';
import type { KnownClient } from '#runtime/cluster/operation-store.ts';
import { isCorroborated, type ClaimSource } from '#runtime/membership/corroboration.ts';
import { indexedTextCharactersMax } from '#runtime/room/moderation/writer-index.ts';
import { checkHistoryInWorker } from '#runtime/tab/client/history-worker-client.ts';
import type { MemberPlatform } from '#runtime/tab/member-platform.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { hiddenTextPlaceholder } from '#runtime/room/moderation/text-tags.ts';
import { inline, nameOperation } from './operation-text.ts';
import { findOperation, type Timeline, type TimelineEpoch } from './timeline.ts';
import type { Wording } from './wording.ts';

export interface EpochHistory extends JudgedHistory {
  /** The last part of the epoch that the observer has seen. */
  readonly epoch: TimelineEpoch;
  readonly clients: readonly KnownClient[];
  /** Later operations are not in it. */
  readonly until: number;
}

/** It has ids and no texts, so that it follows the moderation. */
export interface EpochVerdict {
  readonly verdict: HistoryVerdict['verdict'];
  readonly history: EpochHistory;
  /** The operations that no order explains, and the last answer among them. Set also if the verdict is in doubt. */
  readonly witness: readonly string[];
  readonly unexplained: string | null;
  /** The last write of the witness that had ended before the unexplained operation began. */
  readonly overtaken: string | null;
  /** The members whose operations may be missing, and those whose clocks cannot be trusted. */
  readonly missing: readonly MemberId[];
  readonly uneven: readonly MemberId[];
}

/** Bounds of clocks are rounded, so a client that was asked at some time has reported up to this much before, in ms. */
const roundingMs = 5;

const isInexact = (text: string): boolean =>
  text.length >= indexedTextCharactersMax || text.endsWith('…') || text === hiddenTextPlaceholder;

/** The history of each epoch that has operations. Without a log, every read is judged. */
export function historiesOf(
  timeline: Timeline,
  { filter }: Pick<Wording, 'filter'>,
  { judgesLocalReads = false } = {},
): EpochHistory[] {
  const { isAnonymous = false, isContinued } = timeline.recorder.source;
  const lastParts = new Map(timeline.epochs.map((epoch) => [epoch.observed.key, epoch]));
  return [...lastParts].flatMap(([key, epoch]) => {
    const { genesis, self } = epoch.observed.cluster;
    const clients = timeline.clients.filter((client) => client.epoch === key);
    const operations = timeline.epochs
      .flatMap((part) => (part.observed.key === key ? part.operations : []))
      .map((operation) => ({ ...operation, reported: filter(operation.reported) }));
    // The observer asks its own client first whenever it asks all.
    const own = clients.filter(({ member, endedAt }) => member === self && endedAt === null);
    const askedAt = Math.max(...own.map(({ executed }) => executed?.at ?? -Infinity));
    const isRunning = epoch === timeline.epochs.at(-1) && askedAt >= epoch.from;
    const until = isRunning ? askedAt - roundingMs : Infinity;
    const history = judgedHistoryOf(operations, {
      number: epoch.number,
      until,
      beginsEmpty: !genesis.carried && !isContinued,
      judgesLocalReads: judgesLocalReads || Boolean(epoch.protocol.isUnordered),
      isInexact,
      isAnonymous,
    });
    return operations.length > 0 ? { ...history, epoch, clients, until } : [];
  });
}

export async function checkEpoch(
  platform: Pick<MemberPlatform, 'startWorker'>,
  history: EpochHistory,
  signal?: AbortSignal,
): Promise<EpochVerdict> {
  const found = await checkHistoryInWorker(platform, history.operations, signal);
  const none = { history, witness: [], unexplained: null, overtaken: null, uneven: [] };
  if (found.verdict !== 'violation') {
    const missing = history.clients.flatMap((one) => (one.kept < one.total ? one.member : []));
    return { ...none, verdict: found.verdict, missing };
  }
  const witness = found.witness as readonly JudgedOperation[];
  const last = found.unexplained as JudgedOperation;
  const overtaken = witness
    .filter(
      ({ command, answeredAt }) => command.op !== 'get' && (answeredAt ?? Infinity) < last.calledAt,
    )
    .sort((a, b) => (b.answeredAt ?? 0) - (a.answeredAt ?? 0))[0];
  const missing = [
    ...incompleteMembersAt(history.clients, last.answeredAt ?? Infinity),
    ...unheardMembersOf(history),
  ];
  const uneven = history.clients.flatMap(({ isUneven, member }) => (isUneven ? member : []));
  return {
    verdict: missing.length + uneven.length > 0 ? 'unknown' : 'violation',
    history,
    witness: witness.flatMap(({ id }) => id ?? []),
    unexplained: last.id,
    overtaken: overtaken?.id ?? null,
    missing,
    uneven,
  };
}

/** The members with a client that replicas have served, and that has never reported: it served a lie, or is gone. */
function unheardMembersOf({ epoch, clients, until }: EpochHistory): MemberId[] {
  const { cluster } = epoch.observed;
  if (cluster.self === null) return [];
  const seats = cluster.membership.members;
  const claims = new Map<ClientId, Map<MemberId, ClaimSource>>();
  const reporters = clients.filter(({ member, executed }) => executed && seats.includes(member));
  for (const { member, executed } of reporters) {
    for (const id of executed?.clients ?? [])
      claims.set(id, (claims.get(id) ?? new Map()).set(member, claimSourceIn(cluster, member)));
  }
  const known = new Set(clients.map(({ id }) => id));
  const served = [...claims].filter(
    ([id, by]) => !known.has(id) && isCorroborated([...by.values()]),
  );
  const canTell = isCorroborated(reporters.map(({ member }) => claimSourceIn(cluster, member)));
  // All present members were asked in the running epoch. In an earlier one, a client without operations said nothing.
  const silent = seats.filter((id) => !clients.some(({ member }) => member === id));
  return [...served.map(([id]) => ownerOf(id)), ...(canTell && until === Infinity ? [] : silent)];
}

/** The verdict in a sentence, and then what it rests on. */
export function describeVerdict(
  { verdict, history, witness, unexplained, overtaken, missing, uneven }: EpochVerdict,
  timeline: Timeline,
  wording: Wording,
): { readonly title: string; readonly notes: readonly string[] } {
  const namesOf = (ids: readonly MemberId[]): string =>
    formatShortList([...new Set(ids)].map(wording.nameOf));
  const [read, write] = [unexplained, overtaken].map(
    (id) => findOperation(timeline, id)?.operation,
  );
  const judged = history.operations.filter(({ id }) => id !== null);
  const clients = new Set(judged.map(({ client }) => client)).size;
  const scope = `${pluralize(judged.length, 'operation')} of ${pluralize(clients, 'client')}`;
  const others = witness.flatMap((id) => {
    const client = findOperation(timeline, id)?.operation.client;
    return client && !client.isLocal ? client.member : [];
  });
  const notes = [
    missing.length > 0 && `Operations of ${namesOf(missing)} may be missing.`,
    uneven.length > 0 && `The clock of ${namesOf(uneven)} was changed, or the device slept.`,
    verdict === 'violation' &&
      others.length > 0 &&
      `This rests on the word of ${namesOf(others)}. A tab that invents or hides operations can cause it too.`,
    history.keysLeftOut > 0 &&
      `Not judged: ${pluralize(history.keysLeftOut, 'key')} with long or hidden texts.`,
  ].filter((note) => note !== false);
  if (verdict === 'ok') return { title: `One order explains all answers: ${scope}.`, notes };
  if (!read) return { title: `Undecided: the search among ${scope} took too long.`, notes };
  const { value = null } = wording.filter(read.reported.answer?.result) ?? {};
  const began = write ? `began after ${nameOperation(write, wording)} had ended, and ` : '';
  const fact = `${nameOperation(read, wording)} ${began}got ${value === null ? 'no value' : `“${inline(value)}”`}.`;
  const title = verdict === 'violation' ? 'No order explains the answers.' : 'Undecided.';
  return { title: `${title} ${fact}`, notes };
}
