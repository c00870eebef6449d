/**
 * A second Raft implementation, the *neighbour*, which a few runs mix with the student's file. Some bugs appear only
 * between different files, as in a room: for example, a file that writes no no-op may be unable to commit one.
 */
import { sampleSource } from '#protocols/own/sample.ts';

/** The sample, except that a new leader appends a no-op, and that a refusal lets the leader back up by only one entry. */
export const neighbourRaftSource = sampleSource
  .replace(
    "cancelTimer('election');",
    "cancelTimer('election'); saved.log.push({ term: saved.term, command: null });",
  )
  .replace(
    'matchIndex: commitIndex',
    'matchIndex: m.term < saved.term ? 0 : Math.min(m.prevLogIndex - 1, saved.log.length)',
  );
