/**
 * Builds random runs by swarm testing, like the simulator: each run uses a random subset of the tactics. Most tactics
 * are those of `simulator/faults/tactics`, expressed as single steps.
 */
import type { PostedMessage } from '../playing/cluster.ts';
import type { ScheduleBuilder } from './schedule-builder.ts';
import { buildFirstElection, waitOutElectionTimeout } from './prepared-elections.ts';
import { electWithoutFaults } from './prepared-logs.ts';

type StepTactic = (run: ScheduleBuilder) => void;

/** Delivers `first`, and then up to four answers back and forth, each with a probability of 60%. */
function deliverChain(run: ScheduleBuilder, first: PostedMessage | undefined): void {
  let answer = run.deliver(first);
  for (let i = 0; i < 4 && answer && run.random.chance(600); i++) answer = run.deliver(answer);
}

function anyOf<Item>(run: ScheduleBuilder, items: readonly Item[]): Item | undefined {
  return items.length > 0 ? run.random.pick(items) : undefined;
}

/** Picks a leader: usually that of the highest term, and sometimes a stale one. */
function someLeader(run: ScheduleBuilder): number | undefined {
  const leaders = run.ids
    .filter((id) => run.leads(id))
    .sort((a, b) => run.at(b).term - run.at(a).term);
  return run.random.chance(750) ? leaders[0] : anyOf(run, leaders);
}

/** A tactic for a leader and one of its followers. Without a leader, it elects one. */
const withLeader =
  (act: (run: ScheduleBuilder, leader: number, follower: number) => void): StepTactic =>
  (run) => {
    const leader = someLeader(run);
    if (leader === undefined) churn(run);
    else act(run, leader, run.random.pick(run.othersThan(leader)));
  };

/** A random majority elects a new leader. The other replicas receive no message of this election. */
const churn: StepTactic = (run) => {
  const [id, ...others] = run.random.shuffle(run.ids) as [number, ...number[]];
  run.elect(id, run.enoughOf(others));
  if (run.stage >= 4 && run.random.chance(600)) run.write(id, run.random.between(1, 2));
};

/** Timers expire early, so that elections overlap. */
const earlyTimeout: StepTactic = (run) => {
  const id = run.random.pick(run.ids);
  run.wait(id);
  if (run.at(id).role !== 'candidate') return;
  for (const voter of run.othersThan(id)) {
    if (run.random.chance(400)) deliverChain(run, run.newest(id, voter, 'RequestVote'));
  }
};

/** Delivers one of the most recently sent messages that are still in flight. */
const deliverRecent: StepTactic = (run) => {
  const waiting = run.posted.filter(({ arrivals }) => arrivals === 0);
  deliverChain(run, anyOf(run, waiting.slice(-3 * run.ids.length)));
};

/** Delivers a random message of the whole run, even if it has been delivered before. */
const deliverAny: StepTactic = (run) => deliverChain(run, anyOf(run, run.posted));

/** Delivers any earlier Vote to a candidate, or any earlier Appended to a leader, even from an old term. */
const deliverStaleAnswer: StepTactic = (run) => {
  const awaited = { candidate: 'Vote', leader: 'Appended', follower: null };
  const answers = run.posted.filter(({ to, message }) => message.type === awaited[run.at(to).role]);
  run.deliver(anyOf(run, answers));
};

/** Delivers a message of the receiver's current term, such as a second RequestVote or a reordered Append. */
const deliverSameTerm: StepTactic = (run) => {
  const current = run.posted.filter(({ to, message }) => message.term === run.at(to).term);
  deliverChain(run, anyOf(run, current));
};

/** A request arrives just before the timeout of its receiver. */
const deliverBeforeTimeout: StepTactic = (run) => {
  const waiting = run.posted.filter(
    ({ to, arrivals, message: { type, term } }) =>
      arrivals === 0 && (type === 'RequestVote' || type === 'Append') && term >= run.at(to).term,
  );
  run.deliverLate(anyOf(run, waiting));
};

const heartbeat = withLeader((run, leader, follower) =>
  deliverChain(run, run.nextAppend(leader, follower)),
);
const clientWrite = withLeader((run, leader) => run.write(leader, run.random.pick([1, 1, 2, 3])));
const replicate = withLeader((run, leader, follower) => run.replicate(leader, follower));
const partialAppend = withLeader((run, leader, follower) =>
  run.exchange(leader, follower, run.random.between(0, 2)),
);
const longLeadership = withLeader(
  (run, leader) => run.random.chance(250) && waitOutElectionTimeout(run, leader),
);
const retry = withLeader((run, leader) => run.writeAgain(leader));
const crash: StepTactic = (run) => run.restart(run.random.pick(run.ids));

const electing = [
  churn,
  earlyTimeout,
  earlyTimeout,
  deliverRecent,
  deliverRecent,
  deliverAny,
  deliverStaleAnswer,
  deliverSameTerm,
  deliverSameTerm,
  deliverBeforeTimeout,
  heartbeat,
  longLeadership,
];
const repairing = [
  ...electing,
  churn,
  clientWrite,
  clientWrite,
  retry,
  replicate,
  replicate,
  partialAppend,
  heartbeat,
];

/** From now on, restarts the receiver after each delivery with the probability `perMille`, if `mayCrash` allows. */
export function crashAfterDeliveries(
  run: ScheduleBuilder,
  perMille: number,
  mayCrash: (id: number) => boolean,
): void {
  run.afterDelivery = (id) => {
    if (mayCrash(id) && run.random.chance(perMille)) run.restart(id);
  };
}

function useSome(run: ScheduleBuilder, tactics: readonly StepTactic[], steps: number): void {
  const chosen = [churn, ...tactics.filter(() => run.random.chance(700))];
  // Limit the turns as well as the steps, because a tactic may add no step.
  for (let turn = 0; turn < steps && run.stepCount < steps; turn++) run.random.pick(chosen)(run);
}

/**
 * Ends half of the runs with a `heal` of all replicas or of a bare majority. The other half check that each replica
 * still has a running timer.
 */
function finish(run: ScheduleBuilder): void {
  if (run.random.chance(500)) return run.ids.forEach((id) => run.wait(id));
  const [first, ...others] = run.random.shuffle(run.ids) as [number, ...number[]];
  const among = run.random.chance(500)
    ? [first, ...run.enoughOf(others)].sort((a, b) => a - b)
    : [...run.ids];
  run.heal({ among });
}

/** Stage 3: S1 leads throughout, and each link keeps its order. Messages are slow or repeated, but never lost. */
function oneLeader(run: ScheduleBuilder): void {
  const inOrder: StepTactic = () => {
    const some = anyOf(
      run,
      run.posted.filter(({ arrivals }) => arrivals === 0),
    );
    run.deliver(
      run.posted.find(
        ({ from, to, arrivals }) => arrivals === 0 && from === some?.from && to === some.to,
      ),
    );
  };
  // A RequestVote would make its receiver compare logs, which only stage 4 teaches.
  const isRepeatable = ({ arrivals, message }: PostedMessage) =>
    arrivals > 0 && message.type !== 'RequestVote';
  const again: StepTactic = () => run.deliver(anyOf(run, run.posted.filter(isRepeatable)));
  const moves: StepTactic[] = [
    () => run.write(1),
    () => run.wait(1),
    again,
    again,
    ...Array<StepTactic>(8).fill(inOrder),
  ];
  electWithoutFaults(run);
  for (let turn = 0; turn < 80 && run.leads(1); turn++) run.random.pick(moves)(run);
  run.heal({ keepsMessages: true });
}

export function buildRandomSchedule(run: ScheduleBuilder): void {
  switch (run.stage) {
    case 1:
      return buildFirstElection(run);
    case 2:
      useSome(run, electing, 70);
      return finish(run);
    case 3:
      return oneLeader(run);
    case 4:
      useSome(run, repairing, 130);
      return finish(run);
    case 5:
      crashAfterDeliveries(run, run.random.pick([0, 50, 200]), () => true);
      useSome(run, [...repairing, crash, crash], 130);
      return finish(run);
  }
}
