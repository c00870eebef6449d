/**
 * Who runs a room, and who may take it over. Tabs and the signaling server both use these rules.
 *
 * With every order the facilitator signs a list of its successors: everybody who is here, in the order in which they
 * came. A take-over is an order of somebody else. It contains the last signed step of everybody who had the room
 * before, so each tab can check that the chain goes back to whoever opened the room.
 *
 * 1. When the facilitator has been silent for {@link goneMs}, the first successor who is here may take over. After each
 *    further {@link goneMs} the next one may, too. If none of them is here, whoever is here may.
 * 2. Other successors who do not hear the facilitator either sign that: they support the take-over.
 * 3. A facilitator who is still here answers a take-over with a new edition of its step, which ends the take-over. Tabs
 *    that did not support it wait {@link answerMs} for that answer. A facilitator who was gone does not answer, and
 *    follows.
 * 4. Nobody else can tell who was gone when. So where two successions differ, {@link compare} decides, the same for
 *    everybody: the later edition; then the take-over with more support; then the successor named first.
 *
 * So a lying successor gets the room only while the facilitator is gone, and loses it to whoever has more support.
 * Whoever had the room before can take it back at any time, since all later facilitators have it from them.
 */
import { hexToBytes } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/contract/ids.ts';
import { isAcceptableKey, memberIdOf } from '#protocols/contract/keys.ts';
import { successionLimits, type Step, type Succession } from './messages.ts';

/** Longer than a reload, which takes a slow phone ten seconds. */
export const goneMs = 20_000;
/** Even a busy page answers within seconds. */
export const answerMs = 3_000;

/** A tab asks for its facilitator with nearly every message, and an id is a hash. */
const holders = new WeakMap<object, MemberId>();

export function holderOf(step: Pick<Step, 'publicKey'>): MemberId {
  const holder = holders.get(step) ?? memberIdOf(hexToBytes(step.publicKey));
  holders.set(step, holder);
  return holder;
}

/** `founder` opened the room, and runs it as long as nobody has signed anything. */
export function facilitatorOf(succession: Succession, founder: string): MemberId {
  const last = succession.at(-1);
  return last ? holderOf(last) : (founder as MemberId);
}

/** The successors to name next: everybody named before, then those who have come since. */
export function namedNext(
  before: readonly string[],
  people: { readonly here: readonly string[]; readonly removed: readonly string[] },
): string[] {
  const { here, removed } = people;
  const { namedMax } = successionLimits;
  const all = [...new Set([...before, ...here])].filter((id) => !removed.includes(id));
  const present = all.filter((id) => here.includes(id));
  // Absent members keep their places, unless the list is full and at least half of it is absent.
  const isHeld = all.slice(0, namedMax).filter((id) => here.includes(id)).length > namedMax / 2;
  return (all.length <= namedMax || isHeld ? all : present).slice(0, namedMax);
}

export interface Turn {
  readonly id: MemberId;
  /** How long the facilitator must have been gone, in ms. */
  readonly afterMs: number;
}

/** Who may take over, and when (rule 1). `here`: everybody but the facilitator, in any order. */
export function turnsOf(succession: Succession, here: readonly MemberId[]): readonly Turn[] {
  const named = succession.at(-1)?.named ?? [];
  const first = named.flatMap((id) => here.find((one) => one === id) ?? []);
  const order = first.length > 0 ? first : [...here].sort();
  return order.map((id, i) => ({ id, afterMs: goneMs * (i + 1) }));
}

/** What a tab knows of itself and the others when it hears of a take-over. */
export interface Witness {
  readonly self: MemberId;
  /** The member to whom the facilitator hands the room; `null`: nobody. */
  readonly handedTo: string | null;
  /** Everybody who is here, this member included, except the facilitator. */
  readonly here: readonly MemberId[];
  /** Whether others have heard this tab since its last order came, or at least for a good while. */
  readonly wasHere: boolean;
}

/** What a tab that follows `known` does about `claim`, which outranks it (rule 3). */
export function answerTo(
  claim: Succession,
  known: Succession,
  { founder, ...witness }: Witness & { readonly founder: MemberId },
): 'follow' | 'wait' | 'object' {
  const { self, handedTo, here, wasHere } = witness;
  const before = facilitatorOf(known, founder);
  const after = facilitatorOf(claim, founder);
  if (after === before || after === handedTo) return 'follow';
  const place = claim.findIndex((step) => holderOf(step) === before);
  // The claim does not contain this facilitator: it comes from earlier ones, or from another part of the room.
  if (place < 0 && before !== founder) return 'follow';
  if (before === self) return wasHere ? 'object' : 'follow';
  const next = claim[place + 1];
  if (next?.supporters.some((supporter) => holderOf(supporter) === self)) return 'follow';
  const named = known.at(-1)?.named ?? [];
  const isNamed = next !== undefined && named.includes(holderOf(next));
  const isFirst = named.includes(self) && turnsOf(known, here)[0]?.id === self;
  return !isNamed && isFirst && wasHere ? 'object' : 'wait';
}

/** Positive if `a` outranks `b`; 0 if both are of the same facilitator in the same edition (rule 4). */
export function compare(a: Succession, b: Succession, founder: string): number {
  const [ours, theirs] = [ranksOf(a, founder), ranksOf(b, founder)];
  for (const [i, one] of ours.entries()) {
    const other = theirs[i];
    if (!other) break;
    const difference =
      one.support - other.support ||
      other.place - one.place ||
      Number(one.id < other.id) - Number(other.id < one.id) ||
      one.edition - other.edition;
    if (difference !== 0) return difference;
  }
  return ours.length - theirs.length;
}

interface Rank {
  readonly id: string;
  readonly edition: number;
  readonly support: number;
  /** Its place among the successors named by the facilitator before; behind all of them if it was not named. */
  readonly place: number;
}

function ranksOf(succession: Succession, founder: string): readonly Rank[] {
  const ranks: Rank[] = [];
  const last = successionLimits.namedMax;
  let named: readonly string[] = [];
  for (const step of succession) {
    const id = holderOf(step);
    // Somebody may enter by code a room that everybody has left. Then no step of the founder is known.
    if (ranks.length === 0 && id !== founder) {
      ranks.push({ id: founder, edition: 0, support: 0, place: last });
    }
    const place = named.indexOf(id);
    const support = step.supporters.length;
    ranks.push({ id, edition: step.edition, support, place: place < 0 ? last : place });
    named = step.named;
  }
  return ranks;
}

/** Why these steps cannot follow each other, in words, or `null`. Does not check signatures. */
export function successionProblem(succession: Succession): string | null {
  const holders = succession.map(holderOf);
  if (new Set(holders).size < holders.length) return 'a succession with somebody in it twice';
  for (const [i, { publicKey, supporters }] of succession.entries()) {
    const ids = supporters.map(holderOf);
    const named = succession[i - 1]?.named ?? [];
    const own = holders[i] as MemberId;
    // Named successors have already proved a valid key over a link.
    if (!named.includes(own) && !isAcceptableKey(hexToBytes(publicKey))) return 'an invalid key';
    const isGood = ids.every((id) => named.includes(id) && id !== own);
    if (!isGood || new Set(ids).size < ids.length) return 'a supporter who may not support';
  }
  return null;
}

export interface SignedText {
  readonly publicKey: string;
  readonly text: string;
  readonly signature: string;
}

/** All signatures that must be valid for `succession` to hold in `room`. */
export function* signedTexts(succession: Succession, room: string): Generator<SignedText> {
  let former = '';
  for (const step of succession) {
    const { publicKey, signature, supporters } = step;
    yield { publicKey, signature, text: stepText(step, { room, former }) };
    const text = supportText({ room, former, successor: holderOf(step) });
    for (const supporter of supporters) yield { ...supporter, text };
    former = signature;
  }
}

/** What a facilitator signs. `former`: the signature of the step before; empty for the first. */
export function stepText(
  { number, edition, named, supporters, charter }: Omit<Step, 'publicKey' | 'signature'>,
  { room, former }: { readonly room: string; readonly former: string },
): string {
  const lists = [named, supporters.map(({ publicKey }) => publicKey)];
  const words = [room, former, number, edition, charter, ...lists.map((list) => list.join(','))];
  return `synod/charter/2 ${words.join(' ')}`;
}

/** What a supporter signs: it does not hear the facilitator of the step `former`, and accepts `successor`. */
export function supportText(said: {
  readonly room: string;
  readonly former: string;
  readonly successor: MemberId;
}): string {
  return `synod/support/1 ${said.room} ${said.former} ${said.successor}`;
}
