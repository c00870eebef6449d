/** The entry of Raft in the protocol registry: all that a page needs, without the core. */
import * as v from 'valibot';
import {
  clientQuerySchema,
  clientRequestSchema,
} from '#protocols/shared/contract/service/client.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { BuiltInOutline } from '#protocols/shared/contract/protocol.ts';
import { majority } from '#protocols/shared/contract/quorum.ts';
import { crashTerms } from '#protocols/shared/contract/display/terms.ts';
import { logReadModes } from '#protocols/shared/log/messages.ts';
import { raftEvents, type RaftNote, requestProgressOf } from './events.ts';
import { codec, messageSchema, type RaftMessage } from './messages.ts';
import { type RaftState, timers } from './state.ts';
import { counts, summarize, summarizeMessage } from './summary.ts';

export const raftOutline: BuiltInOutline<RaftMessage, RaftState, RaftNote> = {
  name: 'raft',
  folder: 'raft',
  title: 'Raft',
  tagline: 'One leader, elected by a majority',
  whenToChoose:
    'For replicas that crash, sleep or are cut off. All are trusted: one liar can break it.',
  terms: {
    ...crashTerms,
    heartbeatMessage: 'AppendEntries',
    describeMessage: ({ name, shape, heavy }) =>
      ({
        PreVote: 'asks if you would vote',
        PreVoteResponse: shape === 'granted' ? 'would vote for you' : 'would not vote for you',
        RequestVote: 'asks for your vote',
        RequestVoteResponse: shape === 'granted' ? 'votes for you' : 'refuses the vote',
        AppendEntries: heavy ? 'sends entries' : 'sends a heartbeat',
        AppendEntriesResponse:
          shape === 'granted' ? 'accepts your entries' : 'refuses your entries',
        StaleTerm: 'refuses: your term is over',
        ForwardRequests: 'forwards a command',
        ForwardReplies: 'answers a command',
      })[name],
    timers: {
      [timers.election]: {
        actionText: 'Stand for election',
        precedingTimers: [timers.lease, timers.leaderHeard],
      },
      [timers.heartbeat]: { actionText: 'Send a heartbeat' },
      [timers.commitNews]: { actionText: 'Announce the commit' },
      [timers.leaderHeard]: { actionText: 'Allow an election', precedingTimers: [timers.lease] },
      [timers.checkQuorum]: { actionText: 'Check the majority' },
      [timers.transfer]: { actionText: 'Give up the transfer' },
      [timers.lease]: { actionText: 'End the lease' },
    },
  },
  version: 4,
  message: messageSchema,
  codec,
  messageCounts: counts,
  clientMessage: v.union([clientRequestSchema, clientQuerySchema(logReadModes)]),
  events: raftEvents,
  requestProgressOf,
  // The links prove who the sender is. Without signatures there is no evidence against a Byzantine replica.
  signed: false,
  accountability: null,
  votersMin: 1,
  votersMax: limits.votersMax,
  quorum: majority,
  timeouts: [timers.election, timers.checkQuorum, timers.transfer],
  electionTimer: timers.election,
  switches: [],
  // Replicas crash but do not lie: one answer is enough.
  repliesNeeded: () => 1,
  readModes: () => logReadModes,
  operations: ['transferLeadership', 'changeMembership'],
  guide: async () => (await import('./guide.ts')).raftGuide,
  harness: async () => (await import('./faults/index.ts')).raftHarness,
  summarize,
  summarizeMessage,
};
