/** Answers questions about one member's links to the others. It can neither send over them nor change them. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { LinkFault } from '#runtime/controls/link-fault.ts';
import { goodbyeText } from '#runtime/mesh/close-reasons.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { RoomSession } from './session.ts';

const leftRoomTexts = ['it left the room', 'it went to another room'].map(goodbyeText);

export class RoomLinks {
  readonly #session: RoomSession;

  constructor(session: RoomSession) {
    this.#session = session;
  }

  all(): readonly LinkStatus[] {
    return this.#session.mesh.links();
  }

  /** The links that this member needs, by peer. A room with relays drops the others on purpose. */
  needed(): ReadonlyMap<MemberId, LinkStatus> {
    const needed = this.all().filter((link) => this.#session.network.relays.needs(link));
    return new Map(needed.map((link) => [link.peer, link]));
  }

  isUp(member: MemberId): boolean {
    return this.all().some(({ peer, state }) => peer === member && state === 'up');
  }

  /** Whether `member` has said that it leaves. A closed tab does not say so, because it may be a reload. */
  hasLeftRoom(member: MemberId): boolean {
    const link = this.all().find(({ peer }) => peer === member);
    return link?.state === 'down' && leftRoomTexts.includes(link.why);
  }

  /** The public key that `member` has proved to this page; `null` before that. */
  keyOf(member: MemberId): Uint8Array | null {
    return this.#session.network.relays.keyOf(member);
  }

  /** Whether `member` has proved its key to this page, over a link or by relay. A bare socket at the server has not. */
  hasProvedKey(member: MemberId): boolean {
    return member === this.#session.id || this.keyOf(member) !== null;
  }

  /** Whether `member` is present outside the hall, and gets this tab's messages. */
  isReachable(member: MemberId): boolean {
    const { id, members, roomConfig } = this.#session;
    if (member === id) return true;
    if (!members.get(member)?.present || !this.hasProvedKey(member)) return false;
    return !this.#session.isInHall(member) && (this.isUp(member) || (roomConfig?.relayed ?? false));
  }

  /** The direction in which this member's own fault or a partition cuts the link; `null` if neither does. */
  cutOf(member: MemberId): LinkFault['cut'] {
    return this.#session.mesh.faultOf(member).cut;
  }

  /** Whether the facilitator's partition separates `member` from this one. */
  isOnOtherSide(member: MemberId): boolean {
    return this.#session.mesh.isOnOtherSide(member);
  }

  /** The messages that the guard has refused, counted by sender. */
  get refused(): ReadonlyMap<MemberId, number> {
    return this.#session.network.guard.budgets.refused;
  }

  /** Whether this tab ignores `member` for now, because it has exceeded its rate limit. */
  isMuted(member: MemberId): boolean {
    return this.#session.network.guard.budgets.isMuted(member);
  }

  /** The members who report that `member` has exceeded its rate limit. */
  floodReportersOf(member: MemberId): readonly MemberId[] {
    return this.#session.network.floodReports.reportersOf(member);
  }
}
