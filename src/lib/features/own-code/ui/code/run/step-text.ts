/** The steps of a run in plain sentences. They say only what the trace shows. */
import type { PaceChoice } from '#protocols/shared/contract/timing.ts';
import { commonLogPrefixLength } from '#features/own-code/judge/checks/checked-call.ts';
import { runTimingOf } from '#features/own-code/judge/run-timing.ts';
import type { TracedMessage, TracedReplica } from '#features/own-code/judge/run-trace.ts';
import { formatLatency } from '#ui/base/kit/text/durations.ts';
import { formatShortList } from '#ui/base/kit/text/names.ts';
import { formatMessageFields } from './format-values.ts';
import { actingReplicaOf, type RunFrame } from './frames.ts';

type Message = TracedMessage['message'];

/** The text for a stretch of hidden steps mentions its duration only if that is at least this long. */
const momentMs = 50;

const all = (parts: readonly string[]): string => formatShortList(parts, Infinity);
/** At least this many consecutive replicas are written as a range, such as `S4–S31`. */
const rangeMin = 5;

/** Lists replicas in words, such as `S2 and S3` or `S1 and S4–S31`. */
function replicaNames(replicas: readonly number[]): string {
  const ranges = rangesOf([...new Set(replicas)].sort((a, b) => a - b));
  return all(
    ranges.flatMap(([first, last]) =>
      last - first + 1 >= rangeMin
        ? `S${first}–S${last}`
        : Array.from({ length: last - first + 1 }, (_, i) => `S${first + i}`),
    ),
  );
}

/** Splits ascending numbers into ranges of consecutive numbers, each as `[first, last]`. */
function rangesOf(numbers: readonly number[]): (readonly [number, number])[] {
  const firsts = numbers.filter((number, i) => numbers[i - 1] !== number - 1);
  const lasts = numbers.filter((number, i) => numbers[i + 1] !== number + 1);
  return firsts.map((first, i) => [first, lasts[i] as number]);
}

/** Formats a range of log entries: `entry 3` or `entries 3–5`. */
const formatEntryRange = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first}–${last}`;

function contentOf(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return 'a RequestVote';
    case 'Vote':
      return message.granted ? 'a vote' : 'a refused vote';
    case 'Append': {
      const { prevLogIndex, entries } = message;
      if (entries.length === 0) return 'a heartbeat';
      return formatEntryRange(prevLogIndex + 1, prevLogIndex + entries.length);
    }
    case 'Appended':
      if (!message.success) return 'a refusal';
      return message.matchIndex > 0
        ? `a confirmation up to entry ${message.matchIndex}`
        : 'an answer';
  }
}

function describeCause(frame: RunFrame): string {
  const { cause, replica, cutOff } = frame.step;
  const { was } = actingReplicaOf(frame);
  const name = `S${replica}`;
  switch (cause.type) {
    case 'start':
      return 'All replicas start.';
    case 'timer': {
      const timer = cause.names.at(-1);
      if (timer === undefined) return `${name} waits ${formatLatency(cause.waitedMs)}.`;
      return `${name}’s timer “${timer}” fires.`;
    }
    case 'message': {
      const { from, message } = cause.arrived;
      const late = frame.isOvertaken ? ', after a newer message' : '';
      const old = was && message.term < was.term ? `, sent in the old term ${message.term}` : late;
      return `${name} ${cause.isRepeat ? 'again gets' : 'gets'} ${contentOf(message)} from S${from}${old}.`;
    }
    case 'request':
      if (cause.commands.length === 1) return `${name} gets a command from a client.`;
      return `${name} gets ${cause.commands.length} commands from clients.`;
    case 'restart':
      return `${name} crashes and starts again.`;
    case 'heal':
      if (cutOff.length === 0) return 'From now on, every message arrives.';
      return `From now on, messages arrive only between ${replicaNames(cause.among)}.`;
    case 'stretch':
      if (cause.ms < momentMs) return `${cause.calls} steps are left out here.`;
      return `${formatLatency(cause.ms)} pass, with ${cause.calls} steps that are left out here.`;
  }
}

function roleChanges(was: TracedReplica, is: TracedReplica): string[] {
  const isNew = is.role !== was.role || is.term !== was.term;
  if (isNew && is.role === 'leader') return [`leads term ${is.term}`];
  if (isNew && is.role === 'candidate') return [`is a candidate in term ${is.term}`];
  const changes: string[] = [];
  if (is.term > was.term) changes.push(`takes term ${is.term}`);
  if (is.term < was.term) changes.push(`goes back to term ${is.term}`);
  if (is.leader !== null && is.leader !== was.leader) changes.push(`follows S${is.leader}`);
  else if (is.role !== was.role) changes.push('becomes a follower');
  return changes;
}

function logChanges(was: TracedReplica, is: TracedReplica): string[] {
  const shared = commonLogPrefixLength(was.log, is.log);
  const changes: string[] = [];
  if (was.log.length > shared)
    changes.push(`removes ${formatEntryRange(shared + 1, was.log.length)}`);
  const stores = changes.length > 0 ? 'stores the new' : 'stores';
  if (is.log.length > shared)
    changes.push(`${stores} ${formatEntryRange(shared + 1, is.log.length)}`);
  return changes;
}

const hasEntries = ({ message }: TracedMessage): boolean =>
  message.type === 'Append' && message.entries.length > 0;

function describeSend({ to, message }: TracedMessage, sent: readonly TracedMessage[]): string {
  switch (message.type) {
    case 'RequestVote':
      return 'asks for votes';
    case 'Vote':
      return message.granted ? `votes for S${to}` : 'refuses';
    case 'Append':
      return sent.some(hasEntries) ? 'sends entries' : 'sends heartbeats';
    case 'Appended':
      if (!message.success) return 'refuses';
      return message.matchIndex > 0 ? `confirms up to entry ${message.matchIndex}` : 'answers';
  }
}

function describeLeaders({ step }: RunFrame): string {
  const leaders = step.replicas.flatMap(({ role, term }, i) =>
    role === 'leader' && !step.cutOff.includes(i + 1) ? `S${i + 1} leads term ${term}` : [],
  );
  return `Then ${all(leaders) || 'nobody leads'}.`;
}

export function describePace(pace: PaceChoice): string {
  const { roomText, electionMin, electionMax } = runTimingOf(pace);
  const timeouts = `${formatLatency(electionMin)} to ${formatLatency(electionMax)}`;
  return `In ${roomText}, timeouts are ${timeouts}.`;
}

/** Names the leaders, candidates and cut-off replicas, for a ring that is too crowded to label each replica. */
export function describeRoles({ step: { replicas, cutOff } }: RunFrame): string {
  const withRole = (wanted: TracedReplica['role']) =>
    replicas.flatMap(({ role }, i) => (role === wanted ? i + 1 : []));
  const say = (ids: readonly number[], one: string, many: string) =>
    ids.length > 0 ? `${replicaNames(ids)} ${ids.length === 1 ? one : many}.` : '';
  return [
    say(withRole('leader'), 'leads', 'lead') || 'Nobody leads.',
    say(withRole('candidate'), 'is a candidate', 'are candidates'),
    say(cutOff, 'is cut off', 'are cut off'),
  ]
    .filter(Boolean)
    .join(' ');
}

function describeEffect(frame: RunFrame): string {
  const { cause, commits, sent, variableChanges } = frame.step;
  if (cause.type === 'stretch') return describeLeaders(frame);
  if (frame.failure?.rule === 'error') return 'The file stops with an error.';
  const { was, is } = actingReplicaOf(frame);
  if (!was || !is) return '';
  const first = commits[0];
  const last = commits.at(-1);
  const effects = [
    ...roleChanges(was, is),
    ...logChanges(was, is),
    ...(first && last ? [`commits ${formatEntryRange(first.index, last.index)}`] : []),
    ...new Set(sent.map((one) => describeSend(one, sent))),
  ];
  if (effects.length > 0) return `It ${all(effects)}.`;
  if (variableChanges?.some(({ isDurable }) => isDurable)) return 'It changes its disk.';
  if (cause.type !== 'timer') return '';
  if (cause.names.length > 0) return 'It sends nothing.';
  return is.timers.length === 0 ? 'It has no timer.' : '';
}

export interface RunStepText {
  /** What happened to the replica. */
  readonly cause: string;
  /** What the replica's file did in response. Empty if the trace shows no effect. */
  readonly effect: string;
}

export const describeRunStep = (frame: RunFrame): RunStepText => ({
  cause: describeCause(frame),
  effect: describeEffect(frame),
});

/** A short label with the message's type and its main content, such as `Vote: no` or `Append 3–4`. */
export function raftMessageLabel(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return message.type;
    case 'Vote':
      return `Vote: ${message.granted ? 'yes' : 'no'}`;
    case 'Append': {
      const { prevLogIndex, entries } = message;
      if (entries.length === 0) return message.type;
      return `Append ${prevLogIndex + 1}${entries.length > 1 ? `–${prevLogIndex + entries.length}` : ''}`;
    }
    case 'Appended':
      return message.success ? `Appended ${message.matchIndex}` : 'Appended: no';
  }
}

export interface SentMessageGroup {
  readonly message: Message;
  /** The message's receivers in words, such as `to S2 and S3; lost on the way to S3`. */
  readonly receivers: string;
}

/** Groups the equal messages that a step sent, each with its receivers. */
export function groupSentMessages({ step, canLose }: RunFrame): readonly SentMessageGroup[] {
  const groups = new Map<string, { message: Message; to: number[]; lost: number[] }>();
  for (const { message, to, isLost } of step.sent) {
    const key = `${message.type} ${formatMessageFields(message).join()}`;
    const group = groups.get(key) ?? { message, to: [], lost: [] };
    groups.set(key, group);
    group.to.push(to);
    if (isLost && canLose) group.lost.push(to);
  }
  return [...groups.values()].map(({ message, to, lost }) => {
    const where = lost.length < to.length ? ` on the way to ${replicaNames(lost)}` : '';
    return {
      message,
      receivers: `to ${replicaNames(to)}${lost.length > 0 ? `; lost${where}` : ''}`,
    };
  });
}

/** Formats ascending line numbers, and joins consecutive ones into ranges: `3–5, 9`. */
export function formatLineRanges(lines: readonly number[]): string {
  return rangesOf(lines)
    .map(([first, last]) => (first === last ? first : `${first}–${last}`))
    .join(', ');
}
