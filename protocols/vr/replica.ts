/** One VR replica: passes each event to its handler and returns the effects. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReasonOf } from '#protocols/shared/contract/display/events.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type {
  DurableState,
  Event,
  OperatorRequest,
  Replica,
} from '#protocols/shared/contract/replica.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import { compactIfDue } from '#protocols/shared/log/catching-up.ts';
import { onProxyMessage, onRequest, advanceClientRequests } from '#protocols/shared/log/clients.ts';
import { loadLog, stopReasonIn } from '#protocols/shared/log/durable.ts';
import { endQuotaPeriod } from '#protocols/shared/log/transfers.ts';
import { lastIndexOf } from '#protocols/shared/log/log.ts';
import type { VrNote } from './events.ts';
import type { VrMessage } from './messages.ts';
import { becomePrimary } from './new-primary.ts';
import {
  leaderHooks,
  onCheckQuorumTimeout,
  onCommit,
  onCommitNoticeTimeout,
  onHeartbeatTimeout,
  onPrepare,
  onPrepareOk,
  onStartView,
} from './ordering.ts';
import {
  mergeIncarnations,
  onRecovery,
  onRecoveryResponse,
  sendRecovery,
  startRecovery,
} from './recovery.ts';
import * as honestRules from './rules.ts';
import { sendGetState, onGetState, onNewState } from './state-transfer.ts';
import {
  armResendTimer,
  changeRole,
  initialState,
  note,
  persistViews,
  stopVoting,
  timers,
  type Vr,
  type VrEffect,
  type VrState,
} from './state.ts';
import {
  changeView,
  onDoViewChange,
  onViewTimeout,
  onStartViewChange,
  resendViewChange,
} from './view-change.ts';
import { quotaPeriodTimer } from '#protocols/shared/log/state.ts';

/** Creates a replica. Tests and planted bugs pass other `rules`, to show what breaks without one. */
export function createReplica(
  context: ReplicaContext,
  rules: honestRules.Rules = honestRules,
): Replica<VrMessage, VrState, VrNote> {
  const state = initialState(context);
  const peers = context.voters.filter((id) => id !== context.self);
  // The rules are copied, because in a bundle every read from a module's namespace calls a getter.
  const vr: Vr = { state, context, rules: { ...rules }, leaderHooks, peers, effects: [] };
  return {
    state,
    step(event) {
      const effects: VrEffect[] = [];
      vr.effects = effects;
      handleEvent(vr, event);
      advanceClientRequests(vr);
      compactIfDue(vr);
      // In memory-only mode, only the start is written, so that the replica can later detect a restart.
      const mayWrite = !state.isMemoryOnly || event.type === 'start';
      return mayWrite ? effects : effects.filter(({ type }) => type !== 'persist');
    },
  };
}

function handleEvent(vr: Vr, event: Event<VrMessage>): void {
  const isStopped = vr.state.role.name === 'stopped';
  switch (event.type) {
    case 'start':
      return onStart(vr, event.durable, event.incarnation);
    case 'receive':
      return onReceive(vr, event.from, event.message);
    case 'request':
      return onRequest(vr, event.requests);
    case 'operate':
      return onOperate(vr, event.operation);
    case 'timeout':
      if (!isStopped) onTimeout(vr, event.timer);
      return;
    case 'wake':
      if (!isStopped) onWake(vr);
  }
}

/**
 * At its first start, a replica is normal in view 0. After a crash it recovers from the others, as in §4.3 (VR16), or
 * continues from its disk if it has one.
 */
function onStart(vr: Vr, durable: DurableState, incarnation: number): void {
  const { state, rules } = vr;
  const { self, voters } = state;
  state.incarnation = incarnation;
  state.incarnations = voters.map((id) => (id === self ? incarnation : 0));
  if (durable.size === 0) {
    persistViews(vr);
    if (rules.primaryOf(0, voters) === self) becomePrimary(vr, []);
    else changeRole(vr, { name: 'backup' });
  } else if (state.isMemoryOnly) {
    note(vr, { note: 'recoveryStarted' });
    startRecovery(vr);
  } else {
    restartFromDisk(vr, durable);
  }
}

const storedViewsSchema = v.pipe(
  v.strictTuple([integerSchema, integerSchema]),
  v.check(([view, lastNormal]) => lastNormal <= view),
);

/** Recovers from disk. A backup stays in its view, a primary moves to the next (VR20), a view change resumes (VR21). */
function restartFromDisk(vr: Vr, durable: DurableState): void {
  const { state, rules } = vr;
  const views = durable.get('view');
  if (!v.is(storedViewsSchema, views)) return stopVoting(vr, corruptionError('view'));
  const [view, lastNormal] = views;
  state.currentTerm = view;
  state.lastNormalView = lastNormal;
  const error = loadLog(vr, durable, view) ?? stopReasonIn(durable);
  if (error !== null) return stopVoting(vr, error);

  note(vr, { note: 'recovered', view, op: lastIndexOf(state.log) });
  if (lastNormal < view) return changeView(vr, view, 'goes-on');
  if (rules.primaryOf(view, state.voters) !== state.self) return changeRole(vr, { name: 'backup' });
  if (rules.mayLeadAfterRestart()) return becomePrimary(vr, []);
  changeView(vr, view + 1, 'restarted');
}

/** Passes a voter's message to its handler. A replica that recovers takes part in no view (§4.3, VR16). */
function onReceive(vr: Vr, from: ReplicaId, message: VrMessage): void {
  const { role, self, voters } = vr.state;
  if (from !== self && !voters.includes(from)) return;
  // A replica sends itself only one message: that its write is durable (K4).
  if (from === self && message.type !== 'PrepareOk') return;
  if ('lives' in message) {
    const isCurrent = mergeIncarnations(vr, from, message.lives);
    if (!isCurrent) return;
  }
  const isParticipating = role.name !== 'recovering' && role.name !== 'stopped';
  if (!isParticipating && viewMessageTypes.has(message.type)) return;
  switch (message.type) {
    case 'Prepare':
      return onPrepare(vr, from, message);
    case 'PrepareOk':
      return onPrepareOk(vr, from, message);
    case 'Commit':
      return onCommit(vr, from, message);
    case 'StartViewChange':
      return onStartViewChange(vr, from, message);
    case 'DoViewChange':
      return onDoViewChange(vr, from, message);
    case 'StartView':
      return onStartView(vr, from, message);
    case 'GetState':
      return onGetState(vr, from, message);
    case 'NewState':
      return onNewState(vr, from, message);
    case 'Recovery':
      return onRecovery(vr, from, message);
    case 'RecoveryResponse':
      return onRecoveryResponse(vr, from, message);
    default:
      return onProxyMessage(vr, from, message);
  }
}

/** The messages that would make a replica take part in a view. */
const viewMessageTypes = new Set<VrMessage['type']>([
  'Prepare',
  'Commit',
  'StartViewChange',
  'DoViewChange',
  'StartView',
  'GetState',
]);

/** Passes a timer that has expired to its handler. The paper names only the timer for the primary (§4.2). */
function onTimeout(vr: Vr, timer: string): void {
  const { role, transfer } = vr.state;
  switch (timer) {
    case timers.patience:
      if (role.name !== 'recovering') return onViewTimeout(vr);
      // Restart the recovery if the primary stops responding during the state transfer.
      if (transfer) startRecovery(vr);
      return;
    case timers.repeat:
      return onResendTimeout(vr);
    case timers.heartbeat:
      if (role.name === 'leader') onHeartbeatTimeout(vr, role);
      return;
    case timers.commitNews:
      if (role.name === 'leader') onCommitNoticeTimeout(vr, role);
      return;
    case timers.checkQuorum:
      if (role.name === 'leader') onCheckQuorumTimeout(vr, role);
      return;
    case quotaPeriodTimer:
      return endQuotaPeriod(vr);
  }
}

/** Retransmits every message that is still unanswered. The paper assumes this in §4, and does not describe it. */
function onResendTimeout(vr: Vr): void {
  const { role, transfer } = vr.state;
  if (transfer) transfer.window.timeouts++;
  if (role.name === 'changing') resendViewChange(vr, role);
  else if (transfer) sendGetState(vr, transfer);
  else if (role.name === 'recovering') sendRecovery(vr);
}

/** Restarts the timers after a sleep. The next message reveals any missed view change. Our addition (K13). */
function onWake(vr: Vr): void {
  const { role, transfer } = vr.state;
  changeRole(vr, role);
  vr.state.transfer = transfer;
  if (transfer) armResendTimer(vr);
  endQuotaPeriod(vr);
}

/** The primary hands over: it changes to the next view whose primary is the chosen backup. Our addition. */
function onOperate(vr: Vr, operation: OperatorRequest): void {
  const { role, voters, self, currentTerm: view } = vr.state;
  const refuse = (reason: ReasonOf<VrNote, 'operationRefused'>): void =>
    note(vr, { note: 'operationRefused', operation: operation.type, reason });
  if (operation.type !== 'transferLeadership') return refuse('fixed-seats');
  if (role.name !== 'leader') return refuse('not-leader');
  if (!vr.peers.includes(operation.to)) return refuse('not-a-backup');
  const distance = voters.indexOf(operation.to) - voters.indexOf(self);
  changeView(vr, view + ((distance + voters.length) % voters.length), 'hands-over');
}
