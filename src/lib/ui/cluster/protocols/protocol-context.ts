/** Gives components the protocol of their room, because each protocol has its own terms and pictures. */
import { getContext, setContext } from 'svelte';
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { ProtocolScreen } from './protocol-screen.ts';
import { screenOf } from './registry.ts';

const key = Symbol('protocol');

/** Read `screen` anew each time: the next epoch may have another protocol. */
export interface RoomProtocol {
  readonly screen: ProtocolScreen;
}

/** Sets the protocol for all components below. `name` must read reactive state of the room. */
export function setRoomProtocol(name: () => RoomProtocolName): void {
  const room: RoomProtocol = {
    get screen() {
      return screenOf(name());
    },
  };
  setContext(key, room);
}

export const roomProtocol = (): RoomProtocol => getContext<RoomProtocol>(key);
