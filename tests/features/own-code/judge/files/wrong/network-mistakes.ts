/** Stage 2: mistakes in elections that need lost, late or repeated messages. */
import type { RaftMistake } from '../replacements.ts';

export const networkMistakes: readonly RaftMistake[] = [
  {
    name: 'votes-for-all',
    mistake: 'A replica votes for every candidate.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [['if (state.votedFor !== null && state.votedFor !== from) granted = false;', '']],
  },
  {
    name: 'vote-not-noted',
    mistake: 'A replica does not note its vote.',
    base: 'one-entry',
    isAboutVotes: true,
    replace: [['d.vote = from;', '']],
  },
  {
    name: 'own-vote-not-noted',
    mistake: 'A candidate counts its own vote, and can still vote for another.',
    base: 'class',
    isAboutVotes: true,
    replace: [['this.store.choice = me;', 'this.store.choice = 0;']],
  },
  {
    name: 'voter-counted-twice',
    mistake: 'A repeated vote counts twice.',
    base: 'class',
    isAboutVotes: true,
    replace: [
      ['if (!this.ballots.includes(from)) this.ballots.push(from);', 'this.ballots.push(from);'],
    ],
  },
  {
    name: 'old-vote-counted',
    mistake: 'A vote of an earlier term counts.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [['m.term === state.currentTerm && m.granted', 'm.granted']],
  },
  {
    name: 'refusal-counted',
    mistake: 'A refusal counts as a vote.',
    base: 'one-entry',
    isAboutVotes: true,
    replace: [['if (m.granted) yes[from] = true;', 'yes[from] = m.granted;']],
  },
  {
    name: 'heartbeat-clears-vote',
    mistake: 'A heartbeat clears the vote.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [['leaderId = from;', 'leaderId = from;\n  state.votedFor = null;']],
  },
  {
    name: 'equal-term-clears-vote',
    mistake: 'A RequestVote of the same term clears the vote.',
    base: 'ticking',
    isAboutVotes: true,
    replace: [
      [
        'if (msg.term > currentTerm) {',
        "if (msg.term > currentTerm || (msg.term == currentTerm && msg.type == 'RequestVote')) {",
      ],
    ],
  },
  {
    name: 'beaten-candidate-clears-vote',
    mistake: 'A candidate that gives way to a leader clears its vote.',
    base: 'class',
    isAboutVotes: true,
    replace: [
      [
        "this.mode = 'follower';\n  }",
        "if (this.mode === 'candidate') this.store.choice = 0;\n    this.mode = 'follower';\n  }",
      ],
    ],
  },
  {
    name: 'follower-counts-votes',
    mistake: 'A replica that has stepped down still counts its votes.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [["if (role !== 'candidate') return;", "if (role === 'leader') return;"]],
  },
  {
    name: 'old-candidate-gets-vote',
    mistake: 'A RequestVote of an earlier term gets a vote.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [['if (m.term < state.currentTerm) granted = false;', '']],
  },
  {
    name: 'vote-never-cleared',
    mistake: 'A new term does not clear the vote.',
    base: 'textbook',
    replace: [['state.votedFor = null;', '']],
  },
  {
    name: 'leader-keeps-role',
    mistake: 'A leader takes a higher term, and goes on leading.',
    base: 'ticking',
    replace: [
      [
        "votedFor = -1;\n    state = 'follower';",
        "votedFor = -1;\n    if (state != 'leader') state = 'follower';",
      ],
    ],
  },
  {
    name: 'candidate-keeps-role',
    mistake: 'A candidate takes a higher term, and keeps its role and its votes.',
    base: 'one-entry',
    isAboutVotes: true,
    replace: [
      ["d.vote = null;\n    role = 'follower';", "d.vote = null;\n    if (led) role = 'follower';"],
    ],
  },
  {
    name: 'replies-bring-no-term',
    mistake: 'Only requests bring a higher term.',
    base: 'textbook',
    replace: [
      [
        'if (m.term > state.currentTerm) stepDown',
        "if (m.term > state.currentTerm && (m.type === 'Append' || m.type === 'RequestVote')) stepDown",
      ],
    ],
  },
  {
    name: 'term-goes-back',
    mistake: 'A replica takes the term of every Append, also a lower one.',
    base: 'ticking',
    replace: [
      [
        'if (msg.term > currentTerm) {',
        "if (msg.term > currentTerm || (msg.type == 'Append' && msg.term < currentTerm)) {",
      ],
    ],
  },
  {
    name: 'old-leader-followed',
    mistake: 'A replica follows the leader of an earlier term.',
    base: 'textbook',
    replace: [['if (m.term < state.currentTerm) return reply(false, 0);', '']],
  },
  {
    name: 'deposed-without-timer',
    mistake: 'A deposed leader does not start its election timer.',
    base: 'class',
    replace: [["cancelTimer('pulse');\n      this.snooze();", "cancelTimer('pulse');"]],
  },
  {
    name: 'deposed-sends-heartbeats',
    mistake: 'A deposed leader goes on sending heartbeats, in the new term.',
    base: 'class',
    replace: [["cancelTimer('pulse');", '']],
  },
  {
    name: 'refusal-restarts-timer',
    mistake: 'Every RequestVote restarts the election timer, also a refused one.',
    base: 'textbook',
    replace: [['let granted = true;', 'let granted = true;\n  resetElectionTimer();']],
  },
  {
    name: 'old-timer-has-expired',
    mistake: 'A deposed leader relies on a timer that expired while it led.',
    base: 'textbook',
    replace: [["if (role === 'leader') resetElectionTimer();", '']],
  },
  {
    name: 'leader-ignores-candidates',
    mistake: 'A leader ignores candidates, although its followers do not.',
    base: 'textbook',
    replace: [
      [
        'if (m.term > state.currentTerm) stepDown',
        "if (role === 'leader' && m.type === 'RequestVote') return;\n  if (m.term > state.currentTerm) stepDown",
      ],
    ],
  },
  {
    name: 'only-leader-reads-answers',
    mistake: 'Only a leader looks at the term of an Appended.',
    base: 'textbook',
    replace: [
      [
        'if (m.term > state.currentTerm) stepDown',
        "if (role !== 'leader' && m.type === 'Appended') return;\n  if (m.term > state.currentTerm) stepDown",
      ],
    ],
  },
  {
    name: 'any-request-sets-flag',
    mistake: 'A refused candidate counts as a sign of life.',
    base: 'patient',
    replace: [['hasHeard ||= granted;', 'hasHeard = true;']],
  },
  {
    name: 'old-leader-restarts-timer',
    mistake: 'An Append of an old leader restarts the timer.',
    base: 'textbook',
    replace: [
      [
        'if (m.term < state.currentTerm) return reply(false, 0);',
        "if (role !== 'leader') resetElectionTimer();\n  if (m.term < state.currentTerm) return reply(false, 0);",
      ],
    ],
  },
  {
    name: 'resigning-clears-vote',
    mistake: 'A leader that resigns forgets that it has voted for itself.',
    base: 'resigning',
    isAboutVotes: true,
    replace: [
      [
        'else s.heard.clear();',
        "else s.heard.clear();\n    if (s.role === 'follower') delete d.votes[d.term];",
      ],
    ],
  },
];
