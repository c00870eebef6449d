/**
 * Carries the holds on a room's clocks between its tabs. A holder repeats its claim, and each tab decides by the signed
 * room config and by its own clock whether that claim counts.
 */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import { ClockHolds } from '#runtime/desk/clock-holds.ts';
import type { RoomSession } from '../session.ts';
import { reportIntervalMs } from '#runtime/reports/machine.ts';
import type { DeskMessageOf } from '#runtime/reports/desk-deeds.ts';
import { throttled } from './throttle.ts';

/** A claim ends if its holder has not repeated it for this long, in ms. A tab that dies says no goodbye. */
export const claimSilentMsMax = 7 * reportIntervalMs;
/** The shortest time between two claims of this tab, in ms. */
const claimEveryMs = 50;

interface Claim {
  readonly cluster: string;
  readonly starts: number;
  /** When the claim was last repeated, by this tab's clock. */
  readonly heardAt: number;
}

export class ClockStop {
  readonly #holds = new ClockHolds<MemberId>();
  readonly #session: RoomSession;
  readonly #changed: () => void;
  readonly #claims = new MemberMap<Claim>();
  readonly #announce: () => void;

  /** @param changed called when {@link holders} has changed */
  constructor(session: RoomSession, changed: () => void) {
    this.#session = session;
    this.#changed = changed;
    this.#announce = throttled(session.clock, claimEveryMs, () => {
      if (session.run?.seated)
        session.network.router.broadcast(this.#ownMessage(session.run.setting));
    });
  }

  /** The seats whose claims count now, in roster order. */
  get holders(): readonly MemberId[] {
    return this.#holds.holders;
  }

  /** Whether a held message stops the clocks. Unless a facilitator has chosen, it does in a demo outside lessons. */
  get isAllowed(): boolean {
    const { roomConfig, door, presenter, isGroup } = this.#session;
    // A guest signs the config of a group, and so cannot give the permission.
    if (!roomConfig || isGroup) return false;
    const isDemo = door.isPrivate === true || roomConfig.seatsNewcomers;
    return roomConfig.clockStops ?? (isDemo && presenter === null);
  }

  /** Call it when this tab's desk begins or ceases to hold messages. */
  setHolding(isHolding: boolean): void {
    const { id, run, roomConfig, isSecret } = this.#session;
    const cluster = run?.setting.cluster ?? '';
    const agoMs = isHolding && !isSecret ? 0 : null;
    this.onClaim(id, { cluster, starts: roomConfig?.clockStarts ?? 0, agoMs });
  }

  onClaim(from: MemberId, message: Omit<DeskMessageOf<'clockStop'>, 'type'>): void {
    const { cluster, starts, agoMs } = message;
    const now = this.#session.clock.now();
    const before = this.#claims.get(from);
    const isRepeated = before?.cluster === cluster && before.starts === starts;
    if (agoMs === null || !isRepeated) this.#holds.release(from);
    if (agoMs === null) this.#claims.delete(from);
    else {
      this.#holds.hold(from, now - agoMs);
      this.#claims.set(from, { cluster, starts, heardAt: now });
    }
    this.update();
  }

  /** Repeats this tab's claim, and ends those that are too old. Call it every second or two. */
  tick(): void {
    this.update();
    if (this.holders.includes(this.#session.id)) this.#announce();
  }

  /** This tab's claim, or that it has none: a peer may know one from before a reload. */
  catchUpMessages(): readonly DeskMessageOf<'clockStop'>[] {
    const { run } = this.#session;
    return run?.seated && this.isAllowed ? [this.#ownMessage(run.setting)] : [];
  }

  /** Call it when the room config, the epoch or its seats have changed. */
  update(): void {
    const { id, run, clock } = this.#session;
    const seats = this.#claims.size > 0 ? run?.membership.inRosterOrder : [];
    const wasHolder = this.holders.includes(id);
    if (!this.#holds.update(seats?.filter((seat) => this.#counts(seat)) ?? [], clock.now())) return;
    if (wasHolder !== this.holders.includes(id)) this.#announce();
    this.#changed();
  }

  #counts(member: MemberId): boolean {
    const { id, run, roomConfig, members, moderation, clock } = this.#session;
    const claim = this.#claims.get(member);
    // A cluster whose clocks stand still may never commit its `stop`.
    if (!claim || !this.isAllowed || roomConfig?.next) return false;
    const isHere =
      member === id ||
      (members.get(member)?.present === true && clock.now() - claim.heardAt < claimSilentMsMax);
    return (
      isHere &&
      !moderation.isRemoved(member) &&
      claim.cluster === run?.setting.cluster &&
      claim.starts === (roomConfig?.clockStarts ?? 0)
    );
  }

  #ownMessage({ cluster }: { readonly cluster: string }): DeskMessageOf<'clockStop'> {
    const { id, clock } = this.#session;
    const claim = this.holders.includes(id) ? this.#claims.get(id) : undefined;
    const agoMs = claim ? Math.floor(clock.now() - (this.#holds.sinceOf(id) ?? 0)) : null;
    return { type: 'clockStop', cluster, starts: claim?.starts ?? 0, agoMs };
  }
}
