/**
 * Finds the messages of one write in the replicas' traces, and sorts them into phases. A message's summary does not name
 * its write. But each step names the message that caused it, so the write's messages are those that follow from its
 * request and its proposal.
 *
 * Each message comes from the trace of its sender. A phase counts only if a receiver's trace confirms one of its
 * messages, so a false trace cannot make a phase of invented ones (T4).
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { TracedStep } from '#runtime/cluster/causal-order.ts';
import { Causes, isProposal, kindOf, type PhaseMessage, type Sent } from './causes.ts';

export interface TracedWrite {
  readonly writer: MemberId;
  /** The position at which the write was executed, from its answer. */
  readonly index: number;
  /** The term or view of its entry, if a log shows it. */
  readonly term: number | undefined;
}

/** Messages of one kind and one term or view, at most one on each link. */
export interface WritePhase {
  readonly messages: readonly [PhaseMessage, ...PhaseMessage[]];
  /** Whether the messages only tell their receivers that the write is committed, as a heartbeat of Raft does. */
  readonly isCommitNotification: boolean;
}

export const executesWrite = ({ event }: TracedStep, index: number): boolean =>
  event.effects.some((effect) => effect.type === 'apply' && effect.index === index);

interface Traces {
  readonly causes: Causes;
  /** The step in which each replica executed the write. */
  readonly executions: readonly TracedStep[];
}

/**
 * The phases of `write` in their causal order: the message that caused another one is in an earlier phase. Empty if the
 * traces do not show how the write led to an execution.
 *
 * @param steps the steps since the write was sent, in the order in which each replica took them
 */
export function writePhasesOf(
  steps: readonly TracedStep[],
  write: TracedWrite,
): readonly WritePhase[] {
  const causes = new Causes(steps);
  const executions = firstOfEachSeat(steps.filter((step) => executesWrite(step, write.index)));
  const requests = requestsOf(steps, write);
  const proposals = proposalsOf(write, { causes, executions });
  const origins = proposals.size > 0 ? proposals : requests;
  if (!executions.some((step) => causes.pathTo(step, origins))) return [];

  const lastMessages = new Set(executions.flatMap((step) => causes.messageOf(step) ?? []));
  const follows = ({ message, step }: Sent): boolean =>
    (message.term === null && requests.has(step)) || causes.pathTo(step, origins) !== null;
  // After the request, a message without a term or view is no phase. For example, it fetches a block that is late.
  const isOfPhase = ({ message, step }: Sent): boolean =>
    message.term !== null || requests.has(step);
  const ofWrite = causes.sent.filter(
    (sent) => lastMessages.has(sent) || (follows(sent) && causes.isCredible(sent)),
  );

  // Confirmed messages come first, so that an invented one cannot take the place of a real one on its link.
  const confirmedFirst = ofWrite
    .filter(isOfPhase)
    .sort((a, b) => Number(causes.isReceived(b)) - Number(causes.isReceived(a)));
  const phases: WritePhase[] = [];
  const earlier = new Set<Sent>();
  for (const group of groupsOf(confirmedFirst)) {
    if (!leadsToExecution(group, { causes, executions })) continue;
    const ready = group.filter(({ step }) => {
      const cause = causes.pathTo(step, origins)?.find(isOfPhase);
      return !cause || earlier.has(cause);
    });
    const [first, ...rest] = ready.map(({ from, to, message }) => ({ from, to, message }));
    if (!first) continue;
    phases.push({ messages: [first, ...rest], isCommitNotification: !ready.some(follows) });
    for (const sent of group) earlier.add(sent);
  }
  return [...lastMessages].some((sent) => earlier.has(sent)) ? phases : [];
}

const firstOfEachSeat = (steps: readonly TracedStep[]): readonly TracedStep[] => [
  ...new Map(steps.toReversed().map((step) => [step.from, step])).values(),
];

/** The last step of each replica that got a request of the writer. */
function requestsOf(
  steps: readonly TracedStep[],
  { writer }: TracedWrite,
): ReadonlySet<TracedStep> {
  const requests = steps.filter(
    ({ event: { cause } }) =>
      cause.type === 'request' && cause.first.some((request) => request.writer === writer),
  );
  return new Set(firstOfEachSeat(requests.toReversed()));
}

/**
 * The steps that proposed the write, found backwards from its executions. Its request may have waited for an earlier
 * write. Then the causes also contain the proposal of that write, so the newest of that kind counts.
 */
function proposalsOf(
  { term }: TracedWrite,
  { causes, executions }: Traces,
): ReadonlySet<TracedStep> {
  const sent = causes.sent.filter((one) => isProposal(one.message, term) && causes.isCredible(one));
  const proposals = executions.flatMap((execution) => {
    const [, ...earlier] = causes.chainOf(execution);
    const payloads = earlier.flatMap((step) => sent.filter((one) => one.step === step));
    const name = payloads.at(-1)?.message.name;
    return payloads.find(({ message }) => message.name === name)?.step ?? [];
  });
  return new Set(proposals);
}

/**
 * Whether the write needed `group`, unlike the answers to the news of its commit. Answers count only if two replicas
 * gave them, unless the cluster has no more.
 */
function leadsToExecution(group: readonly Sent[], { causes, executions }: Traces): boolean {
  const isInTime = (sent: Sent): boolean =>
    executions.some((one) => causes.messageOf(one) === sent) ||
    executions.every(
      ({ from, event }) => from !== sent.from || sent.step.event.number < event.number,
    );
  const inTime = group.filter(isInTime);
  const areAnswers = group.every(({ message }) => message.shape !== 'request');
  const sendersMin = areAnswers && executions.length > 2 ? 2 : 1;
  const senders = new Set(inTime.map(({ from }) => from));
  return senders.size >= sendersMin && inTime.some((sent) => causes.isReceived(sent));
}

/**
 * Groups messages by their kind; a second one on the same link belongs to a later group. The groups are sorted by the
 * median of their Lamport times, because a slow replica may still send one kind while a quorum sends the next.
 */
function groupsOf(messages: readonly Sent[]): readonly (readonly Sent[])[] {
  const counts = new Map<string, number>();
  const groups = new Map<string, Sent[]>();
  for (const sent of messages) {
    const onLink = [sent.from, sent.to, kindOf(sent.message)].join();
    const count = (counts.get(onLink) ?? 0) + 1;
    counts.set(onLink, count);
    const key = [kindOf(sent.message), count].join();
    groups.set(key, [...(groups.get(key) ?? []), sent]);
  }
  const medianOf = (group: readonly Sent[]): number => {
    const times = group.map(({ step }) => step.event.lamport).sort((a, b) => a - b);
    return times[(times.length - 1) >> 1] ?? 0;
  };
  return [...groups.values()].sort((a, b) => medianOf(a) - medianOf(b));
}
