/** The state of one HoneyBadger replica, as plain data. Handlers change it; checkers and screens read it. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import {
  type Agreement,
  newAgreement,
  type Party,
} from '#protocols/shared/kit/agreement/agreement.ts';
import type { Batch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { CiphertextLabel } from '#protocols/shared/kit/signatures/threshold.ts';
import { weakQuorumOf } from '#protocols/shared/slots/setting.ts';
import { type SlotsCore, initialSlotState, type SlotState } from '#protocols/shared/slots/state.ts';
import type { BadgerNote } from './events.ts';
import {
  instanceOf,
  type BadgerMessage,
  type Executed,
  type Payload,
  type Position,
} from './messages.ts';
import type { Rules } from './rules.ts';
import type { Setting } from './setting.ts';

/** The content of a VAL. */
export interface Held {
  readonly digest: string;
  readonly payload: Payload;
  /** The proposer's. A replica keeps its own batch without one, and its host signs each copy. */
  readonly signature: string;
}

/** The batch of one proposer in one slot: its broadcast, the agreement about it, and its decryption. */
export interface Proposal extends Position {
  /** Durable. What this replica has echoed. For its own place: what it has proposed. */
  echoed: Held | null;
  /** Whether the proposer has said in a STATUS that requests wait for this slot (HBR10). */
  hasRequests: boolean;
  /** Durable. The digest of its READY. */
  readied: string | null;
  /** The first digest of each signer. Its own count once they are durable (K4). */
  readonly echoes: Map<ReplicaId, string>;
  readonly readies: Map<ReplicaId, string>;
  /** The replicas that it has asked for their batch (HBR3), and why. */
  readonly asked: Map<ReplicaId, 'to compare' | 'to deliver'>;
  /** The output of the broadcast. It never changes. */
  delivered: Held | null;
  /** Decides whether the batch is in the subset. It outputs 1 only if an honest replica has delivered it (HBI3). */
  agreement: Agreement;
  /** Whether this replica has released its decryption share. */
  isReleased: boolean;
  /** The first share of each signer; `null`: it was false. */
  readonly shares: Map<ReplicaId, Signed<CiphertextLabel> | null>;
  /** Its requests; `asked` while the host decrypts. */
  opened: Batch | 'asked' | null;
}

/** An epoch of the paper. */
export interface Slot {
  readonly n: number;
  /** By place. */
  readonly proposals: readonly Proposal[];
  /** Those that are delivered, in the order of their delivery here. */
  readonly delivered: Proposal[];
  /** Its own batch; `drawing` while the host draws a random number for it. */
  own: Batch | 'drawing' | null;
  /** S of HBR6, by place, once all agreements have an output. */
  subset: readonly Proposal[] | null;
  /** Durable. What was executed, in order. */
  executed: Batch | null;
}

/** The messages that tell what a slot has executed. They prove nothing, so a replica needs them from f + 1 (HBR14). */
export type Decision = readonly Executed[];

/** What others have said about one part of a slot that this replica has not executed (HBR14). */
export interface ToldPart {
  /** The first of each sender. */
  readonly digests: Map<ReplicaId, string>;
  confirmed: Executed | null;
}

export interface BadgerState extends SlotState<Decision> {
  readonly setting: Setting;
  /** From h up to two slots after `executed`, and those from the disk. Only those above h change. */
  readonly slots: Map<number, Slot>;
  /** For each other replica the last slot that it knows of, by its own word. A liar only loses help. */
  readonly heard: Map<ReplicaId, number>;
  /** For each other replica the last slot whose messages this replica has missed, by its word (HBR12). */
  readonly missed: Map<ReplicaId, number>;
  /** The progress when the timer of HBR12 was set; `null` if it does not run. */
  progressAtTimer: string | null;
  /** How often in a row that timer ended without progress. */
  idleTimeouts: number;

  /** By slot and part: at most `limits.slotsPerAnswerMax` slots after `executed`. */
  readonly told: Map<number, (ToldPart | undefined)[]>;
  /** The requests of slots after `executed`, from f + 1 others or from the disk. */
  readonly learned: Map<number, Batch>;
  /** `executed` when this replica last asked because it was behind; `null`: it may ask at once. */
  askedAt: number | null;
  /** The replicas that are behind and get each new slot, and for how many more periods (HBR14). */
  readonly followers: Map<ReplicaId, number>;

  /** For each other replica, the empty slots that it has wanted since its last command (HBR15). */
  readonly emptySlots: Map<ReplicaId, number>;
  /** The replicas for which this one begins no slot, and for how many more periods. */
  readonly pauses: Map<ReplicaId, number>;
  /** For the requests of its last batch that still wait: how often in a row they were left out (HBR16). */
  leftOut: ReadonlyMap<string, number>;
}

export type BadgerEffect = Effect<BadgerMessage, BadgerNote>;

/** What the handlers of one replica share. */
export interface Badger extends SlotsCore<Decision> {
  readonly state: BadgerState;
  readonly rules: Rules;
  /** This replica, as its agreements see it. */
  readonly party: Party;
  /** Effects of the event that is being handled, in order. */
  effects: BadgerEffect[];
}

export function initialState(self: ReplicaId, setting: Setting): BadgerState {
  return {
    slots: new Map(),
    heard: new Map(),
    missed: new Map(),
    progressAtTimer: null,
    idleTimeouts: 0,
    told: new Map(),
    learned: new Map(),
    askedAt: null,
    followers: new Map(),
    emptySlots: new Map(),
    pauses: new Map(),
    leftOut: new Map(),
    ...initialSlotState<Decision>(self, setting),
    setting,
  };
}

/** Returns slot `n`, and creates it if it is missing. */
export function slotAt({ slots, setting }: BadgerState, n: number): Slot {
  const known = slots.get(n);
  if (known) return known;
  const proposals = setting.voters.map((_, proposer) => newProposal({ n, proposer }));
  const slot = { n, proposals, delivered: [], own: null, subset: null, executed: null };
  slots.set(n, slot);
  return slot;
}

function newProposal(position: Position): Proposal {
  return {
    n: position.n,
    proposer: position.proposer,
    echoed: null,
    hasRequests: false,
    readied: null,
    echoes: new Map(),
    readies: new Map(),
    asked: new Map(),
    delivered: null,
    agreement: newAgreement(instanceOf(position)),
    isReleased: false,
    shares: new Map(),
    opened: null,
  };
}

export const proposalAt = ({ slots }: BadgerState, at: Position): Proposal | undefined =>
  slots.get(at.n)?.proposals[at.proposer];

export const proposerOf = ({ setting }: BadgerState, { proposer }: Position): ReplicaId =>
  setting.voters[proposer] as ReplicaId;

/** Whether the host has done its work on a batch. */
export const isBatch = (batch: Batch | string | null): batch is Batch => Array.isArray(batch);

export const placeOf = ({ self, setting }: BadgerState): number => setting.voters.indexOf(self);

/** Whether f + 1 others, so an honest one, have sent messages for slot `n` or later that this replica has not got. */
export function hasMissed({ missed, setting }: BadgerState, n: number): boolean {
  return [...missed.values()].filter((last) => last >= n).length >= weakQuorumOf(setting);
}

export function note({ effects }: Badger, told: BadgerNote): void {
  effects.push({ type: 'note', note: told });
}

export function send({ effects }: Badger, to: readonly ReplicaId[], message: BadgerMessage): void {
  effects.push({ type: 'send', to, message });
}
