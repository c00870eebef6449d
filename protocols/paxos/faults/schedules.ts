/** Hand-written schedules: for the scenarios, and for the bugs that random runs rarely find. */
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import { timers } from '../state.ts';

export const clientWrite = (client: number, value: string): ScriptAction => ({
  type: 'request',
  client,
  command: { op: 'put', key: 'lunch', value },
});
export const fireTimer = (machine: number, timer: string): ScriptAction => ({
  type: 'ring',
  machine,
  timer,
});
export const deliverAll: ScriptAction = { type: 'deliverAll' };
const dropAll: ScriptAction = { type: 'dropAll' };

/** The oldest packet from `from` to each of `to` arrives. */
export const deliverFrom = (from: number, ...to: number[]): ScriptAction[] =>
  to.map((receiver) => ({ type: 'deliver', from, to: receiver, nth: 0 }));
/** The oldest packet from each of `from` arrives at `to`. */
export const deliverTo = (to: number, ...from: number[]): ScriptAction[] =>
  from.flatMap((receiver) => deliverFrom(receiver, to));
/** The machine crashes with its client, and all packets are lost. */
const crashWithClient = (machine: number): ScriptAction[] => [
  { type: 'crash', machine, write: 'lost' },
  { type: 'vanish', client: machine },
  dropAll,
];
/** Expires the leader-stickiness timers of all `n` machines, and then the election timer of `machine`. */
export const triggerElection = (machine: number, n: number): ScriptAction[] => [
  ...Array.from({ length: n }, (_, i) => fireTimer(i, timers.leaderHeard)),
  fireTimer(machine, timers.election),
];

type ActionGroup = ScriptAction | readonly ScriptAction[];

/** Freezes all timers and messages, and then schedules one group of actions every 100 ticks. */
export const manualSteps = (...moves: readonly ActionGroup[]): ScriptStep[] =>
  [{ type: 'freeze' } as const, ...moves].flatMap((move, i) => stepsAt(100 * i, ...[move].flat()));

const replicaNames = ['Ana', 'Ben', 'Eva', 'Ida', 'Leo'];

export function scriptOf(
  [protocol, nodes, title]: readonly [string, number, string],
  steps: readonly ScriptStep[],
  world: Partial<Script['world']> = {},
): Script {
  return {
    title,
    protocol,
    bug: null,
    steps: [...steps],
    until: (steps.at(-1)?.at ?? 0) + 100,
    world: { ...quietWorld, nodes, clients: nodes, names: replicaNames.slice(0, nodes), ...world },
  };
}

/** A majority accepts pizza, and its proposer crashes before it hears of that (SPS2). */
export const chosenButNotLearned = scriptOf(
  ['paxos', 5, 'Chosen, and nobody knows it'],
  manualSteps(
    clientWrite(1, 'pizza'),
    deliverFrom(1, 0, 3),
    deliverTo(1, 0, 3),
    deliverFrom(1, 0, 3),
    crashWithClient(1),
    clientWrite(2, 'soup'),
    deliverFrom(2, 0, 4),
    deliverTo(2, 0, 4),
    deliverAll,
  ),
);

/** Only the last of three proposals reaches a follower before the leader crashes (MPS1). */
export const newLeaderFindsGaps = scriptOf(
  ['multipaxos', 3, 'A new leader finds gaps'],
  manualSteps(
    triggerElection(0, 3),
    deliverAll,
    clientWrite(0, 'tea'),
    clientWrite(0, 'soup'),
    clientWrite(0, 'pizza'),
    { type: 'deliver', from: 0, to: 1, nth: 2 } as const,
    crashWithClient(0),
    triggerElection(1, 3),
    deliverAll,
    [fireTimer(1, timers.heartbeat), deliverAll],
  ),
);

/** A network with a constant delay, so that two duelling proposers stay in lockstep. */
export const equalDelayWorld = {
  network: { ...quietWorld.network, delayMin: 100 },
  pace: 'wifi',
} as const;

/** The promise for a first ballot arrives in the second, after its acceptor has voted for soup (SPS9). */
const promiseArrivesLate = scriptOf(
  ['paxos', 3, 'A promise arrives one ballot late'],
  manualSteps(
    clientWrite(1, 'pizza'),
    deliverFrom(1, 0),
    clientWrite(2, 'soup'),
    deliverFrom(2, 0),
    deliverTo(2, 0),
    deliverFrom(2, 0),
    fireTimer(1, timers.retry),
    deliverTo(1, 0),
  ),
);

/** One promise reports pizza, and the other reports soup in a higher ballot (SPS3). */
const promisesReportTwoValues = scriptOf(
  ['paxos', 3, 'Two promises report different values'],
  manualSteps(
    clientWrite(1, 'pizza'),
    deliverFrom(1, 0),
    deliverTo(1, 0),
    dropAll,
    clientWrite(2, 'soup'),
    deliverFrom(2, 0),
    deliverTo(2, 0),
    deliverFrom(2, 0),
    dropAll,
    fireTimer(1, timers.retry),
    deliverFrom(1, 0),
    deliverTo(1, 0),
  ),
);

/** An acceptance is held back until its leader has been elected a second time (MPS5). */
const acceptedArrivesLate = scriptOf(
  ['multipaxos', 5, 'An acceptance arrives one ballot late'],
  manualSteps(
    triggerElection(0, 5),
    deliverAll,
    clientWrite(0, 'pizza'),
    deliverFrom(0, 1),
    [{ type: 'hold', from: 1, to: 0, nth: 0 }, dropAll],
    [1, 3, 4].map((to): ScriptAction => ({ type: 'filter', from: 0, to, message: 'Accept' })),
    fireTimer(0, timers.checkQuorum),
    fireTimer(0, timers.checkQuorum),
    triggerElection(0, 5),
    deliverAll,
    [fireTimer(0, timers.heartbeat), ...deliverTo(0, 1)],
  ),
);

/** The candidate has missed a slot that its only promiser knows to be decided (MP3). */
const laggingCandidate = scriptOf(
  ['multipaxos', 3, 'A candidate has missed a decision'],
  manualSteps(
    triggerElection(0, 3),
    deliverAll,
    [{ type: 'filter', from: 0, to: 2, message: 'Accept' }, clientWrite(0, 'pizza'), deliverAll],
    [fireTimer(0, timers.commitNews), ...deliverFrom(0, 1)],
    crashWithClient(0),
    [clientWrite(2, 'soup'), ...triggerElection(2, 3)],
    deliverAll,
  ),
);

const slowLinksWorld = { network: { ...quietWorld.network, delayMin: 25 } };

/** On slow links, each Prepare arrives before the Accept of the other proposer (SPS5). */
const duelingProposers = scriptOf(
  ['paxos', 3, 'Two replicas write at the same time'],
  stepsAt(1, clientWrite(1, 'pizza'), clientWrite(2, 'soup'), { type: 'heal', core: [0, 1, 2] }),
  slowLinksWorld,
);

/** A follower's election timer expires while the leader is healthy (MPS4). */
const followerChallengesLeader = scriptOf(
  ['multipaxos', 3, 'A second replica wants to lead'],
  [
    ...stepsAt(1, fireTimer(0, timers.election)),
    ...stepsAt(200, fireTimer(1, timers.election), { type: 'heal', core: [0, 1, 2] }),
  ],
  slowLinksWorld,
);

/** A fast quorum votes for pizza, one acceptor for soup, and the coordinator crashes (FPS2). */
const crashAfterFastQuorum = scriptOf(
  ['fastpaxos', 5, 'A new coordinator finds two values'],
  manualSteps(
    triggerElection(0, 5),
    deliverAll,
    clientWrite(4, 'pizza'),
    clientWrite(1, 'soup'),
    deliverFrom(4, 0, 2, 3),
    crashWithClient(0),
    triggerElection(1, 5),
    deliverAll,
  ),
);

export const scriptsByBug: Readonly<Record<string, readonly Script[]>> = {
  'old-promises-count': [promiseArrivesLate],
  'any-reported-value': [promisesReportTwoValues],
  'vote-restamped': [promisesReportTwoValues],
  'old-acceptances-count': [acceptedArrivesLate],
  'decided-slots-are-free': [laggingCandidate],
  'leader-fights-back': [followerChallengesLeader],
  'no-back-off': [duelingProposers],
  'any-value-of-the-step': [crashAfterFastQuorum],
  'collision-frees-the-slot': [crashAfterFastQuorum],
  'threshold-too-high': [crashAfterFastQuorum],
  'own-value': [chosenButNotLearned],
  'value-of-most-promises': [chosenButNotLearned],
};
