/** A lesson in a simulated cluster: the runner and all participants in one place, on the cluster's clock. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import {
  stepsAt,
  type ScriptAction,
  type Script,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { protocolNamed } from '#protocols/registry.ts';
import {
  hasReplicaSettings,
  setsLinkFault,
  replicaSettingsOf,
  type ReplicaAction,
} from '#runtime/controls/actions.ts';
import { Ballots } from '#features/workshop/lessons/votes/ballots.ts';
import { isLinkCut } from '#runtime/controls/link-fault.ts';
import {
  LessonRunner,
  type LessonRunnerInput,
} from '#features/workshop/lessons/runner/lesson-runner.ts';
import {
  restartLessonStep,
  rewindLessonStep,
  lessonRunFromStep,
} from '#features/workshop/lessons/runner/run-transitions.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import type { LessonRun } from '#features/workshop/lessons/messages.ts';
import type { AudienceVote } from '#runtime/hall/content.ts';
import type {
  ProtocolEvent,
  LessonReplicaState,
  LessonReplica,
  AnswerCallback,
} from '#features/workshop/lessons/participant/lesson-replica.ts';
import { LessonParticipant } from '#features/workshop/lessons/participant/participant.ts';
import {
  clusterStartStep,
  lessonClusterOf,
  hasSecretCards,
  electsFirstLeader,
  lessonPlayersOf,
  lessonRolesOf,
  voteRoundOf,
  voteStateOf,
} from '#features/workshop/lessons/lesson-run.ts';
import type { SummarizedStep } from '#runtime/host/trace/trace.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { replicaIdOfNumber } from '#runtime/simulator/machine.ts';
import { timerExpiryActions, scriptActionsOf } from '#ui/screens/alone/script/script-actions.ts';
import { clusterSetup, simulatedMemberNames } from '#ui/screens/alone/setups/scenarios.ts';
import { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import {
  loadSimulatedApplication,
  type ApplicationOpener,
  type SimulatedApplication,
} from './simulated-applications.ts';

/** The runner checks the reports this often, in ticks. */
const tickMs = 100;
/** A scenario is played this many times slower, so that people can follow it. */
const slowdown = 6;
/** The one person who answers the questions. */
const voter = replicaIdOfNumber(0);

/** What a lesson loads before it begins. */
interface LessonCode {
  /** The harnesses of the protocols that the lesson's clusters run. */
  readonly harnesses: readonly AnyHarness[];
  /** For each step, the function that starts its printer or banks; `null` if the step starts neither. */
  readonly applications: readonly (ApplicationOpener | null)[];
}

/** See {@link SimulatedLesson.open}. */
interface LessonStart {
  readonly seed: number;
  readonly step: number;
  readonly people: number;
}

export class SimulatedLesson {
  readonly lesson: Lesson;
  runner: LessonRunner;
  /** One participant for each simulated machine, indexed by machine number. */
  readonly participants: readonly LessonParticipant[];
  /** The simulation of the current cluster. It is replaced whenever a cluster starts. */
  timeline!: SimulationTimeline;
  /** The application of the current cluster; `null` if it has none. */
  application: SimulatedApplication | null = null;
  readonly #code: LessonCode;
  readonly #seed: number;
  readonly #people: number;
  readonly #box = { ballots: new Ballots(), isByName: () => false };
  #epoch = 0;
  /** The players' names, indexed by machine number. */
  #names: readonly string[] = [];
  #scenario: Script | undefined;
  /** Steps of the scenario that are still to come. */
  #planned: ScriptStep[] = [];
  /** One polling function for each pending command. It returns whether the command has been answered. */
  readonly #waiting = new Set<() => boolean>();
  /** The callbacks of `watchSteps`, by machine number. */
  readonly #stepListeners = new Map<number, (step: SummarizedStep) => void>();
  /** The link faults that each machine's player has set. The simulated network does not record who has cut a link. */
  readonly #links = new Map<number, readonly ScriptAction[]>();

  /**
   * Loads the code that `lesson` needs, and starts its simulation.
   * @param seed determines the timeouts, the delays, the dice rolls, and who gets which secret card
   * @param step the step to start at
   * @param people how many people want a seat; a lesson with `seatsMax` then has more replicas
   */
  static async open(lesson: Lesson, seed: number, step = 0, people = 0): Promise<SimulatedLesson> {
    const harnesses = lesson.steps.flatMap(({ cluster }) =>
      cluster ? protocolNamed(cluster.protocol).harness() : [],
    );
    const applications = lesson.steps.map(({ cluster }) => loadSimulatedApplication(cluster ?? {}));
    const code = {
      harnesses: await Promise.all(harnesses),
      applications: await Promise.all(applications),
    };
    return new SimulatedLesson(lesson, code, { seed, step, people });
  }

  private constructor(lesson: Lesson, code: LessonCode, { seed, step, people }: LessonStart) {
    this.lesson = lesson;
    this.#code = code;
    this.#seed = seed;
    this.#people = people;
    const run = lessonRunFromStep(lesson, this.#cast(), step);
    this.runner = new LessonRunner(lesson, run, () => this.runnerInput, this.#box);
    this.participants = run.cast.map(
      ({ id }, i) => new LessonParticipant(id, this.#replica(i), lesson, run),
    );
    this.#exchange(0);
  }

  get run(): LessonRun {
    return this.runner.run;
  }

  readonly nameOf = (id: MemberId): string =>
    this.#names[this.run.cast.findIndex((one) => one.id === id)] ?? '';

  /** The person's vote on the last question up to `step`. */
  voteUpTo(step: number): AudienceVote | null {
    const voteState = this.run.votes.findLast((one) => one.step <= step);
    if (!voteState) return null;
    const turn = voteRoundOf(voteState);
    const answer = this.#box.ballots.answersIn(turn).get(voter);
    return answer === undefined ? null : { turn, answer };
  }

  /** Gives or changes the person's answer, while a question is open. */
  answer(answer: number): void {
    const voteState = voteStateOf(this.run);
    if (voteState) this.runner.onVote(voter, { turn: voteRoundOf(voteState), answer });
  }

  /** Advances the simulation and the lesson by `ms`, but by at most 100 ms. */
  tick(ms = tickMs): void {
    const passed = Math.min(ms, tickMs);
    this.#advance(passed);
    this.#exchange(passed);
    this.runner.tick(passed);
    this.#exchange(0);
  }

  /** Used instead of {@link tick} when a room's runner leads the lesson. Bots play all roles of `run`. */
  follow(run: LessonRun, ms: number): void {
    const cast = this.run.cast.map((one) => ({ ...one, isBot: true }));
    this.runner.run = { ...run, cast, epoch: this.#epoch };
    if (run.epoch === 0) this.#start();
    for (const one of this.participants) one.follow(this.run, 0);
    this.#advance(ms);
    for (const one of this.participants) one.follow(this.run, ms);
  }

  #advance(ms: number): void {
    const { timeline } = this;
    const to = timeline.now + ms;
    const at = this.#planned[0]?.at ?? Infinity;
    if (at <= to) {
      this.#act(...this.#planned.filter((step) => step.at === at));
      this.#planned = this.#planned.filter((step) => step.at > at);
    }
    timeline.advance(to);
    for (const isAnswered of this.#waiting) if (isAnswered()) this.#waiting.delete(isAnswered);
  }

  next(): void {
    this.#exchange(0);
    this.runner.next();
    this.#exchange(0);
  }

  /** Begins the step of `page` again, in a new cluster. */
  playAgain(page = this.run): void {
    const { results } = this.run;
    const run = rewindLessonStep(this.lesson, { ...page, results }, this.#cast());
    this.runner = new LessonRunner(this.lesson, run, () => this.runnerInput, this.#box);
    this.#exchange(0);
  }

  /** Plays the step again in a new cluster, which has another seed. The person's answer stays. */
  retry(): void {
    const run = restartLessonStep(this.lesson, this.run, this.#cast());
    this.runner = new LessonRunner(this.lesson, run, () => this.runnerInput, this.#box);
    this.#exchange(0);
  }

  #exchange(ms: number): void {
    // Skip the pause for discussion after a vote, since the person is alone.
    if (this.run.phase === 'voted') this.runner.next();
    if (this.run.epoch === 0) this.#start();
    for (const one of this.participants) one.follow(this.run, ms);
    for (const one of this.participants) this.runner.onReport(one.id, one.report);
  }

  #cast(): LessonRun['cast'] {
    const roles = lessonRolesOf(this.lesson, this.#people);
    const random = new SeededRandom(this.#seed + this.#epoch, 'cards');
    const inOrder = simulatedMemberNames.slice(0, roles.length);
    this.#names = hasSecretCards(this.lesson) ? random.shuffle(inOrder) : inOrder;
    return roles.map((role, i) => ({
      role,
      id: replicaIdOfNumber(i),
      isBot: false,
    }));
  }

  #start(): void {
    const cluster = lessonClusterOf(this.lesson, this.run);
    const { protocol, profile = 'wifi', bug = null, switches = [] } = cluster;
    const harness = this.#code.harnesses.find(
      (one) => one.protocol.name === protocol,
    ) as AnyHarness;
    const newcomers = cluster.hasNewcomer ? 1 : 0;
    const nodes = lessonPlayersOf(this.lesson, this.run, 'all').length + newcomers;
    this.#scenario = harness.scenarios.find(({ name }) => name === cluster.scenario)?.script;
    const script =
      this.#scenario ??
      clusterSetup(protocol, { nodes, profile, switches, entries: [] }).scenario.script;
    const names = [...this.#names];
    const openApplication = this.#code.applications[clusterStartStep(this.lesson, this.run.step)];
    const clients = script.world.clients + (openApplication ? 1 : 0);
    const world = { ...script.world, clients, names, newcomers, seed: this.#seed + this.#epoch };
    // Expire L's election timer first, so that L becomes the leader. A room needs a leadership transfer for this.
    const [timer = ''] = harness.protocol.terms.leaderTimers;
    const stands = electsFirstLeader(cluster)
      ? timerExpiryActions(protocolNamed(protocol), nodes, { machine: 0, timer })
      : [];
    const steps = [...script.steps.filter(({ at }) => at === 0), ...stepsAt(10, ...stands)];
    this.timeline = new SimulationTimeline(
      { ...script, title: this.lesson.title, bug, world, steps },
      harness,
    );
    this.timeline.advance(10);
    this.application = openApplication?.(this.timeline.simulation) ?? null;
    this.timeline.onEvent = (event) => this.#onEvent(event);
    this.#stepListeners.clear();
    this.#planned = [];
    this.#waiting.clear();
    this.#links.clear();
    this.runner.started(++this.#epoch);
  }

  #onEvent(event: SummarizedStep['event']): void {
    this.application?.onEvent?.(event);
    const machine = this.participants.findIndex(({ id }) => id === event.replica);
    const onStep = this.#stepListeners.get(machine);
    const summary = onStep && this.timeline.simulation.summary(machine);
    if (summary) onStep({ event, summary });
    for (const effect of event.effects)
      if (effect.type === 'note') this.participants[machine]?.note(effect.note as ProtocolEvent);
  }

  get runnerInput(): LessonRunnerInput {
    const { last, now } = this.timeline;
    return {
      voters: new Set([voter]),
      areVotersKnown: true,
      present: this.participants.map(({ id }) => id),
      convicted: last.cluster.convictions.map(({ accused }) => accused as MemberId),
      wiped: [],
      isScenarioPlaying: this.#planned.length > 0,
      isForked: last.cluster.fork !== null,
      board: this.application?.board?.(),
      now,
    };
  }

  #act(...actions: readonly ScriptAction[]): void {
    this.timeline.act(this.timeline.now + 1, actions);
  }

  #replica(machine: number): LessonReplica {
    const rolls = new SeededRandom(this.#seed, `rolls/${machine}`);
    return {
      random: () => rolls.next(),
      state: () => this.#stateOf(machine),
      perform: (action) => this.#perform(machine, action),
      awaitAnswer: (onAnswer) => this.#awaitAnswer(onAnswer),
      watchSteps: (onStep) => void this.#stepListeners.set(machine, onStep),
      application: () => this.application?.clientOf(machine) ?? null,
      play: (after, until) => this.#plan(after, until),
    };
  }

  #stateOf(machine: number): LessonReplicaState | null {
    const own = this.timeline.last.replicas[machine];
    if (!own?.summary || own.condition === 'unknown') return null;
    return {
      epoch: this.#epoch,
      condition: own.condition,
      summary: own.summary,
      sent: own.sent,
      store: own.store.entries.map(({ key, value }) => [key, value]),
      hasSettings: this.#links.has(machine) || hasReplicaSettings({ ...own, faults: [] }),
      settings: replicaSettingsOf(own),
      unstored: own.unstored,
      lies: own.lying,
      isLoadingLies: false,
    };
  }

  #perform(machine: number, action: ReplicaAction): void {
    const { last, script } = this.timeline;
    const steps = scriptActionsOf(action, machine, last, script);
    if (setsLinkFault(action))
      this.#links.set(machine, [...(this.#links.get(machine) ?? []), ...steps]);
    if (action.type !== 'healMine' && action.type !== 'healLinks')
      return this.#act(...steps.map((step) => this.#withPeersCut(step)));
    // As in a room, a person heals only their own faults, not those that others have set on the same links.
    const heals = this.#links.delete(machine)
      ? [...steps, ...[...this.#links.values()].flat()]
      : steps.filter(({ type }) => type !== 'link');
    if (heals.length > 0) this.#act(...heals.map((step) => this.#withPeersCut(step)));
  }

  /**
   * Merges the peer's cuts into `step`. A link step sets both directions, so it would otherwise undo those cuts, which
   * cannot happen in a room.
   */
  #withPeersCut(step: ScriptAction): ScriptAction {
    if (step.type !== 'link' || step.peers.length !== 1) return step;
    const theirs = this.#links
      .get(step.peers[0] ?? -1)
      ?.findLast((one) => one.type === 'link' && one.peers.includes(step.machine));
    if (theirs?.type !== 'link') return step;
    const isOut = isLinkCut(step, 'out') || isLinkCut(theirs, 'in');
    const isIn = isLinkCut(step, 'in') || isLinkCut(theirs, 'out');
    if (isOut) return { ...step, cut: isIn ? 'both' : 'out' };
    return isIn ? { ...step, cut: 'in' } : step;
  }

  #awaitAnswer(onAnswer: AnswerCallback): void {
    const call = this.timeline.simulation.clients.history.at(-1);
    this.#waiting.add(() => {
      if (!call?.result || call.answeredAt === null) return false;
      onAnswer(call.result, call.answeredAt - call.calledAt, call.sends);
      return true;
    });
  }

  #plan(after: number, until: number): void {
    const steps = this.#scenario?.steps.filter(({ at }) => at > after && at <= until) ?? [];
    const from = Math.max(this.timeline.now, this.#planned.at(-1)?.at ?? 0);
    for (const step of steps) {
      this.#planned.push({ ...step, at: from + slowdown * (step.at - after) });
    }
  }
}
