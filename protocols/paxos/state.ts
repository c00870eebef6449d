/** The state of one replica, which is acceptor, proposer and learner at once; and the effects that all parts need. */
import type { ClientRequest } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type { Effect, Ticks } from '#protocols/shared/contract/replica.ts';
import { answersTimer, type AnswerCounts } from '#protocols/shared/kit/answers.ts';
import { NumberTable } from '#protocols/shared/kit/collections/number-table.ts';
import type { Receivers } from '#protocols/shared/log/transfers.ts';
import type { ChunkBuffer } from '#protocols/shared/log/chunks.ts';
import {
  armTimer as armHostTimer,
  initialLogState,
  type LogCore,
  type LeaderRole,
  type LogState,
  type Snapshot as LogSnapshot,
} from '#protocols/shared/log/state.ts';
import { type FetchWindow, initialWindow } from '#protocols/shared/log/fetch-window.ts';
import type { PaxosNote } from './events.ts';
import type { PaxosMessage, Value, Vote } from './messages.ts';
import type { Rules, Setting } from './rules.ts';

/** The promise of one acceptor, as far as it has arrived. */
export interface Report {
  /** The acceptor knows all slots up to here, and reports no votes for them. */
  readonly decidedUpTo: number;
  /** How many votes the whole promise has. */
  readonly count: number;
  /** By slot. */
  readonly votes: Map<number, Vote>;
}

/** A value that was proposed in phase 2, and the distinct acceptors that have accepted it. */
export interface Proposal {
  readonly vote: Vote;
  readonly acceptors: ReplicaId[];
}

export interface LeaderProposal extends Proposal {
  /** The newest round of heartbeats when it was first sent. */
  readonly sentInRound: number;
  /** The same for the last repeat to each acceptor; absent before the first. */
  repeatedInRound?: Map<ReplicaId, number>;
}

/** A ballot of this replica, in any form of Paxos. It is not on the disk, and ends with a crash. */
export interface OwnBallot {
  /** `preparing` is phase 1, and `proposing` phase 2. With a leader, `asking` comes before both (MP10). */
  phase: 'asking' | 'preparing' | 'proposing';
  readonly ballot: number;
  /** The slot of its Prepare: the first one that it did not know to be decided. */
  readonly slot: number;
  /** The promises, by acceptor. Empty outside phase 1. */
  readonly reports: Map<ReplicaId, Report>;
}

/** A ballot of single-decree Paxos. It ends when its slot is decided, so `slot === decidedUpTo + 1`. */
export interface Proposer extends OwnBallot {
  phase: 'preparing' | 'proposing';
  /** `null` in phase 1. Set once (SP5). */
  proposal: Proposal | null;
}

/** A ballot for `slot` and all later slots. In phase 2, its replica is the leader. */
export interface MultiProposer extends OwnBallot, LeaderRole {
  /** Who answered its PreVote; later, who answered since it last checked its quorum. */
  readonly heard: Set<ReplicaId>;
  /** Its proposals in slots that it has not executed; at most `limits.slotsUndecidedMax`. */
  readonly open: NumberTable<LeaderProposal>;
  /** The highest slot that is in use, as far as it knows. New commands go above it. */
  last: number;
  /** `last` when it began to lead. It serves reads once these slots are decided (MP13). */
  recoveredUpTo: number;
  /** `last` when it last looked for slots that take too long. */
  overdueUpTo: number;
  /** How often its heartbeat timer has expired. */
  beats: number;
  /** The newest round of heartbeats that each replica has answered; at most `round`. */
  readonly rounds: Map<ReplicaId, number>;
  /** The `decidedUpTo` that it last told all others. */
  toldUpTo: number;
  /** MP14: the round with which its lease timer began; 0 before the first lease. */
  leaseRound: number;
  /** FP8: how many new slots it orders itself before the fast path opens. */
  readonly classicSlots: number;
  /** FP8: the slot whose fast step failed last. */
  collidedAt: number | null;
}

/** The fast votes of one slot in the promised ballot. */
export interface Tally {
  /** By step, then by acceptor. */
  readonly steps: Map<ReplicaId, Vote>[];
  hasCollided: boolean;
}

/** The waiting requests of one member at one contact, oldest first. Never empty. */
export interface Queue {
  readonly contact: ReplicaId;
  readonly requests: ClientRequest[];
}

/** It replaces all slots up to `slot`. */
export interface Snapshot extends LogSnapshot {
  readonly slot: number;
}

/** Something that this replica did, for the picture. No rule reads it. */
export interface Deed {
  readonly did: 'promise' | 'accept' | 'want';
  /** Of a promise, only slot and ballot count. */
  readonly vote: Vote;
}

/** The layer's indices count commands, and its `log` stays empty: slots have gaps, and hold several commands. */
export interface PaxosState extends LogState {
  readonly voters: readonly ReplicaId[];
  readonly setting: Setting;
  /** Why it has stopped, or `null`. */
  stopped: string | null;

  // The acceptor.

  /** On the disk: the highest ballot that it has promised, by `promiseKey`. A promise never falls. */
  readonly promises: Map<number, number>;
  /** On the disk: its last vote in each slot above `decidedUpTo`. No vote is above the promise. */
  readonly accepted: NumberTable<Vote>;

  // The proposer.

  /** Its ballot in single-decree Paxos; `null` between ballots, and in the other forms. */
  proposer: Proposer | null;
  /** The highest ballot that others have told it of; in single-decree Paxos, in the next slot. */
  seen: number;
  /** Its ballots that were lost in the next slot. They lengthen its back-off (SP7). */
  failures: number;
  /** The proposers for which its present back-off has begun again (SP7). */
  yieldedTo: ReplicaId[];

  // The learner.

  /** The vote that was chosen, by slot. It has gaps above `decidedUpTo`, and lacks slots far behind the snapshot. */
  readonly decided: NumberTable<Vote>;
  /** All slots up to here are decided and executed. Never falls while the replica runs. */
  decidedUpTo: number;
  /** `decidedUpTo` on the disk, which follows with the next write; `storedUpTo <= decidedUpTo`. */
  storedUpTo: number;
  /** The decisions above `storedUpTo` whose values the disk lacks. */
  readonly unstored: Vote[];
  /** `snapshot.slot <= decidedUpTo`. */
  snapshot: Snapshot | null;
  /** The part that it has of another replica's snapshot of slot `of`. */
  incoming: (ChunkBuffer & { readonly of: number }) | null;
  /** K24: it begins anew whenever this replica has fetched all that its source has. */
  fetchWindow: FetchWindow;
  readonly receivers: Receivers;
  /** How often it has asked another replica for decisions (SP8). */
  polls: number;
  /** `polls` when it last had no vote in the next slot, or began a ballot; `idleSince <= polls`. */
  idleSince: number;

  // Requests of clients.

  /** Requests that are in no value yet, by contact and member, in the order of their turns (SP11). */
  readonly queues: Map<string, Queue>;
  /** The value for which this replica competes, and one of each replica that has asked for help; oldest first (SP10). */
  readonly wanted: Map<ReplicaId, Value>;
  /** The requests of its own clients that have not executed, oldest first; at most `limits.requestsWaitingMax`. */
  readonly unanswered: Map<string, ClientRequest>;

  // Only in Multi-Paxos and Fast Paxos.

  /** Its ballot; `null` at a follower. */
  multiProposer: MultiProposer | null;
  /** The ballot whose leader got the unanswered requests; 0 while it knows no leader (MP16). */
  handedIn: number;
  /** An upper bound for the bytes of forwarded requests that may still be on their way. */
  forwardedBytes: number;

  // Only in Fast Paxos.

  /** FP1: the first fast slot of the promised ballot; `null`: none is known. */
  anyFrom: number | null;
  /** The fast vote that it has asked all acceptors for, until its slot or its value is decided. */
  offered: Vote | null;
  /** By slot, above `decidedUpTo`. */
  readonly tallies: Map<number, Tally>;

  // Timers, quotas and the picture.

  /** The timers that are set and have not expired. */
  readonly running: Set<string>;
  /** The large answers that each replica has got in this period (K11). */
  readonly answered: AnswerCounts;
  /** Oldest first; at most twice `deedsMax`. */
  readonly deeds: Deed[];
}

export type PaxosEffect = Effect<PaxosMessage, PaxosNote>;

/** What every handler gets. */
export interface Paxos extends LogCore {
  readonly state: PaxosState;
  readonly rules: Rules;
  effects: PaxosEffect[];
}

export function initialState(context: ReplicaContext, setting: Setting): PaxosState {
  return {
    role: { name: 'follower' },
    voters: context.voters,
    setting,
    stopped: null,
    promises: new Map(),
    accepted: new NumberTable(),
    decided: new NumberTable(),
    decidedUpTo: 0,
    storedUpTo: 0,
    unstored: [],
    receivers: new Map(),
    incoming: null,
    fetchWindow: initialWindow(),
    proposer: null,
    multiProposer: null,
    seen: 0,
    queues: new Map(),
    wanted: new Map(),
    unanswered: new Map(),
    handedIn: 0,
    forwardedBytes: 0,
    answered: new Map(),
    running: new Set(),
    failures: 0,
    yieldedTo: [],
    polls: 0,
    idleSince: 0,
    anyFrom: null,
    offered: null,
    tallies: new Map(),
    deeds: [],
    ...initialLogState(context),
    snapshot: null,
  };
}

export const timers = {
  /** Without a leader: its ballot has failed, or its back-off is over. With one: its fast proposal may be lost. */
  retry: 'retry',
  /** Without a leader: it asks another replica for decisions that it has missed. */
  poll: 'poll',
  /** While it runs, a Fetch is on its way. */
  fetch: 'fetch',
  /** While it runs, the replica does not ask for help again (SP10). */
  help: 'help',
  /** When it ends, the forwarded requests count as arrived or lost. */
  forward: 'forward',
  answers: answersTimer,
  election: 'election',
  /** While it runs, the replica helps nobody to depose its leader (MP10). */
  leaderHeard: 'leader heard',
  heartbeat: 'heartbeat',
  checkQuorum: 'check quorum',
  commitNews: 'commit news',
  lease: 'lease',
} as const;

/** Sets `timer`, or sets it again. The host draws the delay. */
export function armTimer(paxos: Paxos, timer: string, ticksMin: Ticks, ticksMax = ticksMin): void {
  paxos.state.running.add(timer);
  armHostTimer(paxos, timer, ticksMin, ticksMax);
}

/** Sets `timer` to a random election timeout. */
export function armRandomTimeout(paxos: Paxos, timer: string): void {
  const { electionTicksMin, electionTicksMax } = paxos.context.timing;
  armTimer(paxos, timer, electionTicksMin, electionTicksMax);
}

export function cancelTimer({ state, effects }: Paxos, timer: string): void {
  if (state.running.delete(timer)) effects.push({ type: 'cancelTimer', timer });
}

export function send({ effects }: Paxos, to: readonly ReplicaId[], message: PaxosMessage): void {
  if (to.length > 0) effects.push({ type: 'send', to, message });
}

export function note({ effects }: Paxos, event: PaxosNote): void {
  effects.push({ type: 'note', note: event });
}

/** Enough for the ballots of a duel that fit on a screen. */
export const deedsMax = 24;

export function recordDeed({ state }: Paxos, did: Deed['did'], vote: Vote): void {
  state.deeds.push({ did, vote });
  if (state.deeds.length > 2 * deedsMax) state.deeds.splice(0, deedsMax);
}

export function othersOf({ voters, self }: PaxosState): ReplicaId[] {
  return voters.filter((id) => id !== self);
}

/** The only replica that may use `ballot`. */
export function ownerOf({ voters }: PaxosState, ballot: number): ReplicaId {
  return voters[ballot % voters.length] as ReplicaId;
}

/** The replica at which the clients of `value` wait; `undefined` if a liar has named an empty seat. */
export function contactOf({ voters }: PaxosState, value: Value): ReplicaId | undefined {
  return voters[value.taker];
}

/** The highest ballot that it has promised for `slot`; 0 if none. */
export function promisedIn({ state, rules }: Paxos, slot: number): number {
  return state.promises.get(rules.promiseKey(state.setting, slot)) ?? 0;
}

/** Its ballot if it leads, else `null`. */
export function asLeader(state: PaxosState): MultiProposer | null {
  return state.leaderId === state.self ? state.multiProposer : null;
}

/** FP1: acceptors vote for any value from this slot on; `Infinity` while the fast path is closed. */
export function firstFastSlot(state: PaxosState): number {
  return state.anyFrom ?? Infinity;
}

export function isFastSlot(state: PaxosState, slot: number): boolean {
  return slot >= firstFastSlot(state);
}
