/** Schedules that directly trigger the planted bugs of `bugs.ts`. */
import { randomCallText } from '#protocols/shared/checking/dice.ts';
import { quietWorld, type Script, type ScriptStep } from '#protocols/shared/checking/schedule.ts';

const tenfoldDriftPpm = 9_000_000;

/** From `from` to `to` the clock of `machine` runs ten times as fast: it stands for election before all others. */
export function speedUpClock(machine: number, from: number, to: number): ScriptStep[] {
  return [
    { type: 'drift', at: from, machine, millionths: tenfoldDriftPpm },
    { type: 'drift', at: to, machine, millionths: 0 },
  ];
}

/** In a new world, `machine` becomes leader in term 1 by about tick 100. */
export function electFirst(machine: number): ScriptStep[] {
  return speedUpClock(machine, 0, 200);
}

export function sortByTick(steps: readonly ScriptStep[]): ScriptStep[] {
  return [...steps].sort((a, b) => a.at - b.at);
}

/** None of `machines` ever stands for election: their pre-votes reach nobody. */
function neverCampaign(...machines: readonly number[]): ScriptStep[] {
  return machines.map((from) => ({ type: 'filter', at: 0, from, to: null, message: 'PreVote' }));
}

// Schedules for bugs about votes.

/**
 * Replica 0 is a candidate in term 1, and the vote of replica 1 is delayed. Replica 0 tries again in term 2, but nobody
 * hears it. In that term, replica 1 votes for replica 2. Then the vote of term 1 arrives.
 */
export const voteComesLate: Script = {
  title: 'a vote arrives when its candidate already stands in a later term',
  protocol: 'raft',
  bug: 'old-votes-counted',
  world: quietWorld,
  steps: [
    { type: 'clog', at: 0, from: 1, to: 0, ticks: 900 },
    { type: 'filter', at: 0, from: 0, to: 2, message: 'RequestVote' },
    { type: 'drift', at: 0, machine: 0, millionths: 9_000_000 },
    { type: 'filter', at: 60, from: 0, to: 1, message: 'RequestVote' },
    { type: 'cut', at: 120, from: [2], to: [0], bothWays: false },
    { type: 'drift', at: 120, machine: 0, millionths: -990_000 },
    { type: 'drift', at: 130, machine: 2, millionths: 9_000_000 },
  ],
  until: 1_000,
};

// Schedules for bugs about the log and its committed entries. Client i sends its requests to machine i.

const putRequests = (at: number, client: number, count: number): ScriptStep[] =>
  Array.from({ length: count }, (_, i) => ({
    type: 'request',
    at: at + i,
    client,
    command: { op: 'put', key: 'k', value: `${client}.${i}` },
  }));

/** Nothing fails. One client writes, and then two read, each from its own replica. */
export const oneRandomCall: Script = {
  title: 'a command asks for a random number, and two clients read it',
  protocol: 'raft',
  bug: 'each-replica-rolls',
  world: { ...quietWorld, clients: 3 },
  steps: [
    ...electFirst(0),
    {
      type: 'request',
      at: 300,
      client: 0,
      command: { op: 'put', key: 'ticket', value: randomCallText },
    },
    { type: 'query', at: 600, client: 1, key: 'ticket' },
    { type: 'query', at: 600, client: 2, key: 'ticket' },
  ],
  until: 900,
};

/** Figure 8 of the paper, its servers S1 to S5 numbered from 0. */
export const figureEight: Script = {
  title: 'Figure 8: an entry of term 1 gets a majority in term 3, and one of term 2 overwrites it',
  protocol: 'raft',
  bug: 'old-term-committed-by-counting',
  world: { ...quietWorld, nodes: 5, clients: 5 },
  steps: sortByTick([
    ...electFirst(0),
    ...neverCampaign(1, 2, 3),
    // (a) S1 leads, and replicates to S2 alone.
    { type: 'cut', at: 900, from: [0], to: [2, 3, 4], bothWays: true },
    ...putRequests(1_000, 0, 1),
    // (b) S1 crashes. S5 leads by the votes of S3, S4 and itself, and appends another entry.
    // Their clients give up: a request that the next leader gets again would be an entry of its own term.
    { type: 'vanish', at: 1_020, client: 0 },
    { type: 'crash', at: 1_020, machine: 0, write: 'kept' },
    { type: 'cut', at: 1_020, from: [1], to: [0, 2, 3, 4], bothWays: true },
    ...speedUpClock(4, 1_020, 1_400),
    { type: 'cut', at: 1_400, from: [4], to: [0, 1, 2, 3], bothWays: true },
    ...putRequests(1_410, 4, 1),
    // (c) S5 crashes. S1 leads again, and replicates its old entry to a majority.
    { type: 'vanish', at: 1_450, client: 4 },
    { type: 'crash', at: 1_450, machine: 4, write: 'kept' },
    { type: 'restart', at: 1_460, machine: 0 },
    { type: 'mend', at: 1_460, from: [0, 1], to: [0, 1, 2, 3] },
    ...speedUpClock(0, 1_460, 1_900),
    // (d) S1 crashes. S5 leads by the votes of S3 and S4.
    { type: 'crash', at: 1_950, machine: 0, write: 'kept' },
    { type: 'cut', at: 1_950, from: [1], to: [2, 3, 4], bothWays: true },
    { type: 'restart', at: 1_950, machine: 4 },
    { type: 'mend', at: 1_950, from: [4], to: [2, 3] },
    ...speedUpClock(4, 1_960, 2_900),
  ]),
  until: 3_000,
};

/** Leader 0 appends ten entries that reach nobody. Then replica 1 leads, and commits one entry together with replica 2. */
export const manyOldEntries: Script = {
  title: 'a deposed leader comes back with a long log of old entries',
  protocol: 'raft',
  bug: 'longer-log-wins',
  world: { ...quietWorld, clients: 2 },
  steps: sortByTick([
    ...electFirst(0),
    ...neverCampaign(2),
    { type: 'cut', at: 1_000, from: [0], to: [1, 2], bothWays: true },
    ...putRequests(1_010, 0, 10),
    ...speedUpClock(1, 1_010, 1_500),
    ...putRequests(1_500, 1, 1),
    { type: 'cut', at: 1_550, from: [1], to: [0, 2], bothWays: true },
    { type: 'mend', at: 1_550, from: [0], to: [2] },
    ...speedUpClock(0, 1_550, 2_400),
  ]),
  until: 2_500,
};

/** An append of term 1 reaches replica 2 after it has acknowledged another entry at that index and restarted. */
export const oldAppend: Script = {
  title: 'an append of a deposed leader reaches a replica that has just restarted',
  protocol: 'raft',
  bug: 'old-leader-obeyed',
  world: { ...quietWorld, clients: 2 },
  steps: sortByTick([
    ...electFirst(0),
    ...neverCampaign(2),
    { type: 'clog', at: 1_000, from: 0, to: 2, ticks: 900 },
    { type: 'cut', at: 1_000, from: [0], to: [1], bothWays: true },
    ...putRequests(1_010, 0, 1),
    ...speedUpClock(1, 1_010, 1_500),
    ...putRequests(1_500, 1, 1),
    { type: 'cut', at: 1_860, from: [1], to: [2], bothWays: true },
    { type: 'crash', at: 1_870, machine: 2, write: 'kept' },
    { type: 'restart', at: 1_880, machine: 2 },
    // Replicas 0 and 2 now both lack the newer entry, and elect replica 0.
    ...speedUpClock(0, 1_950, 2_900),
  ]),
  until: 3_000,
};

/** Replica 2 acknowledges entries of term 1, which term 2 overwrites. The acknowledgement reaches leader 0 only in term 3. */
export const oldAcknowledgement: Script = {
  title: 'a leader that leads again gets an old acknowledgement for entries overwritten since',
  protocol: 'raft',
  bug: 'old-acknowledgements-counted',
  world: { ...quietWorld, nodes: 5, clients: 2 },
  steps: sortByTick([
    ...electFirst(0),
    ...neverCampaign(2, 3, 4),
    { type: 'cut', at: 900, from: [0, 2], to: [1, 3, 4], bothWays: true },
    { type: 'clog', at: 900, from: 2, to: 0, ticks: 2_000 },
    ...putRequests(950, 0, 8),
    ...speedUpClock(1, 910, 1_500),
    { type: 'mend', at: 1_600, from: [0, 2], to: [1, 3, 4] },
    { type: 'cut', at: 1_990, from: [0], to: [2], bothWays: false },
    { type: 'transfer', at: 2_000, machine: 1, to: 0 },
    ...putRequests(2_100, 1, 10),
  ]),
  until: 3_000,
};

// Schedules for bugs about membership changes.

const allMachines = [0, 1, 2];

/** The leader is asked for the second change before any replica has acknowledged the first. */
export const overlappingChanges: Script = {
  title: 'a voter is removed and at once added again',
  protocol: 'raft',
  bug: 'changes-overlap',
  world: quietWorld,
  steps: [1_000, 1_001].flatMap((at) =>
    allMachines.map((machine) => {
      const voters = at === 1_000 ? [0, 1] : allMachines;
      return { type: 'membership', at, machine, voters, learners: [] } as const;
    }),
  ),
  until: 2_000,
};

/** Machine 3 is asked every ten ticks, so one request arrives before its first entry as leader can be committed. */
const membershipRequests = Array.from({ length: 60 }, (_, i): ScriptStep => {
  return { type: 'membership', at: 1_250 + 10 * i, machine: 3, voters: [1, 2, 3], learners: [] };
});

/**
 * Of four machines, 0 leads and removes 3, but this reaches nobody. Then 1 and 2 elect 3. It removes 0; its entries
 * reach only 2. Majorities of the two new configurations need not meet: 0 comes back and wins with the vote of 1.
 */
export const singleServerChangeBug: Script = {
  title: 'two leaders after each other change the same configuration',
  protocol: 'raft',
  bug: 'change-before-own-entry',
  world: { ...quietWorld, nodes: 4 },
  steps: [
    ...electFirst(0),
    { type: 'cut', at: 1_000, from: [0], to: [1, 2, 3], bothWays: true },
    { type: 'membership', at: 1_001, machine: 0, voters: [0, 1, 2], learners: [] },
    { type: 'filter', at: 1_001, from: 3, to: 1, message: 'AppendEntries' },
    { type: 'drift', at: 1_002, machine: 3, millionths: 9_000_000 },
    ...membershipRequests,
    { type: 'cut', at: 1_900, from: [3], to: [0, 1, 2], bothWays: true },
    { type: 'mend', at: 1_900, from: [0], to: [1, 2] },
    ...speedUpClock(0, 1_901, 3_000),
  ],
  until: 3_500,
};

// Schedules for bugs that show only once all faults are healed.

/** The only request is committed at about tick 1,010. The notification, two ticks later, reaches nobody. */
export const commitNoticeLost: Script = {
  title: 'the news of the last commit is lost, and no command follows',
  protocol: 'raft',
  bug: 'lags-until-next-command',
  world: quietWorld,
  steps: [
    { type: 'request', at: 1_000, client: 0, command: { op: 'put', key: 'k', value: '1' } },
    { type: 'cut', at: 1_012, from: allMachines, to: allMachines, bothWays: true },
    { type: 'mend', at: 1_022, from: allMachines, to: allMachines },
    { type: 'heal', at: 1_100, core: allMachines },
  ],
  until: 1_100,
};

/** Machine 2 receives no messages. Its fast clock makes it ask for votes three times as often as it should. */
const disruptiveCandidate = (at: number): ScriptStep[] => [
  { type: 'cut', at: 1_500, from: allMachines, to: allMachines, bothWays: true },
  { type: 'drift', at: 1_500, machine: 2, millionths: 2_000_000 },
  { type: 'mend', at, from: [2], to: [0, 1] },
  { type: 'cut', at, from: [0, 1], to: [2], bothWays: false },
  { type: 'heal', at: at + 1_000, core: [0, 1] },
];

export const endlessPreVotes: Script = {
  title: 'a replica that hears no answers keeps asking for votes that it would get',
  protocol: 'raft',
  bug: 'pre-vote-restarts-timer',
  world: quietWorld,
  steps: disruptiveCandidate(2_500),
  until: 3_500,
};

export const endlessStalePreVotes: Script = {
  title: 'a replica whose log is behind keeps asking for votes that it cannot get',
  protocol: 'raft',
  bug: 'refusal-restarts-timer',
  world: quietWorld,
  steps: [
    ...electFirst(0),
    { type: 'cut', at: 900, from: [2], to: [0, 1], bothWays: true },
    { type: 'request', at: 1_000, client: 0, command: { op: 'put', key: 'k', value: '1' } },
    ...disruptiveCandidate(2_500),
  ],
  until: 3_500,
};

/** Machine 3 reaches 1 and 2, but not their leader 0. */
export const cutOffFromLeader: Script = {
  title: 'a replica that hears everyone except the leader keeps standing for election',
  protocol: 'raft',
  bug: 'no-stickiness',
  world: { ...quietWorld, nodes: 5 },
  steps: [
    ...electFirst(0),
    { type: 'crash', at: 1_500, machine: 4, write: 'lost' },
    { type: 'cut', at: 1_500, from: [0], to: [3], bothWays: true },
    { type: 'heal', at: 1_500, core: allMachines },
  ],
  until: 1_500,
};

/** All replicas hold the request, but the leader does not know that. Then the leader crashes and the client leaves. */
export const leftUncommitted: Script = {
  title: 'an entry is on every replica when its leader crashes, and no command follows',
  protocol: 'raft',
  bug: 'no-entry-of-its-own',
  world: quietWorld,
  steps: [
    ...electFirst(0),
    { type: 'filter', at: 990, from: null, to: 0, message: 'AppendEntriesResponse' },
    { type: 'request', at: 1_000, client: 0, command: { op: 'put', key: 'k', value: '1' } },
    { type: 'vanish', at: 1_010, client: 0 },
    { type: 'crash', at: 1_010, machine: 0, write: 'kept' },
    { type: 'heal', at: 1_020, core: allMachines },
  ],
  until: 1_020,
};

// Schedules for bugs about reads. Client 0 talks to machine 0 and client 1 to machine 1.

/** From tick `at` on, client 1 writes and client 0 reads every ten ticks. */
const writesAndReads = (at: number): ScriptStep[] =>
  Array.from({ length: 10 }, (_, i) => at + 10 * i).flatMap((tick): ScriptStep[] => [
    {
      type: 'request',
      at: tick,
      client: 1,
      command: { op: 'put', key: 'k', value: String(tick) },
    },
    { type: 'query', at: tick, client: 0, key: 'k' },
  ]);

/** From tick 1,060 on, leader 0 reaches nobody. Answers sent before then arrive only at tick 1,440. */
export const lateHeartbeatAcks: Script = {
  title: 'a deposed leader is asked to read, and then hears old answers first',
  protocol: 'raft',
  bug: 'any-answer-confirms-a-round',
  world: { ...quietWorld, clients: 2 },
  steps: [
    ...electFirst(0),
    { type: 'clog', at: 1_000, from: 1, to: 0, ticks: 440 },
    { type: 'clog', at: 1_000, from: 2, to: 0, ticks: 440 },
    { type: 'cut', at: 1_060, from: [0], to: [1, 2], bothWays: false },
    ...sortByTick([...speedUpClock(1, 1_060, 1_400), ...writesAndReads(1_370)]),
  ],
  until: 1_700,
};

/** Leader 0 is cut off with the two learners; voters 1 and 2 continue without it. */
export const confirmedByLearners: Script = {
  title: 'a deposed leader is asked to read, and hears only learners',
  protocol: 'raft',
  bug: 'anyone-confirms-a-round',
  world: { ...quietWorld, nodes: 5, newcomers: 2, clients: 2 },
  steps: [
    ...electFirst(0),
    { type: 'membership', at: 300, machine: 0, voters: [0, 1, 2], learners: [3, 4] },
    { type: 'cut', at: 1_060, from: [0, 3, 4], to: [1, 2], bothWays: true },
    ...sortByTick([...speedUpClock(1, 1_060, 1_400), ...writesAndReads(1_370)]),
  ],
  until: 1_700,
};
