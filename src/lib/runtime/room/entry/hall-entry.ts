/** Keeps a tab in the hall of a room: with one connection to the server, and without links or workers. */
import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { admissionOf } from '#signaling/rules/signed-policy.ts';
import type { HallContent, HallContentSchemas } from '#runtime/hall/content.ts';
import { HallGuest } from '#runtime/hall/guest.ts';
import { linksSurviveSleepMs } from '#runtime/tab/lifecycle.ts';
import type { CodeDemand } from '#runtime/platform/code-schedule.ts';
import type { MemberEntryEvent, RoomEntryOptions } from './room-entry.ts';
import { saveRoomRecord, loadRoomRecord } from './room-record.ts';
import { SignalingClient, type SignalingEvent } from './signaling-client.ts';
import { signalingOverWebSocket } from './signaling-connection.ts';
import type { PagePlatform } from '#runtime/platform/platform.ts';
import { repeatOnClock } from '#runtime/platform/clock.ts';

/** How often a visible tab checks whether it has slept, in ms. */
const pollMs = 2_000;

/** A guest's handle to the hall of a room. */
export interface HallHandle<View extends HallContent> {
  readonly code: string;
  readonly founder: MemberId;
  /** The guest's side of the hall. Its timestamps use the page's clock. */
  readonly guest: HallGuest<View>;
}

/** The events of a tab in a room, as a member or as a guest in the hall. */
export type RoomSideEvent<View extends HallContent> =
  | MemberEntryEvent
  /** This tab is a guest in the hall. Sent each time it enters the hall. */
  | { readonly type: 'inHall'; readonly handle: HallHandle<View> };

export interface HallEntryOptions<View extends HallContent> extends Omit<
  RoomEntryOptions,
  'platform' | 'activities' | 'code' | 'rendezvous' | 'group'
> {
  readonly platform: PagePlatform;
  /** The address of the signaling server. */
  readonly url: string;
  readonly hallSchemas: HallContentSchemas<View>;
}

export class HallEntry<View extends HallContent> {
  readonly #options: HallEntryOptions<View>;
  readonly #emit: (event: RoomSideEvent<View>) => void;
  readonly #signaling: SignalingClient;
  readonly #guest: HallGuest<View>;
  readonly #stopPolling: () => void;
  /** When the tab was last seen visible, by the wall clock, which keeps running while the device sleeps. */
  #seenAt: number;
  #isShown = false;
  #isClosed = false;

  constructor(options: HallEntryOptions<View>, emit: (event: RoomSideEvent<View>) => void) {
    this.#options = options;
    this.#emit = emit;
    const { platform, seat, wantsSeat } = options;
    const { id, name, signer, identity } = seat;
    const { clock, crypto, random } = platform;
    this.#stopPolling = repeatOnClock(clock, pollMs, () => this.report());
    this.#seenAt = clock.wallClock();
    this.#signaling = new SignalingClient({
      open: signalingOverWebSocket(platform, options.url),
      member: { id, name, publicKey: bytesToHex(signer.publicKey) },
      signer,
      clock,
      policy: () => null,
      random,
    });
    const connection = this.#signaling;
    this.#guest = new HallGuest({
      connection,
      identity,
      crypto,
      clock,
      schemas: options.hallSchemas,
      store: seat,
      isWatching: !wantsSeat,
    });
    connection.on((event) => this.#onSignaling(event));
  }

  /** `null` for a screen that only watches. Votes can be sent and retried only during a question, so they go first. */
  get codeDemand(): CodeDemand | null {
    if (!this.#options.wantsSeat) return null;
    const { people, view, isHostReachable } = this.#guest.state;
    const isLinkBusy = view.lesson?.phase === 'ask' || !isHostReachable;
    return { people, isLinkBusy, upcoming: ['page', 'workers'] };
  }

  /** Enters the hall. A guest who was there before comes back, even if the server does not know the room yet. */
  async start(): Promise<void> {
    const { seat, founder, cameBackWiped } = this.#options;
    const code = seat.room;
    const known = await loadRoomRecord(seat, code);
    if (this.#isClosed) return;
    if (known) {
      this.#show(known.facilitator);
      return this.#signaling.enter({ type: 'resume', code, founder: known.facilitator });
    }
    this.#signaling.enter({
      type: 'join',
      code,
      ...(founder && { founder }),
      ...(cameBackWiped && { wiped: true }),
    });
  }

  /** Reconnects if the tab is visible again after a long pause, because the connection may have died silently. */
  report(): void {
    if (this.#options.tab().presence !== 'visible') return;
    const now = this.#options.platform.clock.wallClock();
    if (now - this.#seenAt > linksSurviveSleepMs) this.restart();
    this.#seenAt = now;
  }

  /** Replaces the connection unless it answers soon. */
  probe(): void {
    this.#signaling.probe();
  }

  /** Replaces the connection. */
  restart(): void {
    this.#signaling.reopen();
  }

  /** Closes the connection, and keeps the place in the room. */
  disconnect(): void {
    this.#isClosed = true;
    this.#stopPolling();
    this.#guest.close();
    this.#signaling.close();
  }

  leave(): void {
    this.#signaling.leave();
    this.disconnect();
  }

  #onSignaling(event: SignalingEvent): void {
    switch (event.type) {
      case 'state':
        return this.#emit({ type: 'signaling', state: event.state });
      case 'inHall':
        void this.#saveRecord(event.founder as MemberId);
        return this.#show(event.founder as MemberId);
      case 'joined':
        return this.#emit({ type: 'moved', to: 'members', founder: event.founder as MemberId });
      case 'keptOut': {
        // The policy's signatures are not verified: a malicious server can keep a guest out of the hall anyway.
        const type = admissionOf(event.policy, this.#options.seat.id);
        if (type === 'removed' || type === 'locked') this.#emit({ type });
        return;
      }
      default:
        return;
    }
  }

  #saveRecord(founder: MemberId): Promise<void> {
    const { seat, wantsSeat } = this.#options;
    return saveRoomRecord(seat, seat.room, { facilitator: founder, wantsSeat, isInHall: true });
  }

  #show(founder: MemberId): void {
    if (this.#isShown) return;
    this.#isShown = true;
    const handle = { code: this.#options.seat.room, founder, guest: this.#guest };
    this.#emit({ type: 'inHall', handle });
  }
}
