/** Stage 1: mistakes that show without any fault. */
import type { RaftMistake } from '../replacements.ts';

export const electionMistakes: readonly RaftMistake[] = [
  {
    name: 'no-first-timer',
    mistake: 'No timer is set at the start.',
    base: 'textbook',
    replace: [['= {};\n\nresetElectionTimer();', '= {};']],
  },
  {
    name: 'one-heartbeat',
    mistake: 'The leader sends only its first heartbeat.',
    base: 'class',
    replace: [["setTimer('pulse', timing.heartbeat);", '']],
  },
  {
    name: 'slow-heartbeat',
    mistake: 'Heartbeats are as rare as elections.',
    base: 'one-entry',
    replace: [["setTimer('t', timing.heartbeat)", "setTimer('t', timing.electionMax)"]],
  },
  {
    name: 'equal-timeouts',
    mistake: 'All replicas have the same election timeout.',
    base: 'textbook',
    replace: [['timing.electionMin, timing.electionMax', 'timing.electionMin']],
  },
  {
    name: 'heartbeat-keeps-timer',
    mistake: 'A heartbeat does not restart the election timer.',
    base: 'optimistic',
    replace: [['leader = from;\n    expectLeader();', 'leader = from;']],
  },
  {
    name: 'leader-stands-again',
    mistake: 'The election timer of a leader still starts an election.',
    base: 'class',
    replace: [["cancelTimer('timeout');", '']],
  },
  {
    name: 'leader-unknown',
    mistake: 'A follower does not note who leads.',
    base: 'ticking',
    replace: [['knownLeader = sender;', '']],
  },
  {
    name: 'same-term-again',
    mistake: 'A candidate does not raise its term.',
    base: 'textbook',
    replace: [['state.currentTerm += 1;', '']],
  },
  {
    name: 'leads-at-once',
    mistake: 'A candidate leads with its own vote alone.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [
      [
        'lastLogIndex, lastLogTerm });\n  }',
        'lastLogIndex, lastLogTerm });\n  }\n  becomeLeader();',
      ],
    ],
  },
  {
    name: 'equal-log-refused',
    mistake: 'A voter wants a log that is longer than its own.',
    base: 'textbook',
    replace: [['lastLogIndex >= state.log.length', 'lastLogIndex > state.log.length']],
  },
  {
    name: 'vote-with-old-term',
    mistake: 'A vote carries the term before the election.',
    base: 'class',
    replace: [
      ["{ type: 'Vote', term: this.store.epoch,", "{ type: 'Vote', term: this.store.epoch - 1,"],
    ],
  },
  {
    name: 'vote-keeps-flag',
    mistake: 'A granted vote does not count as a sign of life.',
    base: 'patient',
    replace: [['hasHeard ||= granted;', '']],
  },
  {
    name: 'first-heartbeat-late',
    mistake: 'A new leader waits before its first heartbeat.',
    base: 'textbook',
    replace: [
      [
        'matchIndex[peer] = 0;\n  }\n  broadcast();',
        "matchIndex[peer] = 0;\n  }\n  setTimer('heartbeat', timing.heartbeat);",
      ],
    ],
  },
  {
    name: 'half-elects',
    mistake: 'Half of the votes are enough.',
    base: 'one-entry',
    isAboutVotes: true,
    replace: [['2 * Object.keys(yes).length > n', '2 * Object.keys(yes).length >= n']],
  },
  {
    name: 'needs-all-votes',
    mistake: 'A candidate waits for the votes of all replicas.',
    base: 'ticking',
    replace: [['votesReceived.length >= quorum()', 'votesReceived.length > others.length']],
  },
  {
    name: 'own-vote-not-counted',
    mistake: 'A candidate does not count its own vote.',
    base: 'optimistic',
    replace: [['supporters.add(from).size + 1 <= half', 'supporters.add(from).size <= half']],
  },
  {
    name: 'candidate-never-retries',
    mistake: 'A candidate sets no timer for another election.',
    base: 'class',
    replace: [['...last }));\n    this.snooze();', '...last }));']],
  },
  {
    name: 'timeout-drawn-once',
    mistake: 'A replica draws one timeout, and uses it for ever.',
    base: 'patient',
    replace: [
      ['const watch = () => {', 'const luck = Math.random();\nconst watch = () => {'],
      ['Math.random() * spread', 'luck * spread'],
    ],
  },
  {
    name: 'votes-kept',
    mistake: 'The votes of the last election still count in the next.',
    base: 'optimistic',
    isAboutVotes: true,
    replace: [['supporters.clear();', '']],
  },
  {
    name: 'candidate-ignores-leader',
    mistake: 'A candidate does not give way to the leader of its term.',
    base: 'textbook',
    replace: [
      [
        "role = 'follower';\n  leaderId = from;",
        "if (role === 'candidate') return;\n  leaderId = from;",
      ],
    ],
  },
  {
    name: 'heartbeat-unanswered',
    mistake: 'A follower answers only an Append that has entries.',
    base: 'textbook',
    replace: [['reply(true, lastNew);', 'if (m.entries.length > 0) reply(true, lastNew);']],
  },
];
