/** The messages between the page and its workers. */
import * as v from 'valibot';
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type {
  DecisionCertificate,
  SlotDigest,
  Evidence,
} from '#protocols/shared/kit/evidence/evidence.ts';
import type { Signed, SigningDomain } from '#protocols/shared/kit/signatures/signed.ts';
import {
  type ClientMessage,
  type ReadMode,
  replicaIdSchema,
  type Result,
  type ServedReadMode,
} from '#protocols/shared/contract/service/client.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { untrustedText } from '#protocols/shared/contract/display/untrusted-text.ts';
import type { DeviceSettings, RoomDeskCommand } from '#runtime/controls/actions.ts';
import type { UnstoredWrites } from '#runtime/host/storage/disk-cache.ts';
import type { SummarizedStep } from '#runtime/host/trace/trace.ts';
import type { TraceDetail } from '#runtime/host/trace/trace-wire.ts';
import type { AddressedReply } from '#runtime/host/environment.ts';
import type { ClientId, MemberId, ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ExecutedSlot } from '#protocols/shared/contract/protocol.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { StoreSnapshot } from '#protocols/shared/contract/service/state-machine.ts';
import type { TimeoutStretch, Timing } from '#protocols/shared/contract/timing.ts';
import {
  batchSummarySchema,
  type DeepReadonly,
} from '#protocols/shared/contract/display/summary.ts';
import type { FileFailure } from '#protocols/shared/contract/sandbox.ts';
import type { LieComparison } from '#runtime/lie/comparison.ts';
import type { WatchUpdate } from '#protocols/shared/programs/watch.ts';
import { messageDescriptionSchema } from './message-description.ts';
import type { ReadReceipt } from './flow-control.ts';
import type { FrameSection } from '#runtime/mesh/transport.ts';
import type { ThresholdKeyDeal } from '#runtime/host/crypto/threshold-bls.ts';
import type { ClientLoadOptions } from './client/load.ts';
import type { DeskView, DeskWatch } from './desk-view.ts';
import type { DeskDeed } from '#runtime/desk/desk.ts';
import type { MessageReceipt } from '#runtime/host/trace/receipts.ts';
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { InitialRights } from '#protocols/shared/contract/service/rights.ts';

/** The configuration of the epoch in which a replica or a client runs. */
export interface EpochConfig {
  /** The cluster id: the first 16 hex digits of the genesis digest. */
  readonly cluster: string;
  /** The full genesis digest, as 64 hex digits. Signatures cover this digest and the epoch. */
  readonly genesis: string;
  /** The number of the epoch, from 1. */
  readonly number: number;
  readonly protocol: RoomProtocolName;
  /** These two are from the protocol's outline, because workers do not have the registry. */
  readonly protocolVersion: number;
  readonly protocolFolder: string;
  readonly voters: readonly ReplicaId[];
  /** Public keys of `voters`, in their order: 64 hex digits each. */
  readonly keys: readonly string[];
  /** The voters' public keys for signature shares, 192 hex digits each; empty in protocols without shares. */
  readonly shareKeys: readonly string[];
  /** The dealt threshold keys, in protocols that use them. */
  readonly deal?: ThresholdKeyDeal;
  readonly timing: Timing;
  /** The name of the bug that is injected into the replicas, from the protocol's harness; `null` if there is none. */
  readonly bug: string | null;
  /** The names of the protocol's switches that are on. */
  readonly switches: readonly string[];
  readonly rights: InitialRights;
}

/** Tells both workers that the user changed the device settings. It carries all settings, not only the changed one. */
interface DeviceChange {
  readonly type: 'device';
  readonly device: DeviceSettings;
}

/** In a `stopped` room the clocks stand still, and messages travel. In a `frozen` one, messages wait too. */
export type TimeMode = 'running' | 'stopped' | 'frozen';

/** From now on the timeouts last this long. */
interface StretchChange {
  readonly type: 'stretch';
  readonly stretch: TimeoutStretch;
}

export type ToReplicaWorker =
  | {
      readonly type: 'boot';
      readonly self: ReplicaId;
      /** The replica's secret key: a 32-byte Ed25519 seed. */
      readonly secretKey: Uint8Array;
      /** Its public key. To derive it, a new worker would need 30 ms. */
      readonly publicKey: Uint8Array;
      readonly epoch: EpochConfig;
      /** The state the epoch starts from; `null` for an empty one. */
      readonly base: StoreSnapshot | null;
      /** Counts the starts of this seat's replicas, including this one. The number is persisted before it is used. */
      readonly incarnation: number;
      /** The source of the student's file that the replica runs; `null` under a built-in protocol. */
      readonly source: string | null;
      readonly time: TimeMode;
      readonly device: DeviceSettings;
    }
  | DeviceChange
  | { readonly type: 'section'; readonly from: MemberId; readonly section: FrameSection }
  /** The prefixes of the keys whose changes the page wants from now on. It may come before `boot`. */
  | { readonly type: 'watch'; readonly prefixes: readonly string[] }
  /** Asks for `stepped` after every step from now on. It may come before `boot`. */
  | { readonly type: 'reportSteps' }
  /** A direct connection to the client worker of the same tab. */
  | { readonly type: 'client'; readonly port: MessagePort }
  | { readonly type: 'pause' | 'wake' | 'stopRecording' }
  /** A quorum of a new cluster runs, and this replica should not wait for its election timeout. */
  | { readonly type: 'campaign' }
  | StretchChange
  | { readonly type: 'time'; readonly time: TimeMode }
  /** A screen shows the message desk, or none does any longer. */
  | { readonly type: 'watchDesk'; readonly watch: DeskWatch | null }
  | { readonly type: 'desk'; readonly command: Exclude<RoomDeskCommand, { type: 'retry' }> }
  /** Another replica says what it did with a message from this desk. */
  | { readonly type: 'receipt'; readonly from: MemberId; readonly receipt: MessageReceipt }
  /** An instruction from the replica's user. */
  | { readonly type: 'operate'; readonly operation: OperatorRequest }
  /** Sets the replica's lies from now on. An empty list makes it honest; earlier lies are not undone. */
  | { readonly type: 'behave'; readonly behaviours: readonly Behaviour[] }
  /** Requests the replica's {@link WitnessedStatements} for one slot, or for all slots if `slot` is `null`. */
  | { readonly type: 'testify'; readonly slot: SlotDigest | null }
  /** Asks for the batches or blocks with these digests, which proofs name. Each is answered when the replica has it. */
  | { readonly type: 'contentsWanted'; readonly digests: readonly string[] }
  /** Asks for a batch of trace now, because screens that were cut off may reach this replica again. */
  | { readonly type: 'traceWanted' }
  /** Flow control: the page has sent out the last trace batch, so the worker may post the next one. */
  | { readonly type: 'traceTaken'; readonly detail: TraceDetail };

/** Encoded frame sections that the page must send over the mesh to the members in `to`. */
export interface OutgoingSections {
  readonly to: readonly MemberId[];
  readonly sections: readonly FrameSection[];
}

/** Signed statements that a replica has seen, so that others can check them. */
export interface WitnessedStatements {
  /** The slot that the request asked about; `null` for all slots. */
  readonly slot: SlotDigest | null;
  /** All stored statements that the replica signed or verified; empty if the request was about one slot. */
  readonly statements: readonly Signed[];
  /** The decision certificates built from the votes that the replica knows. */
  readonly certificates: readonly DecisionCertificate[];
}

/** The schema of one protocol message in a lie report, which the liar's own screen shows. */
const lieReportMessageSchema = v.strictObject({
  /** The receivers, or the sender of a received message. Clients appear as their members. */
  with: v.array(replicaIdSchema),
  name: untrustedText('words', v.string()),
  description: messageDescriptionSchema,
  /** The commands in the message or, in a protocol without a log, its value as a label. Absent if it has neither. */
  carries: v.exactOptional(batchSummarySchema),
  /** Set if the message contains a statement signed by the liar. */
  isSigned: v.exactOptional(v.literal(true)),
  /** The proposal that this statement makes or votes for. */
  subject: v.exactOptional(
    v.strictObject({
      act: v.picklist(['proposal', 'vote']),
      /** The position of the proposal, for example `slot 3`. */
      about: untrustedText('words', v.string()),
      position: v.exactOptional(
        v.strictObject({ field: v.picklist(['index', 'term']), value: v.number() }),
      ),
    }),
  ),
});
export type LieReportMessage = DeepReadonly<v.InferOutput<typeof lieReportMessageSchema>>;

/** One lie, for the liar's own screen. The schema tells that screen where the untrusted text is. */
export const lieReportSchema = v.strictObject({
  /** The id of this kind of lie in the protocol's menu. */
  what: untrustedText('words', v.string()),
  /** The members for whom something has changed. A receiver of only the honest version is none. */
  victims: v.array(replicaIdSchema),
  /** Messages that an honest replica would have sent in this step, and that were not sent. */
  instead: v.array(lieReportMessageSchema),
  sent: v.array(lieReportMessageSchema),
  /** Received messages that the liar ignored or changed. */
  heard: v.array(lieReportMessageSchema),
  taken: v.array(lieReportMessageSchema),
});
export type LieReport = DeepReadonly<v.InferOutput<typeof lieReportSchema>>;

export interface NumberedLie extends LieReport {
  /** The sequence number of this lie, from 1. */
  readonly number: number;
}

/** Reports the effects of a lie that this tab's user has programmed. */
export interface OwnLieReport {
  readonly source: string;
  /** The latest steps in which the lie changed a message, at most {@link lieReportsMax}, oldest first. */
  readonly sent: readonly LieComparison[];
  /** The error that stopped the lie's code; `null` if there was none. */
  readonly failure: FileFailure | null;
}

/** The messages that are kept from a replica or its peers. A worker reports each change. */
export interface WaitingCounts {
  /** How many wait because the room is frozen; `null` if it is not. */
  readonly waiting: number | null;
  /** How many its desk holds, in both directions. */
  readonly held: number;
}

export type FromReplicaWorker =
  /** An update on the user-written lie. `sent` has only the steps since the previous update. */
  | ({ readonly type: 'ownLie' } & OwnLieReport)
  /** The statements that this replica holds prove that somebody lied. */
  | { readonly type: 'evidence'; readonly evidence: Evidence }
  | { readonly type: 'content'; readonly content: unknown }
  | ({ readonly type: 'testimony' } & WitnessedStatements)
  /**
   * Reports the newest lies since the last report, at most {@link lieReportsMax}. `count` includes those that are
   * left out.
   */
  | { readonly type: 'lies'; readonly lies: readonly LieReport[]; readonly count: number }
  | ({ readonly type: 'waiting' } & WaitingCounts)
  /** The desk, at each change while a screen shows it. */
  | { readonly type: 'desk'; readonly view: DeskView }
  | { readonly type: 'deed'; readonly deed: DeskDeed }
  /** Asks the page to send `receipt` to the replica `to`. */
  | { readonly type: 'receipt'; readonly to: MemberId; readonly receipt: MessageReceipt }
  /**
   * The writes that a lying disk holds only in memory, sent at each change. The first report precedes any message that
   * depends on such a write.
   */
  | { readonly type: 'unstored'; readonly unstored: UnstoredWrites | null }
  /** Whether the disk refuses the signed statements that the replica has seen. */
  | { readonly type: 'statementsRefused'; readonly isRefused: boolean }
  /** The disk was read and the core started. */
  | { readonly type: 'booted' }
  /** Answers each `behave`, once its lies are in force or have failed to load. */
  | { readonly type: 'behaved' }
  /** The code of the epoch's protocol did not load, so the replica cannot start. */
  | { readonly type: 'codeMissing' }
  /** The code of the lies that were requested last did not load, so the replica tells none of them. */
  | { readonly type: 'liesMissing' }
  /** The code of the message desk did not load. */
  | { readonly type: 'deskMissing' }
  /** The replica stopped. `damaged` means that its disk is unusable forever. `line` is where a student's file failed. */
  | {
      readonly type: 'halted';
      readonly why: string;
      readonly damaged: boolean;
      readonly line?: number;
    }
  /** The heartbeat for the page's watchdog. A worker with a sandbox sends it several times a second. */
  | { readonly type: 'alive' }
  /** The output of the student's file since the last such message: at most the newest {@link printedLinesMax} lines. */
  | { readonly type: 'prints'; readonly lines: readonly string[] }
  /**
   * Asks the page to send `dispatches`, which may be empty. `recorded` holds the new lines of this incarnation's
   * recording, up to the steps that produced these messages.
   */
  | {
      readonly type: 'send';
      readonly dispatches: readonly OutgoingSections[];
      readonly recorded: string;
    }
  /** A trace batch (`bytes`) for all screens. `notes` are only for this tab, and include those that the batch omits. */
  | { readonly type: 'trace'; readonly bytes: Uint8Array; readonly notes: readonly unknown[] }
  | ({ readonly type: 'stepped' } & SummarizedStep)
  /** The most recently written entries, newest first. The store has `total` entries. */
  | {
      readonly type: 'store';
      readonly entries: readonly (readonly [key: string, value: string])[];
      /** Who wrote each of `entries`. */
      readonly writers: readonly EntryWriters[];
      readonly total: number;
      /**
       * Whether the replica has refused a request since its start because unknown clients had used up their quota
       * (T10).
       */
      readonly isCrowded: boolean;
      /** The clients whose commands the replica has executed in this epoch. */
      readonly clients: readonly ClientId[];
    }
  /** The epoch's `stop` was executed at `index`. The next epoch may start from `snapshot`. */
  | {
      readonly type: 'ended';
      readonly index: number;
      readonly digest: string;
      readonly snapshot: StoreSnapshot;
    }
  | ({ readonly type: 'watched' } & WatchUpdate)
  /** Slots executed since the last such message, oldest first. */
  | { readonly type: 'executed'; readonly slots: readonly ExecutedSlot[] }
  | ReadReceipt
  | MessageRefusal;

/**
 * A member's message was dropped. `as` is `lie` if a lie from the menu or a race can explain the message, and `invalid`
 * if no honest tab could have sent it.
 */
export interface MessageRefusal {
  readonly type: 'refused';
  readonly from: MemberId;
  readonly as: 'invalid' | 'lie';
}

/** The maximum number of lie reports shown at a time. A flood of them would fill the liar's screen. */
export const lieReportsMax = 12;

/** The maximum number of `console.log` lines that are kept from a student's code, for the student's own screen. */
export const printedLinesMax = 100;

export type ToClientWorker =
  | {
      readonly type: 'boot';
      readonly self: ClientId;
      /** The secret key of the member that owns this client. */
      readonly secretKey: Uint8Array;
      /** Its public key. To derive it, a new worker would need 30 ms. */
      readonly publicKey: Uint8Array;
      readonly epoch: EpochConfig;
      /**
       * The domain of the client's signatures; `null` if it does not sign. The page supplies this and the following
       * fields, so that the worker need not load a protocol.
       */
      readonly domain: SigningDomain | null;
      readonly backupsWatchRequests: boolean;
      /** Set if the client stamps its commands with the time of day. */
      readonly isStamping?: boolean;
      readonly repliesNeeded: number;
      readonly quorum: number;
    }
  | DeviceChange
  | StretchChange
  /** The direct connection to the tab's own replica; `null` if it does not run. */
  | { readonly type: 'replica'; readonly port: MessagePort | null }
  | { readonly type: 'submit'; readonly id: number; readonly command: Command }
  /** The tab's own replica was paused, or has woken. */
  | { readonly type: 'replicaPaused' | 'replicaWoke' }
  /** In a frozen room, the client sends commands again only at `retry`. */
  | { readonly type: 'freeze' | 'unfreeze' | 'retry' }
  /** Asks the client to read `key` without adding an entry to the log. */
  | {
      readonly type: 'query';
      readonly id: number;
      readonly key: string;
      readonly read: ReadMode;
    }
  /** Starts a load test, as in a benchmark. The worker reports statistics instead of each command's result. */
  | ({ readonly type: 'load' } & ClientLoadOptions)
  | { readonly type: 'reply'; readonly from: ReplicaId; readonly bytes: Uint8Array };

export type FromClientWorker =
  /** The client has sent the command `id` to these replicas, as its request or query number `seq`. */
  | {
      readonly type: 'requested';
      readonly id: number;
      readonly seq: number;
      readonly to: readonly ReplicaId[];
    }
  | { readonly type: 'send'; readonly dispatches: readonly OutgoingSections[] }
  | {
      readonly type: 'settled';
      readonly id: number;
      /** How a `get` was served; `log` for every other command. */
      readonly served: ServedReadMode;
      readonly index: number;
      readonly result: Result;
      /** Whether a quorum answered before the command was committed. */
      readonly tentative: boolean;
      /** Milliseconds in the worker from the command to its result. */
      readonly latencyMs: number;
      /** How often the client has sent the request, to any replica. 0 for a read outside the log. */
      readonly sends: number;
    }
  | { readonly type: 'loaded'; readonly report: ClientLoadReport }
  | ReadReceipt
  | MessageRefusal;

/** The results of a load test. Latencies are in ms, measured in the client worker from submission to result. */
export interface ClientLoadReport {
  readonly commands: number;
  readonly elapsedMs: number;
  readonly p50: number;
  readonly p99: number;
}

/** The messages from a tab's client worker to its replica worker. Both ends are our code, so they are not encoded. */
export type ClientToReplicaMessage = readonly ClientMessage[];
export type ReplicaToClientMessage = readonly AddressedReply[];

/** Who wrote an entry of the store. A replica does not know that of an entry from a snapshot or an earlier epoch. */
export interface EntryWriters {
  /** The first and the last member that created the key, or put a value to it. */
  readonly key: readonly MemberId[];
  /** The member whose command replaced the value last; `null` if that is unknown. */
  readonly value: MemberId | null;
  readonly extension?: ValueExtension;
}

/** A value begins with an earlier value of its key. */
export interface ValueExtension {
  /** The length of the earlier value. */
  readonly from: number;
  /** The members who appended the rest. Empty if the value came whole, so that it may also have been typed anew. */
  readonly by: readonly MemberId[];
}
