/** One Ben-Or replica: hands each event to its handler, resumes after a crash, and repeats lost messages. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type {
  DurableState,
  Event,
  OperatorRequest,
  Replica,
} from '#protocols/shared/contract/replica.ts';
import {
  createSeries,
  decisionsFrom,
  recordAnnouncement,
  recoverSeries,
  takeInput,
} from '#protocols/shared/instances/series.ts';
import { mayAnswer } from '#protocols/shared/kit/answers.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import type { BenOrNote } from './events.ts';
import type { BenOrMessage, Status, Vote } from './messages.ts';
import { honestRules, type Rules } from './rules.ts';
import { instances, modelOf, timers } from './setting.ts';
import {
  phaseOf,
  positionOf,
  type BenOrCore,
  type BenOrState,
  type OwnVotes,
  type PhaseStatistics,
} from './state.ts';
import {
  setStatusTimer,
  setTossTimer,
  beginPhase,
  lastPhaseKey,
  onDecided,
  onFlipped,
  onVote,
  otherVoters,
  send,
  statisticsKey,
  tossCoin,
} from './voting.ts';

export type BenOrReplica = Replica<BenOrMessage, BenOrState, BenOrNote>;

/** One STATUS is answered with the votes of at most this many phases (BO8, K11). */
const resentPhasesMax = 4;
/** How often a peer may get the same response per rate-limit period (BO8). It may ask again after a restart or sleep. */
const resendsMax = 2;

export function createReplica(context: ReplicaContext, rules: Rules = honestRules): BenOrReplica {
  const n = context.voters.length;
  const model = modelOf(context.switches);
  const state: BenOrState = {
    series: createSeries(context, instances),
    model,
    thresholds: rules.thresholdsOf(n, rules.faultsOf(n, model), model),
    step: 'input',
    ownVotes: [],
    lastPhase: null,
    tallies: new Map(),
    hasFlipped: false,
    statistics: { phases: 0, results: [] },
    answerCounts: new Map(),
  };
  const benOr: BenOrCore = { state, rules, context, effects: [] };
  return {
    state,
    step(event) {
      benOr.effects = [];
      handleEvent(benOr, event);
      return benOr.effects;
    },
  };
}

function handleEvent(benOr: BenOrCore, event: Event<BenOrMessage>): void {
  switch (event.type) {
    case 'start':
      return onStart(benOr, event.durable);
    case 'receive':
      return onReceive(benOr, event.from, event.message);
    case 'operate':
      return onOperate(benOr, event.operation);
    case 'answer':
      if (event.answer.type === 'flipped') onFlipped(benOr, event.answer.value as Bit);
      return;
    case 'timeout':
      if (event.timer === timers.status) sendStatus(benOr);
      if (event.timer === timers.toss) tossCoin(benOr);
      if (event.timer === timers.answers) benOr.state.answerCounts.clear();
      return;
    case 'wake':
      return onWake(benOr);
    case 'request':
    case 'unverified':
      return;
  }
}

/** After the tab has slept, restarts the timers and asks the peers for missed messages. Our addition (K13). */
function onWake(benOr: BenOrCore): void {
  benOr.state.answerCounts.clear();
  if (benOr.state.step === 'toss') setTossTimer(benOr);
  sendStatus(benOr);
}

/**
 * Resumes the phase that is on the disk, and repeats its votes. Our addition: the paper's replicas never restart (BO7).
 */
function onStart(benOr: BenOrCore, durable: DurableState): void {
  const { state, effects } = benOr;
  const { series } = state;
  const stored = recoverSeries(series, durable);
  while (stored.has(`${phaseOf(state) + 1}`)) {
    state.ownVotes.push(stored.get(`${phaseOf(state) + 1}`) as OwnVotes);
  }
  state.lastPhase = (stored.get(lastPhaseKey) as number | undefined) ?? null;
  state.statistics =
    (durable.get(statisticsKey) as PhaseStatistics | undefined) ?? state.statistics;
  const { instance, decision } = series.open;
  if (decision !== null) recordAnnouncement(series, series.self, { instance, value: decision });
  const phase = phaseOf(state);
  if (phase > 0) {
    state.step = state.ownVotes.at(-1)?.length === 1 ? 'REPORT' : 'PROPOSAL';
    effects.push({ type: 'note', note: { note: 'recovered', instance, phase } });
    resendVotes(benOr, series.voters, phase);
  }
  if (durable.size > 0) sendStatus(benOr);
  else setStatusTimer(benOr);
}

/** Begins phase 1 with the user's input (step 1; BO1), or flips the coin for them (step 3; BO4). */
function onOperate(benOr: BenOrCore, operation: OperatorRequest): void {
  if (operation.type === 'toss') return tossCoin(benOr);
  if (operation.type !== 'propose') return;
  const isAccepted = takeInput(benOr.state.series, operation, benOr.effects);
  if (isAccepted) beginPhase(benOr, operation.value);
}

/** Hands a voter's message to its handler: the votes of steps 2 and 3, or our DECIDED and STATUS. */
function onReceive(benOr: BenOrCore, from: ReplicaId, message: BenOrMessage): void {
  if (!benOr.state.series.voters.includes(from)) return;
  if (message.type === 'STATUS') return onStatus(benOr, from, message);
  const { signer, body } = message.statement;
  if (signer !== from) return;
  // Ignore an instance number whose successor would exceed the largest integer allowed in a message.
  if (body.instance >= limits.integerMax) return;
  if (body.kind === 'DECIDED') onDecided(benOr, from, body);
  else onVote(benOr, message.statement as Signed<Vote>);
}

/** Sends this replica's instance and phase to its peers, so that they retransmit lost messages (BO8). */
function sendStatus(benOr: BenOrCore): void {
  const { state, effects } = benOr;
  const message = { type: 'STATUS', ...positionOf(state) } as const;
  effects.push({ type: 'send', to: otherVoters(benOr), message });
  setStatusTimer(benOr);
}

/**
 * Resends the decisions that `from` lacks, and this replica's votes from the phase of `from` on. Our addition: the
 * paper's links lose nothing (BO8).
 */
function onStatus(benOr: BenOrCore, from: ReplicaId, status: Status): void {
  const { instance, phase } = status;
  const { series } = benOr.state;
  for (const decision of decisionsFrom(series, instance)) {
    if (!mayResend(benOr, from, `decision ${decision.instance}`)) continue;
    send(benOr, [from], { kind: 'DECIDED', ...decision });
  }
  if (instance !== series.open.instance || phase === 0) return;
  const last = Math.min(phaseOf(benOr.state), phase + resentPhasesMax - 1);
  for (let resentPhase = phase; resentPhase <= last; resentPhase++) {
    if (mayResend(benOr, from, `votes ${instance} ${resentPhase}`))
      resendVotes(benOr, [from], resentPhase);
  }
}

/** Whether the rate limit allows sending the response `id` to `to` once more (K11). */
function mayResend({ state, context, effects }: BenOrCore, to: ReplicaId, id: string): boolean {
  const responder = {
    self: state.series.self,
    setting: state.series,
    answered: state.answerCounts,
  };
  return mayAnswer({ state: responder, context, effects }, to, id, resendsMax);
}

function resendVotes(benOr: BenOrCore, to: readonly ReplicaId[], phase: number): void {
  const { ownVotes, series } = benOr.state;
  const { instance } = series.open;
  const [report, proposal] = ownVotes[phase - 1] as OwnVotes;
  send(benOr, to, { kind: 'REPORT', instance, phase, value: report });
  if (proposal === undefined) return;
  send(benOr, to, { kind: 'PROPOSAL', instance, phase, value: proposal });
}
