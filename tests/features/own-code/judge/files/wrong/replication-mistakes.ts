/** Stage 3: mistakes with the log that show without any fault. */
import type { RaftMistake } from '../replacements.ts';

export const replicationMistakes: readonly RaftMistake[] = [
  {
    name: 'commits-at-once',
    mistake: 'The leader commits an entry as soon as it has it.',
    base: 'textbook',
    replace: [
      [
        'state.log.push({ term: state.currentTerm, command });',
        'state.log.push({ term: state.currentTerm, command });\n  commitIndex = state.log.length;\n  apply();',
      ],
    ],
  },
  {
    name: 'commits-with-one-copy',
    mistake: 'The leader commits when one follower has the entry.',
    base: 'one-entry',
    replace: [['if (2 * have > n) applyTo(i);', 'if (have > 1) applyTo(i);']],
  },
  {
    name: 'commits-with-half',
    mistake: 'The leader commits when half of the replicas have the entry.',
    base: 'optimistic',
    replace: [['copies > half', 'copies >= half']],
  },
  {
    name: 'sorts-upwards',
    mistake: 'The leader sorts the match indices the wrong way round.',
    base: 'class',
    replace: [['sort((a, b) => b - a)', 'sort((a, b) => a - b)']],
  },
  {
    name: 'sorts-as-text',
    mistake: 'The leader sorts the match indices as text, so 9 is more than 10.',
    base: 'class',
    replace: [['sort((a, b) => b - a)', 'sort().reverse()']],
  },
  {
    name: 'leader-never-commits',
    mistake: 'The leader never moves its commit index.',
    base: 'textbook',
    replace: [['    advanceCommitIndex();\n', '']],
  },
  {
    name: 'follower-never-commits',
    mistake: 'A follower ignores leaderCommit.',
    base: 'ticking',
    replace: [['deliver(Math.min(msg.leaderCommit, end));', '']],
  },
  {
    name: 'follower-commits-on-arrival',
    mistake: 'A follower commits every entry that arrives.',
    base: 'optimistic',
    replace: [['finalize(Math.min(leaderCommit, matchIndex));', 'finalize(matchIndex);']],
  },
  {
    name: 'commits-from-zero',
    mistake: 'The indices of commit() start at 0.',
    base: 'ticking',
    replace: [['commit(commitLength + 1,', 'commit(commitLength,']],
  },
  {
    name: 'commits-only-last',
    mistake: 'Only the last of several entries is committed.',
    base: 'textbook',
    replace: [['lastApplied += 1;', 'lastApplied = commitIndex;']],
  },
  {
    name: 'commits-wrong-entry',
    mistake: 'commit() gets the command of the last entry.',
    base: 'class',
    replace: [['this.store.log[this.done].command', 'this.store.log[this.size - 1].command']],
  },
  {
    name: 'commits-past-the-log',
    mistake: 'A follower takes leaderCommit without a minimum.',
    base: 'class',
    replace: [['Math.min(msg.leaderCommit, end)', 'msg.leaderCommit']],
  },
  {
    name: 'appends-blindly',
    mistake: 'A follower appends entries that it has already.',
    base: 'textbook',
    replace: [['if (index > state.log.length) state.log.push(entry);', 'state.log.push(entry);']],
  },
  {
    name: 'skips-an-entry',
    mistake: 'The leader sends the entries one index too late.',
    base: 'textbook',
    replace: [['state.log.slice(prevLogIndex,', 'state.log.slice(prevLogIndex + 1,']],
  },
  {
    name: 'entry-without-term',
    mistake: 'The leader writes the term before its own into its entries.',
    base: 'one-entry',
    replace: [
      ['d.log.push({ term: d.term, command });', 'd.log.push({ term: d.term - 1, command });'],
    ],
  },
  {
    name: 'acknowledges-count',
    mistake: 'matchIndex is the number of entries in the message.',
    base: 'textbook',
    replace: [['reply(true, lastNew);', 'reply(true, m.entries.length);']],
  },
  {
    name: 'log-not-on-disk',
    mistake: 'The log never reaches the disk.',
    base: 'ticking',
    replace: [['storage.log = entries.slice();', '']],
  },
  {
    name: 'leader-does-not-persist',
    mistake: 'The leader does not write its own entries to the disk.',
    base: 'ticking',
    replace: [['persist(); // the new entry', '']],
  },
  {
    name: 'follower-does-not-persist',
    mistake: 'A follower acknowledges entries that are not on its disk.',
    base: 'ticking',
    replace: [["persist(); // the leader's entries", '']],
  },
  {
    name: 'always-truncates',
    mistake: 'Every Append cuts off the log after its entries, also a late one.',
    base: 'states',
    replace: [['if (!hasAll) saved.log =', 'saved.log =']],
  },
  {
    name: 'match-from-own-log',
    mistake: 'After a success, the leader assumes that the follower has its whole log.',
    base: 'ticking',
    replace: [['Math.max(ackedLength[sender], msg.matchIndex)', 'entries.length']],
  },
  {
    name: 'counts-sent-entries',
    mistake: 'The leader counts entries that it has only sent.',
    base: 'optimistic',
    replace: [['stored[id] >= matchIndex', '(stored[id] > 0 ? sent[id] : 0) >= matchIndex']],
  },
  {
    name: 'waits-for-all-copies',
    mistake: 'The leader commits only what all replicas have.',
    base: 'ticking',
    replace: [['acks >= quorum()', 'acks > others.length']],
  },
  {
    name: 'commits-only-the-whole-log',
    mistake: 'The leader commits only when a majority has its last entry, so never under load.',
    base: 'one-entry',
    replace: [['t(i) === d.term; i--', 't(i) === d.term; i++']],
  },
  {
    name: 'commits-only-at-heartbeats',
    mistake: 'A follower reads leaderCommit only in an empty Append, so never under load.',
    base: 'one-entry',
    replace: [['    applyTo(Math.min(i,', '    if (m.entries.length === 0) applyTo(Math.min(i,']],
  },
  {
    name: 'answers-counted',
    mistake: 'A leader counts answers, and not the followers that sent them.',
    base: 'textbook',
    replace: [
      [
        'const copies = 1 + others.filter((peer) => matchIndex[peer] >= n).length;',
        'const copies = 1 + answers.filter((index) => index >= n).length;',
      ],
      ['let lastApplied = 0;', 'let lastApplied = 0;\nconst answers: number[] = [];'],
      ['    advanceCommitIndex();', '    answers.push(m.matchIndex);\n    advanceCommitIndex();'],
    ],
  },
  {
    name: 'answers-every-answer',
    mistake: 'A leader sends an Append after every answer, without end.',
    base: 'textbook',
    replace: [
      [
        '    advanceCommitIndex();',
        '    advanceCommitIndex();\n    if (state.log.length > 0) sendAppend(from);',
      ],
    ],
  },
  {
    name: 'full-batch-truncates',
    mistake: 'A follower cuts its log after a full batch, also after an old one.',
    base: 'resigning',
    replace: [
      ['p + 1024', 'p + 16'],
      ['if (at(end) !==', 'if (m.entries.length === 16 || at(end) !=='],
    ],
  },
];
