/** The measured Byzantine protocols and their settings. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { HotStuffNote } from '#protocols/hotstuff/events.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import type { PbftNote } from '#protocols/pbft/events.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import type { PbftState } from '#protocols/pbft/state.ts';
import type { TendermintNote } from '#protocols/tendermint/events.ts';
import type { TendermintMessage } from '#protocols/tendermint/messages.ts';
import { tendermint } from '#protocols/tendermint/protocol.ts';
import type { TendermintState } from '#protocols/tendermint/state.ts';

export interface BenchedProtocol<M, S, N> {
  readonly protocol: Protocol<M, S, N>;
  /** Batches or blocks that a replica has executed. */
  decisions(state: Readonly<S>): number;
  /** Whether `message` proposes requests. */
  proposes(message: M): boolean;
}

export const benchedPbft: BenchedProtocol<PbftMessage, PbftState, PbftNote> = {
  protocol: pbft,
  decisions: ({ executed }) => executed,
  proposes: (message) => message.type === 'PRE-PREPARE',
};

export const benchedTendermint: BenchedProtocol<
  TendermintMessage,
  TendermintState,
  TendermintNote
> = {
  protocol: tendermint,
  decisions: ({ executed }) => executed,
  proposes: (message) => message.type === 'PROPOSAL' && message.batch.length > 0,
};

export const benchedHotStuff: BenchedProtocol<HotStuffMessage, HotStuffState, HotStuffNote> = {
  protocol: hotStuff,
  decisions: ({ lastCommitted }) => lastCommitted.height,
  proposes: (message) => message.type === 'PROPOSAL' && message.block.batch.length > 0,
};
