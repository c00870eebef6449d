/** Captioned scenarios of Raft. `tests/ui/screens/alone/scenarios.long.test.ts` checks what the captions say. */
import type { Scenario, CaptionedStop, ScenarioTask } from '#protocols/shared/checking/scenario.ts';
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import { timers } from '../state.ts';

const scriptOf = (
  title: string,
  world: Partial<Script['world']>,
  { steps, until }: { readonly steps: readonly ScriptStep[]; readonly until: number },
): Script => ({
  title,
  protocol: 'raft',
  bug: null,
  world: { ...quietWorld, ...world },
  steps: [...steps],
  until,
});

const fiveNodes = { nodes: 5, clients: 5 };
const S1 = 0;
const S2 = 1;
const S3 = 2;
const S4 = 3;
const S5 = 4;

const write = (client: number, value: string): ScriptAction => ({
  type: 'request',
  client,
  command: { op: 'put', key: 'x', value },
});
const crash = (machine: number): ScriptAction => ({ type: 'crash', machine, write: 'lost' });
const restart = (machine: number): ScriptAction => ({ type: 'restart', machine });
const deliverAll: ScriptAction = { type: 'deliverAll' };
const dropAll: ScriptAction = { type: 'dropAll' };

/** Expires all lease and stickiness timers, and then the election timer of `machine`. */
const campaign = (machine: number, all = [S1, S2, S3, S4, S5]): ScriptAction[] => [
  ...[timers.lease, timers.leaderHeard].flatMap((timer) =>
    all.map((machine): ScriptAction => ({ type: 'ring', machine, timer })),
  ),
  { type: 'ring', machine, timer: timers.election },
];

/** Schedules one move every 100 ticks, starting at tick `from`. */
const manualSteps = (
  from: number,
  ...moves: readonly (ScriptAction | ScriptAction[])[]
): ScriptStep[] => moves.flatMap((move, i) => stepsAt(from + 100 * i, ...[move].flat()));

/** Restarts `machine`, which campaigns twice: it learns the newer term from the first refusals, and then wins. */
const restartAndWin = (machine: number) => [
  restart(machine),
  campaign(machine),
  deliverAll,
  campaign(machine),
  deliverAll,
];

const deliverHeartbeat = (machine: number): ScriptAction[] => [
  { type: 'ring', machine, timer: timers.heartbeat },
  deliverAll,
];

/** Fires the quorum check of a leader twice. With no response in between, the leader steps down. */
const stepDown = (machine: number): ScriptAction[] =>
  [1, 2].map(() => ({ type: 'ring', machine, timer: timers.checkQuorum }));

/** The figure begins without a leader, and with an entry of term 1 that all have committed. */
const figure8FirstEntry: readonly ScriptStep[] = manualSteps(
  0,
  { type: 'freeze' },
  [...campaign(S4), deliverAll],
  [write(S4, 'tea'), deliverAll],
  deliverHeartbeat(S4),
  ...stepDown(S4),
);
const figure8StepsToC: readonly ScriptStep[] = [
  ...figure8FirstEntry,
  ...manualSteps(600, campaign(S1), deliverAll, write(S1, 'pizza'), {
    type: 'deliver',
    from: S1,
    to: S2,
    nth: 0,
  }),
  ...manualSteps(1_000, crash(S1), dropAll, campaign(S5), deliverAll, write(S5, 'soup')),
  ...manualSteps(
    1_500,
    crash(S5),
    dropAll,
    { type: 'link', machine: S1, peers: [S4], cut: 'both', faults: null },
    ...restartAndWin(S1),
    ...deliverHeartbeat(S1),
    write(S1, 'rice'),
  ),
];
const figure8StepsToD = [
  ...figure8StepsToC,
  ...manualSteps(2_600, [crash(S1), dropAll], ...restartAndWin(S5), ...deliverHeartbeat(S5)),
  ...manualSteps(3_400, restart(S1), deliverHeartbeat(S5)),
];
const figure8StepsToE = [
  ...figure8StepsToC,
  ...manualSteps(2_600, deliverAll, crash(S1), ...restartAndWin(S5)),
];

const figure8Captions = (c: string, d: string): readonly CaptionedStop[] => [
  {
    at: 950,
    title: '(a)',
    text: '(a) S1 leads term 2. Its entry “pizza” at index 2 is on S1 and S2, two of five.',
  },
  {
    at: 1_450,
    title: '(b)',
    text: '(b) S1 has crashed. S5 leads term 3, and has “soup” at index 2.',
  },
  {
    at: 2_550,
    title: '(c)',
    text: `(c) S5 has crashed. S1 leads term 4, takes “rice”, and has copied “pizza” to S3: three of five. ${c}`,
  },
  {
    at: 3_550,
    title: '(d)',
    text: `(d) S1 crashed, and is back. S5 won term 5, because its last entry was newer than those of its voters. ${d}`,
  },
  {
    at: 3_550,
    title: '(e)',
    steps: figure8StepsToE,
    text: '(e) Another ending after (c): S1 commits “rice” of its own term before it crashes. Now S2 and S3 refuse to vote for S5, so “pizza” is safe.',
  },
];

/**
 * Panel (c) of Figure 8 needs a leader that appends no no-op, so neither version does. They differ only in whether
 * entries of older terms are committed by counting replicas (R17).
 */
const figure8Variants: Scenario['versions'] = [
  {
    title: 'Without the rule',
    bug: 'old-term-committed-by-counting',
    stops: figure8Captions(
      'S1 counts the copies, and commits “pizza”, an entry of an older term.',
      'It overwrites the entry of term 2, which S1 had committed.',
    ),
  },
  {
    title: 'With the rule',
    bug: 'no-entry-of-its-own',
    stops: figure8Captions(
      'But S1 does not commit “pizza”: a leader counts the copies only for entries of its own term.',
      'It overwrites the entry of term 2. Nothing is lost: that entry was never committed.',
    ),
  },
];

type ReplicaSummaries = Parameters<Required<ScenarioTask>['isDone']>[0];

/** How many replicas have the first entry of `machine` that some replica lacks; 0 if there is none. */
function countEntryCopies(replicas: ReplicaSummaries, machine: number): number {
  const counts = (replicas[machine]?.log ?? []).map(
    ({ term }, i) => replicas.filter((other) => other?.log[i]?.term === term).length,
  );
  return counts.find((count) => count < replicas.length) ?? 0;
}

/** Whether `machine` leads the newest term. */
function isLeader(replicas: ReplicaSummaries, machine: number): boolean {
  const { role, term = 0 } = replicas[machine] ?? {};
  return role === 'leader' && replicas.every((other) => (other?.term ?? 0) <= term);
}

const commitRuleText = 'a leader counts copies only for entries of its own term';
const campaignTwiceHint =
  'Let it stand for election and deliver all, twice: the first time, it only learns the newer term.';

/** The steps by which a user rebuilds Figure 8. A step does not count as done if its entry reached too many replicas. */
const figure8Tasks: readonly ScenarioTask[] = [
  {
    text: `The figure shows why Raft has this rule: ${commitRuleText}. (a) Let S1 stand for election, and press “Deliver all”.`,
    isDone: (all) => isLeader(all, S1),
  },
  {
    text: '(a) Write at S1, and deliver the entry only to S2.',
    isDone: (all) => countEntryCopies(all, S1) === 2,
  },
  {
    text: '(b) Crash S1, and drop all. Let S5 stand for election, and deliver all.',
    isDone: (all) => isLeader(all, S5) && countEntryCopies(all, S1) === 2,
  },
  {
    text: '(b) Write at S5. Deliver the entry to nobody.',
    isDone: (all) => countEntryCopies(all, S5) === 1,
  },
  {
    text: `(c) Crash S5, and drop all. Restart S1. ${campaignTwiceHint}`,
    isDone: (all) => isLeader(all, S1) && countEntryCopies(all, S5) === 1,
  },
  {
    text: '(c) Let S1 send a heartbeat, and deliver all. Its old entry then has a majority.',
    isDone: (all) => countEntryCopies(all, S1) >= 3 && countEntryCopies(all, S5) === 1,
  },
  { text: `(d) Crash S1. Restart S5. ${campaignTwiceHint}`, isDone: (all) => isLeader(all, S5) },
  {
    text: '(d) Let S5 send a heartbeat, and deliver all.',
    isDone: (all) => countEntryCopies(all, S5) >= 3,
  },
  {
    text: `S5 has overwritten an entry that a majority had. So Raft has a rule: ${commitRuleText}. With the rule, S1 never commits the entry, and no promise is broken.`,
  },
];

/** Sets the links between S1 and S5 and the other three. As in a room, a cut also hits the clients. */
const setMinorityLinks = (cut: 'both' | null): ScriptAction[] =>
  [S1, S5].map((machine) => ({ type: 'link', machine, peers: [S2, S3, S4], cut, faults: null }));

/** S1 commits “tea”. Then S1 and S5 are cut off, and the others elect S2. */
const deposeLeader = (extraSteps: readonly ScriptStep[]): ScriptStep[] => [
  ...stepsAt(10, ...campaign(S1)),
  ...stepsAt(50, write(S1, 'tea')),
  ...stepsAt(100, ...setMinorityLinks('both')),
  ...extraSteps,
  ...stepsAt(380, ...campaign(S2)),
  ...stepsAt(410, write(S2, 'soup')),
];

const isolatedLeaderWrite = scriptOf(
  'a leader is cut off and takes a write that is lost',
  fiveNodes,
  {
    steps: [
      ...deposeLeader(stepsAt(110, write(S1, 'pizza'))),
      ...stepsAt(500, ...setMinorityLinks(null)),
    ],
    until: 1_000,
  },
);

const staleLocalRead = scriptOf('a leader that is cut off answers a local read', fiveNodes, {
  steps: [
    ...deposeLeader([]),
    ...stepsAt(450, { type: 'query', client: S1, key: 'x', read: 'local' }),
    ...stepsAt(480, { type: 'query', client: S1, key: 'x', read: 'index' }),
    ...stepsAt(560, ...setMinorityLinks(null)),
  ],
  until: 1_300,
});

/** `campaign` in a cluster of three. */
const campaignAmongThree = (machine: number): ScriptAction[] =>
  campaign(machine).filter((action) => 'machine' in action && action.machine <= S3);

/** S1 takes a lease under a slow clock and is cut off (LKS6). Its second read comes long after the lease should have ended. */
const slowClockKeepsLease = scriptOf(
  'a leader with a slow clock answers a read by lease after it was replaced',
  { nodes: 3, clients: 3 },
  {
    steps: [
      ...stepsAt(10, ...campaignAmongThree(S1)),
      ...stepsAt(50, write(S1, 'tea')),
      ...stepsAt(
        120,
        { type: 'clock', machine: S1, clock: { rate: 0.01, offsetMs: 0 } },
        { type: 'query', client: S1, key: 'x', read: 'lease' },
      ),
      ...stepsAt(160, { type: 'link', machine: S1, peers: [S2, S3], cut: 'both', faults: null }),
      ...stepsAt(850, write(S2, 'soup')),
      ...stepsAt(950, { type: 'query', client: S1, key: 'x', read: 'lease' }),
      ...stepsAt(1_000, { type: 'query', client: S1, key: 'x', read: 'index' }),
    ],
    until: 1_200,
  },
);

/** S3 is down, so the majority for “pizza” is S1 and S2, whose disk skips fsync (DKS5). Then the other majority continues. */
const lyingDiskLosesWrite = scriptOf(
  'one lying disk of three loses a committed write',
  { nodes: 3, clients: 3 },
  {
    steps: [
      ...stepsAt(10, ...campaignAmongThree(S1)),
      ...stepsAt(50, write(S1, 'tea')),
      ...stepsAt(150, crash(S3), { type: 'disk', machine: S2, disk: { type: 'lying' } }),
      ...stepsAt(200, write(S1, 'pizza')),
      ...stepsAt(300, crash(S1), crash(S2)),
      ...stepsAt(400, restart(S2), restart(S3)),
      ...stepsAt(420, ...campaignAmongThree(S3)),
      ...stepsAt(500, { type: 'query', client: S3, key: 'x', read: 'index' }),
      ...stepsAt(700, restart(S1)),
    ],
    until: 900,
  },
);

/** A heartbeat of term 1 is refused in term 2. The refusal arrives while S1 awaits the same round number in term 2. */
export const staleRefusalConfirmsRead: Script = {
  ...scriptOf(
    'the refusal of a heartbeat of an old term arrives while a read of a new term waits',
    { nodes: 3, clients: 3 },
    {
      steps: [
        ...manualSteps(
          0,
          { type: 'freeze' },
          campaignAmongThree(S1),
          deliverAll,
          write(S1, 'tea'),
          deliverAll,
        ),
        ...manualSteps(500, [
          { type: 'ring', machine: S1, timer: timers.heartbeat },
          { type: 'hold', from: S1, to: S2, nth: 0 },
          deliverAll,
        ]),
        ...manualSteps(600, ...stepDown(S1), campaignAmongThree(S1), deliverAll),
        ...manualSteps(
          1_000,
          { type: 'deliver', from: S1, to: S2, nth: 0 },
          { type: 'hold', from: S2, to: S1, nth: 0 },
        ),
        ...manualSteps(
          1_200,
          [
            { type: 'cut', from: [S1], to: [S3], bothWays: true },
            { type: 'cut', from: [S1], to: [S2], bothWays: false },
          ],
          campaignAmongThree(S3),
          deliverAll,
          write(S3, 'soup'),
          deliverAll,
        ),
        ...manualSteps(
          1_700,
          { type: 'query', client: S1, key: 'x', read: 'index' },
          { type: 'deliver', from: S2, to: S1, nth: 0 },
        ),
      ],
      until: 1_900,
    },
  ),
  bug: 'old-round-confirms-a-read',
};

const staleRefusalCaptions = (refusal: string, outcome: string): readonly CaptionedStop[] => [
  {
    at: 550,
    title: 'A slow heartbeat',
    text: 'S1 leads term 1, and has committed “tea”. It numbers its rounds of heartbeats. The heartbeat of round 1 to S2 is delayed.',
  },
  {
    at: 1_150,
    title: 'The refusal',
    text: `S1 heard nobody for a while, stepped down, and was elected again for term 2. Now S2 gets the old heartbeat, and refuses it. ${refusal} The refusal is delayed too.`,
  },
  {
    at: 1_750,
    title: 'A read waits',
    text: 'S1 is cut off. S3 leads term 3, and has committed “soup”. A client reads x at S1. So S1 begins round 1 of term 2, and waits for one answer.',
  },
  { at: 1_900, title: 'The refusal arrives', text: outcome },
];

const splitVoteScript = scriptOf(
  'two replicas stand for election at the same moment',
  { nodes: 4, clients: 4 },
  {
    steps: [
      ...stepsAt(
        10,
        { type: 'clog', from: S1, to: S4, ticks: 20 },
        { type: 'clog', from: S2, to: S3, ticks: 20 },
        ...[S1, S2].flatMap((machine) => campaign(machine, [S1, S2, S3, S4])),
      ),
    ],
    until: 700,
  },
);

/** The no-op and “pizza” travel together, and S1 crashes before a follower hears that they are committed. */
const candidateLacksEntry = scriptOf('a candidate lacks a committed entry', fiveNodes, {
  steps: [
    ...manualSteps(
      0,
      [{ type: 'freeze' }, { type: 'filter', from: S1, to: null, message: 'AppendEntries' }],
      [...campaign(S1), deliverAll],
      [write(S1, 'pizza'), deliverAll],
      [{ type: 'unfilter' }, { type: 'cut', from: [S1], to: [S4, S5], bothWays: true }],
      deliverHeartbeat(S1),
    ),
    ...manualSteps(800, crash(S1), campaign(S5), deliverAll),
    ...manualSteps(1_300, [write(S5, 'soup'), deliverAll], deliverHeartbeat(S5)),
  ],
  until: 1_500,
});

export const scenarios: readonly Scenario[] = [
  {
    name: 'figure-8',
    title: 'Figure 8: on a majority, and still not safe',
    intro: `The figure shows why Raft has this rule: ${commitRuleText}.`,
    script: {
      ...scriptOf('Figure 8 of the paper', fiveNodes, { steps: figure8StepsToD, until: 3_550 }),
      bug: 'old-term-committed-by-counting',
    },
    showsPicture: true,
    showsLogRows: true,
    versions: figure8Variants,
  },
  {
    name: 'figure-8-by-hand',
    title: 'Set up Figure 8 yourself',
    script: {
      ...scriptOf('five replicas wait', fiveNodes, { steps: figure8FirstEntry, until: 550 }),
      bug: 'old-term-committed-by-counting',
    },
    showsLogRows: true,
    tasks: figure8Tasks,
    versions: figure8Variants.map((version) => ({ ...version, stops: [] })),
  },
  {
    name: 'stale-read',
    title: 'An old leader gives a stale answer',
    script: staleLocalRead,
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 440,
            title: 'Two leaders',
            text: 'S1 and S5 are cut off. The others have elected S2, and changed x from “tea” to “soup”. S1 still believes it leads.',
          },
          {
            at: 470,
            title: 'A local read',
            text: 'A client reads x from S1’s own copy. It gets “tea” at once, although “soup” is committed.',
          },
          {
            at: 550,
            title: 'A read by index',
            text: 'The client reads again, by index. Now a majority must confirm that S1 still leads. It cannot, so the read waits.',
          },
          {
            at: 1_300,
            title: 'The answer',
            text: 'The links work again, and the read gets “soup”.',
          },
        ],
      },
    ],
  },
  {
    name: 'slow-clock',
    title: 'A slow clock keeps a lease alive',
    intro: 'A read by lease asks nobody. It is correct only while the leader’s clock keeps time.',
    script: slowClockKeepsLease,
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 150,
            title: 'A lease',
            text: 'S1 leads, and its clock runs at 1/100 of the true speed. A read gives it a lease of 0.24 s. On this clock, that takes 24 s.',
          },
          {
            at: 900,
            title: 'Replaced',
            text: 'S1 is cut off. The others waited until its lease should be over, elected a new leader, and changed x from “tea” to “soup”.',
          },
          {
            at: 990,
            title: 'A read by lease',
            text: 'S1 still trusts its lease, and answers “tea”, although “soup” is committed. No replica broke a rule: the clock was wrong.',
          },
          {
            at: 1_200,
            title: 'A read by index',
            text: 'A read by index trusts no clock. S1 needs a majority to confirm that it leads, so this read waits.',
          },
        ],
      },
    ],
  },
  {
    name: 'lying-disk',
    title: 'The disk that lied',
    intro: 'One of three disks says “stored” too early. Is a majority still safe?',
    script: lyingDiskLosesWrite,
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 290,
            title: 'Committed',
            text: 'S3 is down. S1 commits “pizza” with S2, and tells the client. But the disk of S2 lies: it keeps the entry only in memory.',
          },
          {
            at: 390,
            title: 'Two crashes',
            text: 'S1 and S2 crash. “Pizza” is on one disk, not on two.',
          },
          {
            at: 690,
            title: 'Gone',
            text: 'S2 and S3 are a majority, and neither knows “pizza”. They elect S3, and a read gets “tea”.',
          },
          {
            at: 900,
            title: 'The last copy',
            text: 'S1 returns, follows the new leader, and drops the only true copy. Every replica kept the rules. One lying disk was enough.',
          },
        ],
      },
    ],
  },
  {
    name: 'old-round',
    title: 'An old refusal confirms a new read',
    intro:
      'Synod’s own Raft had this bug. It needs no liar and no bad clock, only two late messages.',
    script: staleRefusalConfirmsRead,
    versions: [
      {
        title: 'With the bug',
        bug: 'old-round-confirms-a-read',
        stops: staleRefusalCaptions(
          'The refusal says “term 2, round 1”: the term is new, but the round is old. The checker reports this at once.',
          'S1 takes “term 2, round 1” for the answer, and believes that it still leads. The client gets “tea”, although “soup” was committed before it asked.',
        ),
      },
      {
        title: 'Repaired',
        bug: null,
        stops: staleRefusalCaptions(
          'The refusal says only “term 2”.',
          'The refusal names no round, so it confirms nothing. The read still waits, and the client gets no stale answer.',
        ),
      },
    ],
  },
  {
    name: 'lost-write',
    title: 'A leader that is cut off takes a write',
    script: isolatedLeaderWrite,
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 130,
            title: 'Cut off',
            text: 'S1 and S5 are cut off. S1 still leads, and takes the write “pizza”. Two of five are no majority, so its client gets no answer.',
          },
          {
            at: 440,
            title: 'Two leaders',
            text: 'The other three have elected S2 in term 2. They commit “soup”.',
          },
          {
            at: 1_000,
            title: 'Healed',
            text: 'The links work again. S1 and S5 follow S2, and “pizza” is removed from their logs. Its client still waits, so S1 hands it to S2. Now “pizza” comes after “soup”.',
          },
        ],
      },
    ],
  },
  {
    name: 'split-vote',
    title: 'Two stand for election at the same moment',
    script: splitVoteScript,
    versions: [
      {
        title: '',
        bug: null,
        stops: [
          {
            at: 60,
            title: 'Two votes each',
            text: 'S1 and S2 stood for election at the same moment. Each has two of four votes, and three are needed. So term 1 has no leader: a split vote.',
          },
          {
            at: 700,
            title: 'The next term',
            text: 'Each replica waits for another random time. So one of them stands first, and wins.',
          },
        ],
      },
    ],
  },
  {
    name: 'stale-candidate',
    title: 'A candidate lacks a committed entry',
    script: candidateLacksEntry,
    showsPicture: true,
    versions: [
      {
        title: 'Without the rule',
        bug: 'log-not-compared',
        stops: [
          {
            at: 1_500,
            title: 'The election',
            text: 'S1 committed “pizza” with S2 and S3, and crashed. They did not compare logs, and elected S5, which lacked it. S5 has committed “soup” in its place.',
          },
        ],
      },
      {
        title: 'With the rule',
        bug: null,
        stops: [
          {
            at: 1_500,
            title: 'The election',
            text: 'S1 committed “pizza” with S2 and S3, and crashed. They refuse to vote for S5, whose log is behind theirs. So S5 has no majority, and “pizza” stays.',
          },
        ],
      },
    ],
  },
];
