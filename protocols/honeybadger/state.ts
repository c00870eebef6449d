/** The state of one HoneyBadger replica, as plain data. Handlers change it; checkers and screens read it. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import {
  type Agreement,
  newAgreement,
  type AgreementReplica,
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
  type ExecutedReport,
  type Payload,
  type ProposalId,
} from './messages.ts';
import type { Rules } from './rules.ts';
import type { Setting } from './setting.ts';

/** A proposer's batch with its digest and signature, as a VAL message carries it. */
export interface SignedPayload {
  readonly digest: string;
  readonly payload: Payload;
  /** The proposer's signature. A replica stores its own batch unsigned, and its host signs each copy that it sends. */
  readonly signature: string;
}

/** The batch of one proposer in one slot: its broadcast, the agreement about it, and its decryption. */
export interface Proposal extends ProposalId {
  /** Durable. The batch that this replica has echoed, or proposed if it is the proposer. */
  echoedBatch: SignedPayload | null;
  /** Whether the proposer has said in a STATUS that requests wait for this slot (HBR10). */
  hasRequests: boolean;
  /** Durable. The digest for which this replica has sent READY. */
  readyDigest: string | null;
  /** The digest in each signer's first ECHO. This replica's own counts once it is durable (K4). */
  readonly echoes: Map<ReplicaId, string>;
  readonly readies: Map<ReplicaId, string>;
  /** The peers that this replica has asked for their copy of the batch (HBR3), and why. */
  readonly askedPeers: Map<ReplicaId, 'to compare' | 'to deliver'>;
  /** The output of the broadcast. It never changes. */
  deliveredBatch: SignedPayload | null;
  /** Decides whether the batch is in the subset. It outputs 1 only if an honest replica has delivered it (HBI3). */
  agreement: Agreement;
  /** Whether this replica has released its decryption share. */
  isShareSent: boolean;
  /** Each signer's first decryption share; `null` if that share was invalid. */
  readonly shares: Map<ReplicaId, Signed<CiphertextLabel> | null>;
  /** The decrypted requests; `asked` while the host decrypts them. */
  decryptedBatch: Batch | 'asked' | null;
}

/** One run of the common subset protocol. The paper calls it an epoch. */
export interface Slot {
  readonly n: number;
  /** One proposal for each replica, in the order of the roster. */
  readonly proposals: readonly Proposal[];
  /** The proposals whose broadcast has delivered, in the order of their delivery here. */
  readonly deliveredProposals: Proposal[];
  /** This replica's batch; `drawing` while it waits for the host's random number to sample the requests. */
  ownBatch: Batch | 'drawing' | null;
  /** The common subset S, in the order of the roster; `null` until all agreements have an output (HBR6). */
  subset: readonly Proposal[] | null;
  /** Durable. The requests that this slot executed, in order. */
  executedBatch: Batch | null;
}

/** The messages that report a slot's requests. They carry no proof, so f + 1 replicas must send the same (HBR14). */
export type Decision = readonly ExecutedReport[];

/** The peers' reports about one part of a slot that this replica has not executed (HBR14). */
export interface ReportedPart {
  /** The digest of each sender's first report. */
  readonly digests: Map<ReplicaId, string>;
  confirmedReport: ExecutedReport | null;
}

export interface BadgerState extends SlotState<Decision> {
  readonly setting: Setting;
  /** The slots from the stable checkpoint up to `executed + 2`, and any recovered from disk. */
  readonly slots: Map<number, Slot>;
  /** The highest slot that each peer has reported. A false report harms only its sender. */
  readonly peerSlots: Map<ReplicaId, number>;
  /** For each peer, the highest slot for which this replica has missed or dropped its messages (HBR12). */
  readonly missedSlots: Map<ReplicaId, number>;
  /** The replica's progress when the retransmission timer was set, to detect a stall; `null` if no timer runs (HBR12). */
  progressAtTimer: string | null;
  /** How often in a row the retransmission timer expired without progress. */
  idleTimeoutCount: number;

  /** The peers' reports of missed slots, by slot and part, up to `limits.slotsPerAnswerMax` slots after `executed`. */
  readonly slotReports: Map<number, (ReportedPart | undefined)[]>;
  /** The requests of slots after `executed`, from f + 1 others or from the disk. */
  readonly learnedBatches: Map<number, Batch>;
  /** The value of `executed` at this replica's last catch-up request; `null` if it may ask again at once. */
  lastAskedSlot: number | null;
  /** The replicas that are behind and get each new slot, and for how many more periods (HBR14). */
  readonly catchUpSubscribers: Map<ReplicaId, number>;

  /** For each peer, how many slots it has requested that stayed empty, since its last command (HBR15). */
  readonly emptySlotCounts: Map<ReplicaId, number>;
  /** The rate-limited peers, with the periods that remain. This replica begins no slot at their request. */
  readonly pausedPeers: Map<ReplicaId, number>;
  /** How often in a row each pending request of this replica's last batch was left out of a slot (HBR16). */
  omissionCounts: ReadonlyMap<string, number>;
}

export type BadgerEffect = Effect<BadgerMessage, BadgerNote>;

/** The context that every handler of a HoneyBadger replica receives. */
export interface Badger extends SlotsCore<Decision> {
  readonly state: BadgerState;
  readonly rules: Rules;
  /** The interface through which the binary agreements use this replica. */
  readonly agreementParty: AgreementReplica;
  /** Effects of the event that is being handled, in order. */
  effects: BadgerEffect[];
}

export function initialState(self: ReplicaId, setting: Setting): BadgerState {
  return {
    slots: new Map(),
    peerSlots: new Map(),
    missedSlots: new Map(),
    progressAtTimer: null,
    idleTimeoutCount: 0,
    slotReports: new Map(),
    learnedBatches: new Map(),
    lastAskedSlot: null,
    catchUpSubscribers: new Map(),
    emptySlotCounts: new Map(),
    pausedPeers: new Map(),
    omissionCounts: new Map(),
    ...initialSlotState<Decision>(self, setting),
    setting,
  };
}

/** Returns slot `n`, and creates it if it is missing. */
export function ensureSlot({ slots, setting }: BadgerState, n: number): Slot {
  const known = slots.get(n);
  if (known) return known;
  const proposals = setting.voters.map((_, proposer) => newProposal({ n, proposer }));
  const slot = {
    n,
    proposals,
    deliveredProposals: [],
    ownBatch: null,
    subset: null,
    executedBatch: null,
  };
  slots.set(n, slot);
  return slot;
}

function newProposal(position: ProposalId): Proposal {
  return {
    n: position.n,
    proposer: position.proposer,
    echoedBatch: null,
    hasRequests: false,
    readyDigest: null,
    echoes: new Map(),
    readies: new Map(),
    askedPeers: new Map(),
    deliveredBatch: null,
    agreement: newAgreement(instanceOf(position)),
    isShareSent: false,
    shares: new Map(),
    decryptedBatch: null,
  };
}

export const proposalAt = ({ slots }: BadgerState, id: ProposalId): Proposal | undefined =>
  slots.get(id.n)?.proposals[id.proposer];

export const proposerOf = ({ setting }: BadgerState, { proposer }: ProposalId): ReplicaId =>
  setting.voters[proposer] as ReplicaId;

/** Whether the value is a batch, and not a placeholder for one that the host still draws or decrypts. */
export const isBatch = (batch: Batch | string | null): batch is Batch => Array.isArray(batch);

export const ownIndex = ({ self, setting }: BadgerState): number => setting.voters.indexOf(self);

/** Whether this replica has missed messages for slot `n` or later from f + 1 peers, of which one is honest. */
export function hasMissedSlot({ missedSlots, setting }: BadgerState, n: number): boolean {
  return [...missedSlots.values()].filter((last) => last >= n).length >= weakQuorumOf(setting);
}

export function note({ effects }: Badger, content: BadgerNote): void {
  effects.push({ type: 'note', note: content });
}

export function send({ effects }: Badger, to: readonly ReplicaId[], message: BadgerMessage): void {
  effects.push({ type: 'send', to, message });
}

export const pauseTimer = 'pause';

export const resendTimer = 'repeat';
