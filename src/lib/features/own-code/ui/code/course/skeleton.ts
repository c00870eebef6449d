/** The skeleton of each stage: a whole file that solves the earlier stages, and has this stage's steps as comments. */
import type { StageNumber } from '#features/own-code/judge/run-schema.ts';

/**
 * All skeletons in one text. The prefix before `|` lists the stages that have the line, such as `2`, `2-3` or `2+`. An
 * empty prefix means all stages.
 */
const template = `
   |// Your Raft. Every replica runs this file, from its top, at each start.
   |// The numbered comments are your steps. See also "What you can call".
2  |// Given: stage 1. The skeleton has solved it.
3  |// Given: stages 1 and 2. The skeleton has solved them.
4  |// Given: stages 1 to 3. The skeleton has solved them.
5  |// Given: stages 1 to 4. The skeleton has solved them.
   |type Of<T> = Extract<Message, { type: T }>;
   |
   |// A run shows these variables, and each change of them.
1-3|const saved = disk({ term: 0 });
4+ |const saved = disk({ term: 0, log: [] as Entry[] });
   |const majority = Math.floor((others.length + 1) / 2) + 1;
   |let role: Role = 'follower';
   |let leader: Id | null = null;
1-2|let votes = 0;
2  |// 2.1 Add a variable votedFor: the candidate that got this
2  |//     replica's vote in the current term, or null.
3+ |let votes = new Set<Id>();
3+ |let votedFor: Id | null = null;
3  |// 3.1 Add the field  log: [] as Entry[]  to the object in disk().
3  |//     The entry with index i is saved.log[i - 1].
3  |// 3.2 Add commitIndex, which starts at 0, and for a leader two
3  |//     lists with a number for each follower: nextIndex, matchIndex.
4+ |let commitIndex = 0;
4+ |const nextIndex: number[] = [];
4+ |const matchIndex: number[] = [];
5  |// 5.1 A crash erases every variable. Only the object from disk()
5  |//     stays. Move into it what a replica must never forget.
5  |// 5.2 Leave the rest outside: a replica starts as a follower, and
5  |//     calls commit() from index 1 again.
   |
   |restartElectionTimer();
   |
   |function status() {
   |  return { role, term: saved.term, leader };
   |}
   |
   |function restartElectionTimer() {
1  |  // 1.1 Set the timer 'election' to a random time from
1  |  //     timing.electionMin to timing.electionMax.
2+ |  setTimer('election', timing.electionMin, timing.electionMax);
   |}
   |
   |function onTimer(name: string) {
   |  if (name === 'election' && role !== 'leader') startElection();
   |  if (name === 'heartbeat' && role === 'leader') sendHeartbeats();
   |}
   |
   |function onMessage(from: Id, m: Message) {
1  |  // 1.2 If m.term is higher than saved.term, take that term.
2  |  // 2.2 With a higher term, also become a follower that knows no
2  |  //     leader and has not voted. A leader that steps down needs
2  |  //     its election timer again.
2  |  if (m.term > saved.term) saved.term = m.term;
3+ |  if (m.term > saved.term) {
3+ |    if (role === 'leader') restartElectionTimer();
3+ |    saved.term = m.term;
3+ |    votedFor = null;
3+ |    role = 'follower';
3+ |    leader = null;
3+ |  }
   |  if (m.type === 'RequestVote') onRequestVote(from, m);
   |  if (m.type === 'Vote') onVote(from, m);
   |  if (m.type === 'Append') onAppend(from, m);
   |  if (m.type === 'Appended') onAppended(from, m);
   |}
   |
   |function startElection() {
1  |  // 1.3 Become a candidate in the next term, and count your own
1  |  //     vote. Restart the election timer. Send RequestVote to all
1  |  //     others, with 0 for lastLogIndex and lastLogTerm.
2  |  // 2.3 A candidate votes for itself. Note that in votedFor.
4  |  // 4.1 Send the index and the term of your last entry.
2+ |  role = 'candidate';
2+ |  leader = null;
2+ |  saved.term += 1;
2  |  votes = 1;
3+ |  votedFor = me;
3+ |  votes = new Set([me]);
2+ |  restartElectionTimer();
2-4|  const lastLogIndex = 0;
2-4|  const lastLogTerm = 0;
5  |  const lastLogIndex = saved.log.length;
5  |  const lastLogTerm = termAt(lastLogIndex);
2+ |  for (const to of others) {
2+ |    send(to, { type: 'RequestVote', term: saved.term, lastLogIndex, lastLogTerm });
2+ |  }
   |}
   |
   |function onRequestVote(from: Id, m: Of<'RequestVote'>) {
1  |  // 1.4 Grant the vote: restart the election timer, and send Vote.
2  |  // 2.4 Refuse a candidate of an older term. Refuse if you have
2  |  //     voted for another in this term. Only a vote that you grant
2  |  //     changes votedFor and restarts the timer.
4  |  // 4.2 Refuse a candidate whose log is behind yours. Compare the
4  |  //     last terms first, and the lengths only if those are equal.
2  |  const granted = true;
2  |  restartElectionTimer();
3+ |  const isFree = votedFor === null || votedFor === from;
3-4|  const granted = m.term === saved.term && isFree;
5  |  const lastTerm = termAt(saved.log.length);
5  |  const isUpToDate =
5  |    m.lastLogTerm === lastTerm ? m.lastLogIndex >= saved.log.length : m.lastLogTerm > lastTerm;
5  |  const granted = m.term === saved.term && isFree && isUpToDate;
3+ |  if (granted) {
3+ |    votedFor = from;
3+ |    restartElectionTimer();
3+ |  }
2+ |  send(from, { type: 'Vote', term: saved.term, granted });
   |}
   |
   |function onVote(from: Id, m: Of<'Vote'>) {
1  |  // 1.5 A candidate counts a granted vote. With a majority, it
1  |  //     calls becomeLeader().
2  |  // 2.5 A vote can arrive twice, or belong to an older election.
2  |  //     Count each voter once, and only in the current term.
2  |  if (role !== 'candidate' || !m.granted) return;
2  |  votes += 1;
2  |  if (votes >= majority) becomeLeader();
3+ |  if (role !== 'candidate' || m.term !== saved.term || !m.granted) return;
3+ |  votes.add(from);
3+ |  if (votes.size >= majority) becomeLeader();
   |}
   |
   |function becomeLeader() {
3  |  // 3.3 Before the first heartbeat, set each follower's nextIndex
3  |  //     to the index after your last entry, and its matchIndex to 0.
   |  role = 'leader';
   |  leader = me;
4+ |  for (const id of others) {
4+ |    nextIndex[id] = saved.log.length + 1;
4+ |    matchIndex[id] = 0;
4+ |  }
   |  sendHeartbeats();
   |}
   |
   |function onRequest(command: Command) {
1-2|  // Nothing to do before stage 3.
3  |  // 3.4 Append an entry with the current term and the command to
3  |  //     the log. Send it at once, or with the next heartbeat.
4+ |  saved.log.push({ term: saved.term, command });
4+ |  sendHeartbeats();
   |}
   |
   |function sendHeartbeats() {
1  |  // 1.6 Call sendAppend() for all others. Set the timer 'heartbeat'
1  |  //     to timing.heartbeat, because a timer fires only once.
2+ |  for (const to of others) sendAppend(to);
2+ |  setTimer('heartbeat', timing.heartbeat);
   |}
   |
   |function sendAppend(to: Id) {
3  |  // 3.5 Send the entries from nextIndex on, but at most 100.
3  |  //     prevLogIndex and prevLogTerm describe the entry before them;
3  |  //     both are 0 if there is none. leaderCommit is your commitIndex.
4+ |  const prevLogIndex = nextIndex[to] - 1;
   |  send(to, {
   |    type: 'Append',
   |    term: saved.term,
1-3|    prevLogIndex: 0,
1-3|    prevLogTerm: 0,
1-3|    entries: [],
1-3|    leaderCommit: 0,
4+ |    prevLogIndex,
4+ |    prevLogTerm: termAt(prevLogIndex),
4+ |    entries: saved.log.slice(prevLogIndex, prevLogIndex + 100),
4+ |    leaderCommit: commitIndex,
   |  });
   |}
   |
   |function onAppend(from: Id, m: Of<'Append'>) {
1  |  // 1.7 Become a follower, note the sender as leader, and restart
1  |  //     the election timer. Answer with Appended: success, and
1  |  //     matchIndex 0.
2  |  // 2.6 An Append of an older term changes nothing. Answer it
2  |  //     without success, so that its sender learns your term.
3  |  // 3.6 Store the entries that you lack. An Append can arrive twice,
3  |  //     or after a newer one. Answer with the index of its last
3  |  //     entry: prevLogIndex + entries.length.
3  |  // 3.7 Commit up to leaderCommit, but not beyond that index. Call
3  |  //     commit(index, command) once for each entry, in order.
4  |  // 4.3 Refuse if you have no entry at prevLogIndex, or if its term
4  |  //     is not prevLogTerm. You still follow the sender. As
4  |  //     matchIndex, send an earlier index, such as your commitIndex.
4  |  // 4.4 If one of your entries has another term than the new entry
4  |  //     at its index, remove it and all after it. Remove no others.
2+ |  const answer = (success: boolean, index: number) =>
2+ |    send(from, { type: 'Appended', term: saved.term, success, matchIndex: index });
3+ |  if (m.term < saved.term) return answer(false, 0);
2+ |  role = 'follower';
2+ |  leader = from;
2+ |  restartElectionTimer();
2-3|  answer(true, 0);
5  |  const fits = m.prevLogIndex <= saved.log.length && termAt(m.prevLogIndex) === m.prevLogTerm;
5  |  if (!fits) return answer(false, commitIndex);
4+ |  let index = m.prevLogIndex;
4+ |  for (const entry of m.entries) {
4+ |    index += 1;
5  |    if (index <= saved.log.length && termAt(index) !== entry.term) saved.log.length = index - 1;
4+ |    if (index > saved.log.length) saved.log.push(entry);
4+ |  }
4+ |  commitUpTo(Math.min(m.leaderCommit, index));
4+ |  answer(true, index);
   |}
   |
   |function onAppended(from: Id, m: Of<'Appended'>) {
1-2|  // Nothing to do before stage 3.
3  |  // 3.8 A leader notes a success of its own term in matchIndex. A
3  |  //     late answer must not lower it. nextIndex is one higher.
3  |  // 3.9 Commit up to the highest index that a majority has. The
3  |  //     leader itself counts.
4  |  // 4.5 After a refusal, go back: try again after m.matchIndex.
4  |  // 4.6 Count copies only for an entry of your own term. Older
4  |  //     entries are committed together with it (Figure 8).
4+ |  if (role !== 'leader' || m.term !== saved.term) return;
4  |  if (!m.success) return;
5  |  if (!m.success) {
5  |    nextIndex[from] = Math.min(nextIndex[from], m.matchIndex + 1);
5  |    return;
5  |  }
4+ |  matchIndex[from] = Math.max(matchIndex[from], m.matchIndex);
4+ |  nextIndex[from] = matchIndex[from] + 1;
4+ |  const copies = 1 + others.filter((id) => matchIndex[id] >= m.matchIndex).length;
4  |  if (copies >= majority) commitUpTo(m.matchIndex);
5  |  if (copies >= majority && termAt(m.matchIndex) === saved.term) commitUpTo(m.matchIndex);
   |}
4+ |
4+ |function termAt(index: number) {
4+ |  return index === 0 ? 0 : saved.log[index - 1].term;
4+ |}
4+ |
4+ |function commitUpTo(index: number) {
4+ |  while (commitIndex < index) {
4+ |    commitIndex += 1;
4+ |    commit(commitIndex, saved.log[commitIndex - 1].command);
4+ |  }
4+ |}
`;

function includes(stages: string, stage: StageNumber): boolean {
  if (stages === '') return true;
  const first = Number(stages[0]);
  const last = stages.endsWith('+') ? Infinity : Number(stages.at(-1));
  return first <= stage && stage <= last;
}

export function codeSkeletonOf(stage: StageNumber): string {
  const lines = template.split('\n').slice(1, -1);
  const shown = lines.filter((line) => includes(line.slice(0, 3).trim(), stage));
  return shown.map((line) => `${line.slice(4)}\n`).join('');
}
