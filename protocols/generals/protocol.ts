/** The Byzantine generals with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { GeneralsNote } from './events.ts';
import type { OrderMessage } from './messages.ts';
import { generalsOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { GeneralsState } from './state.ts';

export const generals: Protocol<OrderMessage, GeneralsState, GeneralsNote> = {
  ...generalsOutline,
  create: (context) => createReplica(context),
};
