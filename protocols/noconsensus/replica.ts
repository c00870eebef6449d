/** One replica: hands each event to its handler. */
import { isStamped } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Event, Replica } from '#protocols/shared/contract/replica.ts';
import { onFound, onRead, onRequest, onWrite, onWritten } from './clients.ts';
import { recover } from './durable.ts';
import type { StoreNote } from './events.ts';
import type { StoreMessage } from './messages.ts';
import { onDigests, onHeartbeat, onRepair, onRepairReply, setRepairTimer } from './repair.ts';
import { replaces, type Rules } from './rules.ts';
import { heartbeatTimer, initialState, type StoreState, type StoreStep } from './state.ts';

export type StoreReplica = Replica<StoreMessage, StoreState, StoreNote>;

export function createReplica(context: ReplicaContext, rules: Rules = { replaces }): StoreReplica {
  const { service, timing } = context;
  const state = initialState(context);
  return {
    state,
    step(event) {
      const step: StoreStep = { state, rules, service, timing, effects: [] };
      handleEvent(step, event);
      return step.effects;
    },
  };
}

function handleEvent(step: StoreStep, event: Event<StoreMessage>): void {
  switch (event.type) {
    case 'start':
      recover(step, event.durable);
      return setRepairTimer(step);
    case 'wake':
      return setRepairTimer(step);
    case 'timeout':
      if (event.timer === heartbeatTimer) onHeartbeat(step);
      return;
    case 'request':
      for (const request of event.requests) if (isStamped(request)) onRequest(step, request);
      return;
    case 'receive':
      if (step.state.voters.includes(event.from)) handleMessage(step, event.from, event.message);
      return;
    case 'unverified':
    case 'operate':
    case 'answer':
      return;
  }
}

function handleMessage(step: StoreStep, from: ReplicaId, message: StoreMessage): void {
  switch (message.type) {
    case 'Write':
      return onWrite(step, from, message);
    case 'Written':
      return onWritten(step, from, message);
    case 'Read':
      return onRead(step, from, message);
    case 'Found':
      return onFound(step, from, message);
    case 'Digests':
      return onDigests(step, from, message);
    case 'Repair':
      return onRepair(step, from, message);
    case 'RepairReply':
      return onRepairReply(step, from, message);
  }
}
