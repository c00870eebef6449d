/** The store without consensus with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { StoreNote } from './events.ts';
import type { StoreMessage } from './messages.ts';
import { noConsensusOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { StoreState } from './state.ts';

export const noConsensus: Protocol<StoreMessage, StoreState, StoreNote> = {
  ...noConsensusOutline,
  create: (context) => createReplica(context),
};
