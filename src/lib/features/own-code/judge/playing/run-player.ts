/** Plays the steps of a run on a cluster. */
import { majority } from '#protocols/shared/contract/quorum.ts';
import { BrokenRuleError } from '../checks/rule-monitor.ts';
import type { CommandCost } from '../command-cost.ts';
import type { BrokenRule, JudgeRuleId } from '../rules.ts';
import type { JudgedRun, JudgedRunStep, JudgedRunStepOf } from '../run-schema.ts';
import { runTimingOf } from '../run-timing.ts';
import {
  JudgedCluster,
  RunBudgetError,
  type JudgedFiles,
  type ExecutedFileCall,
  type PostedMessage,
} from './cluster.ts';
import { playHealStep } from './heal-step.ts';

/** In a `wait` step with `isAlmost`, a file that counts ticks waits this fraction of the shortest election timeout. */
const almost = 0.8;

export interface JudgedRunOutcome {
  /** The run as it was played. If it failed, its steps end at the failure. */
  readonly run: JudgedRun;
  /** The indices of the steps that did not apply. */
  readonly skipped: readonly number[];
  readonly failure: BrokenRule | null;
  /** Whether the run ended early because it used up its budget. This happens only to large runs. */
  readonly isCutShort: boolean;
  /** The cost of one command, or `null` if no step has measured it. */
  readonly cost: CommandCost | null;
}

/** Callbacks for each call and each step of a run, from which a trace can be recorded. */
export interface JudgedRunObserver {
  onCall(call: ExecutedFileCall, cluster: JudgedCluster): void;
  /** Called after each step that was not skipped, even if it broke a rule. `step` is `null` for the replicas' start. */
  onStep(step: JudgedRunStep | null, cluster: JudgedCluster): void;
}

export interface PlayedFiles extends JudgedFiles {
  /** Called after each step that was played and broke no rule. Unlike an observer, it does not turn tracing on. */
  readonly onStep?: (player: JudgedRunPlayer) => void;
}

export class JudgedRunPlayer {
  readonly cluster: JudgedCluster;
  readonly setting: Omit<JudgedRun, 'steps'>;
  readonly #observer: JudgedRunObserver | null;
  readonly #judged: PlayedFiles;
  readonly #steps: JudgedRunStep[];
  readonly #skipped: number[];
  #cost: CommandCost | null = null;

  /** @param origin the player whose state the new one copies; see {@link fork} */
  constructor(
    judged: PlayedFiles,
    setting: Omit<JudgedRun, 'steps'>,
    observer: JudgedRunObserver | null = null,
    origin?: JudgedRunPlayer,
  ) {
    this.setting = setting;
    this.#judged = judged;
    this.#steps = origin ? [...origin.#steps] : [];
    this.#skipped = origin ? [...origin.#skipped] : [];
    this.#observer = observer;
    this.cluster = new JudgedCluster(
      judged,
      setting,
      observer && ((call) => observer.onCall(call, this.cluster)),
      origin?.cluster,
    );
  }

  /** Returns a copy that continues from where {@link play} ended. The files must come from a `CallCache`. */
  fork(): JudgedRunPlayer {
    return new JudgedRunPlayer(this.#judged, this.setting, null, this);
  }

  /** The run's setting, with the steps that have been played so far. */
  get run(): JudgedRun {
    return { ...this.setting, steps: [...this.#steps] };
  }

  get stepCount(): number {
    return this.#steps.length;
  }

  /**
   * Starts all replicas (except in a fork) and runs `script`, which calls {@link apply} for each step. The first broken
   * rule ends the run.
   */
  play(script: () => void): JudgedRunOutcome {
    const { cluster } = this;
    let failure: BrokenRule | null = null;
    let isCutShort = false;
    try {
      if (cluster.calls === 0)
        this.#watched(null, () => cluster.ids.forEach((id) => cluster.start(id)));
      script();
    } catch (error) {
      if (error instanceof BrokenRuleError)
        failure = withNeighbours(withPace(error.broken, this.setting), this.setting);
      else if (error instanceof RunBudgetError) isCutShort = true;
      else throw error;
    } finally {
      cluster.close();
    }
    return { run: this.run, skipped: this.#skipped, isCutShort, failure, cost: this.#cost };
  }

  apply(step: JudgedRunStep): void {
    this.cluster.step = this.#steps.push(step) - 1;
    const action = this.#actionOf(step);
    if (!action) return void this.#skipped.push(this.cluster.step);
    this.#watched(step, action);
    this.#judged.onStep?.(this);
  }

  /** The step that delivers `posted`. */
  stepFor(posted: PostedMessage): JudgedRunStepOf<'deliver'> {
    const { from, to, message, step: sentBy } = posted;
    const step = { type: 'deliver', from, to, kind: message.type, sentBy } as const;
    const later = this.cluster.posted.slice(posted.id + 1);
    const earlier = later.filter((one) => canMean(step, one)).length;
    return earlier > 0 ? { ...step, earlier } : step;
  }

  #watched(step: JudgedRunStep | null, action: () => void): void {
    try {
      action();
    } finally {
      this.#observer?.onStep(step, this.cluster);
    }
  }

  /** Returns the function that plays `step`, or `null` if the step is impossible in the current state. */
  #actionOf(step: JudgedRunStep): (() => void) | null {
    const { cluster } = this;
    if ('replica' in step && !cluster.ids.includes(step.replica)) return null;
    switch (step.type) {
      case 'wait':
        return () =>
          step.isAlmost ? this.#waitAlmost(step.replica) : this.#wait(step.replica, Infinity);
      case 'deliver': {
        const posted = this.#messageFor(step);
        return posted ? () => cluster.deliver(posted, step.entriesMax) : null;
      }
      case 'request':
        return this.#leads(step.replica) ? () => this.#request(step) : null;
      case 'restart':
        return () => cluster.start(step.replica);
      case 'heal': {
        const among = cluster.ids.filter((id) => step.among.includes(id));
        if (among.length < majority(cluster.ids.length)) return null;
        return () => {
          this.#cost = playHealStep(cluster, { ...step, among }, this.setting.stage) ?? this.#cost;
        };
      }
    }
  }

  #leads(id: number): boolean {
    return this.cluster.replica(id).observed.role === 'leader';
  }

  #request(step: JudgedRunStepOf<'request'>): void {
    const kind = step.isLarge ? 'large' : 'new';
    for (let count = 1; count <= step.count && this.#leads(step.replica); count++) {
      // Record only the commands sent so far. If this one breaks a rule, a replay does not need the rest.
      this.#steps[this.cluster.step] = { ...step, count };
      this.cluster.request(step.replica, step.isRetry && count === 1 ? 'last' : kind);
    }
  }

  #messageFor(step: JudgedRunStepOf<'deliver'>): PostedMessage | null {
    const { posted } = this.cluster;
    let earlier = step.earlier ?? 0;
    for (let i = posted.length - 1; i >= 0; i--) {
      const one = posted[i] as PostedMessage;
      if (canMean(step, one) && earlier-- === 0) return one;
    }
    return null;
  }

  /** Lets time pass at a replica. Returns whether all of `ms` passed without it sending anything or changing its role. */
  #wait(id: number, ms: number): boolean {
    const { cluster } = this;
    const replica = cluster.replica(id);
    const end = replica.clock + ms;
    const messages = cluster.posted.length;
    const { role, term } = replica.observed;
    while (replica.clock + cluster.idleMs(id) <= end) {
      cluster.pass([id], cluster.idleMs(id));
      cluster.expire(id);
      const { observed } = replica;
      if (cluster.posted.length > messages || observed.role !== role || observed.term !== term)
        return false;
    }
    cluster.pass([id], end - replica.clock);
    return true;
  }

  #waitAlmost(id: number): void {
    const replica = this.cluster.replica(id);
    const untilLongTimer = (): number => {
      const long = [...replica.timers.values()].filter(({ isLong }) => isLong);
      return Math.min(...long.map(({ due }) => due - replica.clock));
    };
    // If an earlier step has left the timer about to expire, let it expire first.
    if (untilLongTimer() <= 1 && !this.#wait(id, 1)) return;
    const ms = untilLongTimer();
    this.#wait(id, ms === Infinity ? almost * this.cluster.timing.electionMin : ms - 1);
  }
}

const canMean = (
  { from, to, kind, sentBy }: JudgedRunStepOf<'deliver'>,
  one: PostedMessage,
): boolean => one.from === from && one.to === to && one.step <= sentBy && one.message.type === kind;

/** The rules that a hard-coded timeout can break. `heartbeats` is left out, since its message already names the pace. */
const rulesOfTimes: readonly JudgeRuleId[] = [
  'stands',
  'random-timeouts',
  'restarts-timer',
  'leader-stays',
  'new-term',
  'elects',
];

function withPace(broken: BrokenRule, { pace }: Omit<JudgedRun, 'steps'>): BrokenRule {
  const isAboutTimes = rulesOfTimes.includes(broken.rule) || broken.sentence.includes('setTimer()');
  if (pace === undefined || !isAboutTimes) return broken;
  const { roomText, electionMin, electionMax } = runTimingOf(pace);
  const note = `In ${roomText}, an election timeout takes ${electionMin} to ${electionMax} ms. Use timing, and no fixed times.`;
  return { ...broken, sentence: `${broken.sentence} ${note}` };
}

function withNeighbours(
  broken: BrokenRule,
  { replicas, neighbours = [] }: Omit<JudgedRun, 'steps'>,
): BrokenRule {
  const names = [...new Set(neighbours)].filter((id) => id <= replicas).map((id) => `S${id}`);
  if (names.length === 0) return broken;
  const note = `In this run, ${names.join(' and ')} ${names.length > 1 ? 'run' : 'runs'} another Raft, as in a room.`;
  return { ...broken, sentence: `${broken.sentence} ${note}` };
}

export function playRunSteps(
  judged: JudgedFiles,
  { steps, ...setting }: JudgedRun,
  observer: JudgedRunObserver | null = null,
): JudgedRunOutcome {
  const player = new JudgedRunPlayer(judged, setting, observer);
  return player.play(() => steps.forEach((step) => player.apply(step)));
}
