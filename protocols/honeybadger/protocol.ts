/** HoneyBadger with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import { executedAbove } from '#protocols/shared/slots/execution.ts';
import type { BadgerNote } from './events.ts';
import type { BadgerMessage } from './messages.ts';
import { honeyBadgerOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { BadgerState } from './state.ts';

export const honeyBadger: Protocol<BadgerMessage, BadgerState, BadgerNote> = {
  ...honeyBadgerOutline,
  create: (context) => createReplica(context),
  executedAbove,
};
