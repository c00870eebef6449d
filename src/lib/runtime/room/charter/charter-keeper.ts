/**
 * Keeps the charter that outranks all others: accepts charters from anyone, checks their signatures and stores the
 * newest. A facilitator's tab also writes the next one. The rules are those of signaling/rules/authority.ts.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { canonical } from '#protocols/shared/kit/encoding/canonical.ts';
import {
  authorityLimits,
  type Delegation,
  type Door,
  facilitatorsOf,
  openDoor,
  type SignedOrder,
  outranks,
  signDelegation,
  signerOf,
} from '#signaling/rules/authority.ts';
import type { Clock } from '#runtime/tab/clock.ts';
import {
  type Charter,
  charterProblem,
  countAfter,
  firstCharter,
  isDelegationOf,
  signCharter,
  type SignedCharter,
  signedCharterSchemaOf,
  signedOrderProblem,
  textSignerOf,
} from './charter.ts';
import { type CharterAndDoor, withoutRemoved } from './next-epoch.ts';
import type { Activity } from '../activity.ts';
import type { Seat } from '../seats/seats.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { SerialQueue } from '#runtime/tab/serial.ts';

const recordKey = (room: string): string => `charter/${room}`;

/** A change that lost against another facilitator's is made again if it is at most this old, in ms. */
export const repeatedWithinMs = 60_000;

/**
 * An order that begins an epoch skips this many numbers. Otherwise a facilitator who gives a few orders without a network
 * would outrank it later, and undo an epoch that has writes.
 */
const epochStep = 1_000;

export interface CharterKeeperOptions {
  readonly platform: Pick<Platform, 'crypto' | 'randomBytes'>;
  readonly seat: Pick<Seat, 'id' | 'signer' | 'get' | 'put'>;
  readonly code: string;
  /** Who opened the room. */
  readonly founder: MemberId;
  readonly clock: Pick<Clock, 'now'>;
  readonly activities: readonly Activity[];
  /** Called when a charter outranks all earlier ones. The caller passes it on to everybody. */
  readonly heard: (signed: SignedCharter) => void;
  readonly adopted: (news: Adopted) => void;
}

/** The charter that this tab follows from now on, with its order. */
export interface Adopted extends SignedCharter {
  /** The charter and the order that it followed until now; both `null` if it did not know the room. */
  readonly before: Charter | null;
  readonly orderBefore: SignedOrder | null;
}

/** All that a facilitator can change. */
type Terms = {
  readonly charter: Charter;
  readonly door: Door;
  readonly deputies: readonly MemberId[];
};

/** Returns what is to change. It may be called again with a later charter, so it must have no effects. */
type Change<T> = (before: T) => Partial<T>;

interface OwnChange {
  readonly change: Change<Terms>;
  /** When the person asked for it, by the keeper's clock. */
  readonly at: number;
}

export class CharterKeeper {
  readonly #options: CharterKeeperOptions;
  #newest: SignedCharter | null = null;
  /** The last charter passed to `adopted`. A charter that is replaced while it is being stored is never passed. */
  #adopted: SignedCharter | null = null;
  /** The newest delegation that came without a charter. */
  #announced: Delegation | null = null;
  /** This tab's recent changes, each with its count in {@link Charter.changes}. */
  #recent: readonly (OwnChange & { readonly count: number })[] = [];
  /** Orders are written one after the other: each builds on the one before. */
  readonly #writing = new SerialQueue();

  constructor(options: CharterKeeperOptions) {
    this.#options = options;
  }

  /** The charter that this tab follows. */
  get newest(): SignedCharter | null {
    return this.#newest;
  }

  /** The founder, then the deputies. */
  get facilitators(): readonly MemberId[] {
    return this.#newest ? facilitatorsOf(this.#newest.order) : [this.#options.founder];
  }

  /** Loads the charter that this seat had before a reload. */
  async load(): Promise<void> {
    const kept = await this.#options.seat.get(recordKey(this.#options.code));
    if (!kept.ok || kept.value === undefined) return;
    const parsed = v.safeParse(signedCharterSchemaOf(this.#options.activities), kept.value);
    if (parsed.success) await this.offer(parsed.output);
  }

  /** Handles a charter from another member. Resolves to what is wrong with it, `null` if nothing is. */
  async offer(signed: SignedCharter): Promise<string | null> {
    if (!this.#isNews(signed.order)) return null;
    const problem = await charterProblem(signed, this.#options, this.#newest?.charter ?? null);
    if (problem) return problem;
    // A newer one may have come while the signatures were checked.
    if (!this.#isNews(signed.order) || this.#isWithdrawn(signed.order)) return null;
    await this.#adopt(signed);
    void this.#writing.run(() => this.#repeatLost());
    return null;
  }

  /**
   * Takes a delegation that came without its charter, if the founder signed it. From now on no order of a deputy whom
   * it has withdrawn is followed, even if that deputy is the only member that this tab hears.
   */
  async hearOf(delegation: Delegation): Promise<void> {
    if (!(await isDelegationOf(delegation, this.#options))) return;
    if (delegation.edition > (this.#announced?.edition ?? 0)) this.#announced = delegation;
  }

  /** Whether `order`, which came without its charter, is signed and is not older than the one that this tab follows. */
  async believes(order: SignedOrder): Promise<boolean> {
    if (this.#newest && outranks(this.#newest.order, order)) return false;
    return (await signedOrderProblem(order, this.#options)) === null;
  }

  /** Facilitators only: writes a new charter with `change`. */
  order(change: Change<Charter>): Promise<void> {
    return this.#change(({ charter }) => ({ charter: { ...charter, ...change(charter) } }));
  }

  /** Facilitators only: changes the door. Nobody can remove a facilitator. */
  orderDoor(change: (before: Door) => Door): Promise<void> {
    return this.#change(({ door }) => ({ door: change(door) }));
  }

  /** Facilitators only: changes both in one order, so that no tab sees one change without the other. */
  orderWithDoor(change: Change<CharterAndDoor>): Promise<void> {
    return this.#change(change);
  }

  /** Founder only: changes the list of deputies, and the charter in the same order. Does nothing if the list would be too long. */
  async delegate(
    change: (before: readonly MemberId[]) => readonly MemberId[],
    changeCharter: Change<Charter> = () => ({}),
  ): Promise<void> {
    const { seat, founder } = this.#options;
    if (seat.id !== founder) return;
    await this.#change((before) => {
      const deputies = [...new Set(change(before.deputies))].filter((id) => id !== founder);
      if (deputies.length > authorityLimits.deputiesMax) return {};
      // A former deputy stays in a locked room, as a guest.
      const former = before.deputies.filter((id) => !deputies.includes(id));
      const admitted = [...new Set([...before.door.admitted, ...former])];
      const charter = { ...before.charter, ...changeCharter(before.charter) };
      return { deputies, door: { ...before.door, admitted }, charter };
    });
  }

  #change(change: Change<Terms>): Promise<void> {
    const at = this.#options.clock.now();
    return this.#writing.run(() => this.#write({ change, at }));
  }

  /** Two facilitators may build on the same charter. Only one of their charters holds, so the other writes again. */
  async #repeatLost(): Promise<void> {
    const { seat, clock } = this.#options;
    const kept = this.#newest ? countOf(this.#newest.charter, seat.id) : 0;
    const lost = this.#recent.filter(({ count }) => count > kept);
    this.#recent = this.#recent.filter(({ count }) => count <= kept);
    for (const own of lost) if (clock.now() - own.at <= repeatedWithinMs) await this.#write(own);
  }

  async #write(own: OwnChange): Promise<void> {
    const { seat, code, founder, clock } = this.#options;
    if (!this.facilitators.includes(seat.id)) return;
    const newest = this.#newest;
    const before: Terms = {
      charter: newest?.charter ?? firstCharter(code),
      door: newest?.order.door ?? openDoor,
      deputies: newest?.order.delegation.deputies ?? [],
    };
    const terms = consistent({ ...before, ...own.change(before) }, this.#options);
    if (newest && canonical(terms) === canonical(before)) return;
    const beginsEpoch = terms.charter.genesis !== before.charter.genesis;
    const step = beginsEpoch ? epochStep : 1;
    const rank = await this.#rankAfter(newest?.order ?? null, terms.deputies, step);
    if (!rank) return;
    const count = countAfter(countOf(terms.charter, seat.id));
    const changes = [founder, ...terms.deputies].map((by) => ({
      by,
      count: by === seat.id ? count : countOf(terms.charter, by),
    }));
    const charter = { ...terms.charter, changes };
    const signed = await signCharter(charter, { ...rank, door: terms.door }, seat.signer);
    // Another facilitator's charter may have come while this one was signed.
    if (!this.#isNews(signed.order)) return this.#write(own);
    const recent = this.#recent.filter(({ at }) => clock.now() - at <= repeatedWithinMs);
    this.#recent = [...recent, { ...own, count }];
    await this.#adopt(signed);
  }

  /** The rank of the order after `last`. `null`: this edition has no number left, and this is not the founder's tab. */
  async #rankAfter(
    last: SignedOrder | null,
    deputies: readonly MemberId[],
    step: number,
  ): Promise<{ readonly delegation: Delegation; readonly number: number } | null> {
    const { seat, code, founder } = this.#options;
    if (last?.delegation.deputies.join() === deputies.join()) {
      const { delegation, number } = last;
      if (number + step <= authorityLimits.numberMax) return { delegation, number: number + step };
    }
    if (seat.id !== founder) return null;
    const edition = last ? last.delegation.edition + 1 : 0;
    const terms = { room: code, edition, deputies: [...deputies] };
    return { delegation: await signDelegation(terms, textSignerOf(seat.signer)), number: 0 };
  }

  #isWithdrawn(order: SignedOrder): boolean {
    const announced = this.#announced;
    if (!announced || order.delegation.edition >= announced.edition) return false;
    return ![this.#options.founder, ...announced.deputies].includes(signerOf(order));
  }

  #isNews(order: SignedOrder): boolean {
    return outranks(order, this.#newest?.order ?? null);
  }

  async #adopt(signed: SignedCharter): Promise<void> {
    const { seat, code, heard, adopted } = this.#options;
    this.#newest = signed;
    await seat.put(recordKey(code), signed as unknown as Json);
    if (this.#newest !== signed) return;
    const before = this.#adopted;
    this.#adopted = signed;
    heard(signed);
    adopted({ ...signed, before: before?.charter ?? null, orderBefore: before?.order ?? null });
  }
}

const countOf = ({ changes }: Charter, facilitator: MemberId): number =>
  changes.find(({ by }) => by === facilitator)?.count ?? 0;

/** `terms` as every tab accepts them, whatever a change asked for. Of a list that is too long, the newest ids stay. */
function consistent(
  { charter, door, deputies }: Terms,
  { founder, platform }: CharterKeeperOptions,
): Terms {
  const isFacilitator = (id: MemberId): boolean => id === founder || deputies.includes(id);
  const removed = door.removed.filter((id) => !isFacilitator(id));
  const bots = charter.bots.filter(
    ({ id, tab }) => !isFacilitator(id) && !removed.includes(id) && !removed.includes(tab),
  );
  const { conductor, next } = charter;
  return {
    charter: {
      ...charter,
      bots,
      next: next && withoutRemoved(next, removed, bots, platform.randomBytes),
      conductor: conductor !== null && isFacilitator(conductor) ? conductor : null,
    },
    door: {
      ...door,
      admitted: door.admitted.slice(-authorityLimits.admittedMax),
      removed: removed.slice(-authorityLimits.removedMax),
    },
    deputies,
  };
}
