/** Tendermint with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import { executedAbove } from '#protocols/shared/slots/execution.ts';
import type { TendermintNote } from './events.ts';
import type { TendermintMessage } from './messages.ts';
import { relevanceOf } from './votes.ts';
import { tendermintOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { TendermintState } from './state.ts';

export const tendermint: Protocol<TendermintMessage, TendermintState, TendermintNote> = {
  ...tendermintOutline,
  create: (context) => createReplica(context),
  relevanceOf,
  executedAbove,
};
