/** Every rule that the judge checks: the first stage that checks it, its section of the Raft paper, and the rule itself. */
import type { StageNumber } from './run-schema.ts';

export interface JudgeRule {
  readonly stage: StageNumber;
  /** The section of the Raft paper (Ongaro and Ousterhout 2014), or `null` for a rule that only this judge has. */
  readonly section: string | null;
  readonly text: string;
}

const rule = (stage: StageNumber, section: string | null, text: string): JudgeRule => ({
  stage,
  section,
  text,
});

export const judgeRules = {
  error: rule(1, null, 'The file runs without an error.'),
  storm: rule(1, null, 'A cluster with nothing to do sends little more than heartbeats.'),

  // Terms
  'adopts-term': rule(1, '§5.1', 'A replica that sees a higher term takes that term.'),
  'own-term': rule(1, '§5.1', 'Every message carries the current term of its sender.'),
  'term-grows': rule(
    2,
    '§5.1',
    'A term never goes back, and a message raises it only to its own term.',
  ),
  'steps-down': rule(2, '§5.1', 'A replica that sees a higher term becomes a follower.'),
  'ignores-stale': rule(2, '§5.1', 'A message of an older term changes nothing.'),

  // Timers
  stands: rule(1, '§5.2', 'A replica that hears from no leader stands for election.'),
  'random-timeouts': rule(1, '§5.2', 'Each election timeout has a random length.'),
  'restarts-timer': rule(
    1,
    '§5.2',
    'A replica waits a whole timeout after it has heard from its leader or granted a vote.',
  ),
  heartbeats: rule(
    1,
    '§5.2',
    'A leader sends to every follower, at once and then at the room’s pace.',
  ),
  'leader-stays': rule(1, '§5.2', 'A leader stays while the network works.'),
  'timer-runs-on': rule(2, '§5.2', 'A request that a replica refuses does not delay its election.'),

  // Elections
  'new-term': rule(1, '§5.2', 'Each election has the next term.'),
  'asks-all': rule(1, '§5.2', 'A candidate asks every other replica for its vote.'),
  'grants-vote': rule(1, '§5.2', 'A replica votes for the first fit candidate of a term.'),
  wins: rule(1, '§5.2', 'A candidate with the votes of a majority leads.'),
  follows: rule(1, '§5.2', 'A replica follows the sender of an Append of its term.'),
  'answers-leader': rule(
    1,
    '§5.2',
    'A follower answers the heartbeats of its leader with success.',
  ),
  'empty-log': rule(1, 'Figure 2', 'An empty log has the last index 0 and the last term 0.'),
  elects: rule(1, '§5.2', 'A majority with a working network agrees on a leader.'),
  'one-vote': rule(2, '§5.2', 'A replica votes for one candidate in a term, also for itself.'),
  'real-majority': rule(1, '§5.2', 'A leader has the votes of a majority in its own term.'),
  'keeps-role': rule(1, '§5.2', 'Only a candidate asks for votes, and only a leader sends Append.'),

  // The log
  'stores-request': rule(3, '§5.3', 'A leader appends each command once, with its current term.'),
  'keeps-log': rule(3, '§5.3', 'Only an Append from the leader removes or replaces an entry.'),
  'true-append': rule(3, '§5.3', 'An Append describes the log of its leader.'),
  'accepts-append': rule(3, '§5.3', 'A follower stores and confirms an Append that fits its log.'),
  'keeps-entries': rule(
    3,
    '§5.3',
    'A follower removes only entries that its leader does not have.',
  ),
  'true-answer': rule(
    3,
    '§5.3',
    'A follower confirms only entries that it shares with its leader.',
  ),
  'logs-match': rule(3, '§5.3', 'Two logs with the same entry are equal up to that entry.'),
  copies: rule(3, '§5.3', 'A leader sends and repairs until every follower has its entries.'),
  'steady-cost': rule(
    3,
    '§5.3',
    'While all followers are up to date, a longer log does not make a command cost more.',
  ),
  'checks-previous': rule(4, '§5.3', 'A follower refuses an Append that does not fit its log.'),
  'true-request': rule(4, '§5.4.1', 'A RequestVote names the last entry of its candidate.'),
  'up-to-date': rule(4, '§5.4.1', 'A replica votes for no candidate whose log is behind its own.'),

  // Commits
  'commits-in-order': rule(3, '§5.3', 'A replica commits the entries of its log, in order.'),
  'commit-on-majority': rule(
    3,
    '§5.3',
    'A leader commits what a majority has confirmed in its term.',
  ),
  'commit-after-leader': rule(3, '§5.3', 'A follower commits only what a leader has committed.'),
  'leader-commits': rule(3, '§5.3', 'A leader commits an entry of its term that a majority has.'),
  'follower-commits': rule(3, '§5.3', 'Every follower learns what is committed.'),
  'commit-own-term': rule(
    4,
    '§5.4.2',
    'A leader commits an entry of an older term only together with one of its own term.',
  ),
  'commit-verified': rule(
    4,
    '§5.3',
    'A follower commits only entries that it shares with its leader.',
  ),

  // Crashes
  'durable-term': rule(5, 'Figure 2', 'The term survives a crash.'),
  'durable-vote': rule(5, 'Figure 2', 'The vote survives a crash.'),
  'durable-log': rule(5, 'Figure 2', 'The log survives a crash.'),
} as const;

export type JudgeRuleId = keyof typeof judgeRules;

/** A rule that a file has broken. */
export interface BrokenRule {
  readonly rule: JudgeRuleId;
  /** What happened, such as "S1 voted for S2 and for S3 in term 1." It can quote an error of the file. */
  readonly sentence: string;
  /** The replica that broke the rule, from 1. `null` if it was the cluster as a whole. */
  readonly replica: number | null;
  /** The source line of a compile or runtime error, counted from 1; `null` if there is none. */
  readonly line: number | null;
}
