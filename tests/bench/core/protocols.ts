/** The measured Byzantine protocols and their settings. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import type { BadgerNote } from '#protocols/honeybadger/events.ts';
import type { BadgerMessage } from '#protocols/honeybadger/messages.ts';
import { honeyBadger } from '#protocols/honeybadger/protocol.ts';
import type { BadgerState } from '#protocols/honeybadger/state.ts';
import type { HotStuffMessage } from '#protocols/hotstuff/messages.ts';
import type { HotStuffNote } from '#protocols/hotstuff/events.ts';
import { basicHotStuff, hotStuff, jolteon } from '#protocols/hotstuff/protocol.ts';
import type { HotStuffState } from '#protocols/hotstuff/state.ts';
import type { PbftMessage } from '#protocols/pbft/messages.ts';
import type { PbftNote } from '#protocols/pbft/events.ts';
import { pbft } from '#protocols/pbft/protocol.ts';
import type { PbftState } from '#protocols/pbft/state.ts';
import type { TendermintNote } from '#protocols/tendermint/events.ts';
import type { TendermintMessage } from '#protocols/tendermint/messages.ts';
import { tendermint } from '#protocols/tendermint/protocol.ts';
import type { TendermintState } from '#protocols/tendermint/state.ts';

export interface Measured<M, S, N> {
  readonly protocol: Protocol<M, S, N>;
  /** Names of the switches that are on. */
  readonly switches?: readonly string[];
  /** Batches or blocks that a replica has executed. */
  decisions(state: Readonly<S>): number;
  /** Whether `message` proposes requests. */
  proposes(message: M): boolean;
}

export const measuredPbft: Measured<PbftMessage, PbftState, PbftNote> = {
  protocol: pbft,
  decisions: ({ executed }) => executed,
  proposes: (message) => message.type === 'PRE-PREPARE',
};

export const measuredTendermint: Measured<TendermintMessage, TendermintState, TendermintNote> = {
  protocol: tendermint,
  decisions: ({ executed }) => executed,
  proposes: (message) => message.type === 'PROPOSAL' && message.batch.length > 0,
};

export const measuredBadger: Measured<BadgerMessage, BadgerState, BadgerNote> = {
  protocol: honeyBadger,
  decisions: ({ executed }) => executed,
  proposes: (message) => message.type === 'VAL' && message.payload.length > 0,
};

type MeasuredHotStuff = Measured<HotStuffMessage, HotStuffState, HotStuffNote>;

const measuredAs = (protocol: MeasuredHotStuff['protocol']): MeasuredHotStuff => ({
  protocol,
  decisions: ({ committed }) => committed.height,
  proposes: (message) => message.type === 'PROPOSAL' && message.block.batch.length > 0,
});

export const measuredHotStuff = measuredAs(hotStuff);
export const measuredAggregates: MeasuredHotStuff = {
  ...measuredHotStuff,
  switches: ['aggregate-certificates'],
};
export const measuredBasic = measuredAs(basicHotStuff);
export const measuredJolteon = measuredAs(jolteon);
