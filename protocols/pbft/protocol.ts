/** PBFT with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import { executedAbove } from '#protocols/shared/slots/execution.ts';
import type { PbftNote } from './events.ts';
import type { PbftMessage } from './messages.ts';
import { relevanceOf } from './ordering.ts';
import { pbftOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { PbftState } from './state.ts';

export const pbft: Protocol<PbftMessage, PbftState, PbftNote> = {
  ...pbftOutline,
  create: (context) => createReplica(context),
  relevanceOf,
  executedAbove,
};
