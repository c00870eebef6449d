/** The state of one replica. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import { createSeries, type Series } from '#protocols/shared/instances/series.ts';
import type { Agreement } from '#protocols/shared/kit/agreement/agreement.ts';
import type { CoinName } from '#protocols/shared/kit/signatures/threshold.ts';
import { instances, sharesByHand } from './setting.ts';

export const timers = { again: 'again' } as const;

export interface CoinState extends Series {
  readonly switches: readonly string[];
  /** By instance: at most `limits.instancesKept` before and after the open one. */
  readonly agreements: Map<number, Agreement>;
  /** Whether it has said something new since its timer last expired. */
  hasSpoken: boolean;
  /** How often it has answered the AGAIN of each replica in that time. */
  readonly answered: Map<ReplicaId, number>;
  /** The coin whose share its person has given by hand. */
  given: CoinName | null;
  /** The rounds that it has ended since it started, for the count of messages. */
  roundsEnded: number;
  /** Why it takes part in nothing. */
  stopped: string | null;
}

export function initialState(context: ReplicaContext): CoinState {
  return {
    ...createSeries(context, instances),
    switches: context.switches ?? [],
    agreements: new Map(),
    hasSpoken: false,
    answered: new Map(),
    given: null,
    roundsEnded: 0,
    stopped: null,
  };
}

/** The round that an agreement is in; 0 if this replica has taken part in none. */
export function roundIn(agreement: Agreement): number {
  if (agreement.round > 1) return agreement.round;
  if (agreement.sent.some(({ kind }) => kind === 'BVAL')) return agreement.round;
  // The DECIDEDs of others can stand for a whole round.
  return agreement.rounds.get(1)?.union ? agreement.round : 0;
}

/** The coin whose share is ready, and waits for the replica's person. */
export function heldShare(state: CoinState): CoinName | null {
  if (!state.switches.includes(sharesByHand.name)) return null;
  const agreement = state.agreements.get(state.open.instance);
  if (!agreement) return null;
  const { instance, round, sent } = agreement;
  if (state.given?.instance === instance && state.given.round === round) return null;
  const isReady = sent.some((body) => body.kind === 'COIN' && body.round === round);
  return isReady ? { kind: 'COIN', instance, round } : null;
}
