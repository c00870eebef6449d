/** One replica of any variant of Paxos: passes each event to its handler, or to its variant, and returns the effects. */
import {
  isQuery,
  type ClientMessage,
  type ClientRequest,
} from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { DurableState, Event, Replica, Ticks } from '#protocols/shared/contract/replica.ts';
import { advanceClientRequests } from '#protocols/shared/log/clients.ts';
import { onQueries } from '#protocols/shared/log/reads.ts';
import { endQuotaPeriod } from '#protocols/shared/log/transfers.ts';
import { compactDecisions, onDecided, onFetch, onSnapshot } from './catching-up.ts';
import { acceptRequests, onHelp } from './clients.ts';
import type { PaxosNote } from './events.ts';
import { singleDecreeVariant, type PaxosVariant } from './variant.ts';
import type { PaxosMessage } from './messages.ts';
import { multiPaxosVariant } from './multi/variant.ts';
import { stepDown } from './multi/leader-change.ts';
import { leaderHooks } from './multi/leader.ts';
import { recover } from './restart.ts';
import * as honestRules from './rules.ts';
import {
  armRandomTimeout,
  armTimer,
  asLeader,
  initialState,
  note,
  timers,
  type Paxos,
  type PaxosState,
} from './state.ts';
import { quotaPeriodTimer } from '#protocols/shared/log/state.ts';

const followerRole = { name: 'follower' };

/** Creates a replica. Tests and planted bugs pass other `rules`, to show what breaks without one. */
export function createReplica(
  context: ReplicaContext,
  setting: honestRules.Setting,
  rules: honestRules.Rules = honestRules,
): Replica<PaxosMessage, PaxosState, PaxosNote> {
  const state = initialState(context, setting);
  const variant = setting.hasLeader ? multiPaxosVariant : singleDecreeVariant;
  // The rules are copied, because in a bundle every read from a module's namespace calls a getter.
  const paxos: Paxos = { state, context, rules: { ...rules }, leaderHooks, effects: [] };
  return {
    state,
    step(event) {
      paxos.effects = [];
      // A stopped replica only refuses clients.
      if (state.stopReason === null || event.type === 'request') handleEvent(paxos, variant, event);
      if (state.stopReason !== null) return paxos.effects;
      variant.afterStep(paxos);
      if (rules.isSnapshotDue(state)) compactDecisions(paxos);
      updateLogState(state);
      advanceClientRequests(paxos);
      return paxos.effects;
    },
  };
}

/** Updates the three fields that the shared log layer needs to serve reads. */
function updateLogState(state: PaxosState): void {
  state.role = asLeader(state) ?? followerRole;
  state.currentTerm = state.promises.get(honestRules.allSlots) ?? 0;
  state.commitIndex = state.lastApplied;
}

function handleEvent(paxos: Paxos, variant: PaxosVariant, event: Event<PaxosMessage>): void {
  switch (event.type) {
    case 'start':
      paxos.state.incarnation = event.incarnation;
      return onStart(paxos, variant, event.durable);
    case 'receive':
      return onReceive(paxos, variant, event.from, event.message);
    case 'timeout':
      return onTimeout(paxos, variant, event.timer);
    case 'wake':
      return onWake(paxos, variant, event.elapsedTicks);
    case 'request':
      return onRequest(paxos, event.requests);
    case 'operate':
      return note(paxos, { note: 'operationRefused', operation: event.operation.type });
  }
}

/**
 * §2.5: restores promises and votes from disk. The proposer's state is lost, so a former leader needs a new ballot
 * (MP11).
 */
function onStart(paxos: Paxos, variant: PaxosVariant, durable: DurableState): void {
  const { state, context } = paxos;
  state.stopReason = recover(paxos, durable);
  if (state.stopReason !== null) {
    state.role = { name: 'stopped' };
    return note(paxos, { note: 'assumptionBroken', text: state.stopReason });
  }
  // Refuse new ballots for a while: a leader's lease may rest on a response sent before the crash (MP14).
  if (state.promises.has(honestRules.allSlots)) {
    armTimer(paxos, timers.leaderHeard, context.timing.electionTicksMin);
  }
  armRandomTimeout(paxos, variant.firstTimer);
}

/** Passes a voter's message to its handler. All variants share the handlers for learning (§2.3) and for `Help`. */
function onReceive(
  paxos: Paxos,
  variant: PaxosVariant,
  from: ReplicaId,
  message: PaxosMessage,
): void {
  if (!paxos.state.voters.includes(from)) return;
  switch (message.type) {
    case 'Decided':
      return onDecided(paxos, from, message);
    case 'Fetch':
      return onFetch(paxos, from, message);
    case 'Snapshot':
      return onSnapshot(paxos, from, message);
    case 'Help':
      return onHelp(paxos, from, message);
    default:
      return variant.handleMessage(paxos, from, message);
  }
}

/** Passes a timer that has expired to its handler. Only progress depends on timers, never safety (§2.4). */
function onTimeout(paxos: Paxos, variant: PaxosVariant, timer: string): void {
  const { state } = paxos;
  if (timer === quotaPeriodTimer) return endQuotaPeriod(paxos);
  const wasRunning = state.activeTimers.delete(timer);
  if (!wasRunning) return;
  if (timer === timers.answers) state.answerCounts.clear();
  else if (timer === timers.fetch) state.fetchWindow.timeouts++;
  else variant.handleTimeout(paxos, timer);
}

/** Sets all timers again after a sleep. A leader that may have been replaced steps down. Our addition (K13). */
function onWake(paxos: Paxos, variant: PaxosVariant, elapsedTicks: Ticks): void {
  const { state } = paxos;
  const { electionTicksMin } = paxos.context.timing;
  if (asLeader(state) && elapsedTicks >= electionTicksMin) stepDown(paxos, 'slept');
  endQuotaPeriod(paxos);
  const activeTimers = new Set(state.activeTimers);
  state.activeTimers.clear();
  state.answerCounts.clear();
  for (const timer of [timers.retry, timers.poll, timers.election, timers.checkQuorum]) {
    if (activeTimers.has(timer)) armRandomTimeout(paxos, timer);
  }
  if (activeTimers.has(timers.leaderHeard)) armTimer(paxos, timers.leaderHeard, electionTicksMin);
  variant.handleTimeout(paxos, timers.heartbeat);
}

/** §3: the commands of clients wait for a slot. Their queries go to the log layer (MP13). */
function onRequest(paxos: Paxos, messages: readonly ClientMessage[]): void {
  const queries = messages.filter(isQuery);
  if (queries.length > 0) onQueries(paxos, queries);
  const requests = messages.filter((message): message is ClientRequest => !isQuery(message));
  acceptRequests(paxos, paxos.state.self, requests);
}
