/** Viewstamped Replication with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { VrNote } from './events.ts';
import type { VrMessage } from './messages.ts';
import { vrOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { VrState } from './state.ts';

export const vr: Protocol<VrMessage, VrState, VrNote> = {
  ...vrOutline,
  create: (context) => createReplica(context),
};
