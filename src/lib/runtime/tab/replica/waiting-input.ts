/** Describes the messages and timers that wait for a replica in a frozen room. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
import type { HeldInput } from '#runtime/host/freeze-input-gate.ts';
import { safeMessageSummary } from '#runtime/host/message-summary.ts';
import type { RunningTimer } from '#runtime/host/timers.ts';
import {
  describeMessage,
  describeRequests,
  type MessageDescription,
} from '../message-description.ts';

/** The limit on messages shown per sender, so that one sender's flood does not hide the messages of others. */
const perSenderMax = 6;

export interface WaitingMessage {
  readonly id: number;
  readonly from: MemberId;
  /** A message of a replica, requests of a client, or an operation of this tab's user. */
  readonly what: MessageSummary | 'requests' | 'operation';
  readonly description: MessageDescription;
}

export interface WaitingInput {
  /** The oldest few waiting messages of each sender, oldest first. */
  readonly messages: readonly WaitingMessage[];
  readonly total: number;
  readonly timers: readonly RunningTimer[];
}

/** A step that the user triggers in a frozen room. With `retry`, the tab's client resends its unanswered commands. */
export type ManualStep =
  | { readonly type: 'deliver'; readonly ids: readonly number[] }
  | { readonly type: 'expire'; readonly timer: string }
  | { readonly type: 'retry' };

export function describeWaitingInput<M>(
  protocol: Pick<Protocol<M, unknown, unknown>, 'summarizeMessage' | 'instances'>,
  held: readonly HeldInput<M>[],
  timers: readonly RunningTimer[],
): WaitingInput {
  const counts = new Map<MemberId, number>();
  const shown = held.filter(({ from }) => {
    const before = counts.get(from) ?? 0;
    counts.set(from, before + 1);
    return before < perSenderMax;
  });
  const messages = shown.map(({ id, from, arrival }): WaitingMessage => {
    if (arrival.type === 'requests') {
      return { id, from, what: 'requests', description: describeRequests(arrival.requests) };
    }
    if (!('envelope' in arrival))
      return { id, from, what: 'operation', description: describeMessage(null) };
    const message = arrival.envelope.messages[0] as M;
    return {
      id,
      from,
      what: safeMessageSummary(protocol, message),
      description: describeMessage(message, protocol.instances),
    };
  });
  return { messages, total: held.length, timers };
}
