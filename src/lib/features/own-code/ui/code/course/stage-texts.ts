/** The title, task and hints of each stage of the Raft course. Backticks mark code. */
import type { StageNumber } from '#features/own-code/judge/run-schema.ts';

export interface StageText {
  readonly title: string;
  readonly task: string;
  /** The part of the Raft paper that explains this stage. */
  readonly section: string;
  /** The stage's hints, from the most general to the most concrete. */
  readonly hints: readonly string[];
}

export const raftPaperUrl = 'https://raft.github.io/raft.pdf';

export const stageTexts: Readonly<Record<StageNumber, StageText>> = {
  1: {
    title: 'Elect a leader',
    task: 'A replica that hears from no leader starts a new term and asks for votes. With a majority it leads, and its heartbeats keep the others from starting elections. They answer each heartbeat. No message is lost yet. Rooms differ in size and speed, so use `others` and `timing`.',
    section: '§5.2',
    hints: [
      'Your file only reacts: to a timer in `onTimer`, and to a message in `onMessage`. Press Check at any time. The run shows the first thing that is missing.',
      'Follow one election: a timer fires, the candidate sends `RequestVote`, the others answer with `Vote`, and the winner sends `Append` again and again.',
      'A replica restarts its election timer when it starts, when it stands for election, when it grants a vote, and when its leader sends `Append`.',
      "A random timer is `setTimer('election', timing.electionMin, timing.electionMax)`. A vote is `send(from, { type: 'Vote', term: saved.term, granted: true })`.",
      "A candidate asks with `for (const to of others) send(to, { type: 'RequestVote', term: saved.term, lastLogIndex: 0, lastLogTerm: 0 })`.",
    ],
  },
  2: {
    title: 'Elect on a bad network',
    task: 'Messages are now lost, late or repeated, and several candidates stand at once. A replica must vote only once in a term, and a term must never have two leaders.',
    section: '§5.1 and §5.2',
    hints: [
      'Ask of each message: what if it arrives twice? What if it arrives three elections later?',
      'Compare the terms first. A higher term makes every replica a follower, also if it comes in an answer. A message with a lower term changes nothing.',
      'Keep `votedFor` as a field of the object from `disk`. A run then shows each line that changes it. Only a new term may clear it.',
      'Collect the voters in a set: `votes = new Set([me])` in each election, and `votes.add(from)` for a granted vote of the current term.',
      'Grant a vote if `m.term === saved.term && (votedFor === null || votedFor === from)`.',
    ],
  },
  3: {
    title: 'Copy the log',
    task: 'Clients now give commands to the leader. It appends them to its log and copies them to the followers. Once a majority has an entry, all replicas commit it. One leader stays and nothing is lost, but a message can be late or arrive twice.',
    section: '§5.3',
    hints: [
      'Follow one command: `onRequest`, then `Append`, then `Appended`, then `commit` at the leader. The next `Append` tells the followers by `leaderCommit`.',
      'Indices count from 1, and arrays from 0. Write one function for that: `termAt(i)` returns `i === 0 ? 0 : saved.log[i - 1].term`.',
      'A heartbeat is a normal `Append` that happens to have no entries. With `prevLogIndex = nextIndex[to] - 1`, the entries are `saved.log.slice(prevLogIndex, prevLogIndex + 100)`. An `Append` holds at most 1,024, and the next one brings the rest.',
      'The entry `m.entries[k]` belongs at index `m.prevLogIndex + 1 + k`. Push it only if your log is shorter than that.',
      'Leader and follower can share `commitUpTo(index)`: while `commitIndex < index`, add 1 to it, and call `commit(commitIndex, saved.log[commitIndex - 1].command)`.',
      'The number of copies of entry `n` is `1 + others.filter((id) => matchIndex[id] >= n).length`.',
    ],
  },
  4: {
    title: 'Repair the log',
    task: 'Now leaders change while clients write, so logs differ. A leader must repair the logs of its followers, and no election may lose a committed entry.',
    section: '§5.3 and §5.4',
    hints: [
      'Figure 7 shows how logs can differ. Three rules make them safe: the follower checks the previous entry, the voter compares the logs, and the leader counts copies only in its own term.',
      'A follower checks every `Append`, also one without entries. If the check fails, the leader tries an earlier index, until the logs agree.',
      'Entries after `prevLogIndex + entries.length` have not been checked, and may come from an older leader. Do not confirm or commit them. Remove them only after a conflict.',
      'A candidate is up to date if `m.lastLogTerm > myLastTerm`, or if these are equal and `m.lastLogIndex >= saved.log.length`.',
      'At a conflict at `index`, cut the log with `saved.log.length = index - 1`. After a refusal, set `nextIndex[from] = Math.min(nextIndex[from], m.matchIndex + 1)`.',
      'Figure 8: an entry of an older term can still be replaced, although a majority has it. So commit up to `n` only if `termAt(n) === saved.term`.',
    ],
  },
  5: {
    title: 'Survive crashes',
    task: 'Replicas now crash and start again. Your file then runs from its top, and only the object from `disk` has its old content. A replica must keep every promise that it made before the crash.',
    section: 'Figure 2',
    hints: [
      'Which of your messages are promises? What would go wrong if their sender forgot them a moment later?',
      'Figure 2 lists three things as persistent state. The page writes the disk before your messages leave, so you only decide what is in the object.',
      'The role, the leader and the commit index start afresh. The state of the application is lost too, so `commit` begins at index 1 again.',
      'Write `const saved = disk({ term: 0, votedFor: null as Id | null, log: [] as Entry[] })`, and use `saved.votedFor` everywhere.',
    ],
  },
};
