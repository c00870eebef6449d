/** Prepared runs for stages 1 and 2. Each reaches a state in which a rule about terms, votes or timers matters. */
import { roundTripMsMax } from '#protocols/shared/contract/timing.ts';
import { beatsForPace, timeoutsForSpread } from '../checks/timers.ts';
import { judgedRunLimits } from '../run-schema.ts';
import {
  templatesForClusterSizes,
  type ScheduleBuilder,
  type ScheduleTemplate,
} from './schedule-builder.ts';

/** The slowest pace that a room can measure. The fastest needs no runs of its own: it equals the default, Fast. */
const slowestPace = { tripMs: roundTripMsMax } as const;
const { replicasMax } = judgedRunLimits;

/** Orders ids as last, first, second last, and so on. Then even a bare majority has both one-digit and two-digit ids. */
export const fromBothEnds = (ids: readonly number[]): number[] =>
  ids.map((_, i) => ids.at(i % 2 === 0 ? -1 - i / 2 : (i - 1) / 2) as number);

/** One random replica starts an election before the others, and no message is lost. */
export function buildFirstElection(run: ScheduleBuilder): void {
  run.stand(run.random.pick(run.ids));
  run.heal({ keepsMessages: true, lasts: true });
}

/** Every replica waits for its first election timeout, and becomes a candidate. */
function allStand(run: ScheduleBuilder): void {
  for (const id of run.ids) run.stand(id);
}

/** S1 wins all votes. */
export function electUnanimously(run: ScheduleBuilder): void {
  run.elect(1, run.othersThan(1));
}

/** S1's RequestVote reaches each other replica just before that replica's election timeout. */
function lateRequest(run: ScheduleBuilder): void {
  run.stand(1);
  for (const id of run.othersThan(1)) run.deliverLate(run.newest(1, id, 'RequestVote'));
}

/** The first heartbeat arrives just before the timeout. */
function lateHeartbeat(run: ScheduleBuilder): void {
  electUnanimously(run);
  for (const id of run.othersThan(1)) run.deliverLate(run.nextAppend(1, id));
}

/** Time passes only at the new leader. */
function leaderAlone(run: ScheduleBuilder): void {
  electUnanimously(run);
  for (let i = 0; i < beatsForPace; i++) run.wait(1);
}

/** The votes arrive one by one, so the candidate must lead exactly from the one that completes a majority. */
function votesOneByOne(run: ScheduleBuilder): void {
  run.stand(1);
  for (const voter of fromBothEnds(run.othersThan(1))) run.deliver(run.ask(1, voter));
}

/**
 * S1 gets too few votes in time, and must count anew in its next election. Its heartbeat then reaches a voter of the earlier
 * term, and a candidate of its own term whom nobody has heard.
 */
function secondElection(run: ScheduleBuilder): void {
  run.stand(1);
  run.deliver(run.ask(1, 2));
  run.stand(1);
  for (const voter of [3, 4]) run.deliver(run.ask(1, voter));
  run.exchange(1, 2);
  for (let i = 0; i < 2; i++) run.stand(5);
  run.exchange(1, 5);
}

/** S2 hears nothing after its vote, and S3 nothing after the first heartbeat. Both must stand. */
function silentLeader(run: ScheduleBuilder): void {
  electUnanimously(run);
  run.exchange(1, 3);
  run.stand(2);
  run.stand(3);
}

/** A candidate gets no answer in time, and starts enough elections for the judge to check the spread of its timeouts. */
function standsOften(run: ScheduleBuilder): void {
  for (let i = 0; i <= timeoutsForSpread; i++) run.stand(1);
}

export const faultFreeElectionSchedules: readonly ScheduleTemplate[] = [
  ...templatesForClusterSizes([3], lateHeartbeat),
  ...templatesForClusterSizes([3], leaderAlone),
  ...templatesForClusterSizes([3], buildFirstElection),
  ...templatesForClusterSizes([4], votesOneByOne),
  ...templatesForClusterSizes([5], secondElection),
  ...templatesForClusterSizes([3], silentLeader),
  ...templatesForClusterSizes([3], standsOften),
  ...templatesForClusterSizes([5], allStand),
  ...templatesForClusterSizes([5], lateRequest),
  { replicas: 5, pace: 'lecture', build: lateRequest },
  { replicas: 5, pace: slowestPace, build: lateRequest },
  { replicas: 4, pace: 'lecture', build: buildFirstElection },
  { replicas: 3, pace: slowestPace, build: leaderAlone },
  { replicas: 3, pace: slowestPace, build: lateHeartbeat },
  { replicas: 3, pace: slowestPace, build: standsOften },
  { replicas: 3, pace: slowestPace, build: buildFirstElection },
  ...templatesForClusterSizes([replicasMax - 1, replicasMax], votesOneByOne),
  ...templatesForClusterSizes([replicasMax], buildFirstElection),
];

/** S1 and S2 are candidates in the same term, and each requests votes from all other replicas. */
function rivals(run: ScheduleBuilder): void {
  run.stand(1);
  run.stand(2);
  const votes = run.othersThan(1).map((id) => run.ask(1, id));
  for (const id of run.othersThan(2)) run.deliver(run.ask(2, id));
  for (const vote of votes) run.deliver(vote);
}

/** A candidate receives one vote twice, and receives another vote only after it has started its next election. */
function oneVoter(run: ScheduleBuilder): void {
  run.stand(1);
  const vote = run.ask(1, 2);
  const late = run.ask(1, 3);
  run.deliver(vote);
  run.deliver(vote);
  run.stand(1);
  run.deliver(late);
  run.deliver(run.ask(1, 4));
}

/** A rival's request arrives after the winner's heartbeat, at a voter and at another rival. */
function lateRival(run: ScheduleBuilder): void {
  const last = run.ids.length;
  run.stand(last);
  if (last === 5) run.stand(4);
  run.stand(1);
  for (const id of run.enoughOf(run.othersThan(1))) run.deliver(run.ask(1, id));
  for (const id of run.othersThan(1)) {
    // Deliver the Append without entries. With the leader's no-op in its log, the voter would refuse the rival anyway,
    // which would hide a double vote.
    run.exchange(1, id, 0);
    if (id !== last) run.deliver(run.ask(last, id));
  }
  run.deliver(run.ask(1, last));
  run.deliver(run.ask(last, 1));
}

/** Votes reach a candidate that has given up, because it has seen a higher term. */
function lateVotes(run: ScheduleBuilder): void {
  run.stand(1);
  const votes = run.enoughOf(run.othersThan(1)).map((id) => run.ask(1, id));
  run.stand(2);
  run.ask(2, 1);
  for (const vote of votes) run.deliver(vote);
  run.stand(1);
}

/** `depose` shows the leader S1 a higher term. S1 must then stop its heartbeats, and later start a new election. */
const deposed = (depose: (run: ScheduleBuilder) => void) => (run: ScheduleBuilder) => {
  run.elect(1);
  run.elect(2, [3]);
  depose(run);
  run.wait(1);
  run.heal({ lasts: true });
};

/** Like {@link deposed}, but S1 first leads until the timer that it set as a candidate has expired. */
const deposedLate = (depose: (run: ScheduleBuilder) => void) => (run: ScheduleBuilder) => {
  run.elect(1);
  waitOutElectionTimeout(run, 1);
  run.elect(2, [3]);
  depose(run);
  run.stand(1);
};

/** Time passes at a leader for the longest election timeout. */
export function waitOutElectionTimeout(run: ScheduleBuilder, leader: number): void {
  const end = run.clockOf(leader) + run.timing.electionMax;
  while (run.leads(leader) && run.clockOf(leader) <= end) run.wait(leader);
}

/** An answer of a higher term reaches a former leader, which is now a follower or a candidate. */
const lateAnswer = (role: 'follower' | 'candidate') => (run: ScheduleBuilder) => {
  run.elect(1);
  const append = run.nextAppend(1, 3);
  run.elect(2, [1]);
  if (role === 'candidate') run.stand(1);
  for (let i = 0; i < 4; i++) run.stand(3);
  run.deliver(run.deliver(append));
  run.stand(3);
  run.deliver(run.ask(1, 3));
};

/** A candidate learns a higher term from a refusal. Before it votes again, it gets a stale and a current RequestVote. */
function outbid(run: ScheduleBuilder): void {
  for (const id of [1, 3, 2, 2]) run.stand(id);
  run.deliver(run.ask(1, 2));
  run.deliver(run.ask(3, 1));
  run.deliverLate(run.newest(2, 1, 'RequestVote'));
}

/** The heartbeat of an old leader reaches a follower, a candidate and a leader of later terms. */
function oldLeader(run: ScheduleBuilder): void {
  run.elect(1);
  const toSecond = run.nextAppend(1, 2);
  const toThird = run.nextAppend(1, 3);
  run.stand(2);
  run.deliver(toSecond);
  run.deliver(run.ask(2, 3));
  run.deliver(toThird);
  run.deliver(toSecond);
}

/** A higher-term RequestVote reaches a follower right after an Append, and another one later reaches a leader. */
function disturbed(run: ScheduleBuilder): void {
  run.elect(1);
  run.exchange(1, 2);
  run.exchange(1, 3);
  run.stand(3);
  run.ask(3, 2);
  run.elect(2, [3]);
  run.stand(3);
  run.ask(3, 2);
}

/** A request that S3 must refuse arrives again and again, each time just before its timeout. */
const pestered = (kind: 'RequestVote' | 'Append') => (run: ScheduleBuilder) => {
  if (kind === 'Append') run.elect(1);
  else run.stand(1);
  run.stand(2);
  run.ask(2, 3);
  const { term } = run.at(3);
  for (let i = 0; i < 9 && run.at(3).term === term; i++) {
    run.deliver(run.newest(1, 3, kind));
    run.waitAlmost(3);
  }
};

/** The leader is cut off, and a bare majority must go on. Then it comes back. */
export function leaderLeaves(run: ScheduleBuilder): void {
  run.elect(1);
  for (const id of run.othersThan(1)) run.exchange(1, id);
  run.heal({ among: [2, ...run.enoughOf(run.ids.slice(2))], lasts: true });
  run.heal();
}

/** A replica leads for a second time. */
function leadsAgain(run: ScheduleBuilder): void {
  run.elect(1);
  run.elect(2, [3]);
  run.elect(1, [3]);
  run.heal({ lasts: true });
}

/** A leader gets no replies for so long that it may step down. Then a candidate of the same term requests its vote. */
function resigned(run: ScheduleBuilder): void {
  run.stand(3);
  run.stand(1);
  run.deliver(run.ask(1, 2));
  for (let i = 0; i < 2; i++) waitOutElectionTimeout(run, 1);
  run.ask(3, 1);
}

const waysToDepose: readonly ((run: ScheduleBuilder) => void)[] = [
  (run) => run.ask(2, 1),
  (run) => run.exchange(2, 1),
  (run) => run.exchange(1, 3),
  (run) => run.deliver(run.ask(1, 3)),
];

export const faultyElectionSchedules: readonly ScheduleTemplate[] = [
  ...templatesForClusterSizes([3, 4, 5], rivals),
  ...templatesForClusterSizes([4, 5], oneVoter),
  ...templatesForClusterSizes([3, 5], lateRival),
  ...templatesForClusterSizes([3], lateVotes),
  ...templatesForClusterSizes([3], outbid),
  ...templatesForClusterSizes([3], oldLeader),
  ...templatesForClusterSizes([3], disturbed),
  ...waysToDepose.flatMap((way) => templatesForClusterSizes([3], deposed(way))),
  ...waysToDepose.flatMap((way) => templatesForClusterSizes([3], deposedLate(way))),
  ...templatesForClusterSizes([3], lateAnswer('follower')),
  ...templatesForClusterSizes([3], lateAnswer('candidate')),
  ...templatesForClusterSizes([3], pestered('RequestVote')),
  ...templatesForClusterSizes([3], pestered('Append')),
  ...templatesForClusterSizes([3, 4, 5], leaderLeaves),
  ...templatesForClusterSizes([3], leadsAgain),
  ...templatesForClusterSizes([3], resigned),
];
