/** The chapters of a run: each cluster, outage, change of leader, partition, fork and conviction, with its length. */
import { isAnsweredByLog } from '#runtime/cluster/operation-store.ts';
import { pluralize } from '#ui/base/kit/text/amounts.ts';
import { formatLatency } from '#ui/base/kit/text/durations.ts';
import { capitalized } from '#ui/base/kit/text/names.ts';
import { overlapsPeriod, type TimedLeaderChange } from './leader-changes.ts';
import { changeNameOf, strands } from './operation-parts.ts';
import { clockSlackMs } from './operation-steps.ts';
import { describeFaults, describeSpan, faultsIn, lastingMsMin } from './span-text.ts';
import type { Span } from './spans.ts';
import { durationOf, type TimedOperation, type Timeline, type TimelineEpoch } from './timeline.ts';
import type { Wording } from './wording.ts';

export interface RunChapter {
  readonly kind: 'epoch' | 'outage' | 'slow' | 'leader' | 'partition' | 'fork' | 'conviction';
  readonly from: number;
  readonly to: number;
  /** Whether it has not ended within the run. */
  readonly isOpen: boolean;
  readonly title: string;
  /** What more there is to say, such as its cause; may be empty. */
  readonly detail: string;
}

type Names = Pick<Wording, 'nameOf'>;

/** In the order of time. */
export function chaptersOf({ epochs, to }: Timeline, wording: Names): readonly RunChapter[] {
  const chapters = epochs.flatMap((epoch, i) => {
    const outages = outagesOf(epoch);
    const all = [
      ...(epochs[i - 1]?.observed.key === epoch.observed.key ? [] : [beginningOf(epoch, epochs)]),
      ...epoch.spans.flatMap((span) => chapterOfSpan(span, wording) ?? []),
      ...outageChaptersOf(outages, epoch, wording),
      ...slowChaptersOf(epoch, outages, wording),
      ...epoch.changes.flatMap((change) => chapterOfChange(change, epoch, wording) ?? []),
    ];
    return all.map((chapter): RunChapter => {
      const end = chapter.to === Infinity ? epoch.to : chapter.to;
      const isOpen = chapter.to === Infinity && end === to;
      return { ...chapter, from: Math.max(chapter.from, epoch.from), to: end, isOpen };
    });
  });
  return chapters.sort((a, b) => a.from - b.from);
}

type Draft = Omit<RunChapter, 'isOpen'>;

/** `1:05`: the time since the run began. */
export function formatRunTime(ms: number): string {
  const seconds = Math.floor(Math.max(0, ms) / 1_000);
  return `${Math.floor(seconds / 60)}:${`${seconds % 60}`.padStart(2, '0')}`;
}

/** `2.3 s`, or `2.3 s so far`. */
export const formatChapterLength = ({ from, to, isOpen }: RunChapter): string =>
  formatLatency(Math.max(0, to - from)) + (isOpen ? ' so far' : '');

function beginningOf(epoch: TimelineEpoch, all: readonly TimelineEpoch[]): Draft {
  const { observed, number, protocol, from } = epoch;
  const { roster } = observed.cluster.genesis;
  const to = all.findLast((one) => one.observed.key === observed.key)?.to ?? from;
  const title = `Cluster ${number}: ${protocol.title}`;
  return { kind: 'epoch', from, to, title, detail: pluralize(roster.length, 'replica') };
}

function chapterOfSpan(span: Span, wording: Names): Draft | null {
  const { kind, from, to } = span;
  if (kind !== 'partition' && kind !== 'fork' && kind !== 'conviction') return null;
  return { kind, from, to, title: capitalized(kind), detail: describeSpan(span, wording) };
}

function chapterOfChange(
  { waitFrom: from, timeoutAt, at: to, before, leader }: TimedLeaderChange,
  { protocol: { terms }, spans }: TimelineEpoch,
  wording: Names,
): Draft | null {
  if (!before || !leader) return null;
  const name = describeSpan(leader, wording);
  const loss = spans.findLast(
    (span) =>
      span.kind === 'noQuorum' && span.detail && overlapsPeriod(span, from, timeoutAt ?? to),
  );
  const quorumAt = Math.min(loss?.to ?? from, timeoutAt ?? to);
  const stages = [
    loss && `${formatLatency(quorumAt - from)} until a quorum was back`,
    timeoutAt !== null && `${formatLatency(timeoutAt - quorumAt)} until a timeout`,
    timeoutAt !== null && `${formatLatency(to - timeoutAt)} ${changeNameOf(terms)}`,
  ].filter(Boolean);
  const how = stages.length > 0 ? `: ${stages.join(', ')}` : '';
  const isSame = leader.seats[0] === before.seats[0];
  const title = isSame ? `${name} leads again` : `${name} takes over`;
  return {
    kind: 'leader',
    from,
    to,
    title,
    detail: capitalized(`${terms.era} ${leader.era}${how}`),
  };
}

/** A time in which no write could be answered. */
interface Outage {
  readonly from: number;
  readonly to: number;
  readonly faults: readonly Span[];
  /** The leader at its beginning, if that was replaced or is silent. */
  readonly leader: Span | null;
  readonly waiting: readonly TimedOperation[];
}

/** From the loss of the leader or the quorum, until the first write that has waited gets its answer. */
function outagesOf(epoch: TimelineEpoch): Outage[] {
  const { spans, changes, operations, answers, slowMs } = epoch;
  const quorumLosses = spans.filter(({ kind }) => kind === 'noQuorum');
  const isCutOff = (operation: TimedOperation, at: number): boolean =>
    quorumLosses.some(
      (span) => !span.detail && strands(span, operation) && overlapsPeriod(span, at, at),
    );
  const obstacles = [
    ...changes
      .filter(({ before, leader }) => before || !leader)
      .map(({ waitFrom: from, at: to, before, silence }) => {
        return { from, to, isSure: silence !== null, leader: before };
      }),
    ...quorumLosses
      // If writes were answered meanwhile, only the observer had lost the others.
      .filter(
        ({ detail, from, to }) => detail && !answers.some((at) => at > from + slowMs && at < to),
      )
      .map(({ from, to }) => ({ from, to, isSure: true, leader: null })),
  ].sort((a, b) => a.from - b.from);
  const writes = operations.filter(({ reported }) => reported.served === 'log');
  const outages: Outage[] = [];
  for (const obstacle of obstacles) {
    const end = Math.min(obstacle.to, epoch.to);
    const waiting = writes.filter(
      (one) => one.calledAt < end && one.endAt >= end && !isCutOff(one, end - 1),
    );
    const [first] = waiting;
    if (!first && (!obstacle.isSure || end - obstacle.from < lastingMsMin)) continue;
    const lastAnswer = answers.findLast((at) => at < end) ?? -Infinity;
    const start =
      obstacle.isSure || !first ? obstacle.from : Math.max(obstacle.from, first.calledAt);
    const from = Math.max(start, lastAnswer);
    const isServed = waiting.some(isAnsweredByLog);
    const to = isServed ? (answers.find((at) => at >= end) ?? end) : obstacle.to;
    const before = outages.at(-1);
    const earlier = before && before.to >= from ? outages.pop() : undefined;
    const outage = { from: earlier?.from ?? from, to: Math.max(to, earlier?.to ?? to) };
    const leader = earlier?.leader ?? obstacle.leader;
    outages.push({
      ...outage,
      faults: causesOf(epoch, outage.from, end, leader),
      leader,
      waiting: [...new Set([...(earlier?.waiting ?? []), ...waiting])],
    });
  }
  return outages;
}

/** The faults during an outage, those of its leader first. A tab counts from its last word, if it fell silent then. */
function causesOf(epoch: TimelineEpoch, from: number, to: number, leader: Span | null): Span[] {
  const isOfLeader = ({ seats }: Span): boolean => seats.some((id) => id === leader?.seats[0]);
  const silent = faultsIn(epoch, to, Infinity).filter(
    ({ kind, heardAt }) => kind === 'away' && heardAt !== null && heardAt <= from + clockSlackMs,
  );
  const all = [...faultsIn(epoch, from, to), ...silent];
  return [...new Set([...all.filter(isOfLeader), ...all])];
}

const separateOutagesMax = 3;

/** Where the lead goes round, one silent replica causes an outage in each round. Many such outages make one chapter. */
function outageChaptersOf(
  outages: readonly Outage[],
  { protocol: { terms } }: TimelineEpoch,
  wording: Names,
): Draft[] {
  const runs: Outage[][] = [];
  for (const outage of outages) {
    const last = runs.at(-1)?.[0];
    const isAlike =
      !terms.staleLeaderText && last?.faults[0] && last.faults[0] === outage.faults[0];
    if (isAlike) runs.at(-1)?.push(outage);
    else runs.push([outage]);
  }
  const chapters = runs.flatMap((run) =>
    run.length > separateOutagesMax ? [run] : run.map((one) => [one]),
  );
  return chapters.map((run): Draft => {
    const [{ from, leader }] = run as [Outage];
    const { to } = run.at(-1) as Outage;
    const faults = describeFaults(
      run.flatMap((one) => one.faults),
      wording,
    );
    const led = leader ? `${describeSpan(leader, wording)} was the ${terms.roles.leader}` : '';
    const count = new Set(run.flatMap(({ waiting }) => waiting)).size;
    const waited = count > 0 ? `${pluralize(count, 'operation')} waited` : '';
    const ended = run.filter((one) => one.to < Infinity);
    const longest = formatLatency(Math.max(0, ...ended.map((one) => one.to - one.from)));
    const title = run.length > 1 ? `${run.length} outages` : 'Outage';
    const length = run.length > 1 ? `The longest took ${longest}` : '';
    const detail = [length, faults || 'No fault is known', led, waited].filter(Boolean).join('. ');
    return { kind: 'outage', from, to, title, detail };
  });
}

/** Two or more slow answers in a row, which no outage explains. */
function slowChaptersOf(epoch: TimelineEpoch, outages: readonly Outage[], wording: Names): Draft[] {
  const explained = new Set(outages.flatMap(({ waiting }) => waiting));
  const runs: TimedOperation[][] = [[]];
  for (const operation of epoch.operations) {
    if (operation.answeredAt === null || operation.endAt < epoch.from) continue;
    if (operation.isSlow && !explained.has(operation)) runs.at(-1)?.push(operation);
    else if (runs.at(-1)?.length) runs.push([]);
  }
  return runs
    .filter(({ length }) => length > 1)
    .map((run): Draft => {
      const from = run[0]?.calledAt ?? 0;
      const to = run.reduce((max, { endAt }) => Math.max(max, endAt), from);
      const longest = formatLatency(run.reduce((max, one) => Math.max(max, durationOf(one)), 0));
      const faults = describeFaults(faultsIn(epoch, from, to), wording);
      const detail = [faults, `${run.length} operations took up to ${longest}`].filter(Boolean);
      return { kind: 'slow', from, to, title: 'Slow answers', detail: detail.join('. ') };
    });
}
