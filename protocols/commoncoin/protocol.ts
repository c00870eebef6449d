/** The common-coin agreement with its core, as a replica's worker loads it. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { CoinNote } from './events.ts';
import type { CoinMessage } from './messages.ts';
import { commonCoinOutline } from './outline.ts';
import { createReplica } from './replica.ts';
import type { CoinState } from './state.ts';

export const commonCoin: Protocol<CoinMessage, CoinState, CoinNote> = {
  ...commonCoinOutline,
  create: (context) => createReplica(context),
};
