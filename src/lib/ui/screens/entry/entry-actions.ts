/** What a person can do on the page *Rooms*. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { PeerServerConfig } from '#runtime/room/entry/rendezvous.ts';
import type { DemoActions } from './demos.ts';

export interface RoomsScreenActions {
  start(name: string): void;
  /** Goes to the room of a code or a link, as typed. Resolves to whether it was one. */
  follow(typed: string): Promise<boolean>;
  readonly demos: DemoActions;
  /** `offer` is the id of a `SeatOfferView`. */
  resume(offer: MemberId): void;
  /** Looks again for the seats of this browser. */
  refresh(): void;
}

/** Chooses where the next room meets. */
export interface RendezvousActions {
  useOwnServer(): void;
  usePeerServer(): void;
  choose(place: PeerServerConfig): void;
}

/** Where the next room meets. */
export interface RendezvousView {
  /** A PeerServer, or `null` for the server of this page. */
  readonly place: PeerServerConfig | null;
  /** Whether the server of this page answers; `null` until that is known. */
  readonly hasOwnServer: boolean | null;
  readonly actions: RendezvousActions;
}
