/** The state of one VR replica (Fig. 2 of the paper), its timers, its label on the disk, and the steps that all parts share. */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { ClientId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Write } from '#protocols/shared/contract/replica.ts';
import type { Switch } from '#protocols/shared/contract/switches.ts';
import type { LogCopy } from '#protocols/shared/log/catching-up.ts';
import { stoppedWrite } from '#protocols/shared/log/durable.ts';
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

/** Status normal, at the primary. */
export interface Primary extends LeaderRole {
  /** For each replica, in the order of the roster: the last operation that it acknowledged in this view. Never falls. */
  readonly matched: number[];
  /** In the same order: the last round that it answered; at most `round`. */
  readonly rounds: number[];
  /** Who answered since the last check of the quorum. */
  readonly heard: Set<ReplicaId>;
  /** The client table's part for requests that are in the log and not executed: the `seq` of each, by client. */
  readonly ordered: Map<ClientId, Set<number>>;
  /** The end of the log when the view started. */
  readonly firstOp: number;
  /** The commit number that it last told the backups; `commitSent <= commitIndex`. */
  commitSent: number;
  /** The logs that it compared, the chosen one first. Only for screens. */
  readonly compared: readonly Offer[];
}

/** The log that a replica offers to the new primary. */
export interface Offer extends Omit<Message<'DoViewChange'>, 'type' | 'view' | 'lives'> {
  readonly from: ReplicaId;
}

/** Status view-change: it is in `currentTerm`, but its log is still that of an earlier view. */
export interface Changing {
  readonly name: 'changing';
  /** Only the new primary gets offers. */
  readonly offers: Map<ReplicaId, Offer>;
  /** The logs among which the new primary chose, the chosen one first; none before its choice. */
  compared: readonly Offer[];
  /** The replicas whose log it chose, and that did not answer when it asked for the rest (VR9). */
  readonly unreachable: Set<ReplicaId>;
  /** Whether the primary of this view has been heard to take part in it (VR11). */
  isPrimaryHeard: boolean;
}

/** Status recovering: it has lost its memory, and takes part in nothing (VR16). */
export interface Recovering {
  readonly name: 'recovering';
  /** Only answers to the nonce of this life. */
  readonly answers: Map<ReplicaId, Message<'RecoveryResponse'>>;
}

/** `currentTerm` is the view, `commitIndex` the commit number, and the end of the log the op number. */
export interface VrState extends LogState {
  readonly voters: readonly ReplicaId[];
  readonly isMemoryOnly: boolean;
  role:
    | Primary
    | Changing
    | Recovering
    | { readonly name: 'backup' }
    | { readonly name: 'stopped'; readonly reason: string };
  /**
   * The label of the log: the last view in which its status was normal; `lastNormal <= currentTerm`. It never falls,
   * and is durable in one write with the log.
   */
  lastNormal: number;
  /** The replicas that have asked for the next view since this replica last heard its primary (VR12). */
  readonly nextViewVotes: Set<ReplicaId>;
  /** The views since it was last normal that did not start, although it heard their primaries (VR11). */
  slowViews: number;
  /** The log of `currentTerm` that it is fetching. Its own log stays as it is until the copy is complete. */
  copy: LogCopy | null;
  /** K24: the copy that it left in this role and view, because the primary seemed silent. A late part resumes it. */
  interruptedCopy: LogCopy | null;
  /** The highest incarnation that it knows of each replica (VR19). Replaced, never changed. */
  lives: readonly number[];
  readonly receivers: Receivers;
}

export type VrEffect = Effect<VrMessage, VrNote>;

export interface Vr extends LogCore {
  readonly state: VrState;
  readonly rules: Rules;
  readonly others: readonly ReplicaId[];
  effects: VrEffect[];
}

export const memoryOnly: Switch = {
  name: 'memory-only',
  title: 'Memory only',
  gives: 'No replica waits for a disk. After a crash, a replica gets its log back from the others.',
  costs: 'If half of the replicas or more are without memory at once, the cluster stops for good.',
  isDiskless: true,
};

export function initialState(context: ReplicaContext): VrState {
  const { voters, switches = [] } = context;
  return {
    voters,
    isMemoryOnly: switches.includes(memoryOnly.name),
    role: { name: 'backup' },
    lastNormal: 0,
    nextViewVotes: new Set(),
    slowViews: 0,
    copy: null,
    interruptedCopy: null,
    lives: voters.map(() => 0),
    receivers: new Map(),
    ...initialLogState(context),
  };
}

export function send({ effects }: Vr, to: readonly ReplicaId[], message: VrMessage): void {
  if (to.length > 0) effects.push({ type: 'send', to, message });
}

export function note({ effects }: Vr, told: VrNote): void {
  effects.push({ type: 'note', note: told });
}

/** View and label go to the disk in one write with the changes of the log that they label. */
export function persistLabel({ state, effects }: Vr, writes: readonly Write[] = []): void {
  const value = [state.currentTerm, state.lastNormal];
  effects.push({ type: 'persist', writes: [...writes, { type: 'put', key: 'view', value }] });
}

/** Acknowledges its whole log: in status normal, that is a prefix of the primary's. */
export function acknowledge(vr: Vr, primary: ReplicaId, round = 0): void {
  const { log, currentTerm: view } = vr.state;
  send(vr, [primary], { type: 'PrepareOk', view, op: lastIndexOf(log), round });
}

/** VR5: executes up to `commit`. The commit number never falls, and ends with the log. */
export function commitUpTo(vr: Vr, commit: number): void {
  const { state } = vr;
  state.commitIndex = Math.max(state.commitIndex, Math.min(commit, lastIndexOf(state.log)));
  applyCommitted(vr);
}

/** The request is in the log, and has not executed. */
export function addToClientTable({ ordered }: Primary, { client, seq }: ClientRequest): void {
  const ofClient = ordered.get(client) ?? new Set<number>();
  ofClient.add(seq);
  ordered.set(client, ofClient);
}

/** The request executes now, so the service remembers it instead. */
export function removeFromClientTable({ ordered }: Primary, { client, seq }: ClientRequest): void {
  const ofClient = ordered.get(client);
  if (!ofClient) return;
  ofClient.delete(seq);
  if (ofClient.size === 0) ordered.delete(client);
}

export const timers = {
  /** It waits for its primary. */
  patience: 'patience',
  /** It sends again what got no answer. */
  repeat: 'repeat',
  heartbeat: 'heartbeat',
  commitNews: 'commit news',
  checkQuorum: 'check quorum',
} as const;

export function armPatience(vr: Vr): void {
  const { ticksMin, ticksMax } = vr.rules.patienceOf(vr.state, vr.context.timing);
  armTimer(vr, timers.patience, ticksMin, ticksMax);
}

export function armRepeat(vr: Vr): void {
  armTimer(vr, timers.repeat, Math.ceil(vr.context.timing.electionTicksMin / 2));
}

/** Takes on `role` in the present view, with its timers and no others. */
export function changeRole(vr: Vr, role: VrState['role']): void {
  const { state, effects, rules, context } = vr;
  const isNormal = role.name === 'leader' || role.name === 'backup';
  state.role = role;
  state.leaderId = isNormal ? rules.primaryOf(state.currentTerm, state.voters) : null;
  state.copy = null;
  state.interruptedCopy = null;
  state.nextViewVotes.clear();
  if (isNormal) state.slowViews = 0;
  for (const timer of Object.values(timers)) effects.push({ type: 'cancelTimer', timer });
  switch (role.name) {
    case 'leader':
      armTimer(vr, timers.heartbeat, context.timing.heartbeatTicks);
      armTimer(vr, timers.checkQuorum, context.timing.electionTicksMax);
      return;
    case 'backup':
      armPatience(vr);
      return;
    case 'changing':
    case 'recovering':
      armPatience(vr);
      armRepeat(vr);
      return;
    case 'stopped':
      return;
  }
}

/** A replica lies or a disk is damaged: stops taking part, reports it, and remembers it across restarts. */
export function stopVoting(vr: Vr, reason: string): void {
  changeRole(vr, { name: 'stopped', reason });
  vr.effects.push({ type: 'persist', writes: [stoppedWrite(reason)] });
  note(vr, { note: 'assumptionBroken', text: reason });
}
