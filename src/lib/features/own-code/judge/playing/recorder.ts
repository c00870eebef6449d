/** Plays a run, and records its trace. `variables/inspect-run.ts` adds the variables to it. */
import type {
  RunTrace,
  RunTraceStepCause,
  TracedMessage,
  TracedReplica,
  RunTraceStep,
} from '../run-trace.ts';
import type { JudgedRun, JudgedRunStep } from '../run-schema.ts';
import type { JudgedCluster, JudgedFiles, ExecutedFileCall, PostedMessage } from './cluster.ts';
import { playRunSteps, type JudgedRunObserver } from './run-player.ts';

/** The trace of a `heal` step shows at most this number of its first calls that change a replica's state. */
const changesShownMax = 8;
/** The most calls that a trace shows from the end of a `heal` step. In a large cluster, many replicas do the same. */
const loopShownMax = 12;

/** The cluster at one time. */
interface ClusterSnapshot {
  readonly at: number;
  readonly replicas: readonly TracedReplica[];
}

interface RecordedCall extends ExecutedFileCall, ClusterSnapshot {
  readonly isRepeat: boolean;
  /** The time that has passed at the replica since its previous call. */
  readonly waitedMs: number;
}

/** The calls that become one step of the trace. */
interface CallGroup extends ClusterSnapshot {
  /** The cause of the step. If it is `null`, the cause is derived from the group's first call. */
  readonly cause: RunTraceStepCause | null;
  readonly replica: number | null;
  readonly recordedCalls: readonly RecordedCall[];
  readonly cutOff: readonly number[];
}

export function recordRunTrace(judged: JudgedFiles, run: JudgedRun): RunTrace {
  const recorder = new RunRecorder();
  const { failure, skipped } = playRunSteps(judged, run, recorder);
  const groups = withFewHeartbeats([...recorder.start, ...recorder.groups]);
  const last = recorder.groups.at(-1);
  // A missed deadline breaks a rule between two calls. Add a step for the wait, so that the trace shows it.
  if (
    failure?.replica &&
    last &&
    ['stands', 'heartbeats'].includes(failure.rule) &&
    (last.replica !== failure.replica || last.cause?.type !== 'timer')
  ) {
    const cause = { type: 'timer', names: [], waitedMs: recorder.snapshot.at - last.at } as const;
    groups.push({
      ...last,
      ...recorder.snapshot,
      cause,
      replica: failure.replica,
      recordedCalls: [],
    });
  }
  const steps = stepsOf(groups, recorder.start.length);
  return {
    run,
    start: steps.slice(0, recorder.start.length),
    steps: steps.slice(recorder.start.length),
    failure,
    decision: null,
    skipped: skipped.length,
  };
}

class RunRecorder implements JudgedRunObserver {
  readonly start: CallGroup[] = [];
  readonly groups: CallGroup[] = [];
  /** The state of the cluster after the latest step. */
  snapshot: ClusterSnapshot = { at: 0, replicas: [] };
  #recordedCalls: RecordedCall[] = [];
  /** For each replica, the time of its latest call on its own clock. */
  readonly #calledAt: number[] = [];

  onCall(call: ExecutedFileCall, cluster: JudgedCluster): void {
    const replica = cluster.replica(call.id);
    this.#recordedCalls.push({
      ...call,
      ...this.#snapshotOf(cluster),
      isRepeat: (call.posted?.arrivals ?? 0) > 1,
      waitedMs: replica.clock - (this.#calledAt[call.id] ?? 0),
    });
    this.#calledAt[call.id] = replica.clock;
  }

  onStep(step: JudgedRunStep | null, cluster: JudgedCluster): void {
    const recordedCalls = this.#recordedCalls;
    const before = this.snapshot;
    this.#recordedCalls = [];
    this.snapshot = this.#snapshotOf(cluster);
    if (step === null) this.start.push(...recordedCalls.map((recorded) => groupOf(recorded, [])));
    else if (step.type === 'heal') {
      const among = cluster.ids.filter((id) => step.among.includes(id));
      const cutOff = cluster.ids.filter((id) => !among.includes(id));
      this.groups.push({
        ...before,
        cause: { type: 'heal', among },
        replica: null,
        recordedCalls: [],
        cutOff,
      });
      this.groups.push(...foldHealing(recordedCalls, before, cutOff));
    } else {
      const names = recordedCalls.flatMap(({ input }) =>
        input.type === 'timer' ? input.name : [],
      );
      const waited = { type: 'timer', names, waitedMs: this.snapshot.at - before.at } as const;
      const replica = step.type === 'deliver' ? step.to : step.replica;
      this.groups.push({
        ...this.snapshot,
        cause: step.type === 'wait' ? waited : null,
        replica,
        recordedCalls,
        cutOff: [],
      });
    }
  }

  #snapshotOf({ now, replicas }: JudgedCluster): ClusterSnapshot {
    return {
      at: now,
      replicas: replicas.map(({ observed, timers, clock }) => ({
        ...observed,
        timers: [...timers.values()].map(({ name, due }) => ({ name, leftMs: due - clock })),
      })),
    };
  }
}

function groupOf(recorded: RecordedCall, cutOff: readonly number[]): CallGroup {
  const { at, replicas, id } = recorded;
  return { at, replicas, cause: null, replica: id, recordedCalls: [recorded], cutOff };
}

/**
 * Shortens the trace of a `heal` step, which can have thousands of calls. It keeps the first calls that change
 * something, and each replica's last call of each kind, which shows the loop of a stuck cluster. The other calls are
 * merged into `stretch` steps.
 */
function foldHealing(
  recordedCalls: readonly RecordedCall[],
  start: ClusterSnapshot,
  cutOff: readonly number[],
): CallGroup[] {
  const changes = recordedCalls.filter((recorded, i) =>
    hasChanged(recordedCalls[i - 1] ?? start, recorded),
  );
  const shown = new Set(changes.slice(0, changesShownMax));
  const lastOfKind = new Map<string, RecordedCall>();
  for (const recorded of recordedCalls.slice(Math.floor(recordedCalls.length / 2))) {
    lastOfKind.set(
      `${recorded.id} ${recorded.posted?.message.type ?? recorded.input.type}`,
      recorded,
    );
  }
  const loop = new Set(lastOfKind.values());
  for (const recorded of recordedCalls.filter((one) => loop.has(one)).slice(-loopShownMax))
    shown.add(recorded);

  const groups = recordedCalls.map((recorded) => groupOf(recorded, cutOff));
  return withStretches(groups, start, (i) => shown.has(recordedCalls[i] as RecordedCall));
}

/** Collapses a series of lost heartbeats from one leader, so that the trace shows only the first and the last. */
function withFewHeartbeats(groups: readonly CallGroup[]): CallGroup[] {
  return withStretches(groups, { at: 0, replicas: [] }, (i) => {
    const { replica, recordedCalls, replicas } = groups[i] as CallGroup;
    const isWait = (one: CallGroup | undefined) =>
      one?.cause?.type === 'timer' && one.replica === replica;
    if (![i - 1, i, i + 1].every((near) => isWait(groups[near]))) return true;
    const isLeader = replicas[(replica as number) - 1]?.role === 'leader';
    const matters = (recorded: RecordedCall) =>
      hasChanged(groups[i - 1] as CallGroup, recorded) ||
      recorded.sent.some(({ arrivals }) => arrivals > 0);
    return !isLeader || recordedCalls.some(matters);
  });
}

/** Merges each sequence of two or more hidden groups into one `stretch` step. The last group must be shown. */
function withStretches(
  all: readonly CallGroup[],
  start: ClusterSnapshot,
  isShown: (i: number) => boolean,
): CallGroup[] {
  const groups: CallGroup[] = [];
  let hidden: CallGroup[] = [];
  for (const [i, group] of all.entries()) {
    if (!isShown(i)) {
      hidden.push(group);
      continue;
    }
    const last = hidden.at(-1);
    if (last && hidden.length === 1) groups.push(last);
    else if (last) {
      const recordedCalls = hidden.flatMap((one) => one.recordedCalls);
      const ms = last.at - (groups.at(-1) ?? start).at;
      groups.push({
        ...last,
        cause: { type: 'stretch', ms, calls: recordedCalls.length },
        replica: null,
        recordedCalls,
      });
    }
    groups.push(group);
    hidden = [];
  }
  return groups;
}

function hasChanged(before: ClusterSnapshot, { id, replicas }: RecordedCall): boolean {
  const old = before.replicas[id - 1] as TracedReplica;
  const { role, term, log, committed } = replicas[id - 1] as TracedReplica;
  return role !== old.role || term !== old.term || log !== old.log || committed !== old.committed;
}

/** Tracks which messages are in flight after each group of a trace, group by group. There can be thousands at once. */
class MessagesInFlight {
  /** The messages on each directed link, the newest last. `until` is the last group that delivers the message. */
  readonly #links = new Map<string, { message: TracedMessage; until: number }[]>();

  add(message: TracedMessage, until: number): void {
    const link = `${message.from} ${message.to}`;
    const flights = this.#links.get(link) ?? [];
    flights.push({ message, until });
    this.#links.set(link, flights);
  }

  /** Returns the newest message of each directed link that is still in flight after `group`, in the order of sending. */
  newestAfter(group: number): TracedMessage[] {
    const newest: TracedMessage[] = [];
    for (const flights of this.#links.values()) {
      flights.length = flights.findLastIndex(({ until }) => until > group) + 1;
      const flight = flights.at(-1);
      if (flight) newest.push(flight.message);
    }
    return newest.sort((a, b) => a.id - b.id);
  }
}

/** @param starts the number of groups that belong to the start */
function stepsOf(groups: readonly CallGroup[], starts: number): RunTraceStep[] {
  /** Maps each message to the indices of the call group that sent it and of the last group that delivered it. */
  const transits = new Map<PostedMessage, { readonly sent: number; arrived: number | null }>();
  for (const [i, { recordedCalls }] of groups.entries()) {
    for (const { posted, sent } of recordedCalls) {
      for (const one of sent) transits.set(one, { sent: i, arrived: null });
      const transit = posted && transits.get(posted);
      if (transit) transit.arrived = i;
    }
  }
  const messageOf = (posted: PostedMessage): TracedMessage => {
    const { id, from, to, message, arrivals } = posted;
    const sentIn = Math.max(-1, (transits.get(posted)?.sent ?? 0) - starts);
    return { id, from, to, message, sentIn, isLost: arrivals === 0 };
  };
  const inFlight = new MessagesInFlight();
  return groups.map(({ cause, replica, at, replicas, cutOff, recordedCalls: all }, i) => {
    const recordedCalls = replica === null ? [] : all;
    const actions = recordedCalls.flatMap(({ step }) => step.actions);
    for (const posted of all.flatMap(({ sent }) => sent))
      inFlight.add(messageOf(posted), transits.get(posted)?.arrived ?? i);
    return {
      cause: cause ?? causeOf(recordedCalls, messageOf),
      replica,
      at,
      lines: [...new Set(recordedCalls.flatMap(({ step }) => step.linesRun))].sort((a, b) => a - b),
      calls: all.length,
      variableChanges: null,
      prints: actions.flatMap((action) => (action.type === 'print' ? action.text : [])),
      sent: recordedCalls.flatMap(({ sent }) => sent.map(messageOf)),
      commits: actions.flatMap((one) =>
        one.type === 'commit' ? { index: one.index, command: one.command } : [],
      ),
      timers: recordedCalls.flatMap(({ timers }) => timers),
      replicas,
      inFlight: inFlight.newestAfter(i),
      cutOff,
    };
  });
}

function causeOf(
  recordedCalls: readonly RecordedCall[],
  messageOf: (posted: PostedMessage) => TracedMessage,
): RunTraceStepCause {
  const { input, posted, isRepeat, waitedMs } = recordedCalls[0] as RecordedCall;
  switch (input.type) {
    case 'start':
    case 'restart':
      return { type: input.type };
    case 'timer':
      return { type: 'timer', names: [input.name], waitedMs };
    case 'request':
      return {
        type: 'request',
        commands: recordedCalls.flatMap((one) =>
          one.input.type === 'request' ? one.input.command : [],
        ),
      };
    case 'message': {
      const whole = messageOf(posted as PostedMessage);
      const entriesLeftOff = entryCount(whole) - entryCount(input);
      return {
        type: 'message',
        arrived: { ...whole, message: input.message },
        isRepeat,
        entriesLeftOff,
      };
    }
  }
}

const entryCount = ({ message }: Pick<PostedMessage, 'message'>): number =>
  message.type === 'Append' ? message.entries.length : 0;
