/**
 * The room's config: everything that the facilitators have ordered, as one statement. Each order signs a new version.
 * Members follow the newest one and pass it on to everybody they meet. So no order can get lost, and a latecomer needs
 * only one message. Its signed policy proves the signer's right, and says who may enter (signaling/rules/signed-policy.ts).
 */
import { memberIdOf } from '#protocols/shared/contract/keys.ts';
import type { HelloSigner } from '#runtime/mesh/hello.ts';
import * as v from 'valibot';
import { limits } from '#protocols/shared/contract/limits.ts';
import { paceSchema } from '#protocols/shared/contract/timing.ts';
import { integerSchema, replicaIdSchema } from '#protocols/shared/contract/service/client.ts';
import { sha256Hex } from '#protocols/shared/kit/encoding/digest.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { shortDigestSchema } from '#protocols/shared/contract/display/summary.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { defaultSwitchChoice, defaultProtocol, roomProtocolNames } from '#protocols/registry.ts';
import {
  policyLimits,
  type Delegation,
  delegationText,
  facilitatorsOf,
  founderOf,
  type SignedPolicy,
  policyProblem,
  signedPolicySchema,
  type SignedText,
  signedTextsOf,
  signPolicy,
  type TextSigner,
} from '#signaling/rules/signed-policy.ts';
import { utf8ToBytes, hexToBytes, bytesToHex } from '@noble/hashes/utils.js';
import {
  roomCodeFieldSchema,
  type Genesis,
  genesisSchema,
  genesisText,
  protocolNameSchema,
  publicKeySchema,
  type RosterSeat,
  seatNamesSchema,
  switchNamesSchema,
} from '#runtime/membership/genesis.ts';
import { activityConfigsSchemaOf, type Activity } from '../activity.ts';
import { shareKeyProblem } from '../accountability/bls-share-keys.ts';
import { moderationConfigSchema, noModeration } from '../moderation/moderation-config.ts';
import { rollCallOrderSchema } from '../roll-call/messages.ts';
import { isLieExperiment } from '#runtime/hall/experiment-messages.ts';
import { groupSplitEntries, type GroupOrder } from '#runtime/hall/group-messages.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import type { CodePart } from '#runtime/version/member-files.ts';
import { botsMax } from '#runtime/membership/room-size.ts';
import { partitionSidesSchema } from '#runtime/membership/partition.ts';

/** A freeze ends automatically after this long, in case the facilitator's device dies and cannot end it. */
export const freezeMsMax = 600_000;

/** How many earlier epochs a room config lists. */
export const earlierClustersMax = 16;

const codeParts = [...roomProtocolNames, 'lessons'] as const;

const signatureSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{128}$/));

/** A genesis with the key and the signature of the facilitator who started its epoch. */
const signedGenesisSchema = v.strictObject({
  genesis: genesisSchema,
  publicKey: publicKeySchema,
  signature: signatureSchema,
});
export type SignedGenesis = v.InferOutput<typeof signedGenesisSchema>;

export const epochSignerOf = ({ publicKey }: SignedGenesis): MemberId =>
  memberIdOf(hexToBytes(publicKey));

/** A pending epoch. It begins, with the running epoch's state, once that epoch has committed its `stop` command. */
const nextEpochSchema = v.strictObject({
  /** The new epoch's genesis without `carried`. It is fixed in advance, so all facilitators sign the same genesis. */
  draft: genesisSchema,
  /** The `seatNames` of the new epoch. */
  seatNames: v.exactOptional(seatNamesSchema),
  /** The bots among the next epoch's seats. If the room config no longer lists one of them, that bot was removed. */
  bots: v.pipe(v.array(replicaIdSchema), v.maxLength(botsMax)),
  /** The members who move to the hall when this epoch begins. */
  toHall: v.pipe(v.array(replicaIdSchema), v.maxLength(policyLimits.hallMembersMax)),
});
export type NextEpoch = v.InferOutput<typeof nextEpochSchema>;

/** Bot names have a fixed form, so that a guest who runs a group cannot put arbitrary text on its screens. */
export const botNameSchema = v.pipe(v.string(), v.regex(/^Bot \d{1,3}$/));

/**
 * All fields but `activities`, whose schema depends on the room's list. Seats store the room config, so any change but
 * a new optional field needs a new version of `storedFormats.seatDisk`.
 */
const roomConfigEntries = {
  room: roomCodeFieldSchema,
  /** Settings of the next epoch, shown in the lobby. */
  profile: v.union([paceSchema, v.literal('automatic')]),
  protocol: protocolNameSchema,
  switches: switchNamesSchema,
  autoSwitches: switchNamesSchema,
  /** Bots fill the first epoch up to this many seats; `null`: up to the fewest that tolerate a fault. */
  seats: v.nullable(v.pipe(integerSchema, v.minValue(1), v.maxValue(limits.votersMax))),
  /** The running epoch; `null` in the lobby. */
  genesis: v.nullable(signedGenesisSchema),
  /** The names that the running epoch's seats had at its start. From them a tab knows a seat that it has never met. */
  seatNames: v.exactOptional(seatNamesSchema),
  /** The cluster ids of the epochs that have led to the running one, the newest last. */
  earlierClusters: v.pipe(v.array(shortDigestSchema), v.maxLength(earlierClustersMax)),
  /** How many other tabs have acknowledged the running epoch to its signer; 0 until counted, or if there is no deputy. */
  echoes: integerSchema,
  /** The epoch that waits for the running one to end; `null` if there is none. */
  next: v.nullable(nextEpochSchema),
  /** Since when the room is frozen, by the facilitator's clock; `null`: it is not. */
  frozen: v.nullable(integerSchema),
  /** Whether people deliver messages and let timers expire by hand during this freeze. */
  byHand: v.boolean(),
  /** Whether a message that is held at a desk stops all clocks. Absent until a facilitator chooses (desk/clock-stop.ts). */
  clockStops: v.exactOptional(v.boolean()),
  /** A counter that changes whenever a facilitator starts the clocks that desks have stopped. Absent for 0. */
  clockStarts: v.exactOptional(integerSchema),
  /** A counter that changes with each "heal all". Every member then clears the faults of its links. */
  heals: integerSchema,
  /** Counts bulk removals, including those by roll call. Each is followed by an epoch without the removed seats. */
  removalsOfMany: integerSchema,
  partition: v.nullable(partitionSidesSchema),
  /** Whether people may make their own replicas lie. */
  lies: v.boolean(),
  /** Whether the replicas' clients generate writes automatically, outside lessons and activities. */
  keepWriting: v.boolean(),
  /** Whether newcomers get seats without a press. Only a demo turns this on, with *Add your phone*. */
  seatsNewcomers: v.boolean(),
  /** Whether the guests of the hall may write to the cluster. */
  hallWrites: v.boolean(),
  /** Whether the hall is open only because the room was full. It then closes by itself. */
  isOverflowHall: v.boolean(),
  /** Whether the tabs record what their replicas do. */
  recorded: v.boolean(),
  /** Whether the tabs keep the run while `recorded` is off. If it is absent, they delete it. */
  keepsRun: v.exactOptional(v.boolean()),
  /** A counter that changes whenever a facilitator deletes the run. Absent for 0. */
  runDeletions: v.exactOptional(integerSchema),
  /**
   * The facilitator who presents lessons; `null`: the screens show none. A latecomer must know this at once, because a
   * lesson may hide the cluster.
   */
  presenter: v.nullable(replicaIdSchema),
  /** The code that the coming items of the lecturer's agenda need, in their order. Tabs prefetch it first. */
  upcomingCode: v.pipe(v.array(v.picklist(codeParts)), v.maxLength(codeParts.length)),
  /** Members without a person. `tab`: the member in whose tab the bot runs, and over whose links it is reached. */
  bots: v.pipe(
    v.array(v.strictObject({ id: replicaIdSchema, tab: replicaIdSchema, name: botNameSchema })),
    v.maxLength(botsMax),
  ),
  /** Whether the room is too large for a full mesh, so that watchers get their messages through relays. */
  relayed: v.boolean(),
  /** The split into breakout groups, or `null`. Only facilitators know who is in which group (lib/runtime/groups). */
  split: v.nullable(
    v.strictObject({
      ...groupSplitEntries,
      protocol: protocolNameSchema,
      /** Whether people still choose their groups. No cluster runs meanwhile. */
      isGathering: v.boolean(),
    }),
  ),
  moderation: moderationConfigSchema,
  /** The running roll call, which asks everybody for the code on the wall; `null` if there is none. */
  rollCall: v.nullable(rollCallOrderSchema),
  /** How many changes of each facilitator this room config contains. So each can see that one of its own is missing. */
  changes: v.pipe(
    v.array(v.strictObject({ by: replicaIdSchema, count: integerSchema })),
    v.maxLength(1 + policyLimits.deputiesMax),
  ),
};
export type RoomConfig = SignedRoomConfig['roomConfig'];

/** The value after `count`, for the counters of a room config. It wraps, so that no deputy can use the numbers up. */
export const nextConfigCounterValue = (count: number): number => (count < 2 ** 32 ? count + 1 : 1);

/** The schema of a signed room config in a room with these activities. */
export const signedRoomConfigSchemaOf = (activities: readonly Activity[]) =>
  v.strictObject({
    roomConfig: v.strictObject({
      ...roomConfigEntries,
      activities: activityConfigsSchemaOf(activities),
    }),
    policy: signedPolicySchema,
  });
export type SignedRoomConfig = v.InferOutput<ReturnType<typeof signedRoomConfigSchemaOf>>;

/** The room config of a room that has just been opened. */
export function initialRoomConfig(room: string): RoomConfig {
  return {
    room,
    profile: 'automatic',
    protocol: defaultProtocol,
    ...defaultSwitchChoice(defaultProtocol),
    seats: null,
    genesis: null,
    earlierClusters: [],
    echoes: 0,
    next: null,
    frozen: null,
    byHand: false,
    heals: 0,
    removalsOfMany: 0,
    partition: null,
    lies: true,
    keepWriting: true,
    seatsNewcomers: false,
    hallWrites: true,
    isOverflowHall: false,
    recorded: true,
    presenter: null,
    upcomingCode: [],
    activities: {},
    bots: [],
    relayed: false,
    split: null,
    moderation: noModeration,
    rollCall: null,
    changes: [],
  };
}

const digestOf = (roomConfig: RoomConfig): string => sha256Hex(canonicalJson(roomConfig));

export const textSignerOf = (signer: HelloSigner): TextSigner => ({
  publicKey: bytesToHex(signer.publicKey),
  sign: async (text) => bytesToHex(await signer.sign(utf8ToBytes(text))),
});

export async function signRoomConfig(
  roomConfig: RoomConfig,
  terms: Pick<SignedPolicy, 'delegation' | 'number' | 'door'>,
  signer: HelloSigner,
): Promise<SignedRoomConfig> {
  const policy = await signPolicy(
    { ...terms, roomConfig: digestOf(roomConfig) },
    textSignerOf(signer),
  );
  return { roomConfig, policy };
}

export async function signGenesis(genesis: Genesis, signer: HelloSigner): Promise<SignedGenesis> {
  const facilitator = textSignerOf(signer);
  const signature = await facilitator.sign(genesisText(genesis));
  return { genesis, publicKey: facilitator.publicKey, signature };
}

/** What is needed to verify a room's signatures: its code, its founder's id, and the cryptography. */
interface RoomChecker {
  readonly platform: Pick<Platform, 'crypto'>;
  readonly code: string;
  readonly founder: MemberId;
}

/** Whether the founder of this room has signed `delegation` for it. */
export async function isDelegationOf(delegation: Delegation, room: RoomChecker): Promise<boolean> {
  if (delegation.room !== room.code || founderOf(delegation) !== room.founder) return false;
  const { founderKey: publicKey, signature } = delegation;
  return isSigned({ publicKey, text: delegationText(delegation), signature }, room);
}

/**
 * Validates a policy for this room, with at most two signature checks. Resolves to an error message or `null`.
 * @param known a valid policy. Its delegation is not verified again
 */
export async function signedPolicyProblem(
  policy: SignedPolicy,
  room: RoomChecker,
  known: SignedPolicy | undefined,
): Promise<string | null> {
  const problem = policyProblem(policy, room);
  if (problem) return problem;
  const verified = known ? signedTextsOf(known) : [];
  for (const signed of signedTextsOf(policy)) {
    if (verified.some((other) => isSame(signed, other))) continue;
    if (!(await isSigned(signed, room))) return 'an order with a false signature';
  }
  return null;
}

/**
 * Validates a signed config for this room, and resolves to an error message or `null`. Only a facilitator's config
 * reaches the costly roster checks. `knownSigned` is a config that has already passed them.
 */
export async function roomConfigProblem(
  { roomConfig, policy }: SignedRoomConfig,
  room: RoomChecker,
  knownSigned: SignedRoomConfig | null = null,
): Promise<string | null> {
  const problem = await signedPolicyProblem(policy, room, knownSigned?.policy);
  if (problem) return problem;
  if (digestOf(roomConfig) !== policy.roomConfig)
    return 'a room config that its facilitator did not write';
  if (roomConfig.room !== room.code) return 'a room config of another room';
  // Reject a facilitator listed as a bot: its traffic would go through the bot's host tab, which could drop it.
  if (roomConfig.bots.some(({ id }) => facilitatorsOf(policy).includes(id))) {
    return 'a room config that calls a facilitator a bot';
  }
  const known = knownSigned?.roomConfig ?? null;
  return (
    (await genesisProblem(roomConfig, known, room)) ?? nextEpochProblem(roomConfig, known, room)
  );
}

async function genesisProblem(
  roomConfig: RoomConfig,
  known: RoomConfig | null,
  checker: RoomChecker,
): Promise<string | null> {
  if (
    !roomConfig.genesis ||
    canonicalJson(roomConfig.genesis) === canonicalJson(known?.genesis ?? null)
  ) {
    return null;
  }
  const { genesis, publicKey, signature } = roomConfig.genesis;
  if (genesis.room !== roomConfig.room) return "another room's genesis";
  if (genesis.founder !== checker.founder) return 'a genesis that names another founder';
  const isGood = await isSigned({ publicKey, text: genesisText(genesis), signature }, checker);
  return isGood
    ? rosterKeysProblem(genesis.roster, known, checker)
    : 'a genesis with a false signature';
}

/** Validates the pending epoch's draft like a genesis, because other facilitators will sign it unchanged. */
async function nextEpochProblem(
  { room, genesis, next }: RoomConfig,
  known: RoomConfig | null,
  checker: RoomChecker,
): Promise<string | null> {
  if (!next) return null;
  const { draft } = next;
  if (
    !genesis ||
    draft.room !== room ||
    draft.founder !== checker.founder ||
    draft.epoch !== nextConfigCounterValue(genesis.genesis.epoch)
  ) {
    return 'a next epoch that does not follow the running one';
  }
  return rosterKeysProblem(draft.roster, known, checker);
}

/** Also checks the key: with one of small order, one signature is valid for every text. */
async function isSigned(
  { publicKey, text, signature }: SignedText,
  { platform: { crypto } }: RoomChecker,
): Promise<boolean> {
  const key = hexToBytes(publicKey);
  if (!(await crypto.isAcceptableKey(key))) return false;
  return crypto.verify(key, utf8ToBytes(text), hexToBytes(signature));
}

/** Checks the keys of those seats that `known` does not have in exactly this form. */
async function rosterKeysProblem(
  roster: readonly RosterSeat[],
  known: RoomConfig | null,
  { platform }: RoomChecker,
): Promise<string | null> {
  const checked = [...(known?.genesis?.genesis.roster ?? []), ...(known?.next?.draft.roster ?? [])];
  const unchecked = roster.filter((seat) => !checked.some((other) => isSame(seat, other)));
  for (const { id, publicKey, shareKey } of unchecked) {
    const key = hexToBytes(publicKey);
    if (memberIdOf(key) !== id || !(await platform.crypto.isAcceptableKey(key)))
      return 'a roster whose ids are not those of its keys';
    const problem = shareKey && (await shareKeyProblem(publicKey, shareKey, platform.crypto));
    if (problem) return `a roster with ${id}: ${problem}`;
  }
  return null;
}

/** The code that tabs prefetch first, in this order. The groups' protocol leads, even while people still gather. */
export function codeToPrefetchOf(roomConfig: RoomConfig | null): readonly CodePart[] {
  const { split, upcomingCode = [] } = roomConfig ?? {};
  return split ? [...new Set([split.protocol, ...upcomingCode])] : upcomingCode;
}

/** Extracts the settings that all groups must follow from the big room's config; `null` unless the room is split. */
export function groupOrderOf(roomConfig: RoomConfig): GroupOrder | null {
  const { split, lies, recorded, keepsRun = false, runDeletions = 0, moderation } = roomConfig;
  if (!split) return null;
  const { id, instruction, heals, experiment, tries } = split;
  const run = { ...(keepsRun && { keepsRun }), ...(runDeletions > 0 && { runDeletions }) };
  const order = { id, instruction, heals, tries, ...run, ...(experiment && { experiment }) };
  const needsLies = isLieExperiment(experiment);
  return { ...order, lies: lies || needsLies, recorded, hidden: moderation.hidden };
}
