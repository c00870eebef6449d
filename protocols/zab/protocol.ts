/** Zab with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { ZabNote } from './events.ts';
import type { ZabMessage } from './messages.ts';
import { zabOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { ZabState } from './state.ts';

export const zab: Protocol<ZabMessage, ZabState, ZabNote> = {
  ...zabOutline,
  create: (context) => createReplica(context),
};
