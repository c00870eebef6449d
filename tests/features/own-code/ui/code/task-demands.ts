/** For each sentence of a stage's task, files that break only that demand. Each changes the stage's smallest solution. */
import type { JudgeRuleId } from '#features/own-code/judge/rules.ts';
import type { StageNumber } from '#features/own-code/judge/run-schema.ts';
import { codeSkeletonOf } from '#features/own-code/ui/code/course/skeleton.ts';
import { applyReplacements, type TextReplacement } from '../../judge/files/replacements.ts';

/** A file that does what the stages up to this one ask, and no more: the next skeleton. */
export const solutionOf = (stage: StageNumber): string =>
  stage < 5
    ? codeSkeletonOf((stage + 1) as StageNumber)
    : applyReplacements(codeSkeletonOf(5), [
        ['let votedFor: Id | null = null;', ''],
        ['disk({ term: 0,', 'disk({ term: 0, votedFor: null as Id | null,'],
      ]).replaceAll(/votedFor(?= =)/g, 'saved.votedFor');

type Breach = readonly [name: string, rule: JudgeRuleId, ...TextReplacement[]];

const timeout = 'timing.electionMin, timing.electionMax';
const wins = 'votes >= majority';
const half = 'Math.floor((others.length + 1) / 2)';
const start = 'let leader: Id | null = null;';

/** By stage, and by the words of its task. */
const breaches: Readonly<Record<StageNumber, Readonly<Record<string, readonly Breach[]>>>> = {
  1: {
    'A replica that hears from no leader starts a new term': [
      [
        'only S1 stands',
        'stands',
        ["role !== 'leader') start", "role !== 'leader' && me === 1) start"],
      ],
      [
        'a candidate never stands again',
        'stands',
        ['votes = 1;\n  restartElectionTimer();', 'votes = 1;'],
      ],
      [
        'a voter never stands',
        'stands',
        ['true;\n  restartElectionTimer();', "true;\n  cancelTimer('election');"],
      ],
      [
        'a follower never stands',
        'stands',
        ['from;\n  restartElectionTimer();', "from;\n  cancelTimer('election');"],
      ],
      ['every election has term 1', 'new-term', ['saved.term += 1', 'saved.term = 1']],
    ],
    'asks for votes': [
      ['asks only a majority', 'asks-all', ['others) {', 'others.slice(0, majority - 1)) {']],
    ],
    'With a majority it leads': [
      [
        'leads with its own vote',
        'real-majority',
        ['lastLogTerm });\n  }', 'lastLogTerm });\n  }\n  becomeLeader();'],
      ],
      ['leads with one other vote', 'real-majority', [wins, 'true']],
      ['leads with half of the votes', 'real-majority', [wins, 'votes >= (others.length + 1) / 2']],
      ['counts a vote twice', 'real-majority', ['votes += 1', 'votes += 2']],
      ['counts its own vote twice', 'real-majority', ['votes = 1', 'votes = 2']],
      ['does not count its own vote', 'wins', ['votes = 1', 'votes = 0']],
      ['waits for all votes', 'wins', [wins, 'votes > others.length']],
      ['waits for one vote too many', 'wins', [wins, 'votes > majority']],
      [
        'sends Append as a candidate',
        'keeps-role',
        ['votes += 1;', 'votes += 1;\n  if (votes < majority) sendAppend(from);'],
      ],
    ],
    'its heartbeats keep the others from starting elections': [
      [
        'heartbeats only to a majority',
        'heartbeats',
        ['others) sendAppend', 'others.slice(0, majority - 1)) sendAppend'],
      ],
      ['one heartbeat', 'heartbeats', ["setTimer('heartbeat', timing.heartbeat);", '']],
      [
        'a heartbeat restarts no timer',
        'restarts-timer',
        ['from;\n  restartElectionTimer();', 'from;'],
      ],
    ],
    'They answer each heartbeat': [['never answers', 'answers-leader', ['answer(true, 0);', '']]],
    'Rooms differ in size and speed, so use `others` and `timing`': [
      ['three votes are always enough', 'real-majority', [wins, 'votes >= Math.min(3, majority)']],
      [
        'rounds up, which is wrong at even sizes',
        'real-majority',
        [`${half} + 1`, 'Math.ceil((others.length + 1) / 2)'],
      ],
      ['a fixed shortest timeout', 'restarts-timer', [timeout, '150, timing.electionMax']],
      [
        'a fixed spread',
        'random-timeouts',
        [timeout, 'timing.electionMin, timing.electionMin + 150'],
      ],
      ['a fixed, slow heartbeat', 'heartbeats', ['timing.heartbeat', '250']],
      ['a fixed, fast heartbeat', 'heartbeats', ['timing.heartbeat', '50']],
    ],
  },
  2: {
    'Messages are now lost, late or repeated': [
      ['counts a repeated vote', 'real-majority', ['votes.add(from)', 'votes.add(-votes.size)']],
      [
        'counts a late vote',
        'real-majority',
        [' || m.term !== saved.term || !m.granted', ' || !m.granted'],
      ],
      [
        'keeps the votes of a lost election',
        'real-majority',
        ['votes = new Set([me])', 'votes.add(me)'],
      ],
      [
        'follows a late Append',
        'ignores-stale',
        ['if (m.term < saved.term) return answer(false, 0);', ''],
      ],
    ],
    'several candidates stand at once': [
      ['counts a refusal', 'real-majority', [' || !m.granted', '']],
      [
        'a candidate gives way to no leader',
        'follows',
        ["role = 'follower';\n  leader = from;", 'leader = from;'],
      ],
    ],
    'A replica must vote only once in a term': [
      ['votes for every candidate', 'one-vote', [' && isFree', '']],
      ['votes for itself and for another', 'one-vote', ['votedFor = me;', 'votedFor = null;']],
      ['votes again for a lower number', 'one-vote', ['votedFor === from', 'votedFor >= from']],
      [
        'votes again after a heartbeat',
        'one-vote',
        ['leader = from;', 'leader = from;\n  votedFor = null;'],
      ],
      [
        'votes again as the leader',
        'one-vote',
        ['leader = me;', 'leader = me;\n  votedFor = null;'],
      ],
    ],
    'a term must never have two leaders': [
      [
        'a leader takes a higher term along',
        'steps-down',
        ["    role = 'follower';", "    if (role !== 'leader') role = 'follower';"],
      ],
    ],
  },
  3: {
    'It appends them to its log': [
      [
        'appends only the first command',
        'stores-request',
        ['  saved.log.push({', '  if (saved.log.length === 0) saved.log.push({'],
      ],
    ],
    'copies them to the followers': [
      [
        'copies only to a majority',
        'copies',
        ['prevLogIndex + 100', 'others.indexOf(to) < majority - 1 ? prevLogIndex + 100 : 0'],
      ],
    ],
    'Once a majority has an entry, all replicas commit it': [
      ['commits with one copy', 'commit-on-majority', ['copies >= majority', 'true']],
      [
        'commits with half of the copies',
        'commit-on-majority',
        ['copies >= majority', 'copies >= (others.length + 1) / 2'],
      ],
      [
        'three copies are always enough',
        'commit-on-majority',
        ['copies >= majority', 'copies >= Math.min(3, majority)'],
      ],
      ['does not count its own copy', 'leader-commits', ['copies = 1 +', 'copies =']],
      [
        'only the leader commits',
        'follower-commits',
        ['leaderCommit: commitIndex', 'leaderCommit: 0'],
      ],
      [
        'a follower commits at once',
        'commit-after-leader',
        ['Math.min(m.leaderCommit, index)', 'index'],
      ],
    ],
    'a message can be late or arrive twice': [
      ['stores a repeated entry', 'logs-match', ['if (index > saved.log.length) saved', 'saved']],
      [
        'a late Append cuts the log',
        'keeps-entries',
        ['  answer(true, index);', '  saved.log.length = index;\n  answer(true, index);'],
      ],
      [
        'takes a late answer for the whole log',
        'commit-on-majority',
        ['  if (!m.success) return;', '  m.matchIndex = saved.log.length;'],
      ],
    ],
  },
  4: {
    'A leader must repair the logs of its followers': [
      [
        'never goes back',
        'copies',
        ['nextIndex[from] = Math.min(nextIndex[from], m.matchIndex + 1);', ''],
      ],
      ['keeps a conflicting entry', 'true-answer', [' saved.log.length = index - 1;', ';']],
      [
        'checks only the length',
        'checks-previous',
        [' && termAt(m.prevLogIndex) === m.prevLogTerm', ''],
      ],
    ],
    'no election may lose a committed entry': [
      ['votes for any log', 'up-to-date', [' && isUpToDate', '']],
      [
        'claims a newer log',
        'true-request',
        ['lastLogTerm = termAt(lastLogIndex)', 'lastLogTerm = lastLogIndex && saved.term'],
      ],
      [
        'commits an old entry by its copies',
        'commit-own-term',
        [' && termAt(m.matchIndex) === saved.term', ''],
      ],
    ],
  },
  5: {
    'A replica must keep every promise that it made before the crash': [
      [
        'forgets its term',
        'durable-term',
        [start, `${start}\nsaved.term = termAt(saved.log.length);`],
      ],
      ['forgets its vote', 'durable-vote', [start, `${start}\nsaved.votedFor = null;`]],
      ['forgets its last entry', 'durable-log', [start, `${start}\nsaved.log.pop();`]],
    ],
  },
};

export const taskBreaches = ([1, 2, 3, 4, 5] as const).flatMap((stage) =>
  Object.entries(breaches[stage]).flatMap(([demand, list]) =>
    list.map(([name, rule, ...replace]) => {
      const source = applyReplacements(solutionOf(stage), replace);
      return { stage, demand, name, rule, source };
    }),
  ),
);
