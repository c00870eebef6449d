/**
 * Holds the room config that outranks all others: accepts configs from anyone, checks their signatures and stores the
 * newest. A facilitator's tab also writes the next one. The rules are those of signaling/rules/signed-policy.ts.
 */
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import {
  policyLimits,
  type Delegation,
  type Door,
  facilitatorsOf,
  initialOpenDoor,
  type SignedPolicy,
  policyOutranks,
  signDelegation,
  policySignerOf,
} from '#signaling/rules/signed-policy.ts';
import type { Clock } from '#runtime/platform/clock.ts';
import {
  type RoomConfig,
  roomConfigProblem,
  nextConfigCounterValue,
  initialRoomConfig,
  isDelegationOf,
  signRoomConfig,
  type SignedRoomConfig,
  signedRoomConfigSchemaOf,
  signedPolicyProblem,
  textSignerOf,
} from './room-config.ts';
import { numberStepOf } from './concurrent-epochs.ts';
import { type RoomConfigAndDoor, withoutRemovedSeats } from './next-epoch.ts';
import type { Activity } from '../activity.ts';
import type { Seat } from '../seats/seats.ts';
import type { Platform } from '#runtime/platform/platform.ts';
import { SerialQueue } from '#runtime/tab/serial-queue.ts';

const recordKey = (room: string): string => `config/${room}`;

/** A change that lost to another facilitator's concurrent change is retried if it is at most this old, in ms. */
export const configRetryWindowMs = 60_000;

export interface RoomConfigStoreOptions {
  readonly platform: Pick<Platform, 'crypto' | 'randomBytes'>;
  readonly seat: Pick<Seat, 'id' | 'signer' | 'get' | 'put'>;
  readonly code: string;
  /** The member who opened the room. */
  readonly founder: MemberId;
  readonly clock: Pick<Clock, 'now'>;
  readonly activities: readonly Activity[];
  /** Set only in a breakout group's room. A config that it does not allow is neither adopted nor written. */
  readonly group?: { allows(signed: SignedRoomConfig): boolean } | null;
  /** Called when a room config outranks all earlier ones. The caller passes it on. */
  readonly onNewest: (signed: SignedRoomConfig) => void;
  readonly adopted: (event: RoomConfigUpdate) => void;
}

/** The room config that this tab follows from now on, with its signed policy. */
export interface RoomConfigUpdate extends SignedRoomConfig {
  /** The previous config and policy; both are `null` if this is the tab's first config. */
  readonly before: RoomConfig | null;
  readonly policyBefore: SignedPolicy | null;
  /** Whether the new config lacks orders of this tab's facilitator that are too old to be retried. */
  readonly hasLostOrders: boolean;
}

/** All that a facilitator can change. */
type Terms = {
  readonly roomConfig: RoomConfig;
  readonly door: Door;
  readonly deputies: readonly MemberId[];
};

/** Computes the fields to change. It may be retried on a newer room config, so it must have no side effects. */
type Change<T> = (before: T) => Partial<T>;

interface OwnChange {
  readonly change: Change<Terms>;
  /** When the facilitator requested the change, by this store's clock. */
  readonly at: number;
}

export class RoomConfigStore {
  readonly #options: RoomConfigStoreOptions;
  #newest: SignedRoomConfig | null = null;
  /** The last config passed to `adopted`. One that is replaced while it is being stored is never passed. */
  #adopted: SignedRoomConfig | null = null;
  /** Whether a config since `#adopted` has lost orders of this tab for good. */
  #hasLostOrders = false;
  /** The newest signed list of deputies that arrived without a room config. */
  #announced: Delegation | null = null;
  /** This tab's recent changes, each with its count in {@link RoomConfig.changes}. */
  #recent: readonly (OwnChange & { readonly count: number })[] = [];
  /** Changes are written one after the other: each builds on the one before. */
  readonly #writing = new SerialQueue();

  constructor(options: RoomConfigStoreOptions) {
    this.#options = options;
  }

  /** The room config that this tab follows. */
  get newest(): SignedRoomConfig | null {
    return this.#newest;
  }

  /** The founder, then the deputies. */
  get facilitators(): readonly MemberId[] {
    return this.#newest ? facilitatorsOf(this.#newest.policy) : [this.#options.founder];
  }

  /** Loads the room config that this seat had before a reload. */
  async load(): Promise<void> {
    const stored = await this.#options.seat.get(recordKey(this.#options.code));
    if (!stored.ok || stored.value === undefined) return;
    const parsed = v.safeParse(signedRoomConfigSchemaOf(this.#options.activities), stored.value);
    if (parsed.success) await this.offer(parsed.output);
  }

  /** Handles a room config from another member. Resolves to what is wrong with it, `null` if nothing is. */
  async offer(signed: SignedRoomConfig): Promise<string | null> {
    if (!this.#isNewer(signed.policy)) return null;
    const problem = await roomConfigProblem(signed, this.#options, this.#newest);
    if (problem) return problem;
    if (this.#options.group?.allows(signed) === false)
      return 'an order that this room does not allow';
    // A newer config may have arrived while the signatures were being verified.
    if (!this.#isNewer(signed.policy) || this.#isWithdrawn(signed.policy)) return null;
    await this.#adopt(signed);
    void this.#writing.run(() => this.#repeatLost());
    return null;
  }

  /**
   * Accepts a delegation that arrived without its room config, if the founder signed it. From then on, policies of the
   * deputies that it revokes are ignored, even if such a deputy is this tab's only peer.
   */
  async acceptDelegation(delegation: Delegation): Promise<void> {
    if (!(await isDelegationOf(delegation, this.#options))) return;
    if (delegation.edition > (this.#announced?.edition ?? 0)) this.#announced = delegation;
  }

  /** Whether `id` is a deputy by a delegation that is newer than this tab's room config. */
  isAnnouncedDeputy(id: MemberId): boolean {
    const announced = this.#announced;
    const known = this.#newest?.policy.delegation.edition ?? 0;
    return announced !== null && announced.edition > known && announced.deputies.includes(id);
  }

  /** Whether a policy that came without its config is signed and is not older than the one that this tab follows. */
  async isCurrentPolicy(policy: SignedPolicy): Promise<boolean> {
    if (this.#newest && policyOutranks(this.#newest.policy, policy)) return false;
    return (await signedPolicyProblem(policy, this.#options, this.#newest?.policy)) === null;
  }

  /** Facilitators only: writes a new room config with `change`. */
  update(change: Change<RoomConfig>): Promise<void> {
    return this.#change(({ roomConfig }) => ({
      roomConfig: { ...roomConfig, ...change(roomConfig) },
    }));
  }

  /** Facilitators only: changes the door. Nobody can remove a facilitator. */
  updateDoor(change: (before: Door) => Door): Promise<void> {
    return this.#change(({ door }) => ({ door: change(door) }));
  }

  /** Facilitators only: changes the config and the door atomically, so no tab sees one change without the other. */
  updateWithDoor(change: Change<RoomConfigAndDoor>): Promise<void> {
    return this.#change(change);
  }

  /**
   * Founder only: changes the list of deputies, and the config in the same update. Does nothing if the list would be
   * too long.
   */
  async delegate(
    change: (before: readonly MemberId[]) => readonly MemberId[],
    changeRoomConfig: Change<RoomConfig> = () => ({}),
  ): Promise<void> {
    const { seat, founder } = this.#options;
    if (seat.id !== founder) return;
    await this.#change((before) => {
      const deputies = [...new Set(change(before.deputies))].filter((id) => id !== founder);
      if (deputies.length > policyLimits.deputiesMax) return {};
      // A former deputy stays in a locked room, as a guest.
      const former = before.deputies.filter((id) => !deputies.includes(id));
      const admitted = [...new Set([...before.door.admitted, ...former])];
      const roomConfig = { ...before.roomConfig, ...changeRoomConfig(before.roomConfig) };
      return { deputies, door: { ...before.door, admitted }, roomConfig };
    });
  }

  #change(change: Change<Terms>): Promise<void> {
    const at = this.#options.clock.now();
    return this.#writing.run(() => this.#write({ change, at }));
  }

  /** Retries this tab's lost changes. If two facilitators change the same config concurrently, only one wins. */
  async #repeatLost(): Promise<void> {
    const { seat } = this.#options;
    const stored = this.#newest ? countOf(this.#newest.roomConfig, seat.id) : 0;
    const lost = this.#recent.filter(({ count }) => count > stored);
    this.#recent = this.#recent.filter(({ count }) => count <= stored);
    for (const own of lost) if (this.#mayRepeat(own)) await this.#write(own);
  }

  #mayRepeat({ at }: OwnChange): boolean {
    return this.#options.clock.now() - at <= configRetryWindowMs;
  }

  #losesOrders(before: RoomConfig, after: RoomConfig): boolean {
    const { id } = this.#options.seat;
    const kept = countOf(after, id);
    const repeated = this.#recent.filter((own) => own.count > kept && this.#mayRepeat(own));
    return this.facilitators.includes(id) && countOf(before, id) > kept + repeated.length;
  }

  async #write(own: OwnChange): Promise<void> {
    const { seat, code, founder } = this.#options;
    if (!this.facilitators.includes(seat.id)) return;
    const newest = this.#newest;
    const before: Terms = {
      roomConfig: newest?.roomConfig ?? initialRoomConfig(code),
      door: newest?.policy.door ?? initialOpenDoor,
      deputies: newest?.policy.delegation.deputies ?? [],
    };
    const terms = consistent({ ...before, ...own.change(before) }, this.#options);
    if (newest && canonicalJson(terms) === canonicalJson(before)) return;
    const step = numberStepOf(before.roomConfig, terms.roomConfig, seat.id);
    const rank = await this.#rankAfter(newest?.policy ?? null, terms.deputies, step);
    if (!rank) return;
    const count = nextConfigCounterValue(countOf(terms.roomConfig, seat.id));
    const changes = [founder, ...terms.deputies].map((by) => ({
      by,
      count: by === seat.id ? count : countOf(terms.roomConfig, by),
    }));
    const roomConfig = { ...terms.roomConfig, changes };
    const signed = await signRoomConfig(roomConfig, { ...rank, door: terms.door }, seat.signer);
    if (this.#options.group?.allows(signed) === false) return;
    // Another facilitator's room config may have come while this one was signed.
    if (!this.#isNewer(signed.policy)) return this.#write(own);
    const recent = this.#recent.filter((one) => this.#mayRepeat(one));
    this.#recent = [...recent, { ...own, count }];
    await this.#adopt(signed);
  }

  /**
   * The delegation and number for the policy after `last`. Returns `null` if a new delegation is needed, because the
   * deputies changed or the numbers ran out, and this tab is not the founder's.
   */
  async #rankAfter(
    last: SignedPolicy | null,
    deputies: readonly MemberId[],
    step: number,
  ): Promise<{ readonly delegation: Delegation; readonly number: number } | null> {
    const { seat, code, founder } = this.#options;
    if (last?.delegation.deputies.join() === deputies.join()) {
      const { delegation, number } = last;
      if (number + step <= policyLimits.numberMax) return { delegation, number: number + step };
    }
    if (seat.id !== founder) return null;
    const edition = last ? last.delegation.edition + 1 : 0;
    const terms = { room: code, edition, deputies: [...deputies] };
    return { delegation: await signDelegation(terms, textSignerOf(seat.signer)), number: 0 };
  }

  #isWithdrawn(policy: SignedPolicy): boolean {
    const announced = this.#announced;
    if (!announced || policy.delegation.edition >= announced.edition) return false;
    return ![this.#options.founder, ...announced.deputies].includes(policySignerOf(policy));
  }

  #isNewer(policy: SignedPolicy): boolean {
    return policyOutranks(policy, this.#newest?.policy ?? null);
  }

  async #adopt(signed: SignedRoomConfig): Promise<void> {
    const { seat, code, onNewest, adopted } = this.#options;
    const replaced = this.#newest;
    this.#newest = signed;
    // Compare before storing: a retry may run meanwhile, and it counts this tab's changes anew.
    if (replaced) this.#hasLostOrders ||= this.#losesOrders(replaced.roomConfig, signed.roomConfig);
    await seat.put(recordKey(code), signed as unknown as Json);
    if (this.#newest !== signed) return;
    const before = this.#adopted;
    const hasLostOrders = this.#hasLostOrders;
    this.#adopted = signed;
    this.#hasLostOrders = false;
    onNewest(signed);
    adopted({
      ...signed,
      before: before?.roomConfig ?? null,
      policyBefore: before?.policy ?? null,
      hasLostOrders,
    });
  }
}

const countOf = ({ changes }: RoomConfig, facilitator: MemberId): number =>
  changes.find(({ by }) => by === facilitator)?.count ?? 0;

/** Repairs `terms` so that every tab accepts them. A list that is too long keeps its newest ids. */
function consistent(
  { roomConfig, door, deputies }: Terms,
  { founder, platform }: RoomConfigStoreOptions,
): Terms {
  const isFacilitator = (id: MemberId): boolean => id === founder || deputies.includes(id);
  const removed = door.removed.filter((id) => !isFacilitator(id));
  const bots = roomConfig.bots.filter(
    ({ id, tab }) => !isFacilitator(id) && !removed.includes(id) && !removed.includes(tab),
  );
  const { presenter, next, rollCall } = roomConfig;
  return {
    roomConfig: {
      ...roomConfig,
      bots,
      next: next && withoutRemovedSeats(next, removed, bots, platform.randomBytes),
      presenter: presenter !== null && isFacilitator(presenter) ? presenter : null,
      rollCall: rollCall && isFacilitator(rollCall.counter) ? rollCall : null,
    },
    door: {
      ...door,
      admitted: door.admitted.slice(-policyLimits.admittedMax),
      removed: removed.slice(-policyLimits.removedMax),
    },
    deputies,
  };
}
