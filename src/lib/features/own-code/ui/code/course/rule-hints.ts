/** For each rule of the judge, the hint for a student whose file breaks it. Backticks mark code. */
import type { JudgeRuleId } from '#features/own-code/judge/rules.ts';

export const ruleHints: Readonly<Record<JudgeRuleId, string>> = {
  error:
    'Look at the marked line. If a value is `undefined`, check the index: entry `i` is `log[i - 1]`, and a log can be shorter than a message assumes. A wrong value may come from an earlier step: the run says where each variable last changed.',
  storm:
    'Does every answer cause a new message? Answer an `Appended` only if there is something new to send. The next heartbeat does the rest.',

  'adopts-term':
    'Compare `m.term` with your term at the top of `onMessage`, for all four kinds of message. `status` must return the new term.',
  'own-term':
    'Change your term first, and send afterwards. An answer carries your own term, not that of the request.',
  'term-grows':
    'Only two lines may change the term: a candidate adds 1, and a message brings a higher term. Look for a comparison that also lets a lower term through.',
  'steps-down':
    'A higher term means that a newer election has begun. Leaders and candidates then become followers, whatever kind of message brought the term.',
  'ignores-stale':
    'This message was sent in an earlier term. Check `m.term` before you change anything, also in the handlers of `Vote` and `Appended`.',

  stands:
    'Every replica that does not lead needs a running election timer, and a timer fires only once. Set it at the start, in each election, and when a leader steps down. Use `timing` for its length. When it fires, send `RequestVote`.',
  'random-timeouts':
    'With equal timeouts, all replicas stand at once and split the votes. Use `timing`: give `setTimer` both `timing.electionMin` and `timing.electionMax`.',
  'restarts-timer':
    'Use `timing.electionMin` and `timing.electionMax`, because rooms have different timeouts. Call `setTimer` again with the same name when you grant a vote, and at every `Append` of the current term, even if it does not fit your log.',
  heartbeats:
    'A new leader sends `Append` to all others at once. A timer fires only once, so set it again after each round. Use `timing.heartbeat`, because rooms have different timeouts.',
  'leader-stays':
    'Which replica started the new election? If it was the leader, its election timer must do nothing. If it was a follower, heartbeats must restart its timer in time.',
  'timer-runs-on':
    'Restart the election timer only if you grant the vote, or if the `Append` has your term. Otherwise a replica that cannot win keeps all others from standing.',

  'new-term': 'A candidate adds 1 to its term before it asks for votes, also when it tries again.',
  'asks-all': 'Send `RequestVote` to every replica in `others`.',
  'grants-vote':
    'Take the higher term first, and clear the old vote with it. Then decide, and send `Vote`. A log that equals your own is good enough, and so is a shorter one with a higher last term.',
  wins: 'Count your own vote too. A majority is more than half of `others.length + 1`, so 2 of 3 are enough: compare with `>= majority`. The winner’s `status` must say `leader`.',
  follows:
    'Only an `Append` of your own term tells you who leads. Become a follower, also as a candidate, and let `status` return the sender as `leader`.',
  'answers-leader':
    "Only answers tell a leader that its followers are there. Answer each `Append` with `send(from, { type: 'Appended', term: saved.term, success: true, matchIndex: 0 })`.",
  'empty-log':
    'There are no entries yet. Send 0 as `lastLogIndex` and `lastLogTerm` of a `RequestVote`, and as `matchIndex` of an `Appended`.',
  elects:
    'Look at the terms and the timers in the last step. Does every replica have an election timer? Does a new term clear the vote? Can a bare majority win?',
  'one-vote':
    'Go back to the first vote of this replica, and follow it from there. Did it note the vote, also a vote for itself? Only a higher term may clear that note.',
  'real-majority':
    'Look at each `Vote` that this replica got. Count it only as a candidate, if it is granted, has the current term, and comes from a new voter. Each election starts a new count. Half is not a majority: it takes `Math.floor((others.length + 1) / 2) + 1` votes, your own included.',
  'keeps-role':
    'A candidate sends no `Append` before it has won. A timer goes on running when the role changes. Check the role when it fires, or call `cancelTimer` when you step down.',

  'stores-request':
    'In `onRequest`, push `{ term, command }` with your current term. The list must be the field `log` of the object from `disk`.',
  'keeps-log':
    'An entry may be committed although this replica does not know it. So an election, a new term or a restart must leave the log as it is.',
  'true-append':
    'Compare the message with the leader’s log. `prevLogIndex` is the index just before the first entry sent, and `prevLogTerm` is the term at that index. The entries begin with `log[prevLogIndex]`.',
  'accepts-append':
    'Store the entries in the field `log` of the object from `disk`, and replace those that conflict. Answer with success and `matchIndex: m.prevLogIndex + m.entries.length`.',
  'keeps-entries':
    'An old, short `Append` can arrive after a newer one. Cut the log only at an entry whose term differs from the new entry at the same index.',
  'true-answer':
    'With success, `matchIndex` promises that your log equals the leader’s up to there. You know that only for `m.prevLogIndex + m.entries.length`, and only after you have stored the entries, in the place of any that conflict.',
  'logs-match':
    'The entry `m.entries[k]` belongs at index `m.prevLogIndex + 1 + k`. Skip it if you have it. If your entry there has another term, first remove it and all after it.',
  copies:
    'Follow `nextIndex` of the follower that is behind through the steps of the run. It must go up after a success and down after a refusal, and each heartbeat must send from there.',
  'steady-cost':
    'Send a follower only what it has not confirmed. After a success, set its `nextIndex` to `m.matchIndex + 1`, and begin every `Append` there, also a heartbeat.',
  'checks-previous':
    'Check every `Append`, also one without entries. Refuse it if your log is shorter than `prevLogIndex`, or has another term than `prevLogTerm` there.',
  'true-request':
    '`lastLogIndex` is the length of your log. `lastLogTerm` is the term of its last entry, not your current term. Both are 0 for an empty log.',
  'up-to-date':
    'Compare the two logs in the picture. The log with the higher last term is newer, however short it is. Only with equal last terms does the length decide.',

  'commits-in-order':
    'Remember the last index that you gave to `commit`; it is 0 at every start. Go on from there one by one, with `log[index - 1].command`.',
  'commit-on-majority':
    'Count the leader, and each follower whose `Appended` has success, the current term, and a `matchIndex` that reaches the entry. Set all `matchIndex` to 0 in each new term. Half is not a majority. A bare `sort()` puts 10 before 2.',
  'commit-after-leader':
    'A follower cannot know who else has an entry. It commits only up to `m.leaderCommit`, and nothing by itself at a start.',
  'leader-commits':
    'After each success, look for the highest index that a majority has, and count the leader too. If that entry has the current term, call `commit` for it and for all before it.',
  'follower-commits':
    'The leader sends its commit index as `leaderCommit` in every `Append`. A follower commits up to there, whether the message has entries or not.',
  'commit-own-term':
    'This is Figure 8. A replica with a newer last term could still win, and replace this entry. Count copies only for an entry of your current term; it then commits all before it.',
  'commit-verified':
    'The end of your log may still come from an older leader. Commit only after the check of `prevLogTerm`, and only up to `Math.min(m.leaderCommit, m.prevLogIndex + m.entries.length)`.',

  'durable-term':
    'Keep the term in the object from `disk`, and do not overwrite it at the top of the file. With an old term, a replica could vote again or follow a deposed leader.',
  'durable-vote':
    'Keep the vote in the object from `disk`, also a vote for yourself, and do not clear it at the top of the file.',
  'durable-log':
    'Keep the log in the object from `disk`, and leave it as it is at a start. The leader has counted these copies.',
};
