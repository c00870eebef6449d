/** What a person can do on the page *Rooms*. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { PeerServerConfig } from '#runtime/room/entry/rendezvous.ts';
import type { DemoActions } from './demos.ts';

export interface RoomsScreenActions {
  start(name: string): void;
  /** Starts a room in which *Next* begins the short workshop. */
  startWorkshop(name: string): void;
  /** Opens the room for a typed code or link. Resolves to `false` if the text is neither. */
  follow(typed: string): Promise<boolean>;
  readonly demos: DemoActions;
  /** Rejoins a room with a stored seat. `offer` is the id of a `SeatOfferView`. */
  resume(offer: MemberId): void;
  /** Reloads the list of seats that are stored in this browser. */
  refresh(): void;
}

/** Chooses the signaling server for the next room. */
export interface RendezvousActions {
  useOwnServer(): void;
  usePeerServer(): void;
  choose(place: PeerServerConfig): void;
}

/** The signaling server through which the tabs of the next room will find each other. */
export interface RendezvousView {
  /** A PeerServer, or `null` for the server of this page. */
  readonly place: PeerServerConfig | null;
  /** Whether this page has a Synod server; `null` until that is known. */
  readonly hasOwnServer: boolean | null;
  readonly actions: RendezvousActions;
}
