/** Knows who is here. It announces this member, and keeps the member list by the server, the links and the others' announcements. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { LinkStatus } from '#runtime/mesh/transport.ts';
import type { TimerHandle } from '#runtime/platform/clock.ts';
import { FacilitatorPresence } from './config/facilitator-presence.ts';
import { DeviceReporter, type DeviceReport } from './entry/device-report.ts';
import { saveWantsSeat } from './entry/room-record.ts';
import { Invitations } from './invitations.ts';
import type { RoomMessage } from './messages.ts';
import type { RoomSession } from './session.ts';
import type { PartOptions } from './session-options.ts';

/** The debounce time for announcing changed links. The delay is never longer than {@link linksWaitMs}. */
const linksQuietMs = 500;
const linksWaitMs = 4_000;
/** A tab with many links waits this long for each, because its list is longer and goes to more peers. */
const quietMsPerLink = 60;

/** Tabs learn the route to a member from the messages that it wrote, so each member writes one this often, in ms. */
const remindMs = 5_000;

type Introduction = Extract<RoomMessage, { type: 'member' }>;

export class PresenceTracker {
  readonly facilitators: FacilitatorPresence;
  readonly invitations: Invitations;
  /** Marks members that the signaling server lost while their link was up. They count as gone when the link ends. */
  readonly #onlyLinked = new MemberMap<boolean>();
  readonly #session: RoomSession;
  readonly #options: PartOptions;
  readonly #greeted = new MemberMap<number | null>();
  #wantsSeat: boolean;
  #introducedAt = -Infinity;
  /** Link changes not announced yet: since when, and the timer that will announce them. */
  #pending: { readonly since: number; readonly timer: TimerHandle } | null = null;

  constructor(session: RoomSession, options: PartOptions) {
    const { seat, wantsSeat } = options;
    this.#session = session;
    this.#options = options;
    this.#wantsSeat = wantsSeat;
    this.facilitators = new FacilitatorPresence({
      ...options,
      facilitators: () => session.facilitators,
      isRelayed: () => session.network.relays.messenger.clusterMembers !== null,
    });
    this.invitations = new Invitations(this.facilitators);
    session.members.note(seat.id, { name: seat.name, present: true, wantsSeat });
  }

  /** Broadcasts what this device can do and what it measures, until the first epoch. */
  begin(): void {
    const { self, facts, broadcast } = this.#options;
    const over = (): boolean => this.#session.hasLeft || this.#session.run !== null;
    const emit = (device: DeviceReport): void => {
      broadcast(device);
      this.onDevice(self, device);
    };
    if (facts) new DeviceReporter({ ...this.#options, emit, over }).begin();
  }

  get wantsSeat(): boolean {
    return this.#wantsSeat;
  }

  setWantsSeat(wantsSeat: boolean): void {
    const { seat, code, members, run, changed } = this.#session;
    this.#wantsSeat = wantsSeat;
    void saveWantsSeat(seat, code, wantsSeat);
    members.note(seat.id, { wantsSeat });
    this.introduce();
    void run?.startReplicaIfWanted();
    changed();
  }

  /** Broadcasts this tab's links, and whether it wants a seat. */
  introduce(): void {
    const { clock, broadcast } = this.#options;
    if (this.#pending) clock.clear(this.#pending.timer);
    this.#pending = null;
    this.#introducedAt = clock.now();
    broadcast(this.#introduction());
  }

  /** Call it every second or two. */
  tick(): void {
    this.facilitators.tick();
    this.invitations.tick();
    this.#remind();
  }

  /** Sends a heartbeat if one is due. Without them, relayed messages find no route here, and a facilitator counts as gone. */
  #remind(): void {
    const { id, clock, network, isFacilitator } = this.#session;
    const { clusterMembers } = network.relays.messenger;
    const mustWrite = clusterMembers !== null && (!clusterMembers.has(id) || isFacilitator);
    if (mustWrite && clock.now() - this.#introducedAt >= remindMs) this.introduce();
  }

  /**
   * Debounces the announcement that a link came up or went down. While n members join, each tab sees n changes, so
   * broadcasting every change would take n³ messages.
   */
  linksChanged(): void {
    const { clock, seat, members } = this.#session;
    const linkedWith = this.#options.linked();
    if (!members.note(seat.id, { linkedWith })) return;
    const now = clock.now();
    const since = this.#pending?.since ?? now;
    if (this.#pending) clock.clear(this.#pending.timer);
    const quietMs = Math.max(linksQuietMs, quietMsPerLink * linkedWith.length);
    const wait = Math.min(quietMs, Math.max(0, since + linksWaitMs - now));
    this.#pending = { since, timer: clock.setTimeout(() => this.introduce(), wait) };
  }

  /**
   * Sends a member all that it may have missed, in one frame. `since`: when its link came up. Each link gets this
   * once: a member that was only silent for a while has lost nothing.
   */
  greet(peer: MemberId, since: number | null, missed: () => readonly RoomMessage[]): void {
    // The signaling server may have dropped this member while it was silent.
    this.#session.members.note(peer, { present: true });
    if (this.#greeted.get(peer) === since) return;
    this.#greeted.set(peer, since);
    this.#options.send(peer, this.#introduction(), ...missed());
  }

  /** Records that a link is not up. */
  onLinkLost({ peer, state }: LinkStatus): void {
    const session = this.#session;
    this.facilitators.onLinkLost(peer);
    // With relays, links are dropped on purpose. Then only the signaling server says who is gone.
    const mustBeLinked = !session.roomConfig?.relayed || session.isInHall(peer);
    const isGone = mustBeLinked || this.#onlyLinked.get(peer);
    if (state === 'down' && isGone) session.members.note(peer, { present: false });
  }

  /** Records whether the signaling server reports a member as `present`. A member whose link is up stays present. */
  onServerReport(id: MemberId, { name = '', present }: { name?: string; present: boolean }): void {
    const { members, links, network, clockStop, changed } = this.#session;
    const isLinked = links.isUp(id);
    if (present) network.relays.arrived(id);
    this.facilitators.onServerReport(id, { present });
    this.#onlyLinked.set(id, isLinked && !present);
    if (members.note(id, { name, present: present || isLinked, isAtServer: present })) changed();
    clockStop.update();
  }

  onIntroduction(from: MemberId, { wantsSeat, linkedWith }: Introduction): void {
    const { members, changed } = this.#session;
    this.facilitators.onMessageFrom(from);
    members.note(from, { wantsSeat, linkedWith, present: true });
    changed();
  }

  onDevice(from: MemberId, device: DeviceReport): void {
    const { members, changed } = this.#session;
    members.note(from, { device });
    changed();
  }

  #introduction(): Introduction {
    return { type: 'member', wantsSeat: this.#wantsSeat, linkedWith: this.#options.linked() };
  }
}
