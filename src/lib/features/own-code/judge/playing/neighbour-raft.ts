/**
 * The file of a neighbour. Some mistakes do no harm among copies of one file, and break a room: a leader that writes no no-op
 * hides that its followers cannot commit one. So a few runs seat this file beside the student's.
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
