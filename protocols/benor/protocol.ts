/** Ben-Or with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { BenOrNote } from './events.ts';
import type { BenOrMessage } from './messages.ts';
import { benOrOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { BenOrState } from './state.ts';

export const benOr: Protocol<BenOrMessage, BenOrState, BenOrNote> = {
  ...benOrOutline,
  create: (context) => createReplica(context),
};
