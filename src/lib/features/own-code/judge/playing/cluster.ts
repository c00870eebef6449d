/**
 * A cluster of replicas that run students' files. Nothing happens by itself: the caller triggers each timer, message
 * and crash. Each replica has its own clock, and its timers expire in order and on time by that clock.
 */
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Json } from '#protocols/shared/contract/replica.ts';
import {
  formatFailure,
  type FileFailure,
  type CoverageProbe,
} from '#protocols/shared/contract/sandbox.ts';
import type { FileStep, OpenFile, RunningFile } from '#protocols/own/calls.ts';
import type { OwnEntry, OwnMessage } from '#protocols/own/messages.ts';
import { applyWrites } from '#runtime/host/storage/storage.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { FileCallInput, ReplicaObservation } from '../checks/checked-call.ts';
import { brokenRuleError, BrokenRuleError, RuleMonitor } from '../checks/rule-monitor.ts';
import { judgedRunLimits, type JudgedRun } from '../run-schema.ts';
import { runTimingOf, type RunTiming } from '../run-timing.ts';

const largeCommandCharacters = 2 * limits.valueCharactersMax;
/** The cost of one reference to a log entry in a run's memory budget, in characters. Entries are shared, not copied. */
const referenceSize = 2;
/** The limits of a small run. A run with more replicas or commands, or with a slower pace, counts as large. */
const smallRun = { replicasMax: 5, commandsMax: 500 } as const;
/** The budget of a large run, in calls of the file: a base, plus an amount per replica and per command. */
const largeRunCalls = { base: 3_000, perReplica: 250, perCommand: 3 } as const;

/** The messages that a large run may send. One call can send to 30 replicas, so the calls alone do not bound its time. */
const largeRunMessagesMax = 40_000;

/**
 * Ends a large run that has used up its budget. This is no failure: a correct file with a short tick or small batches
 * may need any number of calls.
 */
export class RunBudgetError extends Error {}

/** The files that the replicas of a run execute. */
export interface JudgedFiles {
  /** One file for all replicas, or several files, which are assigned to the replicas round-robin. */
  readonly files: readonly OpenFile[];
  readonly neighbour: OpenFile;
  /** Called after each call of a file, with its replica. */
  readonly onCall: (id: number, step: FileStep) => void;
}

/** A message that a replica has sent. */
export interface PostedMessage {
  /** The message's index among all messages of the run. */
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly message: OwnMessage;
  /** The index of the run's step that sent this message; -1 for the start. */
  readonly step: number;
  arrivals: number;
}

/** The raw result of one call into a student's file, before the rule checks run. */
export interface ExecutedFileCall {
  readonly id: number;
  readonly input: FileCallInput;
  /** The message of `input`, as it was sent. */
  readonly posted: PostedMessage | null;
  readonly step: FileStep;
  readonly sent: readonly PostedMessage[];
  readonly timers: readonly { readonly name: string; readonly ms: number | null }[];
}

export interface JudgedTimer {
  readonly name: string;
  /** The time at which the timer expires, in ms on the replica's own clock. */
  readonly due: number;
  /** Whether the timer is long enough to count as an election timer. A shorter one is a heartbeat or a tick. */
  readonly isLong: boolean;
}

export class JudgedReplica {
  readonly id: number;
  readonly random: SeededRandom;
  records = new Map<string, Json>();
  timers = new Map<string, JudgedTimer>();
  /** The replica's local time, in ms. */
  clock = 0;
  /** The state after the last call. This object and its `log` are replaced only on a change, so `!==` detects one. */
  observed: ReplicaObservation = { role: 'follower', term: 0, leader: null, log: [], committed: 0 };
  runningFile: RunningFile | null = null;

  constructor(id: number, random: SeededRandom) {
    this.id = id;
    this.random = random;
  }

  fork(): JudgedReplica {
    const openCopy = this.runningFile?.save();
    if (!openCopy) throw new Error(`the file of S${this.id} cannot be copied`);
    const copy = new JudgedReplica(this.id, this.random.clone());
    copy.records = new Map(this.records);
    copy.timers = new Map(this.timers);
    copy.clock = this.clock;
    copy.observed = this.observed;
    copy.runningFile = openCopy();
    return copy;
  }

  /** The timer that expires first. */
  nextTimer(): JudgedTimer | null {
    let next: JudgedTimer | null = null;
    for (const timer of this.timers.values()) if (!next || timer.due < next.due) next = timer;
    return next;
  }

  hasLongTimer(): boolean {
    for (const { isLong } of this.timers.values()) if (isLong) return true;
    return false;
  }
}

export const fileFailureError = (failure: FileFailure, replica: number | null): BrokenRuleError =>
  new BrokenRuleError({
    rule: 'error',
    sentence: formatFailure(failure),
    replica,
    line: failure.line,
  });

/** Every method that calls a file or lets time pass can throw {@link BrokenRuleError} or {@link RunBudgetError}. */
export class JudgedCluster {
  readonly ids: readonly number[];
  readonly replicas: readonly JudgedReplica[];
  readonly timing: RunTiming;
  readonly posted: PostedMessage[];
  /** The run's global time, in ms. It advances whenever time passes at any replica. */
  now = 0;
  /** The index of the run's current step. */
  step = -1;
  /** The calls of all files so far. */
  calls = 0;
  /** The latest call: the replica's id, its role before the call, and the coverage probes that the call hit. */
  lastCall: {
    readonly id: number;
    readonly role: ReplicaObservation['role'];
    readonly probes: readonly CoverageProbe[];
  } | null = null;
  readonly #judged: JudgedFiles;
  readonly #run: Omit<JudgedRun, 'steps'>;
  readonly #monitor: RuleMonitor;
  readonly #watch: ((call: ExecutedFileCall) => void) | null;
  #characters = 0;
  #commands = 0;
  #command = 'x = 0';

  /**
   * @param watch gets each call, with the lines that ran
   * @param origin a cluster whose state the new one copies. Its files must come from a `CallCache`.
   */
  constructor(
    judged: JudgedFiles,
    run: Omit<JudgedRun, 'steps'>,
    watch: ((call: ExecutedFileCall) => void) | null,
    origin?: JudgedCluster,
  ) {
    this.ids = Array.from({ length: run.replicas }, (_, i) => i + 1);
    this.timing = runTimingOf(run.pace);
    this.#judged = judged;
    this.#run = run;
    this.#watch = watch;
    if (!origin) {
      const randomOf = (id: number) => new SeededRandom(run.seed, `judge/replica/${id}`);
      this.replicas = this.ids.map((id) => new JudgedReplica(id, randomOf(id)));
      this.posted = [];
      this.#monitor = RuleMonitor.forRun(this.ids, run.stage, this.timing);
      return;
    }
    this.replicas = origin.replicas.map((replica) => replica.fork());
    this.posted = origin.posted.map((posted) => ({ ...posted }));
    this.#monitor = origin.#monitor.fork();
    this.now = origin.now;
    this.calls = origin.calls;
    this.#characters = origin.#characters;
    this.#commands = origin.#commands;
    this.#command = origin.#command;
  }

  replica(id: number): JudgedReplica {
    return this.replicas[id - 1] as JudgedReplica;
  }

  /** Starts the replica from the state on its disk. If the replica is running, it crashes first. */
  start(id: number): void {
    const replica = this.replica(id);
    const { files, neighbour } = this.#judged;
    const isNeighbour = this.#run.neighbours?.includes(id) ?? false;
    const open = isNeighbour
      ? neighbour
      : (files[(this.#run.seed + id) % files.length] as OpenFile);
    const { heartbeat, electionMin, electionMax } = this.timing;
    const type = replica.runningFile ? 'restart' : 'start';
    replica.runningFile?.close();
    replica.timers.clear();
    replica.runningFile = open({
      me: id,
      others: this.ids.filter((other) => other !== id),
      timing: { heartbeat, electionMin, electionMax },
      seed: replica.random.next(),
      diskRecords: replica.records,
      // A trace shows only lines of the student's file.
      isTraced: this.#watch !== null && !isNeighbour,
    });
    this.#call(replica, { type }, null);
  }

  /** The ms until the replica's next timer expires, or until it misses a deadline for an election or a heartbeat. */
  idleMs(id: number): number {
    const replica = this.replica(id);
    const due = Math.min(
      replica.nextTimer()?.due ?? Infinity,
      this.#monitor.timers.deadlineOf(id).at,
    );
    return due - replica.clock;
  }

  /**
   * Advances the clocks of the replicas `ids`.
   * @param ms must not exceed {@link idleMs} of any of them
   */
  pass(ids: readonly number[], ms: number): void {
    this.now += ms;
    for (const id of ids) this.replica(id).clock += ms;
  }

  /** Lets the next timer expire. {@link idleMs} must be 0. */
  expire(id: number): void {
    const replica = this.replica(id);
    const deadline = this.#monitor.timers.deadlineOf(id);
    if (deadline.at <= replica.clock) throw brokenRuleError(deadline.rule, id, deadline.sentence());
    const { name } = replica.nextTimer() as JudgedTimer;
    this.#call(replica, { type: 'timer', name }, null);
  }

  deliver(posted: PostedMessage, entriesMax = Infinity): void {
    const { from, to, message: whole } = posted;
    const isCut = whole.type === 'Append' && whole.entries.length > entriesMax;
    const message = isCut ? { ...whole, entries: whole.entries.slice(0, entriesMax) } : whole;
    posted.arrivals++;
    this.#call(this.replica(to), { type: 'message', from, message }, posted);
  }

  /** Gives the replica a command that is new in this run, or the last one again. */
  request(id: number, which: 'new' | 'large' | 'last' = 'new'): void {
    if (which !== 'last') {
      const text = `x = ${++this.#commands}`;
      this.#command = which === 'large' ? text.padEnd(largeCommandCharacters, '.') : text;
    }
    this.#call(this.replica(id), { type: 'request', command: this.#command }, null);
  }

  close(): void {
    for (const { runningFile } of this.replicas) runningFile?.close();
  }

  #spendCall(): void {
    const replicas = this.ids.length;
    const isLarge =
      this.#run.pace !== undefined ||
      replicas > smallRun.replicasMax ||
      this.#commands > smallRun.commandsMax;
    const { base, perReplica, perCommand } = largeRunCalls;
    const budget = isLarge ? base + perReplica * replicas + perCommand * this.#commands : Infinity;
    const { callsMax, charactersMax } = judgedRunLimits;
    if (isLarge && this.posted.length > largeRunMessagesMax) throw new RunBudgetError();
    if (++this.calls <= Math.min(budget, callsMax) && this.#characters <= charactersMax) return;
    if (isLarge) throw new RunBudgetError();
    throw brokenRuleError(
      'storm',
      null,
      'The replicas send, write or set timers so much that the judge gives up this run.',
    );
  }

  #call(replica: JudgedReplica, input: FileCallInput, posted: PostedMessage | null): void {
    const { id, observed: before } = replica;
    this.#spendCall();
    const hadLongTimer = replica.hasLongTimer();
    if (input.type === 'timer') replica.timers.delete(input.name);
    const step = (replica.runningFile as RunningFile).call(
      input.type === 'restart' ? { type: 'start' } : input,
    );
    this.#judged.onCall(id, step);
    this.lastCall = { id, role: before.role, probes: step.probesHit };
    const { sent, timers, commits, hasRestartedTimer } = this.#perform(replica, step);
    const log = this.#store(replica, step);
    const committed = commits.at(-1)?.index ?? (input.type === 'restart' ? 0 : before.committed);
    this.#characters += step.ioCharacterCount;
    const { role, term, leader } = step.failure ? before : step.status;
    const isSame = role === before.role && term === before.term && leader === before.leader;
    if (!isSame || log !== before.log || committed !== before.committed) {
      replica.observed = { role, term, leader, log, committed };
    }
    this.#watch?.({ id, input, posted, step, sent, timers });
    if (step.failure) throw fileFailureError(step.failure, id);
    const after = replica.observed;
    this.#monitor.check({
      id,
      now: replica.clock,
      input,
      before,
      after,
      sent,
      commits,
      hasRestartedTimer,
      hadLongTimer,
      hadRecentLeader: this.#monitor.timers.hasRecentLeader(id, replica.clock),
    });
  }

  /** @returns the replica's log after the call */
  #store(replica: JudgedReplica, { writes, logChanges }: FileStep): readonly OwnEntry[] {
    let { log } = replica.observed;
    if (writes.length === 0) return log;
    applyWrites(replica.records, writes);
    for (const { keptCount, addedEntries } of logChanges)
      log = log.slice(0, keptCount).concat(addedEntries);
    // Charge the budget for the whole log, because a trace keeps a copy of it after each change.
    if (logChanges.length > 0) this.#characters += referenceSize * log.length;
    return log;
  }

  #perform(replica: JudgedReplica, { actions }: FileStep) {
    const sent: PostedMessage[] = [];
    const timers: { name: string; ms: number | null }[] = [];
    const hasRestartedTimer = actions.some(
      (action) => action.type === 'setTimer' && replica.timers.get(action.name)?.isLong,
    );
    for (const action of actions) {
      if (action.type === 'send') {
        const { to, message } = action;
        const posted = {
          id: this.posted.length,
          from: replica.id,
          to,
          message,
          step: this.step,
          arrivals: 0,
        };
        this.posted.push(posted);
        sent.push(posted);
        if (message.type === 'Append') this.#characters += referenceSize * message.entries.length;
      } else if (action.type === 'setTimer') {
        const { name, min, max } = action;
        const ms = replica.random.between(min, max);
        replica.timers.set(name, {
          name,
          due: replica.clock + ms,
          isLong: min >= this.timing.electionMin / 2,
        });
        timers.push({ name, ms });
      } else if (action.type === 'cancelTimer') {
        replica.timers.delete(action.name);
        timers.push({ name: action.name, ms: null });
      }
    }
    const commits = actions.filter((action) => action.type === 'commit');
    return { sent, timers, commits, hasRestartedTimer };
  }
}
