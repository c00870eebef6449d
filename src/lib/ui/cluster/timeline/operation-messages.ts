/**
 * The messages of one operation, sorted into phases as its protocol's paper draws them. A summary of a message does not
 * name its operation. So the phases are those on the way from the operation's proposal to its first execution, and a
 * phase has the messages of its kind that follow from that proposal. Each is from its sender's own report.
 */
import type { EntrySummary, MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { AnyOutline } from '#protocols/registry.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import { isAnsweredByLog } from '#runtime/cluster/operation-store.ts';
import { isProposal, type Sent } from '#ui/cluster/model/events/causes.ts';
import { messagesSentBy } from '#ui/cluster/model/events/message-matcher.ts';
import { executesWrite } from '#ui/cluster/model/events/write-phases.ts';
import { overlapsPeriod } from './leader-changes.ts';
import type { Cause, Part } from './operation-parts.ts';
import type { OperationSteps } from './operation-steps.ts';
import type { TimedOperation, TimelineEpoch } from './timeline.ts';

export interface OperationArrow {
  readonly from: ReplicaId | 'client';
  readonly to: ReplicaId | 'client';
  /** Whether its receiver was down. */
  readonly isLost?: boolean;
  readonly isRefusal?: boolean;
}

interface Phase {
  readonly name: string;
  /** The term or view of its messages, if they have one. */
  readonly era: number | null;
  /** When its middle message was sent. */
  readonly at: number;
  readonly arrows: readonly OperationArrow[];
}

export interface OperationMessages {
  /** Each with the cause of the time in which it lies. */
  readonly phases: readonly (Phase & { readonly cause: Cause })[];
  /** Whether the traces lack the way from the request to the answer. Then there are no phases. */
  readonly isUntraced: boolean;
  /** How many phases in the middle are left out. */
  readonly leftOut: number;
}

/** A long outage has more rounds than anybody can read. */
const phasesMax = 24;

const phaseKeyOf = ({ name, term }: MessageSummary): string => `${name} ${term}`;

export function messagesOf(
  epoch: TimelineEpoch,
  operation: TimedOperation,
  steps: OperationSteps,
  parts: readonly Part[],
): OperationMessages {
  const ofCommit = commitMessagesOf(epoch, operation, steps);
  if (!ofCommit) return { phases: [], isUntraced: true, leftOut: 0 };
  const downs = epoch.spans.filter(({ kind }) => kind === 'down');
  const isDown = (seat: ReplicaId, from: number, to = from): boolean =>
    downs.some((span) => span.seats.includes(seat) && span.from <= from && span.to > to);
  const { calledAt, endAt, offsetMs, reported } = operation;
  const request = (name: string, to: readonly ReplicaId[], at: number, until: number): Phase => {
    const arrows = to.map((id) => ({
      from: 'client' as const,
      to: id,
      isLost: isDown(id, at, until),
    }));
    return { name, era: null, at, arrows };
  };
  const { to = [], again } = reported.request ?? {};
  const between = [
    ...phasesOf([...changeMessagesOf(epoch, steps, parts), ...ofCommit], isDown),
    ...(again ? [request('Request again', again.to, again.at + offsetMs, endAt)] : []),
  ];
  const repliers = [...new Set(steps.replies.map(({ from }) => from))];
  const replies = repliers.map((from) => ({ from, to: 'client' as const }));
  const phases = [
    request('Request', to, calledAt, calledAt),
    ...between.sort((a, b) => a.at - b.at),
    { name: 'Reply', era: null, at: endAt, arrows: replies },
  ].flatMap((phase) => {
    const holding = parts.filter(({ from, to }) => from <= phase.at && phase.at <= to);
    const part = holding.find(({ cause }) => cause === 'change') ?? holding[0] ?? parts[0];
    return phase.arrows.length > 0 ? { ...phase, cause: part?.cause ?? 'unknown' } : [];
  });
  const leftOut = Math.max(0, phases.length - phasesMax);
  return { phases: phases.toSpliced(phasesMax / 3, leftOut), isUntraced: false, leftOut };
}

/** One phase for each name and term, with the first message on each link. */
function phasesOf(all: readonly Sent[], isDown: (seat: ReplicaId, at: number) => boolean): Phase[] {
  const groups = new Map<string, Map<string, Sent>>();
  for (const sent of all) {
    const links = groups.get(phaseKeyOf(sent.message)) ?? new Map<string, Sent>();
    groups.set(phaseKeyOf(sent.message), links);
    if (!links.has(sent.from + sent.to)) links.set(sent.from + sent.to, sent);
  }
  return Array.from(groups.values(), (links) => {
    const sent = [...links.values()].sort((a, b) => a.step.event.at - b.step.event.at);
    const { message, step } = sent[(sent.length - 1) >> 1] as Sent;
    const arrows = sent.map(({ from, to, message: { shape }, step: { event } }) => {
      return { from, to, isLost: isDown(to, event.at), isRefusal: shape === 'refused' };
    });
    return { name: message.name, era: message.term, at: step.event.at, arrows };
  });
}

/** The messages that served the operation; `null` if it has an answer, and the traces do not show how. */
function commitMessagesOf(
  epoch: TimelineEpoch,
  operation: TimedOperation,
  steps: OperationSteps,
): Sent[] | null {
  const { protocol } = epoch;
  const { causes, path: toReply } = steps;
  if (!operation.reported.answer) return [];
  const { whole, proposal } = wayOf(epoch, operation, steps);
  const path = proposal ? whole.slice(0, whole.indexOf(proposal) + 1) : whole;
  const [last] = path;
  const origin = path.at(-1);
  if (!last || !origin || toReply.length === 0) return null;
  if (!proposal && ['receive', 'answer'].includes(origin.event.cause.type)) return null;

  const received = path.slice(0, -1).flatMap(({ event: { cause } }) => {
    return cause.type === 'receive' ? cause.message : [];
  });
  // A vote for a leader that is down lies on no way, but it is why the replicas had to wait.
  const sent = path.slice(1).flatMap(({ from, event }) => messagesSentBy(from, event));
  const votes = sent.flatMap(({ message }) =>
    message.heavy && message.term !== null ? message : [],
  );
  const keys = new Set([...received, ...votes].map(phaseKeyOf));
  const proposals = proposal ? proposalsOf(epoch, operation, { proposal, last }, causes.sent) : [];
  const origins = new Set([origin, ...proposals.map(({ step }) => step)]);
  // Further proposals of the same kind may follow from this one. They are not the operation's.
  const proposed = new Set(proposals.map(({ message }) => phaseKeyOf(message)));
  const following = causes.sent.filter(({ message, step }) => {
    const key = phaseKeyOf(message);
    return (
      keys.has(key) && !proposed.has(key) && causes.chainOf(step).some((one) => origins.has(one))
    );
  });
  // Replicas pass requests on to the leader, and replies back. These messages have no term.
  const passedOn = [...toReply, ...whole].flatMap((step) => {
    const { message, step: sender } = causes.messageOf(step) ?? {};
    if (message?.term !== null || !sender || sender.event.at < operation.calledAt) return [];
    if (roleOf(sender, protocol).length > 0) return [];
    return causes.sent.filter((one) => one.step === sender && one.message.name === message.name);
  });
  return [...proposals, ...following, ...passedOn];
}

/**
 * The steps that led to an execution of the operation, newest first, and its proposal among them. One replica's way may
 * lead through an earlier write, or through a transfer of state. So the first way with a plain proposal counts.
 */
function wayOf(
  epoch: TimelineEpoch,
  operation: TimedOperation,
  { all, causes, path: toReply }: OperationSteps,
): { readonly whole: readonly TracedStep[]; readonly proposal?: TracedStep | undefined } {
  const { protocol } = epoch;
  if (!isAnsweredByLog(operation)) return { whole: toReply };
  const executes = (step: TracedStep): boolean =>
    executesWrite(step, operation.reported.answer?.index ?? 0);
  const term = entryOf(epoch, operation)?.term;
  const chains = all.filter(executes).map((step) => causes.chainOf(step));
  const ways = [...(toReply.some(executes) ? [toReply] : []), ...chains].map((whole) => {
    return { whole, proposal: proposalOn(whole, term, protocol) };
  });
  const proposed = ways.filter(({ proposal }) => proposal);
  const plain = proposed.find(({ proposal }) => proposal && !isTakeover(proposal, protocol));
  return plain ?? proposed[0] ?? ways[0] ?? { whole: toReply };
}

/**
 * The messages of `proposal`, and those that stand in for it until the step `last`. A leader may send an entry to each
 * follower in a step of its own. And followers may read a new leader's proposal only in the step that accepts that leader.
 */
function proposalsOf(
  { protocol, changes }: TimelineEpoch,
  { calledAt }: TimedOperation,
  { proposal, last }: Readonly<Record<'proposal' | 'last', TracedStep>>,
  all: readonly Sent[],
): Sent[] {
  const own = all.filter(
    ({ step, message }) => step === proposal && isProposal(message, undefined),
  );
  const isNewToLeader =
    isTakeover(proposal, protocol) &&
    changes.some(({ waitFrom, at }) => waitFrom <= calledAt && at === proposal.event.at);
  const others = all.filter(({ from, step, message }) => {
    const { at } = step.event;
    if (from !== proposal.from || at < calledAt || at >= last.event.at) return false;
    if (!isProposal(message, own[0]?.message.term ?? undefined)) return false;
    if (isNewToLeader && at >= proposal.event.at) return true;
    const isAlike = message.name === own[0]?.message.name && !isTakeover(step, protocol);
    return protocol.terms.countsCommands && isAlike;
  });
  const newest = new Map([...others, ...own].map((one) => [phaseKeyOf(one.message) + one.to, one]));
  return [...newest.values()];
}

/**
 * The log's entry with the operation. The summary of a batch shows only its first command. So there it is the entry
 * that was confirmed nearest to the answer, among those that may hold the operation.
 */
function entryOf(
  { protocol, observed: { entries } }: TimelineEpoch,
  { client, reported, calledAt, endAt }: TimedOperation,
): EntrySummary | undefined {
  if (protocol.terms.countsCommands) return entries.get(reported.answer?.index ?? 0);
  const distanceOf = ({ at, writer }: EntrySummary & { readonly at: number }): number =>
    Math.abs(at - endAt) - Number(writer === client.member);
  return [...entries.values()]
    .filter(({ at, writer, batch }) => at > calledAt && (writer === client.member || batch.more))
    .sort((a, b) => distanceOf(a) - distanceOf(b))[0];
}

const roleOf = ({ event }: TracedStep, { events }: AnyOutline): ('step' | 'end')[] =>
  event.effects.flatMap(
    (one) => (one.type === 'note' && events.leaderChangeRoleOf(one.note)) || [],
  );

const isTakeover = (step: TracedStep, protocol: AnyOutline): boolean =>
  protocol.terms.staleLeaderText !== null && roleOf(step, protocol).includes('end');

/**
 * The step on `path` that proposed an entry of `term`. Later phases may look like proposals, so the oldest such message
 * since the leader's change names the kind. Earlier writes may be on the path too, so the newest of that kind counts.
 */
function proposalOn(
  path: readonly TracedStep[],
  term: number | undefined,
  protocol: AnyOutline,
): TracedStep | undefined {
  const takeover = path.findIndex((step) => isTakeover(step, protocol));
  const proposals = path.slice(0, takeover < 0 ? undefined : takeover + 1).flatMap((step, i) => {
    const sent = messagesSentBy(step.from, step.event).find((one) => isProposal(one.message, term));
    const isGivingUp = i !== takeover && roleOf(step, protocol).includes('step');
    return sent && !isGivingUp ? { step, name: sent.message.name, i } : [];
  });
  const name = (proposals.findLast(({ i }) => i !== takeover) ?? proposals[0])?.name;
  return proposals.find((one) => one.name === name)?.step;
}

/** The messages with which the replicas changed their leader while the operation waited. */
function changeMessagesOf(
  { protocol, changes }: TimelineEpoch,
  { causes }: OperationSteps,
  parts: readonly Part[],
): Sent[] {
  const waited = parts.filter(({ cause }) => cause === 'change');
  const periods = changes
    .map(({ timeoutAt, at }) => ({ from: timeoutAt ?? at, to: at }))
    .filter(({ from, to }) => waited.some((part) => overlapsPeriod(part, from - 1, to + 1)));
  const inPeriods = causes.sent.filter(({ step: { event } }) =>
    periods.some(({ from, to }) => event.at >= from && event.at <= to),
  );
  const { heartbeatMessage, staleLeaderText } = protocol.terms;
  // A step that takes part in the change names the kinds: what it has received, and the first that it sends.
  const names = new Set<string>();
  for (const step of new Set(inPeriods.map((sent) => sent.step))) {
    const roles = roleOf(step, protocol);
    const { cause, effects } = step.event;
    const first = effects.find((effect) => effect.type === 'send')?.message;
    // A new leader may begin with a message that is also a heartbeat, or with a proposal.
    const isAnnouncement = staleLeaderText && first?.name !== heartbeatMessage;
    if (first?.heavy && (roles.includes('end') ? isAnnouncement : roles.length > 0))
      names.add(first.name);
    if (roles.length > 0 && cause.type === 'receive' && cause.message.heavy)
      names.add(cause.message.name);
  }
  return inPeriods.filter(({ message }) => names.has(message.name));
}
