/** Keeps the member list up to date: announces this member, and records the announcements of the others. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { MemberMap } from '#protocols/shared/kit/collections/member-map.ts';
import type { Clock, TimerHandle } from '#runtime/platform/clock.ts';
import type { FacilitatorPresence } from './config/facilitator-presence.ts';
import type { DeviceReport } from './entry/device-report.ts';
import { saveWantsSeat } from './entry/room-record.ts';
import type { MemberDirectory } from './member-directory.ts';
import type { RoomMessage } from './messages.ts';
import type { RoomMessenger } from './relays/messenger.ts';
import type { RoomRouter } from './router.ts';
import type { Seat } from './seats/seats.ts';

/** The debounce time for announcing changed links. The delay is never longer than {@link linksWaitMs}. */
const linksQuietMs = 500;
const linksWaitMs = 4_000;
/** A tab with many links waits this long for each, because its list is longer and goes to more peers. */
const quietMsPerLink = 60;

/** Tabs learn the route to a member from the messages that it wrote, so each member writes one this often, in ms. */
const remindMs = 5_000;

type Introduction = Extract<RoomMessage, { type: 'member' }>;

export interface PresenceTrackerOptions {
  readonly seat: Seat;
  readonly code: string;
  readonly clock: Clock;
  readonly wantsSeat: boolean;
  readonly members: MemberDirectory;
  readonly facilitatorPresence: Pick<FacilitatorPresence, 'onMessageFrom' | 'onServerReport'>;
  readonly router: Pick<RoomRouter, 'send' | 'broadcast'>;
  readonly messenger: Pick<RoomMessenger, 'linked' | 'clusterMembers'>;
  readonly facilitators: () => readonly MemberId[];
  /** Returns the messages to send over a new link, after this member's introduction. */
  readonly catchUpMessages: (peer: MemberId) => readonly RoomMessage[];
  /** A member has changed. */
  readonly changed: () => void;
}

export class PresenceTracker {
  /** Marks members that the signaling server lost while their link was up. They count as gone when the link ends. */
  readonly onlyLinked = new MemberMap<boolean>();
  readonly #options: PresenceTrackerOptions;
  readonly #greeted = new MemberMap<number | null>();
  #wantsSeat: boolean;
  #introducedAt = -Infinity;
  /** Link changes not announced yet: since when, and the timer that will announce them. */
  #pending: { readonly since: number; readonly timer: TimerHandle } | null = null;

  constructor(options: PresenceTrackerOptions) {
    const { seat, wantsSeat, members } = options;
    this.#options = options;
    this.#wantsSeat = wantsSeat;
    members.note(seat.id, { name: seat.name, present: true, wantsSeat });
  }

  get wantsSeat(): boolean {
    return this.#wantsSeat;
  }

  setWantsSeat(wantsSeat: boolean): void {
    const { seat, code, members } = this.#options;
    this.#wantsSeat = wantsSeat;
    void saveWantsSeat(seat, code, wantsSeat);
    members.note(seat.id, { wantsSeat });
    this.introduce();
  }

  /** Broadcasts this tab's links, and whether it wants a seat. */
  introduce(): void {
    const { clock, router } = this.#options;
    if (this.#pending) clock.clear(this.#pending.timer);
    this.#pending = null;
    this.#introducedAt = clock.now();
    router.broadcast(this.#introduction());
  }

  /**
   * Sends a heartbeat if one is due; call it every second or two. Without heartbeats, relayed messages find no route to
   * this member, and a facilitator counts as gone.
   */
  remind(): void {
    const { clock, messenger, seat, facilitators } = this.#options;
    if (messenger.clusterMembers === null) return;
    const mustWrite = !messenger.clusterMembers.has(seat.id) || facilitators().includes(seat.id);
    if (mustWrite && clock.now() - this.#introducedAt >= remindMs) this.introduce();
  }

  /**
   * Debounces the announcement that a link came up or went down. While n members join, each tab sees n changes, so
   * broadcasting every change would take n³ messages.
   */
  linksChanged(): void {
    const { clock, seat, messenger, members } = this.#options;
    const linkedWith = messenger.linked();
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
  greet(peer: MemberId, since: number | null): void {
    const { members, router, catchUpMessages } = this.#options;
    // The signaling server may have dropped this member while it was silent.
    members.note(peer, { present: true });
    if (this.#greeted.get(peer) === since) return;
    this.#greeted.set(peer, since);
    router.send(peer, this.#introduction(), ...catchUpMessages(peer));
  }

  /** Broadcasts what this device can do, and what it measured. */
  reportDevice(device: DeviceReport): void {
    const { seat, router } = this.#options;
    router.broadcast(device);
    this.onDevice(seat.id, device);
  }

  /** Records whether the signaling server reports a member as `present`. A member whose link is up stays present. */
  onServerReport(
    id: MemberId,
    { name = '', present, isLinked }: { name?: string; present: boolean; isLinked: boolean },
  ): void {
    const { members, facilitatorPresence, changed } = this.#options;
    facilitatorPresence.onServerReport(id, { present });
    this.onlyLinked.set(id, isLinked && !present);
    if (members.note(id, { name, present: present || isLinked, isAtServer: present })) changed();
  }

  onIntroduction(from: MemberId, { wantsSeat, linkedWith }: Introduction): void {
    const { facilitatorPresence, members, changed } = this.#options;
    facilitatorPresence.onMessageFrom(from);
    members.note(from, { wantsSeat, linkedWith, present: true });
    changed();
  }

  onDevice(from: MemberId, device: DeviceReport): void {
    const { members, changed } = this.#options;
    members.note(from, { device });
    changed();
  }

  #introduction(): Introduction {
    const { messenger } = this.#options;
    return { type: 'member', wantsSeat: this.#wantsSeat, linkedWith: messenger.linked() };
  }
}
