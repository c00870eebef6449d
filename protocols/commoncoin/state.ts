/** The state of one replica. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import { createSeries, type InstanceSeries } from '#protocols/shared/instances/series.ts';
import type { Agreement } from '#protocols/shared/kit/agreement/agreement.ts';
import type { CoinName } from '#protocols/shared/kit/signatures/threshold.ts';
import { instances, manualSharesSwitch } from './setting.ts';

export const timers = { again: 'again' } as const;

export interface CoinState extends InstanceSeries {
  readonly switches: readonly string[];
  /** The agreements by instance: at most `limits.instancesKept` before and after the open one. */
  readonly agreements: Map<number, Agreement>;
  /** Whether this replica has signed a new statement since its retransmission timer last expired. */
  hasNewStatement: boolean;
  /** How many resend requests (AGAIN) of each peer were served since the last timeout, for the rate limit. */
  readonly resendCounts: Map<ReplicaId, number>;
  /** The last coin whose share the user has released by hand. */
  releasedCoin: CoinName | null;
  /** The rounds completed since the start, for the count of messages per round. */
  roundsEnded: number;
  /** Why this replica has stopped; `null` while it runs. */
  stopReason: string | null;
}

export function initialState(context: ReplicaContext): CoinState {
  return {
    ...createSeries(context, instances),
    switches: context.switches ?? [],
    agreements: new Map(),
    hasNewStatement: false,
    resendCounts: new Map(),
    releasedCoin: null,
    roundsEnded: 0,
    stopReason: null,
  };
}

/** The round that an agreement is in; 0 if this replica has taken part in none. */
export function currentRoundOf(agreement: Agreement): number {
  if (agreement.round > 1) return agreement.round;
  if (agreement.sentStatements.some(({ kind }) => kind === 'BVAL')) return agreement.round;
  // The DECIDED messages of peers can complete a round in which this replica has not voted.
  return agreement.rounds.get(1)?.supportedValues ? agreement.round : 0;
}

/** The coin whose share is ready, and waits for the user to release it. */
export function withheldShare(state: CoinState): CoinName | null {
  if (!state.switches.includes(manualSharesSwitch.name)) return null;
  const agreement = state.agreements.get(state.open.instance);
  if (!agreement) return null;
  const { instance, round, sentStatements } = agreement;
  if (state.releasedCoin?.instance === instance && state.releasedCoin.round === round) return null;
  const isReady = sentStatements.some((body) => body.kind === 'COIN' && body.round === round);
  return isReady ? { kind: 'COIN', instance, round } : null;
}
