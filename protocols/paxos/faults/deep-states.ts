/** Hard-to-reach states of Paxos that random runs must cover, and the request fields that each response must echo. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import { replyMatchRuleFor } from '#protocols/shared/checking/echo-rules.ts';
import { readIndexReplyRule, snapshotInstalledGoal } from '#protocols/shared/log/faults.ts';
import type { PaxosMessage } from '../messages.ts';
import type { PaxosNote } from '../events.ts';
import type { PaxosState } from '../state.ts';

const commonDeepStates: readonly DeepState<PaxosState, PaxosNote>[] = [
  snapshotInstalledGoal,
  {
    title: 'a recovery from a disk with undecided votes',
    isReachedBy: (note) => note.note === 'recovered' && note.votes > 0,
  },
];

const singleDecreeStates: readonly DeepState<PaxosState, PaxosNote>[] = [
  {
    title: 'a proposer that must take over an accepted value',
    isReachedBy: (note) => note.note === 'inherited',
  },
  {
    title: 'a ballot outbid',
    isReachedBy: (note) => note.note === 'ballotLost' && note.by !== null,
  },
];

const leaderDeepStates: readonly DeepState<PaxosState, PaxosNote>[] = [
  {
    title: 'a new leader that proposes accepted values again',
    isReachedBy: (note) => note.note === 'becameLeader' && note.kept > 0,
  },
];

const gapFilledState: DeepState<PaxosState, PaxosNote> = {
  title: 'a gap filled with a no-op',
  isReachedBy: (note) => note.note === 'becameLeader' && note.gaps > 0,
};

const fastDeepStates: readonly DeepState<PaxosState, PaxosNote>[] = [
  {
    title: 'a collision in a fast step',
    isReachedBy: (note) => note.note === 'collided',
  },
  {
    title: 'the fast path closed',
    isReachedBy: (note) => note.note === 'fastPathClosed',
  },
];

export function deepStatesOf(name: string): readonly DeepState<PaxosState, PaxosNote>[] {
  if (name === 'paxos') return [...singleDecreeStates, ...commonDeepStates];
  return [
    ...leaderDeepStates,
    ...(name === 'fastpaxos' ? fastDeepStates : [gapFilledState]),
    ...commonDeepStates,
  ];
}

const echoRule = replyMatchRuleFor<PaxosMessage>();

export const replyMatchRules = [
  echoRule('Prepare', 'Promise', ['ballot', 'slot']),
  echoRule('Accept', 'Accepted', ['ballot', 'round'], ({ round }) => round === 0),
  echoRule('PreVote', 'PreVoteResponse', ['ballot']),
  readIndexReplyRule,
];
