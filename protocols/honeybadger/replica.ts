/** One HoneyBadger replica: passes each event to its handler and returns the effects. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaContext } from '#protocols/shared/contract/protocol.ts';
import type {
  JobResult,
  DurableState,
  Event,
  Replica,
} from '#protocols/shared/contract/replica.ts';
import {
  coinNameIn,
  onCoin,
  type AgreementReplica,
  onAgreementMessage,
  repeatStatements,
} from '#protocols/shared/kit/agreement/agreement.ts';
import { rateLimitTimer } from '#protocols/shared/kit/answers.ts';
import { fetchTimer } from '#protocols/shared/kit/peer-rotation.ts';
import { bytesOfBatch } from '#protocols/shared/kit/requests/signed-batch.ts';
import type { CiphertextLabel } from '#protocols/shared/kit/signatures/threshold.ts';
import { acceptClientRequests } from '#protocols/shared/slots/clients.ts';
import { onSlotMessage, resumeSigning } from '#protocols/shared/slots/replica.ts';
import { type OrderingHooks, otherVoters, stopSigning } from '#protocols/shared/slots/state.ts';
import { onFetchTimeout, updateTransfer } from '#protocols/shared/slots/transfer.ts';
import { onProbeTimeout, probeTimer } from '#protocols/shared/kit/probes.ts';
import { onBroadcast, onFetchBatch, resendVotes } from './broadcast.ts';
import {
  addSubscriber,
  pruneReports,
  splitIntoParts,
  onExecutedReport,
  onRateLimitReset,
} from './catching-up.ts';
import { deleteAgreementsWrite, recover, slotKeyPrefixes } from './durable.ts';
import type { BadgerNote } from './events.ts';
import { type BadgerMessage, type ProposalId, proposalIdOf } from './messages.ts';
import {
  advanceSlot,
  beginSlot,
  executeReady,
  onDecrypted,
  onRandomSeed,
  onFalseShares,
  onShare,
  proposalIdOfLabel,
  propose,
} from './ordering.ts';
import { onPauseTimeout } from './pauses.ts';
import {
  askIfBehind,
  onResendTimeout,
  onStatus,
  raisePeerSlot,
  sendStatus,
  updateResendTimer,
} from './retransmission.ts';
import * as honestRules from './rules.ts';
import { type BadgerOptions, settingOf } from './setting.ts';
import {
  initialState,
  note,
  proposalAt,
  ensureSlot,
  type Badger,
  type BadgerState,
  type Decision,
  type Proposal,
  pauseTimer,
  resendTimer,
} from './state.ts';

/** Creates a replica. Planted bugs and tests pass other `rules`, to show what breaks without one. */
export function createReplica(
  context: ReplicaContext,
  rules: honestRules.Rules = honestRules,
  options: BadgerOptions = {},
): Replica<BadgerMessage, BadgerState, BadgerNote> {
  const { self, voters, switches = [] } = context;
  const state = initialState(self, settingOf(voters, switches, options));
  // Copied for speed: in a bundle, each access to a module namespace calls a getter.
  const rulesCopy = { ...rules };
  const badger: Badger = {
    state,
    context,
    rules: rulesCopy,
    effects: [],
    ordering: orderingHooksOf(() => badger),
    agreementParty: {
      self,
      voters,
      rules: rulesCopy,
      hasConfPhase: true,
      usesFixedCoins: state.setting.usesFixedCoins,
      emit: (effect) => emitFromAgreement(badger, effect),
    },
  };
  let started = false;
  return {
    state,
    step(event) {
      badger.effects = [];
      if (started === (event.type === 'start')) throw new Error('start comes first, and once');
      started = true;
      handleEvent(badger, event);
      executeReady(badger);
      if (state.stopReason !== null) return badger.effects;
      askIfBehind(badger);
      updateTransfer(badger);
      beginSlot(badger);
      updateResendTimer(badger);
      return badger.effects;
    },
  };
}

/** The estimated size of an empty slot, in memory and in a response. */
const emptySlotBytes = 512;

function orderingHooksOf(badger: () => Badger): OrderingHooks<Decision> {
  return {
    slotKeyPrefixes,
    leader: () => null,
    decisionAt(n) {
      const batch = badger().state.slots.get(n)?.executedBatch;
      return batch ? splitIntoParts(n, batch) : null;
    },
    askForStatus: (id) => sendStatus(badger(), [id], 'ask'),
    lacksProofs: true,
    onAllSent: (requester) => addSubscriber(badger().state, requester),
    decisionBytes: (parts) =>
      emptySlotBytes + bytesOfBatch(parts.flatMap(({ requests }) => requests)),
    discardUpTo(n) {
      const { state, effects } = badger();
      // Slot `n` itself is kept, because screens still show it.
      for (const key of state.slots.keys()) if (key < n) state.slots.delete(key);
      effects.push({ type: 'persist', writes: [deleteAgreementsWrite(n)] });
    },
    onRestored() {
      const { state } = badger();
      pruneReports(state);
      state.lastAskedSlot = null;
    },
    executeReady: () => executeReady(badger()),
  };
}

/** Forwards an agreement's effects. Of its notes it keeps only invalid shares: the rest would flood the event list. */
function emitFromAgreement(badger: Badger, effect: Parameters<AgreementReplica['emit']>[0]): void {
  if (effect.type !== 'note') {
    badger.effects.push(effect);
    return;
  }
  if (effect.note.note !== 'sharesRefused') return;
  const { instance, of } = effect.note;
  note(badger, { note: 'sharesRefused', n: proposalIdOf(instance).n, of, secret: 'coin' });
}

function handleEvent(badger: Badger, event: Event<BadgerMessage>): void {
  // A stopped replica still handles requests, in order to refuse them.
  if (badger.state.stopReason !== null && event.type !== 'request') return;
  switch (event.type) {
    case 'start':
      return onStart(badger, event.durable);
    case 'request':
      acceptClientRequests(badger, event.requests);
      return;
    case 'receive':
      return onReceive(badger, event.from, event.message);
    case 'answer':
      return onJobResult(badger, event.answer);
    case 'timeout':
      if (event.timer === rateLimitTimer) onRateLimitReset(badger.state);
      if (event.timer === fetchTimer) onFetchTimeout(badger);
      if (event.timer === probeTimer) onProbeTimeout(badger, badger.state.peerRotation);
      if (event.timer === pauseTimer) onPauseTimeout(badger);
      if (event.timer === resendTimer) onResendTimeout(badger);
      return;
    case 'wake':
      return onWake(badger);
    case 'operate':
      return note(badger, { note: 'operationRefused', operation: event.operation.type });
    case 'unverified':
      return;
  }
}

/** After the tab has slept, resets the timers and asks the peers for missed messages. Our addition (K13). */
function onWake(badger: Badger): void {
  const { state } = badger;
  state.progressAtTimer = null;
  onRateLimitReset(state);
  state.pausedPeers.clear();
  sendStatus(badger, otherVoters(state), 'ask');
  onFetchTimeout(badger);
}

/**
 * Dispatches a voter's message to its broadcast (Figure 2), its agreement (used in Figure 4), the decryption (Figure 1),
 * or our repair of lost messages.
 */
function onReceive(badger: Badger, from: ReplicaId, message: BadgerMessage): void {
  const { state, agreementParty } = badger;
  if (!state.setting.voters.includes(from)) return;
  switch (message.type) {
    case 'VAL':
    case 'ECHO':
    case 'READY': {
      const { signer, body } = message.statement;
      const proposal = admitStatement(badger, signer, body);
      return updateProposal(badger, proposal, (target) => onBroadcast(badger, target, message));
    }
    case 'BVAL':
    case 'AUX':
    case 'CONF':
    case 'COIN':
    case 'DECIDED': {
      const { signer, body } = message.statement;
      const proposal = admitStatement(badger, signer, proposalIdOf(body.instance));
      return updateProposal(badger, proposal, ({ agreement }) =>
        onAgreementMessage(agreementParty, agreement, message),
      );
    }
    case 'SHARES':
      for (const share of message.shares) {
        const proposal = admitStatement(badger, share.signer, proposalIdOfLabel(share.body));
        updateProposal(badger, proposal, (target) => onShare(target, share));
      }
      return;
    case 'FETCH-BATCH':
      return onFetchBatch(badger, from, message);
    case 'STATUS':
      return onStatus(badger, from, message);
    case 'EXECUTED':
      return onExecutedReport(badger, from, message);
    default:
      return onSlotMessage(badger, from, message);
  }
}

/**
 * Records that `signer` has reached the slot. Returns the proposal `id` if this replica accepts messages for that slot
 * (HBR10).
 */
function admitStatement(badger: Badger, signer: ReplicaId, id: ProposalId): Proposal | undefined {
  const { state, rules } = badger;
  const { n, proposer } = id;
  if (!state.setting.voters.includes(signer)) return undefined;
  raisePeerSlot(state.peerSlots, signer, n);
  if (!rules.keepsSlot(n, state)) {
    raisePeerSlot(state.missedSlots, signer, n);
    return undefined;
  }
  if (n <= state.stable.n) return undefined;
  return ensureSlot(state, n).proposals[proposer];
}

/** Applies `update` to a proposal, and advances its slot. Slots up to the stable checkpoint never change. */
function updateProposal(
  badger: Badger,
  proposal: Proposal | undefined,
  update: (target: Proposal) => void,
) {
  if (!proposal || proposal.n <= badger.state.stable.n) return;
  update(proposal);
  advanceSlot(badger, ensureSlot(badger.state, proposal.n));
}

/** Handles the result of a host job: a coin, a random number, a ciphertext or a batch (Figure 1, steps 1 to 3). */
function onJobResult(badger: Badger, answer: JobResult): void {
  const { state, agreementParty } = badger;
  const coin = coinNameIn(answer);
  if (coin) {
    const proposal = proposalAt(state, proposalIdOf(coin.instance));
    return updateProposal(badger, proposal, ({ agreement }) =>
      onCoin(agreementParty, agreement, answer),
    );
  }
  switch (answer.type) {
    case 'flipped':
      return onRandomSeed(badger, answer.value);
    case 'encrypted':
      return propose(badger, proposalIdOfLabel(answer.body), answer.ciphertext);
    case 'decrypted': {
      const proposal = proposalAt(state, proposalIdOfLabel(answer.body));
      return updateProposal(badger, proposal, (target) =>
        onDecrypted(badger, target, answer.batch),
      );
    }
    case 'falseShares': {
      const proposal = proposalAt(state, proposalIdOfLabel(answer.body as CiphertextLabel));
      return updateProposal(badger, proposal, (target) =>
        onFalseShares(badger, target, answer.signers),
      );
    }
  }
}

/**
 * Recovers from the disk after a crash. The replica resends its own statements to itself, so that they count again, and
 * asks the peers to resend theirs. Our addition: the paper's replicas never restart (HBR12, HBR13).
 */
function onStart(badger: Badger, durable: DurableState): void {
  const { state, agreementParty } = badger;
  if (durable.size === 0) return;
  const recovered = recover(badger, durable);
  if (!recovered.ok) return stopSigning(badger, recovered.error);
  note(badger, { note: 'recovered', stable: state.stable.n, slots: state.slots.size });
  if (!resumeSigning(badger, recovered.stored)) return;
  for (const proposal of [...state.slots.values()].flatMap(({ proposals }) => proposals)) {
    resendVotes(badger, proposal, [state.self]);
    repeatStatements(agreementParty, proposal.agreement, [state.self]);
  }
  executeReady(badger);
  sendStatus(badger, otherVoters(state), 'ask');
}
