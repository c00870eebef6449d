/** Multi-Paxos and Fast Paxos: which handler gets each message and timer. */
import { onProxyMessage } from '#protocols/shared/log/clients.ts';
import { acceptRequests } from '../clients.ts';
import { proposeFast, onPropose, onVote } from '../fast.ts';
import type { PaxosVariant } from '../variant.ts';
import { onPromise } from '../proposer.ts';
import { asLeader, timers } from '../state.ts';
import { onMultiAccept, onMultiPrepare } from './acceptor.ts';
import { resendToNewLeader, proposePendingRequests } from './clients.ts';
import { onCommit, onCommitNoticeTimeout } from './commits.ts';
import {
  onCheckQuorumTimeout,
  onElectionTimeout,
  onHeartbeatTimeout,
  onPreVote,
  onPreVoteResponse,
} from './leader.ts';
import { leadIfPromised, onMultiAccepted, onMultiRefused } from './proposer.ts';

export const multiPaxosVariant: PaxosVariant = {
  firstTimer: timers.election,

  handleMessage(paxos, from, message) {
    const proposer = paxos.state.multiProposer;
    switch (message.type) {
      case 'Prepare':
        return onMultiPrepare(paxos, from, message);
      case 'Promise':
        if (proposer) onPromise(paxos, proposer, from, message);
        return;
      case 'Accept':
        return onMultiAccept(paxos, from, message);
      case 'Accepted':
        if (proposer) onMultiAccepted(paxos, proposer, from, message);
        return;
      case 'Refused':
        if (proposer) onMultiRefused(paxos, proposer, message);
        return;
      case 'PreVote':
        return onPreVote(paxos, from, message);
      case 'PreVoteResponse':
        if (proposer) onPreVoteResponse(paxos, proposer, from, message);
        return;
      case 'Commit':
        return onCommit(paxos, from, message);
      case 'Propose':
        return onPropose(paxos, from, message.vote);
      case 'Vote':
        return onVote(paxos, from, message.vote);
      case 'ForwardRequests':
        // A leader or a candidate queues forwarded requests. Any other replica refuses them.
        if (proposer) return acceptRequests(paxos, from, message.requests);
        return onProxyMessage(paxos, from, message);
      default:
        return onProxyMessage(paxos, from, message);
    }
  },

  handleTimeout(paxos, timer) {
    const { state } = paxos;
    const leader = asLeader(state);
    switch (timer) {
      case timers.election:
        return onElectionTimeout(paxos);
      case timers.heartbeat:
        if (leader) onHeartbeatTimeout(paxos, leader);
        return;
      case timers.checkQuorum:
        if (leader) onCheckQuorumTimeout(paxos, leader);
        return;
      case timers.commitNews:
        if (leader) onCommitNoticeTimeout(paxos, leader);
        return;
      case timers.forward:
        state.forwardedBytes = 0;
        return;
      case timers.retry:
        if (state.fastProposal) proposeFast(paxos, state.fastProposal);
    }
  },

  afterStep(paxos) {
    const proposer = paxos.state.multiProposer;
    if (proposer) leadIfPromised(paxos, proposer);
    resendToNewLeader(paxos);
    proposePendingRequests(paxos);
  },
};
