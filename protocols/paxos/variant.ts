/** The interface of a Paxos variant, and single-decree Paxos. `multi/variant.ts` has Multi-Paxos and Fast Paxos. */
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { onAccept, onPrepare } from './acceptor.ts';
import { onRefused, onRetryTimeout } from './back-off.ts';
import type { PaxosMessage } from './messages.ts';
import {
  onAccepted,
  onPollTimeout,
  onPromise,
  startBallotIfPending,
  proposeIfPromised,
  repeatPhase,
} from './proposer.ts';
import { timers, type Paxos } from './state.ts';

/** `replica.ts` handles these messages, in the same way for all variants. */
type CommonMessage = { readonly type: 'Decided' | 'Fetch' | 'Snapshot' | 'Help' };

export interface PaxosVariant {
  /** The timer that a replica sets when it starts. */
  readonly firstTimer: string;
  /** Passes a message of another voter, or of the replica itself, to its handler. */
  handleMessage(paxos: Paxos, from: ReplicaId, message: Exclude<PaxosMessage, CommonMessage>): void;
  /** Passes a timer that has expired to its handler, if it has one. */
  handleTimeout(paxos: Paxos, timer: string): void;
  /** Runs after every event, and starts any phase or proposal that has become possible. */
  afterStep(paxos: Paxos): void;
}

export const singleDecreeVariant: PaxosVariant = {
  firstTimer: timers.poll,

  handleMessage(paxos, from, message) {
    const { proposer } = paxos.state;
    switch (message.type) {
      case 'Prepare':
        return onPrepare(paxos, from, message);
      case 'Promise':
        if (proposer) onPromise(paxos, proposer, from, message);
        return;
      case 'Accept':
        return onAccept(paxos, from, message);
      case 'Accepted':
        if (proposer) onAccepted(paxos, proposer, from, message);
        return;
      case 'Refused':
        if (proposer) onRefused(paxos, proposer, message);
    }
  },

  handleTimeout(paxos, timer) {
    if (timer === timers.retry) onRetryTimeout(paxos);
    if (timer === timers.poll) {
      repeatPhase(paxos);
      onPollTimeout(paxos);
    }
  },

  afterStep(paxos) {
    const { proposer } = paxos.state;
    if (proposer) proposeIfPromised(paxos, proposer);
    startBallotIfPending(paxos);
  },
};
