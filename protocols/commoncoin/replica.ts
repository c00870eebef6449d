/** One replica: runs an agreement for each instance, one after the other, and asks again for lost messages. */
import * as honestRules from './rules.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type {
  DurableState,
  Effect,
  Event,
  OperatorRequest,
  Replica,
} from '#protocols/shared/contract/replica.ts';
import {
  announcersOf,
  decide,
  recordAnnouncement,
  openInstance,
  recoverSeries,
  takeInput,
} from '#protocols/shared/instances/series.ts';
import {
  agreementKey,
  coinNameIn,
  giveInput,
  newAgreement,
  onCoin,
  onAgreementMessage,
  recoverAgreements,
  repeatStatements,
  type Agreement,
  type AgreementReplica,
} from '#protocols/shared/kit/agreement/agreement.ts';
import { messageOf, type AgreementMessage } from '#protocols/shared/kit/agreement/messages.ts';
import { corruptionError } from '#protocols/shared/kit/corruption.ts';
import type { CoinNote } from './events.ts';
import type { CoinMessage } from './messages.ts';
import type { Rules } from './rules.ts';
import { fixedCoinsSwitch } from './setting.ts';
import { withheldShare, initialState, currentRoundOf, timers, type CoinState } from './state.ts';

export type CoinEffect = Effect<CoinMessage, CoinNote>;
export type CoinReplica = Replica<CoinMessage, CoinState, CoinNote>;

interface CoinCore extends AgreementReplica {
  readonly state: CoinState;
  readonly context: ReplicaContext;
  effects: CoinEffect[];
}

/** Creates a replica. Planted bugs and tests pass other `rules`, to show what breaks without one. */
export function createReplica(context: ReplicaContext, rules: Rules = honestRules): CoinReplica {
  const state = initialState(context);
  const core: CoinCore = {
    state,
    context,
    self: context.self,
    voters: context.voters,
    effects: [],
    // The rules are copied, because in a bundle every read from a module's namespace calls a getter.
    rules: { ...rules },
    hasConfPhase: rules.hasConfPhase(state.switches),
    usesFixedCoins: state.switches.includes(fixedCoinsSwitch.name),
    emit(effect) {
      if (effect.type === 'persist') state.hasNewStatement = true;
      if (effect.type === 'send' && isWithheld(state, effect.message)) return;
      core.effects.push(effect);
    },
  };
  return {
    state,
    step(event) {
      core.effects = [];
      if (state.stopReason !== null) return core.effects;
      handleEvent(core, event);
      finishInstances(core);
      return core.effects;
    },
  };
}

function handleEvent(core: CoinCore, event: Event<CoinMessage>): void {
  switch (event.type) {
    case 'start':
      return onStart(core, event.durable);
    case 'wake':
      return requestResend(core);
    case 'timeout':
      if (event.timer === timers.again) onTimeout(core);
      return;
    case 'operate':
      return onOperate(core, event.operation);
    case 'answer': {
      const coin = coinNameIn(event.answer);
      const agreement = coin && core.state.agreements.get(coin.instance);
      if (agreement) onCoin(core, agreement, event.answer);
      return;
    }
    case 'receive': {
      const { from, message } = event;
      if (!core.voters.includes(from)) return;
      if (message.type === 'AGAIN') return onResendRequest(core, from, message.instance);
      return onStatement(core, message);
    }
  }
}

/**
 * Loads the agreements from disk, resends this replica's statements, and asks the peers to resend theirs. Our addition:
 * the paper's replicas never restart (CC12).
 */
function onStart(core: CoinCore, durable: DurableState): void {
  const { state } = core;
  recoverSeries(state, durable);
  const agreements = recoverAgreements(durable);
  if (!agreements) {
    state.stopReason = corruptionError('agreement');
    return;
  }
  for (const agreement of agreements) {
    state.agreements.set(agreement.instance, agreement);
    if (!agreement.isHalted) repeatStatements(core, agreement, core.voters);
  }
  if (durable.size > 0) requestResend(core);
  else setResendTimer(core);
}

/** Starts an agreement with the user's input (Figure 2 of the paper; CC1), or releases a coin share that was held back. */
function onOperate(core: CoinCore, operation: OperatorRequest): void {
  const { state, effects } = core;
  if (operation.type === 'toss') return sendWithheldShare(core);
  if (operation.type !== 'propose') return;
  const isAccepted = takeInput(state, operation, effects);
  if (isAccepted) giveInput(core, agreementOf(state, operation.instance), operation.value);
}

function sendWithheldShare(core: CoinCore): void {
  const body = withheldShare(core.state);
  if (!body) return;
  core.state.releasedCoin = body;
  core.effects.push({ type: 'send', to: core.voters, message: messageOf(core.self, body) });
}

/** Whether this message is a coin share that must wait until the user releases it. */
function isWithheld(state: CoinState, message: AgreementMessage): boolean {
  const { body } = message.statement;
  if (body.kind !== 'COIN') return false;
  const withheld = withheldShare(state);
  return withheld?.instance === body.instance && withheld.round === body.round;
}

/**
 * Dispatches a statement to the agreement of its instance. A replica that is too far behind for that skips to an
 * instance that f + 1 have decided. Our addition: the paper has one instance (CC13).
 */
function onStatement(core: CoinCore, message: AgreementMessage): void {
  const { state, rules, voters } = core;
  const { signer, body } = message.statement;
  const ahead = body.instance - state.open.instance;
  if (!voters.includes(signer)) return;
  if (body.instance === 0 || ahead < -limits.instancesKept) return;
  if (ahead <= limits.instancesKept) {
    return onAgreementMessage(core, agreementOf(state, body.instance), message);
  }

  if (body.kind !== 'DECIDED') return;
  recordAnnouncement(state, signer, body);
  if (!rules.provesDecision(announcersOf(state, body).length, voters.length)) return;
  moveToInstance(core, body.instance);
  requestResend(core);
}

/** Returns the agreement of an instance, and creates it if it is missing. */
function agreementOf({ agreements }: CoinState, instance: number): Agreement {
  const agreement = agreements.get(instance) ?? newAgreement(instance);
  agreements.set(instance, agreement);
  return agreement;
}

/**
 * Records decisions, and leaves the instances that are over (CC13). An instance is over when its agreement has halted,
 * or that of a later one: the others may have forgotten it. Called after every event.
 */
function finishInstances(core: CoinCore): void {
  const { state } = core;
  for (;;) {
    const { instance, decision } = state.open;
    const open = state.agreements.get(instance);
    if (open?.ownDecision && decision === null) {
      decide(state, open.ownDecision.value, currentRoundOf(open), core.effects);
    }
    const agreements = [...state.agreements.values()];
    const isOver = agreements.some(
      (agreement) => agreement.isHalted && agreement.instance >= instance,
    );
    if (!isOver) return;
    state.roundsEnded += state.open.phase;
    moveToInstance(core, instance + 1);
  }
}

/** Opens instance `next`, and deletes the agreements that are now too old to keep (CC13). */
function moveToInstance(core: CoinCore, next: number): void {
  const { state, effects } = core;
  openInstance(state, next, effects);
  const firstKept = next - limits.instancesKept;
  if (firstKept <= 1) return;
  for (const instance of state.agreements.keys()) {
    if (instance < firstKept) state.agreements.delete(instance);
  }
  effects.push({
    type: 'persist',
    writes: [{ type: 'deleteRange', from: agreementKey(0), to: agreementKey(firstKept) }],
  });
}

/**
 * Asks for lost messages if the replica has signed nothing new since the last timeout. An idle replica asks too, because
 * it may have missed a whole instance. Our addition (CC12).
 */
function onTimeout(core: CoinCore): void {
  const { state } = core;
  if (state.hasNewStatement) setResendTimer(core);
  else requestResend(core);
  state.hasNewStatement = false;
  state.resendCounts.clear();
}

function requestResend(core: CoinCore): void {
  const { state, self, voters } = core;
  const to = voters.filter((id) => id !== self);
  core.effects.push({
    type: 'send',
    to,
    message: { type: 'AGAIN', instance: state.open.instance },
  });
  setResendTimer(core);
}

function setResendTimer(core: CoinCore): void {
  const { timing } = core.context;
  core.effects.push({
    type: 'setTimer',
    timer: timers.again,
    ticksMin: timing.electionTicksMin,
    ticksMax: timing.electionTicksMax,
  });
}

/** Resends this replica's statements from instance `first` on, with a rate limit per peer. Our addition (CC12, K11). */
function onResendRequest(core: CoinCore, from: ReplicaId, first: number): void {
  const { agreements, resendCounts } = core.state;
  const count = resendCounts.get(from) ?? 0;
  if (count >= limits.statusesAnsweredMax) return;
  resendCounts.set(from, count + 1);
  for (const agreement of agreements.values()) {
    if (agreement.instance >= first) repeatStatements(core, agreement, [from]);
  }
}
