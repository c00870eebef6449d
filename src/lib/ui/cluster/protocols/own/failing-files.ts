/** Describes how students' files fail. A seat is blamed only on its own report, and only with fixed texts (T4). */
import { type Duty, findingsIn } from '#protocols/own/room-outline.ts';
import type { Rationale } from '#protocols/shared/contract/display/events.ts';
import { isSeatAlive, type SeatView } from '#runtime/cluster/seat-view.ts';

interface Failure {
  /** Completes the sentence "Ana’s replica …". */
  readonly predicate: string;
  /** The requirement of Raft that the file misses, with its section in the paper. */
  readonly rule: string;
  /** Whether one replica with this defect blocks the whole cluster. Otherwise a working majority can continue. */
  readonly stopsAll?: true;
}

const failures: Readonly<Record<Duty | 'runs', Failure>> = {
  runs: {
    predicate: 'has stopped with an error',
    rule: 'Only its own screen shows the error.',
  },
  waits: {
    predicate: 'starts elections too early',
    rule: 'Each election ends the term of the leader. After a heartbeat, and after its own request for votes, a replica must wait as long as “timing” says (§5.2).',
    stopsAll: true,
  },
  heartbeats: {
    predicate: 'leads, but sends too few heartbeats',
    rule: 'A leader must send to every follower before that one times out (§5.2).',
    stopsAll: true,
  },
  stores: {
    predicate: 'leads, but does not store commands',
    rule: 'A leader must add each command to the log on its disk (§5.3).',
    stopsAll: true,
  },
  describes: {
    predicate: 'sends messages that do not match its log',
    rule: 'The indices, terms and entries in a message must be those of the sender’s log (§5.3, §5.4.1).',
    stopsAll: true,
  },
  sends: {
    predicate: 'leads, but does not send its entries',
    rule: 'A leader must send each follower the entries after the last one that it has confirmed (§5.3).',
    stopsAll: true,
  },
  repairs: {
    predicate: 'leads, but does not repair a follower’s log',
    rule: 'When a follower refuses entries, the leader must try again with earlier ones (§5.3).',
    stopsAll: true,
  },
  commits: {
    predicate: 'leads, but does not commit what a majority has',
    rule: 'A leader must commit an entry of its term, with its command, once a majority has confirmed it (§5.3).',
    stopsAll: true,
  },
  tells: {
    predicate: 'leads, but does not announce its commits',
    rule: 'Followers learn only from “leaderCommit” what they may commit (§5.3).',
  },
  answers: {
    predicate: 'does not answer the leader',
    rule: 'A follower must answer each Append (§5.3).',
  },
  confirms: {
    predicate: 'does not confirm the leader’s entries',
    rule: 'A follower must store the entries that follow its log, and answer with the index of the last (§5.3).',
  },
  applies: {
    predicate: 'does not commit what the leader has committed',
    rule: 'A follower must commit its entries up to “leaderCommit” (§5.3).',
  },
  leads: {
    predicate: 'has won an election, but does not lead',
    rule: 'A candidate must lead once a majority has voted for it. Its own vote counts (§5.2).',
  },
  votes: {
    predicate: 'does not vote',
    rule: 'In a new term, a replica must vote for the first candidate whose log is up to date (§5.2).',
  },
  varies: {
    predicate: 'splits the vote again and again',
    rule: 'Each election timeout must be random. With equal ones, the same candidates always stand together (§5.2).',
  },
  stands: {
    predicate: 'never starts an election',
    rule: 'A replica that hears no leader must ask for votes after a timeout (§5.2).',
  },
  standsAgain: {
    predicate: 'never starts a second election',
    rule: 'A candidate that has not won must ask again after a timeout, in a new term (§5.2).',
  },
};

export interface FailingFile extends Failure {
  readonly seat: SeatView;
}

function failureOf(seat: SeatView): Failure | null {
  if (seat.condition === 'halted' && !seat.stale) return failures.runs;
  const duty = isSeatAlive(seat) && findingsIn(seat.summary).missedDuty;
  return duty ? failures[duty] : null;
}

/** The failing files of a cluster that runs students' files. Those that block the whole cluster come first. */
export function failingFilesOf(seats: readonly SeatView[]): readonly FailingFile[] {
  const failing = seats.flatMap((seat) => {
    const failure = failureOf(seat);
    return failure ? { ...failure, seat } : [];
  });
  return failing.sort((a, b) => Number(b.stopsAll ?? false) - Number(a.stopsAll ?? false));
}

/** Returns the first failing student file if it alone blocks the cluster, or if a quorum needs the failing replicas. */
export function blockingFileOf(
  failing: readonly FailingFile[],
  seats: readonly SeatView[],
  quorum: number,
): FailingFile | undefined {
  const [first] = failing;
  const working = seats.filter(
    (seat) => isSeatAlive(seat) && !failing.some((one) => one.seat === seat),
  );
  const isNeeded = working.length < quorum && working.length + failing.length >= quorum;
  return first?.stopsAll || isNeeded ? first : undefined;
}

/** Gives the missed rule and a remedy. The text is shown after the sentence that names the failing file. */
export function explainFailingFile({ seat, rule }: FailingFile): Rationale {
  const remedy = seat.mine
    ? 'You can edit your file, or use the sample.'
    : 'The file’s author can edit it, or a facilitator can give that seat the sample.';
  const text = `${rule} ${remedy}`;
  return { lesson: 'find-it-in-the-paper', text };
}
