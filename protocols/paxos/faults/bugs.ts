/** The classic mistakes in Paxos: each replaces a rule or two, or changes what the honest replica does. */
import type { Bug } from '#protocols/shared/checking/harness.ts';
import type { ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import type { Replica } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { PaxosNote } from '../events.ts';
import { noop, type PaxosMessage, type Vote } from '../messages.ts';
import { settingOf } from '../protocol.ts';
import { createReplica } from '../replica.ts';
import * as honest from '../rules.ts';
import { timers, type PaxosEffect, type PaxosState } from '../state.ts';
import { scriptsByBug } from './schedules.ts';

export type PaxosReplica = Replica<PaxosMessage, PaxosState, PaxosNote>;
export type PaxosBug = Bug<PaxosMessage, PaxosState, PaxosNote>;

interface BugSpec extends Pick<PaxosBug, 'name' | 'title' | 'seenIn'> {
  readonly breaks?: 'liveness';
  readonly rules?: Partial<honest.Rules>;
  /** Changes the effects of each step. */
  readonly editEffects?: (
    effects: readonly PaxosEffect[],
    replica: PaxosReplica,
  ) => readonly PaxosEffect[];
}

/** Returns `rules` with the snapshot interval that the simulation configures. */
export function withCompaction(
  rules: honest.Rules,
  { every, kept }: ScriptWorld['snapshots'],
): honest.Rules {
  if (every === 0) return rules;
  const isSnapshotDue: honest.Rules['isSnapshotDue'] = ({ lastApplied, snapshot }) =>
    lastApplied - (snapshot?.lastIncludedIndex ?? 0) >= every;
  return { ...rules, isSnapshotDue, slotsKept: kept };
}

const withoutWrites =
  (prefix: string): NonNullable<BugSpec['editEffects']> =>
  (effects) =>
    effects.map((effect) => {
      if (effect.type !== 'persist') return effect;
      const writes = effect.writes.filter(
        (write) => write.type !== 'put' || !write.key.startsWith(prefix),
      );
      return { ...effect, writes };
    });

const replicasWithBallot = new WeakSet<PaxosReplica>();

/** A replica that loses its ballot starts a higher one at once, without a pre-vote. */
function outbidAtOnce(previous: readonly PaxosEffect[], replica: PaxosReplica): PaxosEffect[] {
  const { state } = replica;
  const effects = [...previous];
  if (replicasWithBallot.delete(replica) && !state.multiProposer) {
    effects.push(...replica.step({ type: 'timeout', timer: timers.election }));
  }
  for (const from of state.voters) {
    if (state.multiProposer?.phase !== 'asking') break;
    const message = {
      type: 'PreVoteResponse',
      ballot: state.multiProposer.ballot,
      promised: 0,
    } as const;
    effects.push(...replica.step({ type: 'receive', from, message }));
  }
  if (state.multiProposer) replicasWithBallot.add(replica);
  return effects;
}

/** Replies too early to writes that are decided while an earlier slot is still undecided. */
function replyBeforeExecution(
  effects: readonly PaxosEffect[],
  { state }: PaxosReplica,
): PaxosEffect[] {
  const earlyReplies: PaxosEffect[] = [];
  const decisionAfterGap = state.decisions.get(state.decidedUpTo + 2);
  for (const { client, seq, command } of decisionAfterGap?.value.requests ?? []) {
    if (command.op !== 'put') continue;
    const result = { ok: true, value: command.value } as const;
    const index = state.lastApplied + 1;
    const reply = { type: 'done', seq, index, result, leader: state.self } as const;
    earlyReplies.push({ type: 'reply', to: client, reply });
  }
  return [...effects, ...earlyReplies];
}

const singleDecreeBugs: readonly BugSpec[] = [
  {
    name: 'ballot-used-again',
    title: 'After a restart, a proposer counts its ballots from the start',
    seenIn: 'asked about in phxpaxos, issue 145; SPS10',
    rules: { ballotToOutbid: (_, seen) => seen },
  },
  {
    name: 'old-promises-count',
    title: 'A proposer counts promises for its earlier ballots',
    seenIn: 'MyPaxos, issue 18; SP3',
    rules: { mayCountPromise: (ballot, promisedFor) => promisedFor <= ballot },
  },
  {
    name: 'accept-unchecked',
    title: 'An acceptor accepts a ballot below its promise',
    seenIn: 'leaves out SP2',
    rules: { mayAccept: () => true },
  },
  {
    name: 'own-value',
    title: 'A proposer proposes its own value, whatever is reported',
    seenIn: 'leaves out SP4',
    rules: { pickVote: () => null },
  },
  {
    name: 'value-of-most-promises',
    title: 'A proposer takes a reported value only if most promises report it',
    seenIn: 'a natural misreading of SP4',
    rules: {
      pickVote: (votes, responders) =>
        votes.find(({ value }) => 2 * honest.votesFor(value, votes) > responders) ?? null,
    },
  },
  {
    name: 'half-is-a-majority',
    title: 'Half of the acceptors count as a majority',
    seenIn: 'breaks SP6 if their number is even',
    rules: { classicQuorum: (n) => Math.ceil(n / 2) },
  },
  {
    name: 'promise-not-durable',
    title: 'An acceptor keeps its promise only in memory',
    seenIn: 'leaves out the write of SP1',
    editEffects: withoutWrites('promise/'),
  },
  {
    name: 'vote-not-durable',
    title: 'An acceptor keeps what it accepted only in memory',
    seenIn: 'leaves out the write of SP2',
    editEffects: withoutWrites('slot/'),
  },
  {
    name: 'any-reported-value',
    title: 'A proposer takes the first reported value, not that of the highest ballot',
    seenIn: 'half of SP4',
    rules: { pickVote: ([first]) => first ?? null },
  },
  {
    name: 'vote-restamped',
    title: 'An acceptor reports its vote with the ballot that it last promised',
    seenIn: 'one number for promise and vote; SP1',
    rules: { voteToReport: (vote, promised) => ({ ...vote, ballot: promised }) },
  },
  {
    name: 'accept-needs-prepare',
    title: 'An acceptor refuses a ballot above its promise',
    seenIn: 'MyPaxos, issue 19; SP2',
    breaks: 'liveness',
    rules: { mayAccept: (promised, ballot) => ballot === promised },
  },
  {
    name: 'no-back-off',
    title: 'A proposer that loses its ballot begins the next one at once',
    seenIn: '“Paxos Made Simple”, §2.4; SP7',
    breaks: 'liveness',
    rules: { backOff: () => [1, 1] },
  },
];

const multiPaxosBugs: readonly BugSpec[] = [
  {
    name: 'only-the-highest-slot',
    title: 'A new leader proposes only the highest reported slot again',
    seenIn: 'half of MP4',
    breaks: 'liveness',
    rules: { firstToRecover: (decidedUpTo, highest) => Math.max(decidedUpTo + 1, highest) },
  },
  {
    name: 'commands-into-gaps',
    title: 'A new leader puts new commands into slots that it has already proposed',
    seenIn: 'breaks MP4',
    rules: { firstFreeSlot: (decidedUpTo) => decidedUpTo + 1 },
  },
  {
    name: 'executes-past-a-gap',
    title: 'A replica executes a decided slot although the one before it is undecided',
    seenIn: 'leaves out MP7',
    rules: { nextToExecute: (decided, upTo) => decided.get(upTo + 1) ?? decided.get(upTo + 2) },
  },
  {
    name: 'answers-when-chosen',
    title: 'A leader answers a write when it is chosen, before the slots below it have executed',
    seenIn: 'half of MP7',
    editEffects: replyBeforeExecution,
  },
  {
    name: 'old-acceptances-count',
    title: 'A leader counts acceptances of its earlier ballots',
    seenIn: 'leaves out MP6',
    rules: { mayCountAccepted: (ballot, acceptedIn) => acceptedIn <= ballot },
  },
  {
    name: 'leader-fights-back',
    title: 'A leader that is outbid begins a higher ballot at once',
    seenIn: 'leaves out MP9 and MP10',
    breaks: 'liveness',
    rules: { mayElect: () => true },
    editEffects: outbidAtOnce,
  },
  {
    name: 'promise-for-one-slot',
    title: 'A promise holds only for the slot that its Prepare names',
    seenIn: 'leaves out MP1',
    rules: { promiseKey: (_, slot) => slot },
  },
  {
    name: 'any-vote-is-decided',
    title:
      'A follower takes its vote of an older ballot for the decision that the leader announces',
    seenIn: 'leaves out MP8',
    rules: { isLeadersValue: () => true },
  },
  {
    name: 'decided-slots-are-free',
    title: 'A new leader proposes in slots that a promise has called decided',
    seenIn: 'leaves out MP3',
    rules: { isCaughtUp: () => true },
  },
];

const fastPaxosBugs: readonly BugSpec[] = [
  {
    name: 'fast-majority',
    title: 'A majority of fast votes counts as a decision',
    seenIn: 'leaves out FP3',
    rules: { fastQuorum: honest.classicQuorum },
  },
  {
    name: 'any-value-of-the-step',
    title: 'After a fast step, a proposer takes any value that has a vote',
    seenIn: 'uses SP4 instead of FP4',
    rules: { pickVote: (votes) => honest.highestVotes(votes)[0] ?? null },
  },
  {
    name: 'collision-frees-the-slot',
    title: 'A proposer that sees two values in one step takes neither',
    seenIn: 'a natural misreading of FP4',
    rules: {
      pickVote(votes, responders, n, quorum) {
        const [first, ...rest] = honest.highestVotes(votes);
        if (!first || rest.every(({ value }) => isSame(value, first.value))) return first ?? null;
        return { ...(honest.pickVote(votes, responders, n, quorum) as Vote), value: noop };
      },
    },
  },
  {
    name: 'threshold-too-high',
    title: 'A value needs one vote too many to count as possibly chosen',
    seenIn: 'FP4, off by one',
    rules: {
      pickVote: (votes, responders, n, quorum) => honest.pickVote(votes, responders, n, quorum + 1),
    },
  },
];

const bugsByProtocol: Readonly<Record<string, readonly BugSpec[]>> = {
  paxos: singleDecreeBugs,
  multipaxos: multiPaxosBugs,
  fastpaxos: fastPaxosBugs,
};

export function bugsOf(protocol: string): PaxosBug[] {
  return (bugsByProtocol[protocol] ?? []).map(({ rules, editEffects, breaks, ...bugInfo }) => ({
    ...bugInfo,
    breaks: breaks ?? 'safety',
    scripts: scriptsByBug[bugInfo.name] ?? [],
    create(context, snapshots) {
      const buggyRules = withCompaction({ ...honest, ...rules }, snapshots);
      const replica = createReplica(context, settingOf(protocol, context), buggyRules);
      if (!editEffects) return replica;
      return { state: replica.state, step: (event) => editEffects(replica.step(event), replica) };
    },
  }));
}
