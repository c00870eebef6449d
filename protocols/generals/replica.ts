/** One general: hands each event to its handler. */
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type {
  DurableState,
  Event,
  OperatorRequest,
  Replica,
} from '#protocols/shared/contract/replica.ts';
import { giveOrder, onOrder } from './admission.ts';
import { recover } from './durable.ts';
import type { GeneralsNote } from './events.ts';
import type { OrderMessage } from './messages.ts';
import { setRoundTimer, endRound, note, relayOrders } from './rounds.ts';
import { commander, rules as honest, type Rules } from './rules.ts';
import { settingOf } from './setting.ts';
import { nextInstance, type GeneralsState, type Context } from './state.ts';

export type GeneralsReplica = Replica<OrderMessage, GeneralsState, GeneralsNote>;

export function createReplica(
  { self, voters, timing, switches }: Omit<ReplicaContext, 'service'>,
  rules: Rules = honest,
): GeneralsReplica {
  const { isSigned, m } = settingOf(switches);
  const general = { self: voters.indexOf(self), n: voters.length, m: rules.relayDepthFor(m) };
  const state: GeneralsState = {
    self,
    voters,
    general,
    isSigned,
    timing,
    instances: [],
    prunedUpTo: 0,
    bufferedOrders: voters.map(() => new Map()),
    quotaPaths: new Map(),
  };
  return {
    state,
    step(event) {
      const context: Context = { state, rules, effects: [] };
      if (general.self >= 0) handleEvent(context, event);
      return context.effects;
    },
  };
}

function handleEvent(context: Context, event: Event<OrderMessage>): void {
  const { state } = context;
  switch (event.type) {
    case 'start':
      return onStart(context, event.durable);
    case 'wake':
      return restartRounds(context);
    case 'receive': {
      const sender = state.voters.indexOf(event.from);
      if (sender >= 0) onOrder(context, sender, event.message);
      return;
    }
    case 'timeout': {
      const instance = state.instances.find(({ timer }) => timer === event.timer);
      if (instance) endRound(context, instance);
      return;
    }
    case 'operate':
      return onOperation(context, event.operation);
  }
}

/**
 * Loads its instances, and relays again what it received, since a crash may have stopped its messages. Our addition: the
 * paper's generals never restart (K2).
 */
function onStart(context: Context, durable: DurableState): void {
  recover(context.state, durable);
  for (const instance of context.state.instances) {
    if (instance.decision === null) relayOrders(context, instance, 0);
  }
  restartRounds(context);
}

/** Restarts the round timers after a crash or a sleep. The general has broken the delay bound, so it counts as faulty. */
function restartRounds(context: Context): void {
  for (const instance of context.state.instances) {
    if (instance.timer !== null) setRoundTimer(context, instance);
  }
}

/** Gives the user's order if this general is the commander and its last order has ended (§3 and §4, step 1). */
function onOperation(context: Context, operation: OperatorRequest): void {
  if (operation.type !== 'propose') return;
  const { instance, value } = operation;
  if (instance === nextInstance(context.state)) return giveOrder(context, instance, value);
  const reason = context.state.general.self === commander ? 'not-open' : 'not-asked';
  note(context, { note: 'inputRefused', instance, reason });
}
