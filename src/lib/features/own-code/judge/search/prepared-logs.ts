/** Prepared runs for stages 3 to 5. Each reaches a state in which a rule about logs, commits or the disk matters. */
import type { PostedMessage } from '../playing/cluster.ts';
import {
  templatesForClusterSizes,
  type ScheduleBuilder,
  type ScheduleTemplate,
} from './schedule-builder.ts';
import { electUnanimously } from './prepared-elections.ts';

/** A number of entries that is larger than the batch size of most students' files. */
const manyEntries = 70;

/**
 * Delivers all pending messages of one link in order, because stage 3 has no loss and no reordering.
 * @returns the delivered messages
 */
function flush(run: ScheduleBuilder, from: number, to: number): PostedMessage[] {
  const waiting = run.posted.filter(
    (one) => one.from === from && one.to === to && one.arrivals === 0,
  );
  for (const posted of waiting) run.deliver(posted);
  return waiting;
}

/** Elects S1 unanimously, and delivers its first Appends and their answers. */
export function electWithoutFaults(run: ScheduleBuilder): void {
  electUnanimously(run);
  for (const id of run.othersThan(1)) {
    flush(run, 1, id);
    flush(run, id, 1);
  }
}

/** One follower after the other gets two commands. Then its old messages arrive again, in both directions. */
function oneByOne(run: ScheduleBuilder): void {
  electWithoutFaults(run);
  for (let i = 0; i < 2; i++) {
    run.write(1);
    run.wait(1);
  }
  for (const id of run.othersThan(1)) {
    const appends = flush(run, 1, id);
    const answers = flush(run, id, 1);
    for (const posted of [...answers, ...appends]) run.deliver(posted);
  }
  run.heal({ keepsMessages: true, lasts: true });
}

/** The leader has many entries before any follower gets the first. Then the longest old Append arrives again. */
function burst(run: ScheduleBuilder): void {
  electWithoutFaults(run);
  run.write(1, manyEntries);
  run.heal({ keepsMessages: true });
  const sizeOf = ({ message }: PostedMessage) =>
    message.type === 'Append' ? message.entries.length : 0;
  const longestFirst = run.posted.toSorted((a, b) => sizeOf(b) - sizeOf(a));
  run.deliver(run.deliver(longestFirst[0]));
}

/** A run in which the leader must commit with a bare majority, because the other followers are slow. */
function slowMinority(run: ScheduleBuilder): void {
  electWithoutFaults(run);
  run.write(1);
  run.heal({ among: [1, ...run.enoughOf(run.othersThan(1))], keepsMessages: true });
}

export const faultFreeLogSchedules: readonly ScheduleTemplate[] = [
  ...templatesForClusterSizes([3, 4, 5], oneByOne),
  ...templatesForClusterSizes([3, 4, 5], slowMinority),
  ...templatesForClusterSizes([3], burst),
];

/** S1 has two entries of term 1, and S2 one of term 2. One asks the other for its vote. */
const longerOrNewer = (candidate: number, voter: number) => (run: ScheduleBuilder) => {
  run.elect(1);
  run.write(1, 2);
  run.elect(2, [3]);
  run.write(2);
  if (candidate === 2) run.elect(3, []);
  run.elect(candidate, [voter]);
};

/** A run in which S2 and S3 ask each other for a vote. Their logs end in the same term, but S3's is shorter. */
const shorterOfOneTerm = (shared: number) => (run: ScheduleBuilder) => {
  run.elect(1);
  run.write(1, shared);
  run.replicate(1, 2, 3);
  run.write(1);
  run.replicate(1, 2);
  run.elect(3, [2]);
  run.elect(2, [3]);
};

/**
 * Figure 8 of the Raft paper: a leader replicates an entry of an old term to a majority, while another replica has a
 * newer entry at that index.
 */
function figureEight(run: ScheduleBuilder): void {
  const last = run.ids.length;
  const voters = run.enoughOf(run.ids.slice(1, -1));
  run.elect(1, voters);
  run.write(1);
  run.elect(last, voters);
  run.write(last);
  run.elect(1, voters);
  // Deliver one entry at a time, so that the old entry reaches a majority before the leader's no-op, if there is one.
  for (const id of voters) for (let i = 0; i < 4; i++) run.exchange(1, id, 1);
}

/** Like {@link figureEight}, but the leader already has an entry of its own term, which no follower has yet. */
function oldBeforeNew(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1);
  run.elect(2, []);
  run.elect(1, [2]);
  run.write(1);
  run.replicateInPieces(1, 2);
}

/** Makes the logs diverge: after `shared` common entries, S1 appends `own` entries alone, while S2 commits others. */
function diverge(run: ScheduleBuilder, shared: number, own: number): void {
  run.elect(1);
  if (shared > 0) run.write(1, shared);
  run.replicate(1, 2, 3);
  run.write(1, own);
  run.elect(2, [3]);
  run.write(2, 2);
  run.replicate(2, 3);
  run.wait(2);
}

/** Log repair begins with an Append that matches, ends before the conflict, and has a higher `leaderCommit`. */
const repairInPieces = (shared: number) => (run: ScheduleBuilder) => {
  diverge(run, shared, 3);
  run.replicateInPieces(2, 1);
  run.heal();
};

/** A client sends its command again to the next leader. So two entries differ only in their terms. */
function retried(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1);
  run.elect(2, [3]);
  run.writeAgain(2);
  run.replicate(2, 1);
}

/** An Append of an old leader, with an entry and a commit, reaches a follower of a later term. */
function oldLeaderWrites(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1);
  run.replicate(1, 2);
  run.wait(1);
  run.elect(2, [3]);
  run.deliver(run.deliver(run.nextAppend(1, 3)));
}

/**
 * A run in which a follower refuses the same Append repeatedly (the logs do not match), each time just before its
 * timeout. The leader then gets all refusals. If it lowers `nextIndex` for each, it passes the start of its log.
 */
function onlyMisfits(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1);
  run.replicate(1, 2);
  run.elect(2, [1]);
  const append = run.nextAppend(2, 3);
  for (let i = 0; i < 4 && run.at(3).term <= run.at(2).term; i++) {
    run.deliver(append);
    run.waitAlmost(3);
  }
  const answers = run.posted.filter(
    ({ from, message }) => from === 3 && message.type === 'Appended',
  );
  for (const answer of answers) run.deliver(answer);
  run.wait(2);
}

/** A third leader probes at an index where S1 has an entry of another term, and must back up through both terms. */
const backsUp = (own: number) => (run: ScheduleBuilder) => {
  diverge(run, 1, own);
  run.elect(3, [2]);
  run.learnTerm(1);
  run.deliver(run.deliverLate(run.nextAppend(3, 1)));
  run.write(3);
  run.heal();
};

/** A follower has missed many entries and an election. Then the new leader needs it for a majority. */
function farBehind(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1, manyEntries);
  run.heal({ among: [1, 2] });
  run.heal({ among: [2, 3] });
}

/** The first Append with an entry is lost, or its answer is. */
const lost = (what: 'Append' | 'answer') => (run: ScheduleBuilder) => {
  run.elect(1);
  run.replicate(1, 2, 3);
  run.write(1);
  if (what === 'answer') for (const id of [2, 3]) run.copy(1, id);
  else run.nextAppend(1, 2);
  run.heal();
};

/** Appends arrive in reverse order, and then their answers, while the leader already has more entries. */
function reordered(run: ScheduleBuilder): void {
  run.elect(1);
  const appends = [1, 2, 3].map(() => {
    run.write(1);
    run.wait(1);
    return run.nextAppend(1, 2);
  });
  const answers = appends.toReversed().map((append) => run.deliver(append));
  run.write(1);
  for (const answer of answers) run.deliver(answer);
  run.heal();
}

/** S1 leads twice, and its entries are replaced in between. It must then ignore S2's old acknowledgement. */
function secondLeadership(run: ScheduleBuilder): void {
  run.elect(1, [3, 4]);
  run.write(1, 5);
  const confirmation = run.copy(1, 2);
  run.deliver(confirmation);
  run.elect(5, [3, 4]);
  run.write(5);
  run.copy(5, 1);
  run.elect(1, [3, 4]);
  run.write(1);
  run.replicate(1, 3);
  run.deliver(confirmation);
  run.wait(1);
  run.heal();
}

export const faultyLogSchedules: readonly ScheduleTemplate[] = [
  ...templatesForClusterSizes([3], longerOrNewer(1, 2)),
  ...templatesForClusterSizes([3], longerOrNewer(2, 1)),
  ...templatesForClusterSizes([3], shorterOfOneTerm(1)),
  ...templatesForClusterSizes([3], lost('Append')),
  ...templatesForClusterSizes([3], lost('answer')),
  ...templatesForClusterSizes([3], reordered),
  ...templatesForClusterSizes([3], retried),
  ...templatesForClusterSizes([3], oldLeaderWrites),
  ...templatesForClusterSizes([3], onlyMisfits),
  ...templatesForClusterSizes([3], repairInPieces(0)),
  ...templatesForClusterSizes([3], repairInPieces(1)),
  ...templatesForClusterSizes([3], backsUp(3)),
  ...templatesForClusterSizes([3], backsUp(1)),
  ...templatesForClusterSizes([3, 5], figureEight),
  ...templatesForClusterSizes([3], oldBeforeNew),
  ...templatesForClusterSizes([5], secondLeadership),
  ...templatesForClusterSizes([3], farBehind),
  ...templatesForClusterSizes([3], backsUp(manyEntries)),
  { replicas: 3, neighbours: [1], build: backsUp(3) },
  { replicas: 3, neighbours: [2, 3], build: backsUp(3) },
  { replicas: 3, neighbours: [1], build: farBehind },
  // Logs of 9 and 10 entries catch a file that compares numbers as strings, where "9" comes after "10".
  ...templatesForClusterSizes([3], shorterOfOneTerm(9)),
  ...templatesForClusterSizes([4], figureEight),
];

/**
 * A voter, and then a candidate, crashes between two RequestVotes of one term. Repeated crashes catch a file that
 * damages its disk at startup.
 */
const crashAfterVote = (crashes: number) => (run: ScheduleBuilder) => {
  run.stand(1);
  run.stand(2);
  run.ask(1, 3);
  for (let i = 0; i < crashes; i++) run.restart(3);
  run.ask(2, 3);
  for (let i = 0; i < crashes; i++) run.restart(1);
  run.ask(2, 1);
};

/** Like {@link crashAfterVote}, but the voter is already in the term before it votes. */
function crashAfterLateVote(run: ScheduleBuilder): void {
  for (const id of [1, 2, 2, 3, 3]) run.stand(id);
  run.deliver(run.ask(1, 2));
  run.ask(2, 1);
  run.restart(1);
  run.ask(3, 1);
}

/** All replicas crash after a commit. They must elect a leader, and commit everything again from index 1. */
export const blackout = (crashes: number) => (run: ScheduleBuilder) => {
  run.elect(1);
  run.write(1, 2);
  run.heal({ keepsMessages: true });
  for (let i = 0; i < crashes; i++) for (const id of run.ids) run.restart(id);
  run.heal({ lasts: true });
};

/** A run in which the leader crashes after S2 has stored its entry, but before the acknowledgement arrives. */
function leaderCrashes(run: ScheduleBuilder): void {
  run.elect(1);
  run.write(1);
  run.copy(1, 2);
  run.restart(1);
  run.wait(1);
  run.heal({ keepsMessages: true });
}

export const crashSchedules: readonly ScheduleTemplate[] = [
  ...templatesForClusterSizes([3], crashAfterVote(1)),
  ...templatesForClusterSizes([3], crashAfterLateVote),
  ...templatesForClusterSizes([3], leaderCrashes),
  ...templatesForClusterSizes([3, 5], blackout(1)),
  ...templatesForClusterSizes([3], crashAfterVote(2)),
  ...templatesForClusterSizes([3], blackout(2)),
];
