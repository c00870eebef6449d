/**
 * The room's charter: everything that the facilitator has ordered, as one numbered, signed statement. Each order is a
 * new charter. Members follow the newest one and pass it on to everybody they meet. So no order can get lost, a
 * latecomer needs only one message, and only the facilitator can give orders. The charter proves who that is: it
 * contains the steps by which the room changed hands (signaling/succession.ts).
 */
import { isAcceptableKey, memberIdOf } from '#protocols/contract/keys.ts';
import type { Signer } from '../mesh/hello.ts';
import * as v from 'valibot';
import { paceSchema } from '#protocols/contract/timing.ts';
import { integerSchema, replicaIdSchema } from '#protocols/contract/client.ts';
import { sha256Hex } from '#protocols/kit/digest.ts';
import { canonical } from '#protocols/kit/encoding.ts';
import { idsSchema } from '#protocols/contract/summary.ts';
import type { MemberId } from '#protocols/contract/ids.ts';
import { defaultProtocol } from '#protocols/registry.ts';
import { successionSchema, type Step, type Succession } from '#signaling/messages.ts';
import {
  compare,
  facilitatorOf,
  holderOf,
  signedTexts,
  stepText,
  successionProblem,
} from '#signaling/succession.ts';
import { utf8ToBytes, hexToBytes, bytesToHex } from '@noble/hashes/utils.js';
import {
  codeSchema,
  genesisSchema,
  genesisText,
  protocolSchema,
  type RosterSeat,
  switchesSchema,
} from './epoch/genesis.ts';
import { verifySignature } from './seats/identity.ts';
import { shareKeyProblem } from './accountability/share-keys.ts';
import { splitSchema } from './epoch/split.ts';

/** A freeze ends by itself after this long: the facilitator's battery may be empty. */
export const freezeMsMax = 600_000;

/** Maximum of bots in a room: each costs its tab two workers and a disk, and everybody else a link. */
export const botsMax = 15;

const signatureSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{128}$/));

export const charterSchema = v.strictObject({
  version: v.literal(5),
  room: codeSchema,
  /** Settings of the next epoch, shown in the lobby. */
  profile: paceSchema,
  protocol: protocolSchema,
  switches: switchesSchema,
  /** The running epoch; `null` in the lobby. */
  genesis: v.nullable(v.strictObject({ genesis: genesisSchema, signature: signatureSchema })),
  /** Since when the room is frozen, by the facilitator's clock; `null`: it is not. */
  frozen: v.nullable(integerSchema),
  /** Whether people deliver messages and let timers expire by hand during this freeze. */
  byHand: v.boolean(),
  /** Grows by one with each "heal all": everybody then drops the faults of their links. */
  heals: integerSchema,
  /** Two sides, whose members cut their links to each other; `null`: there is no partition. */
  partition: v.nullable(v.strictTuple([idsSchema, idsSchema])),
  locked: v.boolean(),
  /** Whether people may make their own replicas lie. */
  lies: v.boolean(),
  /** Whether the tabs record what their replicas do. */
  recorded: v.boolean(),
  /** Whether the screens show lessons. A latecomer must know this at once, because a lesson may hide the cluster. */
  lessons: v.boolean(),
  removed: v.pipe(v.array(replicaIdSchema), v.maxLength(256)),
  /** The member to whom the facilitator hands the room; `null`: nobody. */
  handedTo: v.nullable(replicaIdSchema),
  /** Members without a person. `tab`: the member in whose tab the bot runs, and over whose links it is reached. */
  bots: v.pipe(
    v.array(v.strictObject({ id: replicaIdSchema, tab: replicaIdSchema })),
    v.maxLength(botsMax),
  ),
  /** Whether the room is too large for links between all: then members without a seat hear the others by relay. */
  relayed: v.boolean(),
  /** The groups that the room is split into; `null`: it is not split. */
  split: v.nullable(splitSchema),
});
export type Charter = v.InferOutput<typeof charterSchema>;

export type Sides = NonNullable<Charter['partition']>;

/** The members that a partition keeps from `member`. Watchers are on no side, so they hear both. */
export function otherSide(sides: Sides | null, member: MemberId): readonly MemberId[] {
  const [left = [], right = []] = sides ?? [];
  return left.includes(member) ? right : right.includes(member) ? left : [];
}

export const signedCharterSchema = v.strictObject({
  charter: charterSchema,
  /** The last step is that of the facilitator, who signed the charter with it. */
  succession: v.pipe(successionSchema, v.minLength(1)),
});
export type SignedCharter = v.InferOutput<typeof signedCharterSchema>;

/** The charter of a room that has just been opened. */
export function firstCharter(room: string): Charter {
  return {
    version: 5,
    room,
    profile: 'wifi',
    protocol: defaultProtocol,
    switches: [],
    genesis: null,
    frozen: null,
    byHand: false,
    heals: 0,
    partition: null,
    locked: false,
    lies: true,
    recorded: true,
    lessons: false,
    removed: [],
    handedTo: null,
    bots: [],
    relayed: false,
    split: null,
  };
}

const digestOf = (charter: Charter): string => sha256Hex(canonical(charter));

/** `former`: the steps of those who had the room before. */
export async function signCharter(
  charter: Charter,
  step: Omit<Step, 'publicKey' | 'charter' | 'signature'> & { readonly former: Succession },
  signer: Signer,
): Promise<SignedCharter> {
  const { former, ...said } = step;
  const { room } = charter;
  const unsigned = { ...said, charter: digestOf(charter) };
  const text = stepText(unsigned, { room, former: former.at(-1)?.signature ?? '' });
  const signature = bytesToHex(await signer.sign(utf8ToBytes(text)));
  const own = { ...unsigned, publicKey: bytesToHex(signer.publicKey), signature };
  return { charter, succession: [...former, own] };
}

/** What the facilitator signed with `charter`. */
export const stepOf = ({ succession }: SignedCharter): Step => succession.at(-1) as Step;

/** Whether `a` replaces `b`. Of two charters by the same facilitator, the later one does. */
export function outranks(a: SignedCharter, b: SignedCharter, founder: MemberId): boolean {
  const difference =
    compare(a.succession, b.succession, founder) || stepOf(a).number - stepOf(b).number;
  // Even if somebody signs two orders with one number, all members must follow the same one.
  return difference > 0 || (difference === 0 && stepOf(a).charter > stepOf(b).charter);
}

export async function signGenesis(
  genesis: NonNullable<Charter['genesis']>['genesis'],
  signer: Signer,
): Promise<NonNullable<Charter['genesis']>> {
  const signature = bytesToHex(await signer.sign(utf8ToBytes(genesisText(genesis))));
  return { genesis, signature };
}

export interface Handover {
  readonly from: MemberId;
  readonly to: MemberId;
  /**
   * `taken back`: by somebody who had the room before, or was here all the time. `joined`: two parts of the room had
   * gone on separately, and this tab now follows the facilitator of the other part.
   */
  readonly how: 'handed over' | 'taken over' | 'taken back' | 'joined';
}

/** How the room changed hands between two charters that this tab followed; `null`: it did not. */
export function handoverOf(
  before: SignedCharter,
  after: SignedCharter,
  founder: MemberId,
): Handover | null {
  const [from, to] = [before, after].map(({ succession }) =>
    facilitatorOf(succession, founder),
  ) as [MemberId, MemberId];
  if (from === to) return null;
  const had = ({ succession }: SignedCharter, id: MemberId): boolean =>
    id === founder || succession.some((step) => holderOf(step) === id);
  if (before.charter.handedTo === to) return { from, to, how: 'handed over' };
  if (had(before, to)) return { from, to, how: 'taken back' };
  return { from, to, how: had(after, from) ? 'taken over' : 'joined' };
}

/** Why `signed` is not a valid order in this room, in words, or `null` if it is valid. */
export async function charterProblem(signed: SignedCharter, room: string): Promise<string | null> {
  const { charter, succession } = signed;
  if (charter.room !== room) return 'a charter of another room';
  const { publicKey, charter: digest } = stepOf(signed);
  if (digestOf(charter) !== digest) return 'a charter that its facilitator did not write';
  const problem = successionProblem(succession);
  if (problem) return problem;
  for (const { publicKey, text, signature } of signedTexts(succession, room)) {
    if (!(await isSigned(publicKey, text, signature))) return 'a charter with a false signature';
  }
  if (!charter.genesis) return null;
  const { genesis, signature } = charter.genesis;
  if (genesis.room !== room) return "another room's genesis";
  const signedIt = await isSigned(publicKey, genesisText(genesis), signature);
  return signedIt ? rosterKeysProblem(genesis.roster) : 'a genesis with a false signature';
}

const isSigned = (publicKey: string, text: string, signature: string): Promise<boolean> =>
  verifySignature(hexToBytes(publicKey), utf8ToBytes(text), hexToBytes(signature));

async function rosterKeysProblem(roster: readonly RosterSeat[]): Promise<string | null> {
  const honest = roster.every(({ id, publicKey }) => {
    const key = hexToBytes(publicKey);
    return memberIdOf(key) === id && isAcceptableKey(key);
  });
  if (!honest) return 'a roster whose ids are not those of its keys';
  for (const { publicKey, name, shareKey } of roster) {
    const problem = shareKey && (await shareKeyProblem(publicKey, shareKey));
    if (problem) return `a roster with ${name}: ${problem}`;
  }
  return null;
}
