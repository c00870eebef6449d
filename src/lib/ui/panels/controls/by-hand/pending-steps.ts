/**
 * One replica's pending messages and timers while the user steps it by hand. `room-steps.ts` builds this list in a
 * frozen room, and `ui/screens/alone/by-hand/pending-steps.ts` in a simulated cluster. `Step` is the type of the action
 * that a button performs.
 */
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Terms } from '#protocols/shared/contract/display/terms.ts';
import { formatLatency } from '#ui/base/kit/text/durations.ts';

export interface PendingStepsView<Step> {
  /** The pending messages that are shown, oldest first. */
  readonly messages: readonly PendingMessageView<Step>[];
  /** The number of waiting messages, including those that are not shown because there are too many. */
  readonly total: number;
  readonly timers: readonly PendingTimerView<Step>[];
}

export interface PendingMessageText {
  /** A headline addressed to the receiver: `Ben asks for your vote`. */
  readonly title: string;
  /** The message's type and fields: `RequestVote: term 3, lastLogIndex 4`. */
  readonly text: string;
  /** The message's term or view; `null` if it has none. */
  readonly era: number | null;
}

/** What a network can do to a message instead of delivering it. */
export type MessageFault = 'drop' | 'repeat' | 'hold' | 'release';

export interface PendingMessageView<Step> extends PendingMessageText {
  readonly id: number;
  readonly isHeld: boolean;
  /** The step that delivers the message; `null` while the receiver is not running. */
  readonly deliver: Step | null;
  /** The faults that the user can inject. Empty in a room, where a pending message has already crossed the network. */
  readonly faults: readonly { readonly type: MessageFault; readonly step: Step }[];
}

export interface PendingTimerView<Step> {
  /** The timer's name in the protocol; empty for the client's timer. */
  readonly name: string;
  /** Describes what happens when the timer expires: `Stand for election`. */
  readonly actionText: string;
  /** A short remark, usually the time left: `in 1.2 s`. */
  readonly note: string;
  readonly expire: Step;
}

/** A protocol message with its fields formatted as text, such as `term 3, lastLogIndex 4`. */
export interface DescribedMessage {
  readonly summary: MessageSummary;
  readonly fields: string;
}

/** Builds one title and one text for the messages that `sender` sent together. */
export function describePendingMessages(
  terms: Terms,
  sender: string,
  messages: readonly DescribedMessage[],
): PendingMessageText {
  const verbs = messages.map(
    ({ summary }) => terms.describeMessage?.(summary) ?? `sends ${summary.name}`,
  );
  const texts = messages.map(({ summary: { name, term }, fields }) => {
    if (fields !== '') return `${name}: ${fields}`;
    return term === null ? name : `${name}: ${terms.era} ${term}`;
  });
  return {
    title: `${sender} ${[...new Set(verbs)].join(', ')}`,
    text: texts.join('; '),
    era: messages[0]?.summary.term ?? null,
  };
}

/** What a replica does when the timer expires: `Stand for election`. */
export function timerActionText(terms: Terms, timer: string): string {
  return terms.timers[timer]?.actionText ?? `Timer “${timer}”`;
}

export function replicaTimerView<Step>(
  terms: Terms,
  timer: string,
  leftMs: number,
  expire: Step,
): PendingTimerView<Step> {
  return {
    name: timer,
    actionText: timerActionText(terms, timer),
    note: `in ${formatLatency(leftMs)}`,
    expire,
  };
}

/** The timer of a client that has commands without an answer. */
export function clientTimerView<Step>(expire: Step): PendingTimerView<Step> {
  return { name: '', actionText: 'Send commands again', note: 'client', expire };
}
