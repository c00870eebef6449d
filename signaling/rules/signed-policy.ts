/**
 * Who may sign the policy of a room (who leads, who may enter), and which policy holds. Tabs and the signaling server
 * both use these rules.
 *
 * 1. The founder is the key that opened the room. Nobody else gets a right by any means but the founder's signature.
 * 2. The founder signs a {@link Delegation} that lists the deputies. Each change of the list is a new edition.
 * 3. The founder and the deputies are the facilitators. Each of them can sign a {@link SignedPolicy}. It contains the
 *    delegation, so it proves its own right to anybody who knows the founder's id.
 * 4. Of two policies, the one with the later edition holds; then the one with the higher number; then the founder's.
 *    So a withdrawal beats every policy of that deputy, whatever its number.
 * 5. No policy keeps a facilitator out of the room.
 *
 * This file checks no signature: tabs and the server do that in their own ways, for the {@link signedTextsOf}.
 */
import { hexToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { memberIdOf } from '#protocols/shared/contract/keys.ts';

/** With these limits the longest policy has 53 kB, and fits into one message to the signaling server. */
export const policyLimits = {
  /** Deputies are few, because in a room that is split into groups, each facilitator links with everybody. */
  deputiesMax: 4,
  /** The size limit of the allow list. It is four times a full room, because people who have left stay listed. */
  admittedMax: 256,
  /** The limit on allow-listed hall guests: a full hall, plus a third more for guests who have left. */
  admittedGuestsMax: 2_000,
  /** The size limit of `door.hall.members`. It equals the maximum number of members in a room. */
  hallMembersMax: 64,
  /** The size limit of the deny list. If Sybil identities overflow it, the door switches to `allowListOnly`. */
  removedMax: 256,
  /** The highest policy number. If a deputy reaches it, the founder starts a new edition of the delegation. */
  numberMax: 2 ** 32 - 1,
} as const;

const hexSchema = (digits: number): v.GenericSchema<string> =>
  v.pipe(v.string(), v.regex(new RegExp(`^[0-9a-f]{${digits}}$`)));
const idsSchema = (max: number): v.GenericSchema<MemberId[]> =>
  v.pipe(v.array(hexSchema(32) as v.GenericSchema<MemberId>), v.maxLength(max));
const countSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Lists of hall guests use 64-bit prefixes of ids. Finding a key that matches one of 2,000 takes 2^53 attempts. */
const shortIdDigits = 16;

export const shortIdOf = (id: string): string => id.slice(0, shortIdDigits);

/** Concatenated short ids, without separators. */
export const shortIdsSchema = v.pipe(
  v.string(),
  v.maxLength(policyLimits.admittedGuestsMax * shortIdDigits),
  v.regex(new RegExp(`^(?:[0-9a-f]{${shortIdDigits}})*$`)),
);

/** Encodes ids for {@link shortIdsSchema}, without duplicates. If there are too many, it keeps the last ones. */
export const packShortIds = (ids: readonly string[]): string =>
  [...new Set(ids.map(shortIdOf))].slice(-policyLimits.admittedGuestsMax).join('');

export const unpackShortIds = (packed: string): string[] =>
  packed.match(new RegExp(`.{${shortIdDigits}}`, 'g')) ?? [];

export const delegationSchema = v.strictObject({
  /** The room's code. */
  room: v.pipe(v.string(), v.regex(/^[0-9A-Z]{1,16}$/)),
  /** The founder's public key. The founder's id is its digest. */
  founderKey: hexSchema(64),
  /** The version of the deputy list. It starts at 0, and increases with each change of `deputies`. */
  edition: countSchema,
  deputies: idsSchema(policyLimits.deputiesMax),
  /** The founder's signature of {@link delegationText}. */
  signature: hexSchema(128),
});
export type Delegation = v.InferOutput<typeof delegationSchema>;

export const doorSchema = v.strictObject({
  /** `open`: anybody may enter. `approval`: newcomers wait for a facilitator. `locked`: newcomers are refused. */
  entry: v.picklist(['open', 'approval', 'locked']),
  /** The people who may enter when the door is not open. */
  admitted: idsSchema(policyLimits.admittedMax),
  /** The people who may not enter, whatever else the door says. */
  removed: idsSchema(policyLimits.removedMax),
  /** The allow list of hall guests, in addition to `admitted`. It is encoded by {@link packShortIds}. */
  admittedGuests: shortIdsSchema,
  /**
   * Set permanently by the first mass removal. Every key outside `admitted` and `admittedGuests` then counts as
   * removed, so `removed` cannot overflow. At an `open` door, newcomers wait until a facilitator's tab has listed them.
   */
  allowListOnly: v.exactOptional(v.literal(true)),
  /** Set in a demo until *Add your phone*. Whatever `entry` says, it is then locked, and admits its browser's tabs. */
  isPrivate: v.exactOptional(v.literal(true)),
  /** If set, only the facilitators and these people are members. All others are hall guests. */
  hall: v.exactOptional(v.strictObject({ members: idsSchema(policyLimits.hallMembersMax) })),
});
export type Door = v.InferOutput<typeof doorSchema>;

/** The door of a new room. */
export const initialOpenDoor: Door = {
  entry: 'open',
  admitted: [],
  removed: [],
  admittedGuests: '',
};

export const signedPolicySchema = v.strictObject({
  delegation: delegationSchema,
  /** The policy's sequence number. It restarts at 0 in each edition of the delegation. */
  number: v.pipe(countSchema, v.maxValue(policyLimits.numberMax)),
  door: doorSchema,
  /** SHA-256 of the room config: all other settings of the facilitators. The server never sees them. */
  roomConfig: hexSchema(64),
  /** The public key of the founder or of a deputy. */
  signerKey: hexSchema(64),
  /** The signature of {@link policyText} by `signerKey`. */
  signature: hexSchema(128),
});
export type SignedPolicy = v.InferOutput<typeof signedPolicySchema>;

/** Caches the founder's id, because it costs a hash and is needed for nearly every message. */
const founders = new WeakMap<Delegation, MemberId>();

export function founderOf(delegation: Delegation): MemberId {
  const founder = founders.get(delegation) ?? memberIdOf(hexToBytes(delegation.founderKey));
  founders.set(delegation, founder);
  return founder;
}

export const policySignerOf = (policy: SignedPolicy): MemberId =>
  memberIdOf(hexToBytes(policy.signerKey));

/** The founder, then the deputies. */
export const facilitatorsOf = ({ delegation }: SignedPolicy): readonly MemberId[] => [
  founderOf(delegation),
  ...delegation.deputies,
];

/** The door's decision about a person. `waiting`: a facilitator has to approve them first. */
export type Admission = 'admitted' | 'waiting' | 'locked' | 'removed';

/** The decision of `policy` about the person with this id. `null`: no policy is known yet, and the door is open. */
export function admissionOf(policy: SignedPolicy | null, id: string): Admission {
  if (!policy) return 'admitted';
  const { entry, removed, isPrivate } = policy.door;
  const member = id as MemberId;
  if (facilitatorsOf(policy).includes(member)) return 'admitted';
  if (removed.includes(member)) return 'removed';
  if (!hasAllowList(policy.door) || isOnDoorList(policy.door, id)) return 'admitted';
  return entry === 'locked' || isPrivate ? 'locked' : 'waiting';
}

/** Whether `door` admits only the people on its list. */
export const hasAllowList = ({ entry, allowListOnly, isPrivate }: Door): boolean =>
  entry !== 'open' || allowListOnly === true || isPrivate === true;

/** Caches each allow list as a set, because the server looks up every hall guest. */
const lists = new WeakMap<Door, ReadonlySet<string>>();

/** Whether this person is on the allow list. */
export function isOnDoorList(door: Door, id: string): boolean {
  const list =
    lists.get(door) ?? new Set([...door.admitted, ...unpackShortIds(door.admittedGuests)]);
  lists.set(door, list);
  return list.has(id) || list.has(shortIdOf(id));
}

/** Whether `policy` assigns this person to the hall. It considers neither admission nor overflow from a full room. */
export function isInHall(policy: SignedPolicy | null, id: string): boolean {
  if (!policy?.door.hall) return false;
  return ![...facilitatorsOf(policy), ...policy.door.hall.members].includes(id as MemberId);
}

/** Whether `a` replaces `b`, which is of the same room and founder (rule 4). Any policy replaces `null`. */
export function policyOutranks(a: SignedPolicy, b: SignedPolicy | null): boolean {
  if (!b) return true;
  const difference =
    a.delegation.edition - b.delegation.edition ||
    a.number - b.number ||
    Number(isByFounder(a)) - Number(isByFounder(b));
  // Break a tie by the text, so that all members pick the same policy when two deputies sign concurrently.
  return difference === 0 ? policyText(a) > policyText(b) : difference > 0;
}

const isByFounder = (policy: SignedPolicy): boolean =>
  policy.signerKey === policy.delegation.founderKey;

/** Names a room. Rooms of different founders may have the same code. */
export interface RoomIdentity {
  readonly code: string;
  readonly founder: string;
}

/** Why `policy` is invalid for `room`, or `null`. The caller must also check the keys and signatures of its {@link signedTextsOf}. */
export function policyProblem(policy: SignedPolicy, room: RoomIdentity): string | null {
  const { delegation, door } = policy;
  if (delegation.room !== room.code) return 'an order for another room';
  if (founderOf(delegation) !== room.founder) return 'an order of another founder';
  const facilitators = facilitatorsOf(policy);
  if (new Set(facilitators).size < facilitators.length) return 'a facilitator who is named twice';
  if (!facilitators.includes(policySignerOf(policy)))
    return 'an order of somebody who is no facilitator';
  if (facilitators.some((id) => door.removed.includes(id))) return 'the removal of a facilitator';
  return null;
}

/** An Ed25519 signature with its key, both as hex, and the text that it must cover. */
export interface SignedText {
  readonly publicKey: string;
  readonly text: string;
  readonly signature: string;
}

/** The two signatures that must be valid for `policy` to hold. */
export function signedTextsOf(policy: SignedPolicy): readonly SignedText[] {
  const { delegation } = policy;
  return [
    { publicKey: policy.signerKey, text: policyText(policy), signature: policy.signature },
    {
      publicKey: delegation.founderKey,
      text: delegationText(delegation),
      signature: delegation.signature,
    },
  ];
}

/** The canonical text of a delegation, which the founder signs. */
export function delegationText(delegation: Omit<Delegation, 'signature'>): string {
  const { room, founderKey, edition, deputies } = delegation;
  return `synod/delegation/1 ${room} ${founderKey} ${edition} ${deputies.join(',')}`;
}

/** The canonical text of a policy, which a facilitator signs. */
export function policyText(policy: Omit<SignedPolicy, 'signature'>): string {
  const { delegation, number, door, roomConfig, signerKey } = policy;
  const people = [door.admitted, door.removed].map((ids) => ids.join(','));
  const words = [number, roomConfig, signerKey, door.entry, ...people, delegationText(delegation)];
  const hall = door.hall?.members.join(',') ?? 'none';
  const flags = (door.allowListOnly ? ' allow-list-only' : '') + (door.isPrivate ? ' private' : '');
  return `synod/order/1 ${words.join(' ')} guests:${door.admittedGuests} hall:${hall}${flags}`;
}

/** Signs the UTF-8 bytes of a text with Ed25519. Keys and signatures are hex. */
export interface TextSigner {
  readonly publicKey: string;
  sign(text: string): Promise<string> | string;
}

export async function signDelegation(
  terms: Pick<Delegation, 'room' | 'edition' | 'deputies'>,
  founder: TextSigner,
): Promise<Delegation> {
  const unsigned = { ...terms, founderKey: founder.publicKey };
  return { ...unsigned, signature: await founder.sign(delegationText(unsigned)) };
}

export async function signPolicy(
  terms: Omit<SignedPolicy, 'signerKey' | 'signature'>,
  facilitator: TextSigner,
): Promise<SignedPolicy> {
  const unsigned = { ...terms, signerKey: facilitator.publicKey };
  return { ...unsigned, signature: await facilitator.sign(policyText(unsigned)) };
}
