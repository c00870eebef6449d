/** The deep states of Paxos, and the numbers that its answers repeat. */
import type { DeepState } from '#protocols/shared/checking/harness.ts';
import { echoRulesFor } from '#protocols/shared/checking/echo-rules.ts';
import { readIndexEcho, snapshotInstalled } from '#protocols/shared/log/faults.ts';
import type { PaxosMessage } from '../messages.ts';
import type { PaxosNote } from '../events.ts';
import type { PaxosState } from '../state.ts';

const ofAll: readonly DeepState<PaxosState, PaxosNote>[] = [
  snapshotInstalled,
  {
    title: 'a recovery from a disk with undecided votes',
    isReachedBy: (note) => note.note === 'recovered' && note.votes > 0,
  },
];

const withoutLeader: readonly DeepState<PaxosState, PaxosNote>[] = [
  {
    title: 'a proposer that must take over an accepted value',
    isReachedBy: (note) => note.note === 'inherited',
  },
  {
    title: 'a ballot outbid',
    isReachedBy: (note) => note.note === 'ballotLost' && note.by !== null,
  },
];

const withLeader: readonly DeepState<PaxosState, PaxosNote>[] = [
  {
    title: 'a new leader that proposes accepted values again',
    isReachedBy: (note) => note.note === 'becameLeader' && note.kept > 0,
  },
];

const gapFilled: DeepState<PaxosState, PaxosNote> = {
  title: 'a gap filled with a no-op',
  isReachedBy: (note) => note.note === 'becameLeader' && note.gaps > 0,
};

const withFastSteps: readonly DeepState<PaxosState, PaxosNote>[] = [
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
  if (name === 'paxos') return [...withoutLeader, ...ofAll];
  return [...withLeader, ...(name === 'fastpaxos' ? withFastSteps : [gapFilled]), ...ofAll];
}

const repeat = echoRulesFor<PaxosMessage>();

export const echoRules = [
  repeat('Prepare', 'Promise', ['ballot', 'slot']),
  repeat('Accept', 'Accepted', ['ballot', 'round'], ({ round }) => round === 0),
  repeat('PreVote', 'PreVoteResponse', ['ballot']),
  readIndexEcho,
];
