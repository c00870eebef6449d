/** What a person can do on the page *Rooms*. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { PeerPlace } from '#runtime/room/entry/rendezvous.ts';

export interface RoomsActions {
  start(name: string): void;
  /** Goes to the room of a code or a link, as typed. Resolves to whether it was one. */
  follow(typed: string): Promise<boolean>;
  /** Must open its tabs at once: browsers allow that only during a press. */
  openThreeTabs(): void;
  /** `offer` is the id of a `SeatOfferView`. */
  resume(offer: MemberId): void;
  /** Looks again for the seats of this browser. */
  refresh(): void;
}

/** Chooses where the next room meets. */
export interface RendezvousActions {
  byServer(): void;
  byPeers(): void;
  choose(place: PeerPlace): void;
}

/** Where the next room meets. */
export interface Meeting {
  /** A PeerServer, or `null` for the server of this page. */
  readonly place: PeerPlace | null;
  /** Whether the server of this page answers; `null` until that is known. */
  readonly ours: boolean | null;
  readonly actions: RendezvousActions;
}
