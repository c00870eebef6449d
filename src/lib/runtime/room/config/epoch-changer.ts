/**
 * Takes a room from one epoch to the next. An epoch that carries the state must wait until the running cluster has
 * committed a `stop`, which can take any time and cannot be withdrawn. So the order is first written into the room
 * config, as `next`, where the founder and the seats see it (`epoch/order-sender.ts`). Every facilitator's tab that sees
 * the end starts the next epoch. All of them sign the same genesis.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { initialMembersMax } from '#protocols/shared/contract/service/rights.ts';
import {
  type SwitchChoice,
  switchesForSeats,
  switchesProblem,
} from '#protocols/shared/contract/switches.ts';
import type { RoomPace } from '#protocols/shared/contract/timing.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
import { isEpochUnsafe } from '#runtime/forks/tolerance.ts';
import { firstFacilitatorOf } from '../entry/hall-hosting.ts';
import { measurePace } from '../epoch/automatic-pace.ts';
import { agreedEpochEndOf, hasNoCommonEndState, type EpochEndReport } from '../epoch/base-state.ts';
import type { EpochRun } from '../epoch/epoch-run.ts';
import {
  type Genesis,
  genesisDigest,
  isSameEpochPlan,
  usesAggregateSignatures,
  rosterProblem,
  type RosterSeat,
  type SeatNames,
} from '#runtime/membership/genesis.ts';
import { membersToGrant } from '../epoch/order-sender.ts';
import type { RoomSession } from '../session.ts';
import type { RoomConfigUpdate } from './config-store.ts';
import {
  type RoomConfig,
  nextConfigCounterValue,
  type NextEpoch,
  signGenesis,
} from './room-config.ts';
import { thresholdKeysFor, hasGenesis, withEpochStarted, withNextEpoch } from './next-epoch.ts';

export interface EpochPlan extends SwitchChoice {
  readonly protocol: RoomProtocolName;
  /** Members who get a seat, in the order of the ring. */
  readonly seats: readonly MemberId[];
  /** The choice for this epoch and later ones. Absent: the room keeps its choice. */
  readonly profile?: RoomPace | undefined;
  /** `carried`: with the state of the running epoch, which needs that epoch's quorum. `empty`: without any state. */
  readonly state: 'carried' | 'empty';
  /** The bug that all replicas have, by its name in the harness; `null`: none. */
  readonly bug: string | null;
  /** See the field of the genesis. */
  readonly repeatsLie?: true;
  /** Members without a seat who go to the hall when the epoch begins. Until then, the quorum may need them. */
  readonly toHall?: readonly MemberId[];
}

/** The result of ordering an epoch. `ok` means that it has begun or is pending. A failed order never takes effect. */
export type EpochChangeOutcome =
  | { readonly ok: true }
  | { readonly ok: false; readonly error: string };

/** How long to wait for a newer room config when one may be in flight. */
const catchUpMs = 4_000;

export class EpochChanger {
  readonly #session: RoomSession;
  /**
   * The newest room config that this tab has stored and forwarded. We act only on this one, so that peers get the order
   * for a new epoch before the `stop` command for the old one.
   */
  #roomConfig: RoomConfig | null = null;
  #waitsSince: number | null = null;
  #isCatchingUp = false;
  /** The last room config for which this tab has acted on the end of the epoch. */
  #handled: RoomConfig | null = null;

  constructor(session: RoomSession) {
    this.#session = session;
    session.listen((event) => {
      if (event.type === 'roomConfig') this.#onRoomConfig(event);
      if (event.type === 'changed') this.#advance();
    });
  }

  /** How long the next epoch has been pending, as seen by this tab; 0 if none is pending. */
  get waitedMs(): number {
    return this.#waitsSince === null ? 0 : this.#session.clock.now() - this.#waitsSince;
  }

  /** The agreed index and state at which the epoch ended; `null` if no end is agreed yet. */
  agreedEnd(run: EpochRun): EpochEndReport | null {
    return agreedEpochEndOf(this.#session.epochs.ends.reports, run, this.#session.id);
  }

  /** Orders the first or the next epoch. Resolves when the order is written, which may be before the epoch begins. */
  async order(plan: EpochPlan): Promise<EpochChangeOutcome> {
    const session = this.#session;
    const { roomConfig, epochs, config } = session;
    if (!roomConfig) return { ok: false, error: 'The room is not open yet.' };
    const profile = plan.profile ?? roomConfig.profile;
    const pace =
      profile === 'automatic' ? await measurePace(session, plan.seats, 'facilitator') : profile;
    if (usesAggregateSignatures(plan.protocol, plan.switches))
      await epochs.shareKeys.collect(plan.seats);
    const roster = plan.seats.map((id) => rosterSeat(session, id)).filter((seat) => seat !== null);
    const problem =
      rosterProblem(plan.protocol, roster.length, plan.switches) ??
      switchesProblem(plan.switches, protocolNamed(plan.protocol).switches) ??
      shareKeysProblem(plan, roster, session);
    if (problem) return { ok: false, error: problem };
    const running = roomConfig.genesis?.genesis ?? null;
    const draft = draftOf({ ...plan, profile: pace }, roster, roomConfig, session);
    const toHall = [...(plan.toHall ?? [])];
    // Without consensus the replicas' states may differ, so such an epoch has no state to carry over (NC10).
    if (!running || plan.state === 'empty' || protocolNamed(running.protocol).isUnordered) {
      await this.#startNow(running, draft, toHall, profile);
    } else if (protocolNamed(running.protocol).instances) {
      // An epoch without clients cannot change the state. It passes on the one that it got.
      const carried = running.carried && carriedFrom(running, running.carried);
      const genesis = { ...draft, carried, createdAt: running.createdAt };
      await this.#startNow(running, genesis, toHall, profile);
    } else {
      const bots = roster.flatMap(({ id }) =>
        roomConfig.bots.some((bot) => bot.id === id) ? id : [],
      );
      const seatNames = seatNamesIn(session, draft);
      const next = { draft: { ...draft, createdAt: running.createdAt }, seatNames, bots, toHall };
      await config.store.update((now) =>
        hasGenesis(now, running) ? withNextEpoch({ ...now, profile }, next) : {},
      );
    }
    return this.#outcomeOf(running, draft);
  }

  #outcomeOf(running: Genesis | null, draft: Genesis): EpochChangeOutcome {
    const { roomConfig, isFacilitator } = this.#session;
    const newest = roomConfig?.next?.draft ?? roomConfig?.genesis?.genesis;
    if (newest && isSameEpochPlan(newest, draft)) return { ok: true };
    // The order is pending, or it lost to a concurrent config and the config store will retry it.
    if (roomConfig && isFacilitator && hasGenesis(roomConfig, running)) return { ok: true };
    return { ok: false, error: notStarted };
  }

  async #startNow(
    running: Genesis | null,
    genesis: Genesis,
    toHall: readonly MemberId[],
    profile: RoomPace,
  ): Promise<void> {
    const { id, config, seat } = this.#session;
    const signed = await signGenesis(genesis, seat.signer);
    const seatNames = seatNamesIn(this.#session, genesis);
    await config.store.updateWithDoor((now) => {
      if (!hasGenesis(now.roomConfig, running)) return {};
      const roomConfig = { ...now.roomConfig, profile, seatNames };
      return withEpochStarted({ roomConfig, door: now.door }, signed, id, toHall);
    });
  }

  #onRoomConfig({ roomConfig, before }: RoomConfigUpdate): void {
    const { facilitators, clock } = this.#session;
    this.#roomConfig = roomConfig;
    this.#waitsSince = roomConfig.next ? (this.#waitsSince ?? clock.now()) : null;
    if (before || !roomConfig.next || facilitators.length === 1) return;
    // Wait for a newer config: this one may be from disk, and another facilitator may have started an epoch since.
    this.#isCatchingUp = true;
    clock.setTimeout(() => {
      this.#isCatchingUp = false;
      this.#advance();
    }, catchUpMs);
  }

  /**
   * Whether this tab starts the next epoch at once. After a fork, each facilitator would pass on another store, so the
   * others give the first one time.
   */
  get #startsFirst(): boolean {
    const session = this.#session;
    const { run, forensics } = session;
    const declarationOf = forensics.declarationOf.bind(forensics);
    const isUnsafe =
      run && isEpochUnsafe({ genesis: run.genesis, membership: run.membership, declarationOf });
    return !isUnsafe || firstFacilitatorOf(session) === session.id;
  }

  /** Drives an epoch change: asks the running cluster to stop, or starts the next epoch once it has stopped. */
  #advance(): void {
    const { run, isFacilitator, clock } = this.#session;
    const roomConfig = this.#roomConfig;
    if (!run || !roomConfig || !isFacilitator || this.#isCatchingUp) return;
    if (roomConfig === this.#handled || !hasGenesis(roomConfig, run.genesis)) return;
    const end = this.agreedEnd(run);
    if (end || hasNoCommonEndState(this.#session.epochs.ends.reports, run)) {
      this.#handled = roomConfig;
      const { next } = roomConfig;
      if (!next) clock.setTimeout(() => this.#restartSameEpoch(run), catchUpMs);
      else if (this.#startsFirst) void this.#startNext(run.genesis, next, end);
      else clock.setTimeout(() => void this.#startNext(run.genesis, next, end), catchUpMs);
    } else if (roomConfig.next) {
      this.#session.epochs.orderSender.endEpoch();
    }
  }

  /**
   * Signs and publishes the genesis of the pending epoch.
   * @param end the final state of the ended epoch; if `null`, the next epoch starts empty
   */
  async #startNext(
    ended: Genesis,
    { draft, seatNames = [] }: NextEpoch,
    end: EpochEndReport | null,
  ): Promise<void> {
    const { id, config, seat } = this.#session;
    const genesis = { ...draft, carried: end && carriedFrom(ended, end) };
    const signed = await signGenesis(genesis, seat.signer);
    // Once the epoch has begun it may have writes, so a retry of this change overrides any other pending plan.
    let hasBegun = false;
    await config.store.updateWithDoor((now) => {
      const isWanted = hasBegun || isSame(now.roomConfig.next?.draft, draft);
      if (!isWanted || !hasGenesis(now.roomConfig, ended)) return {};
      const roomConfig = { ...now.roomConfig, seatNames };
      return withEpochStarted({ roomConfig, door: now.door }, signed, id, []);
    });
    hasBegun = true;
  }

  /**
   * Orders a new epoch with the same settings, when an epoch has ended and none is pending. That happens if the config
   * with the order was lost, for example because its deputy was withdrawn at that moment.
   */
  #restartSameEpoch({ genesis, membership }: EpochRun): void {
    const { roomConfig } = this.#session;
    if (!roomConfig || roomConfig.next || !hasGenesis(roomConfig, genesis)) return;
    const { protocol, bug, switches, autoSwitches } = genesis;
    const seats = membership.voters;
    void this.order({ protocol, seats, state: 'carried', bug, switches, autoSwitches });
  }
}

const carriedFrom = (
  ended: Genesis,
  { index, state }: Pick<EpochEndReport, 'index' | 'state'>,
): Genesis['carried'] => ({ cluster: genesisDigest(ended), index, state });

/** The genesis of `plan` if it starts empty. */
function draftOf(
  plan: EpochPlan & Pick<Genesis, 'profile'>,
  seats: readonly RosterSeat[],
  roomConfig: RoomConfig,
  session: RoomSession,
): Genesis {
  const { clock, randomBytes } = session.platform;
  const { founder } = session;
  const others = membersToGrant(session).filter(
    (id) => id !== founder && !seats.some((seat) => seat.id === id),
  );
  return {
    version: 1,
    room: roomConfig.room,
    epoch: nextConfigCounterValue(roomConfig.genesis?.genesis.epoch ?? 0),
    protocol: plan.protocol,
    protocolVersion: protocolNamed(plan.protocol).version,
    profile: plan.profile,
    roster: usesAggregateSignatures(plan.protocol, plan.switches)
      ? [...seats]
      : seats.map(({ id, publicKey }) => ({ id, publicKey })),
    founder,
    members: others.slice(0, initialMembersMax),
    ...thresholdKeysFor(plan.protocol, seats, randomBytes),
    carried: null,
    bug: plan.bug,
    switches: switchesForSeats(plan, seats.length, protocolNamed(plan.protocol).switches),
    autoSwitches: [...(plan.autoSwitches ?? [])],
    ...(plan.repeatsLie && { repeatsLie: true }),
    createdAt: clock.wallClock(),
  };
}

/** The roster entry for a member; `null` if this tab does not know the member's key. */
function rosterSeat(session: RoomSession, id: MemberId): RosterSeat | null {
  const { run, roomConfig, seat, members, network, id: own } = session;
  const known = [...(roomConfig?.next?.draft.roster ?? []), ...(run?.genesis.roster ?? [])];
  const seated = known.find((seat) => seat.id === id);
  const linkKey = id === own ? seat.signer.publicKey : network.relays.keyOf(id);
  const publicKey = seated?.publicKey ?? (linkKey && bytesToHex(linkKey));
  const shareKey = members.get(id)?.shareKey ?? seated?.shareKey;
  return publicKey ? { id, publicKey, ...(shareKey && { shareKey }) } : null;
}

const seatNamesIn = (session: RoomSession, { roster }: Genesis): SeatNames =>
  roster.map(({ id }) => ({ id, name: session.nameOf(id) }));

/** An error message that names the seats without a required BLS key, or `null`. Their keys are already verified. */
function shareKeysProblem(
  { protocol, switches }: EpochPlan,
  seats: readonly RosterSeat[],
  session: RoomSession,
): string | null {
  if (!usesAggregateSignatures(protocol, switches)) return null;
  const without = seats.filter(({ shareKey }) => shareKey === undefined);
  if (without.length === 0) return null;
  const names = without.map(({ id }) => session.nameOf(id)).join(', ');
  return `These have not proved their BLS keys yet: ${names}. Try again, or use list certificates.`;
}

const notStarted =
  'The cluster did not start: another facilitator was faster, or you no longer lead this room.';
