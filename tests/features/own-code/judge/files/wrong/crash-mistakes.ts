/** Stage 5: mistakes that need a crash and a restart. */
import type { RaftMistake } from '../replacements.ts';

export const crashMistakes: readonly RaftMistake[] = [
  {
    name: 'vote-not-on-disk',
    mistake: 'The vote is not on the disk.',
    base: 'ticking',
    isAboutVotes: true,
    replace: [['storage.votedFor = votedFor;', '']],
  },
  {
    name: 'vote-not-persisted',
    mistake: 'The term is written before the vote, and the vote is not written.',
    base: 'ticking',
    isAboutVotes: true,
    replace: [['persist(); // the vote', '']],
  },
  {
    name: 'candidacy-not-persisted',
    mistake: 'A candidate does not write its term and its own vote.',
    base: 'ticking',
    isAboutVotes: true,
    replace: [['persist(); // the candidacy', '']],
  },
  {
    name: 'start-clears-vote',
    mistake: 'Every start clears the vote.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [
      ["let role: Role = 'follower';", "state.votedFor = null;\nlet role: Role = 'follower';"],
    ],
  },
  {
    name: 'term-not-on-disk',
    mistake: 'The term is not on the disk.',
    base: 'ticking',
    replace: [['storage.currentTerm = currentTerm;', '']],
  },
  {
    name: 'new-term-not-persisted',
    mistake: 'A term that comes with a message is not written.',
    base: 'ticking',
    replace: [['persist(); // the new term', '']],
  },
  {
    name: 'term-from-log',
    mistake: 'A start takes the term from the last entry.',
    base: 'one-entry',
    replace: [['let applied = 0;', 'let applied = 0;\nd.term = t(d.log.length);']],
  },
  {
    name: 'log-not-read',
    mistake: 'A start does not read the log from the disk.',
    base: 'ticking',
    replace: [['let entries = storage.log.slice();', 'let entries = [];']],
  },
  {
    name: 'start-commits-log',
    mistake: 'A start commits the whole log.',
    base: 'class',
    replace: [['server.snooze();', 'server.snooze();\nserver.deliver(server.size);']],
  },
  {
    name: 'start-drops-tail',
    mistake: 'A start deletes the entries after the commit index.',
    base: 'optimistic',
    replace: [
      [
        'let leader: Id | null = null;',
        'let leader: Id | null = null;\nlog.length = durable.commitIndex;',
      ],
    ],
  },
  {
    name: 'start-skips-commits',
    mistake: 'After a restart, commit() does not begin at 1.',
    base: 'optimistic',
    replace: [
      ['for (let i = 1; i <= durable.commitIndex; i++) commit(i, log[i - 1].command);', ''],
    ],
  },
  {
    name: 'own-vote-means-leader',
    mistake: 'A replica that voted for itself leads after a restart.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [
      [
        '= {};\n\nresetElectionTimer();',
        '= {};\n\nresetElectionTimer();\nif (state.votedFor === me) becomeLeader();',
      ],
    ],
  },
  {
    name: 'timer-only-at-first-start',
    mistake: 'Only the first start sets the election timer.',
    base: 'states',
    replace: [
      ['timing.electionMax);\n\nwait();', 'timing.electionMax);\n\nif (term() === 0) wait();'],
    ],
  },
  {
    name: 'applied-on-disk',
    mistake: 'A replica does not commit again what it committed before a crash.',
    base: 'patient',
    replace: [
      ['disk({ term: 1,', 'disk({ applied: 0, term: 1,'],
      ['let applied = 0;', 'let applied = saved.applied;'],
      [
        'saved.log[applied].command);',
        'saved.log[applied].command);\n    saved.applied = applied;',
      ],
    ],
  },
  {
    name: 'own-vote-forgotten',
    mistake: 'After a crash, a replica takes back the vote that it gave itself.',
    base: 'textbook',
    isAboutVotes: true,
    replace: [
      [
        'let lastApplied = 0;',
        'let lastApplied = 0;\nif (state.votedFor === me) state.votedFor = null;',
      ],
    ],
  },
  {
    name: 'second-start-clears-vote',
    mistake: 'A start takes the vote from the disk, and only the next message puts it back.',
    base: 'resigning',
    isAboutVotes: true,
    replace: [
      [
        'let done = 0;',
        'let done = 0;\nlet votes: typeof d.votes | null = d.votes;\nd.votes = {};',
      ],
      [
        'm: Message) {',
        'm: Message) {\n  if (votes) d.votes = { ...votes, ...d.votes };\n  votes = null;',
      ],
    ],
  },
];
