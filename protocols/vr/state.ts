/** The state of one VR replica (Fig. 2 of the paper), its timers, and the helpers that all handlers share. */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import {
  commitNoticeTimer,
  heartbeatTimer,
  type Effect,
  type Write,
} from '#protocols/shared/contract/replica.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import type { LogCopy } from '#protocols/shared/log/catching-up.ts';
import { stopReasonWrite } from '#protocols/shared/log/durable.ts';
import { applyCommitted } from '#protocols/shared/log/execution.ts';
import { lastIndexOf } from '#protocols/shared/log/log.ts';
import type { Receivers } from '#protocols/shared/log/transfers.ts';
import {
  armTimer,
  type LogCore,
  initialLogState,
  type LeaderRole,
  type LogState,
} from '#protocols/shared/log/state.ts';
import type { VrNote } from './events.ts';
import type { Message, VrMessage } from './messages.ts';
import type { Rules } from './rules.ts';

/** The state of a primary in the paper's status *normal*. */
export interface Primary extends LeaderRole {
  /** For each replica, in the order of the roster: the last operation that it acknowledged in this view. Never decreases. */
  readonly ackedOps: number[];
  /** In roster order: the last heartbeat round that each replica acknowledged; at most `round`. */
  readonly ackedRounds: number[];
  /** The replicas that responded since the last quorum check. */
  readonly activeReplicas: Set<ReplicaId>;
  /** The client table's part for requests that are in the log and not executed: the `seq` of each, by client. */
  readonly clientTable: Map<ClientId, Set<number>>;
  /** The end of the log when the view started. */
  readonly opAtViewStart: number;
  /** The commit number that the primary last sent to the backups; `lastCommitSent <= commitIndex`. */
  lastCommitSent: number;
  /** The logs that the primary compared in the view change, the chosen one first. Only screens read them. */
  readonly rankedOffers: readonly LogOffer[];
}

/** The log that a replica offers to the new primary. */
export interface LogOffer extends Omit<Message<'DoViewChange'>, 'type' | 'view' | 'lives'> {
  readonly from: ReplicaId;
}

/** The paper's status *view-change*: the replica has entered view `currentTerm`, but has an earlier view's log. */
export interface ViewChangeRole {
  readonly name: 'changing';
  /** The DoViewChange messages by sender; empty except at the new primary. */
  readonly logOffers: Map<ReplicaId, LogOffer>;
  /** The logs among which the new primary chose, the chosen one first; none before its choice. */
  rankedOffers: readonly LogOffer[];
  /** The replicas whose log the new primary chose, but that did not respond when it fetched the rest (VR9). */
  readonly unreachablePeers: Set<ReplicaId>;
  /** Whether a message has shown that the new primary takes part in this view change (VR11). */
  isPrimaryHeard: boolean;
}

/** The paper's status *recovering*: the replica has lost its state, and takes no part in the protocol (VR16). */
export interface RecoveringRole {
  readonly name: 'recovering';
  /** The recovery responses that carry this incarnation's nonce. */
  readonly responses: Map<ReplicaId, Message<'RecoveryResponse'>>;
}

/** `currentTerm` is the view, `commitIndex` the commit number, and the end of the log the op number. */
export interface VrState extends LogState {
  readonly voters: readonly ReplicaId[];
  readonly isMemoryOnly: boolean;
  role:
    | Primary
    | ViewChangeRole
    | RecoveringRole
    | { readonly name: 'backup' }
    | { readonly name: 'stopped'; readonly reason: string };
  /**
   * The last view in which the replica's status was normal; `lastNormalView <= currentTerm`.
   * It never decreases, and is persisted in one write with the log.
   */
  lastNormalView: number;
  /** The replicas that have asked for the next view since this replica's last message from its primary (VR12). */
  readonly nextViewVoters: Set<ReplicaId>;
  /** How many view changes failed despite a live primary since the last normal status. It drives backoff (VR11). */
  timedOutViewCount: number;
  /** The state transfer in progress for the current view. The local log stays unchanged until it completes. */
  transfer: LogCopy | null;
  /** A state transfer that was paused because the primary seemed silent. A late part resumes it (K24). */
  pausedTransfer: LogCopy | null;
  /** The highest known incarnation of each replica, in roster order (VR19). The array is replaced, never mutated. */
  incarnations: readonly number[];
  readonly receivers: Receivers;
}

export type VrEffect = Effect<VrMessage, VrNote>;

export interface Vr extends LogCore {
  readonly state: VrState;
  readonly rules: Rules;
  readonly peers: readonly ReplicaId[];
  effects: VrEffect[];
}

export const memoryOnlySwitch: Switch = {
  name: 'memory-only',
  title: 'Memory only',
  benefit:
    'No replica waits for a disk. After a crash, a replica gets its log back from the others.',
  costs: 'If half of the replicas or more are without memory at once, the cluster stops for good.',
  isDiskless: true,
};

export function initialState(context: ReplicaContext): VrState {
  const { voters, switches = [] } = context;
  return {
    voters,
    isMemoryOnly: switches.includes(memoryOnlySwitch.name),
    role: { name: 'backup' },
    lastNormalView: 0,
    nextViewVoters: new Set(),
    timedOutViewCount: 0,
    transfer: null,
    pausedTransfer: null,
    incarnations: voters.map(() => 0),
    receivers: new Map(),
    ...initialLogState(context),
  };
}

export function send({ effects }: Vr, to: readonly ReplicaId[], message: VrMessage): void {
  if (to.length > 0) effects.push({ type: 'send', to, message });
}

export function note({ effects }: Vr, event: VrNote): void {
  effects.push({ type: 'note', note: event });
}

/** Writes the view and the last normal view atomically with the log changes in `writes`. */
export function persistViews({ state, effects }: Vr, writes: readonly Write[] = []): void {
  const value = [state.currentTerm, state.lastNormalView];
  effects.push({ type: 'persist', writes: [...writes, { type: 'put', key: 'view', value }] });
}

/** Acknowledges the replica's whole log. In status normal, that log is a prefix of the primary's log. */
export function sendPrepareOk(vr: Vr, primary: ReplicaId, round = 0): void {
  const { log, currentTerm: view } = vr.state;
  send(vr, [primary], { type: 'PrepareOk', view, op: lastIndexOf(log), round });
}

/** Executes up to `commit` (VR5). The commit number never decreases, and never passes the end of the log. */
export function commitUpTo(vr: Vr, commit: number): void {
  const { state } = vr;
  state.commitIndex = Math.max(state.commitIndex, Math.min(commit, lastIndexOf(state.log)));
  applyCommitted(vr);
}

/** Records a request that is in the log but not yet executed, so that a retry is not ordered again. */
export function addToClientTable({ clientTable }: Primary, { client, seq }: ClientRequest): void {
  const seqs = clientTable.get(client) ?? new Set<number>();
  seqs.add(seq);
  clientTable.set(client, seqs);
}

/** Removes a request that is about to execute. From then on, the service detects its duplicates. */
export function removeFromClientTable(
  { clientTable }: Primary,
  { client, seq }: ClientRequest,
): void {
  const seqs = clientTable.get(client);
  if (!seqs) return;
  seqs.delete(seq);
  if (seqs.size === 0) clientTable.delete(client);
}

export const timers = {
  /** The view-change timeout: it expires when the primary has been silent for too long. */
  patience: 'patience',
  /** Retransmits unanswered messages. */
  repeat: 'repeat',
  heartbeat: heartbeatTimer,
  commitNews: commitNoticeTimer,
  checkQuorum: 'check quorum',
} as const;

export function armViewTimeout(vr: Vr): void {
  const { ticksMin, ticksMax } = vr.rules.viewTimeoutOf(vr.state, vr.context.timing);
  armTimer(vr, timers.patience, ticksMin, ticksMax);
}

export function armResendTimer(vr: Vr): void {
  armTimer(vr, timers.repeat, Math.ceil(vr.context.timing.electionTicksMin / 2));
}

/** Switches to `role` in the current view: cancels all timers, and starts those of the new role. */
export function changeRole(vr: Vr, role: VrState['role']): void {
  const { state, effects, rules, context } = vr;
  const isNormal = role.name === 'leader' || role.name === 'backup';
  state.role = role;
  state.leaderId = isNormal ? rules.primaryOf(state.currentTerm, state.voters) : null;
  state.transfer = null;
  state.pausedTransfer = null;
  state.nextViewVoters.clear();
  if (isNormal) state.timedOutViewCount = 0;
  for (const timer of Object.values(timers)) effects.push({ type: 'cancelTimer', timer });
  switch (role.name) {
    case 'leader':
      armTimer(vr, timers.heartbeat, context.timing.heartbeatTicks);
      armTimer(vr, timers.checkQuorum, context.timing.electionTicksMax);
      return;
    case 'backup':
      armViewTimeout(vr);
      return;
    case 'changing':
    case 'recovering':
      armViewTimeout(vr);
      armResendTimer(vr);
      return;
    case 'stopped':
      return;
  }
}

/** On detecting a Byzantine peer or a corrupt disk, the replica stops taking part, reports it, and remembers it across restarts. */
export function stopVoting(vr: Vr, reason: string): void {
  changeRole(vr, { name: 'stopped', reason });
  vr.effects.push({ type: 'persist', writes: [stopReasonWrite(reason)] });
  note(vr, { note: 'assumptionBroken', text: reason });
}
