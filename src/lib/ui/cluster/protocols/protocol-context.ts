/** Gives components the protocol of their room, because each protocol has its own terms and pictures. */
import { getContext, setContext } from 'svelte';
import type { RoomProtocolName } from '#protocols/registry.ts';
import type { ProtocolUi } from './protocol-ui.ts';
import { protocolUiOf } from './registry.ts';

const key = Symbol('protocol');

/** Gives access to the UI of the room's protocol. Do not cache `screen`: the next epoch may use another protocol. */
export interface RoomProtocolContext {
  readonly screen: ProtocolUi;
}

/** Sets the protocol for all components below. `name` must read reactive state of the room. */
export function setRoomProtocol(name: () => RoomProtocolName): void {
  const room: RoomProtocolContext = {
    get screen() {
      return protocolUiOf(name());
    },
  };
  setContext(key, room);
}

export const getRoomProtocol = (): RoomProtocolContext => getContext<RoomProtocolContext>(key);
