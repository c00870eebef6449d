/** A replica and its messages as a screen shows them, and how its messages are counted. */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { MessageCountSpec } from '#protocols/shared/contract/display/counts.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { bitSchema, type Bit } from '#protocols/shared/contract/instances.ts';
import { faultsTolerated } from '#protocols/shared/contract/quorum.ts';
import {
  idsSchema,
  type DeepReadonly,
  type MessageSummary,
  type ReplicaSummary,
} from '#protocols/shared/contract/display/summary.ts';
import { summarizeSeries, type InstanceProgress } from '#protocols/shared/instances/series.ts';
import type { Agreement, AgreementRound } from '#protocols/shared/kit/agreement/agreement.ts';
import { sharesNeeded } from '#protocols/shared/kit/signatures/threshold.ts';
import type { CoinMessage } from './messages.ts';
import { withheldShare, currentRoundOf, type CoinState } from './state.ts';

const roundsShownMax = 6;
const valuesSchema = v.pipe(v.array(bitSchema), v.maxLength(2));

const roundSchema = v.strictObject({
  round: integerSchema,
  /** The values that remain: the union U of n − f CONF messages; empty until that is fixed (CC6). */
  left: valuesSchema,
  /** The remaining values that some CONF named as its only value; `null` until n − f CONFs have arrived. */
  alone: v.nullable(valuesSchema),
  shares: idsSchema,
  falseShares: idsSchema,
  coin: v.nullable(bitSchema),
});

export const detailSchema = v.strictObject({
  /** The newest instance in which this replica has taken part. `rounds` holds its last rounds. */
  instance: integerSchema,
  rounds: v.pipe(v.array(roundSchema), v.maxLength(roundsShownMax)),
  roundsEnded: integerSchema,
});
export type CoinDetail = DeepReadonly<v.InferOutput<typeof detailSchema>>;
export type RoundSummary = CoinDetail['rounds'][number];

export const detailOf = (summary: ReplicaSummary | null) =>
  summary?.detail as CoinDetail | undefined;

export function summarize(state: Readonly<CoinState>): ReplicaSummary {
  const { agreements, open, stopReason, roundsEnded } = state;
  const agreement = agreements.get(open.instance);
  const latest =
    agreement && currentRoundOf(agreement) > 0 ? agreement : agreements.get(open.instance - 1);
  const rounds: RoundSummary[] = [];
  const last = latest ? currentRoundOf(latest) : 0;
  for (let number = Math.max(1, last - roundsShownMax + 1); number <= last; number++) {
    const round = latest?.rounds.get(number);
    if (round) rounds.push(summarizeRound(number, round, state.voters.length));
  }
  const progress = progressOf(state, agreement);
  return {
    ...summarizeSeries(state, withheldShare(state) ? { ...progress, wantsToss: true } : progress),
    ...(stopReason !== null && { role: 'stopped', assumptionBroken: stopReason }),
    detail: { instance: latest?.instance ?? 0, rounds, roundsEnded } satisfies CoinDetail,
  };
}

function summarizeRound(round: number, votes: AgreementRound, n: number): RoundSummary {
  const { supportedValues, confs, shares, coin } = votes;
  const isSoleValue = (value: Bit) =>
    [...confs.values()].some((conf) => conf.join() === `${value}`);
  const signers = [...shares.keys()];
  return {
    round,
    left: supportedValues ?? [],
    alone:
      supportedValues && confs.size >= n - faultsTolerated(n)
        ? supportedValues.filter(isSoleValue)
        : null,
    shares: signers.filter((id) => shares.get(id)),
    falseShares: signers.filter((id) => !shares.get(id)),
    coin: coin === 'asked' ? null : coin,
  };
}

function progressOf(state: CoinState, agreement: Agreement | undefined): InstanceProgress {
  const { self, voters } = state;
  const phase = agreement ? currentRoundOf(agreement) : 0;
  const round = agreement?.rounds.get(phase);
  if (!agreement || !round) return { phase, value: null, tallies: [], waitsFor: [] };

  const tallies = talliesOf(round, voters);
  const ownVotes = agreement.sentStatements.filter((body) => body.round === phase);
  const step = tallies.findLast(({ name }) => ownVotes.some(({ kind }) => kind === name));
  const hasVoted = (id: ReplicaId) =>
    agreement.ownDecision
      ? agreement.decisions.has(id)
      : step?.votes.some(({ from }) => from === id);
  const value = ownVotes.find((body) => body.kind === 'BVAL')?.value ?? null;
  return { phase, value, tallies, waitsFor: voters.filter((id) => id !== self && !hasVoted(id)) };
}

/** The votes of each step of a round. A vote for both values, or a share, shows no value. */
function talliesOf(
  round: AgreementRound,
  voters: readonly ReplicaId[],
): InstanceProgress['tallies'] {
  const n = voters.length;
  const f = faultsTolerated(n);
  const votesOf = (valuesOf: (id: ReplicaId) => readonly Bit[] | undefined) =>
    voters.flatMap((from) => {
      const bits = valuesOf(from);
      if (!bits) return [];
      return { from, value: bits.length === 1 ? (bits[0] as Bit) : null };
    });
  const bvalsOf = (id: ReplicaId) => {
    const bits = ([0, 1] as const).filter((value) => round.bvals[value].has(id));
    return bits.length > 0 ? bits : undefined;
  };
  const shareOf = (id: ReplicaId) => (round.shares.get(id) ? [] : undefined);
  return [
    { name: 'BVAL', needed: 2 * f + 1, votes: votesOf(bvalsOf) },
    { name: 'AUX', needed: n - f, votes: votesOf((id) => round.auxes.get(id)) },
    { name: 'CONF', needed: n - f, votes: votesOf((id) => round.confs.get(id)) },
    { name: 'COIN', needed: sharesNeeded(n), votes: votesOf(shareOf) },
  ];
}

export function summarizeMessage(message: CoinMessage): MessageSummary {
  const { type: name } = message;
  if (message.type === 'AGAIN') return { name, term: null, shape: 'request', heavy: false };
  const term = name === 'DECIDED' ? null : message.statement.body.round;
  return { name, term, shape: 'request', heavy: true };
}

function messagesPerRound(n: number, bvals: number) {
  const toAll = n * (n - 1);
  return { BVAL: bvals * toAll, AUX: toAll, CONF: toAll, COIN: toAll };
}

export const counts: MessageCountSpec<CoinMessage> = {
  countedPer: 'round',
  kinds: [
    { id: 'BVAL', title: 'BVAL' },
    { id: 'AUX', title: 'AUX' },
    { id: 'CONF', title: 'CONF' },
    { id: 'COIN', title: 'shares of the coin' },
  ],
  overheadKinds: [
    { id: 'DECIDED', title: 'announcements: n(n − 1) for each decision' },
    { id: 'AGAIN', title: 'questions for lost messages, with answers' },
  ],
  formulas: [
    { title: 'with both values', text: '5n(n − 1)', perDecision: (n) => messagesPerRound(n, 2) },
    { title: 'with one value', text: '4n(n − 1)', perDecision: (n) => messagesPerRound(n, 1) },
  ],
  decisionCount: (summary) => (detailOf(summary)?.roundsEnded ?? 0) + summary.term,
  createClassifier() {
    let isAnswer = false;
    return {
      beginStep(cause) {
        isAnswer = cause?.message.type === 'AGAIN';
      },
      classify: (_, { type }) => (isAnswer ? 'AGAIN' : type),
    };
  },
};
