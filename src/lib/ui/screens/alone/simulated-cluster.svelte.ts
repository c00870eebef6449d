/**
 * A simulated cluster in the page, with all its branches. Everything that a person does is a step of a script. A step
 * at the end of a branch extends it; a step in its past begins another.
 */
import type {
  Scenario,
  CaptionedStop,
  ScenarioVersion,
} from '#protocols/shared/checking/scenario.ts';
import { stepsAt, type ScriptAction, type Script } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { inputBudgets } from '#runtime/budget/limits.ts';
import type { SuperviseOptions } from '#runtime/budget/supervisor.ts';
import {
  exceedsTimeBudget,
  createEventLoopYielder,
  Stopwatch,
} from '#runtime/budget/time-budget.ts';
import type { PartitionSides } from '#runtime/membership/partition.ts';
import { otherEndWarning } from '#runtime/simulator/scripts/end-digest.ts';
import type { ScriptView } from '#runtime/simulator/scripts/script-check.ts';
import type { StoreView } from '#ui/cluster/model/stage-picture.ts';
import { type DrawnLie, drawnLieOf } from '#ui/cluster/lies/told/drawn-lie.ts';
import { type PlaybackRate, TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
import type { Hindsight, PastStagePicture, StagePicture } from '#ui/cluster/time/stage-history.ts';
import { withoutAbsentReceivers } from '#ui/cluster/lies/told/told-lies.ts';
import { partitionActions, scriptActionsOf, type MachineAction } from './script/script-actions.ts';
import { DeskPlayback } from './desk/desk-playback.svelte.ts';
import { clearAllDesksActions, waitingRowsAt } from './desk/desk-steps.ts';
import { divergenceTickOf, type SimulationBranch } from './branches/branch-tree.ts';
import type { TimelineFrame } from './frames/timeline-frame.ts';
import {
  inFlightMessagesAt,
  subjectiveMachineViews,
  machineViewsOf,
  simulatedPartition,
  simulatedPicture,
  type SimulationViewContext,
} from './views/simulated-picture.ts';
import { createSimulatedTimeControl } from './views/simulated-time.ts';
import { SimulationTimeline } from './frames/simulation-timeline.ts';
import { protocolOfScript } from './script/script-text.ts';

/** How a simulated cluster begins. */
export interface SimulationSetup {
  readonly scenario: Scenario;
  /** The initial playback state: playing (`running`), or paused at the script's `start` or `end`. */
  readonly at: 'running' | 'start' | 'end';
  /** The machine whose controls are shown first. By default that of the last step at a desk, or 0. */
  readonly machine?: number;
  /** A warning to show when the cluster opens. */
  readonly warning?: string;
  /** Like `warning`, but nothing is known to be wrong, and the person can close it. */
  readonly note?: string;
  /** The digest that the script's end had when it was shared. If it has another now, the cluster warns. */
  readonly endDigest?: string | undefined;
  /** The view that shows what the link is about. */
  readonly view?: ScriptView | undefined;
  /** Vets an untrusted script, and rejects with the reason if the page must not play it. Absent for our own scripts. */
  readonly check?: (supervision: SuperviseOptions<number>) => Promise<void>;
}

/** All that a person has done to a cluster, and where they are in it. */
export interface ClusterSnapshot {
  readonly epochs: readonly Scenario[];
  readonly branches: readonly SimulationBranch[];
  /** The number of the branch on the stage, and the digest of its end. */
  readonly shown: number;
  readonly endDigest: string | undefined;
  readonly position: number;
  readonly rate: PlaybackRate;
  readonly machine: number;
  readonly isSubjective: boolean;
  readonly isByHand: boolean;
  readonly isDeskOpen: boolean;
  readonly partitions: readonly PartitionSides[];
  readonly carriedStore: StoreView | null;
}

/** The total time is extrapolated only after this many events, because the first ones run before the JIT has warmed up. */
const sampleEvents = 2_000;

const endsOtherwise = ({ endDigest }: SimulationTimeline, expected: string | undefined): boolean =>
  Boolean(expected && endDigest && expected !== endDigest);

export class SimulatedCluster {
  /** The scenario of each epoch. */
  epochs = $state.raw<readonly Scenario[]>([]);
  branches = $state.raw<readonly SimulationBranch[]>([]);
  /** The branch that the stage shows, with its simulated timeline and its playback position. */
  branch = $state.raw() as SimulationBranch;
  timeline = $state.raw() as SimulationTimeline;
  timeTravel = $state.raw() as TimeTravel;
  /** The machine whose controls are shown. */
  machine = $state(0);
  /** Whether the stage shows only what the selected `machine` can know. */
  isSubjective = $state(false);
  /** Whether each act freezes the cluster. The desk is then open, because it lists what waits. */
  isByHand = $state(false);
  isDeskOpen = $state(false);
  readonly deskPlayback = new DeskPlayback(this);
  /** The view in which the screen opens, if the setup names one. */
  firstView: ScriptView | undefined;
  /** The state that an epoch without a log passes on to the next. */
  carriedStore = $state.raw<StoreView | null>(null);
  /** The progress of the running long computation, from 0 to 1; `null` if none is running. */
  progress = $state<number | null>(null);
  problem = $state('');
  note = $state('');
  /** Resumes an untrusted script that was paused for exceeding its time budget; `null` if none is paused. */
  resumeWork = $state.raw<(() => void) | null>(null);
  /** The partitions that the user has made, oldest first. */
  #partitions = $state.raw<readonly PartitionSides[]>([]);
  /** The lie whose picture the person has closed, on which branch, and at which tick. */
  #closedLie = $state.raw<{ id: string; branch: number; at: Ticks } | null>(null);
  /** A promise chain that runs changes one at a time, in the order of the requests. */
  #changes: Promise<void> = Promise.resolve();
  /** Cancels the long computation in progress, such as simulating a script. */
  #work = new AbortController();

  readonly scenario = $derived(this.epochs[this.branch.epoch] as Scenario);
  readonly version = $derived(
    this.scenario.versions.find(({ bug }) => bug === this.branch.script.bug) as ScenarioVersion,
  );
  /** Whether the person has done anything that opening the first setup again would not bring back. */
  readonly isChanged = $derived.by(() => {
    const { script, versions } = this.scenario;
    const endings = versions[0]?.stops.flatMap(({ steps }) => (steps ? [steps] : [])) ?? [];
    const prepared = [script.steps, ...endings];
    return this.branches.some(
      (one, i) =>
        one.epoch > 0 ||
        one.script.bug !== script.bug ||
        one.script.steps.length !== prepared[i]?.length,
    );
  });
  /** The scenario's stops that lie on the current branch. */
  readonly stops = $derived(this.version.stops.filter((stop) => this.#passes(this.branch, stop)));
  /** The index of the timeline frame that the stage shows. */
  readonly event = $derived(this.timeline.indexAt(this.timeTravel.position));
  readonly frame = $derived(this.timeline.frames[this.event] as TimelineFrame);
  /** Whether the messages in flight wait for the person. */
  readonly isStepping = $derived(
    this.frame.isFrozen || (this.isByHand && !this.timeTravel.isPlaying),
  );
  readonly viewContext: SimulationViewContext = $derived({
    genesis: { ...this.timeline.genesis, epoch: this.branch.epoch + 1 },
    name: this.timeline.observer.name,
    self: this.timeline.simulation.idOf(this.machine),
  });
  readonly machines = $derived(
    this.isSubjective
      ? subjectiveMachineViews(this.timeline.frames, this.event, this.viewContext)
      : machineViewsOf(this.frame, this.viewContext).map((seat, machine) => {
          const waiting = this.isDeskOpen && waitingRowsAt(this.frame, machine, this.isStepping);
          return waiting ? { ...seat, waiting: waiting.length } : seat;
        }),
  );
  /** The partition at the moment on the stage; `null`: there is none. */
  readonly partition = $derived(simulatedPartition(this.frame, this.viewContext, this.#partitions));
  readonly events = $derived(
    this.isSubjective
      ? this.timeTravel.run.events.filter(({ about }) => about[0] === this.viewContext.self)
      : this.timeTravel.run.events,
  );
  readonly picture: StagePicture & Pick<Hindsight, 'removed'> = $derived.by(() => {
    const { timeline, timeTravel, frame, viewContext, isSubjective } = this;
    const flights = inFlightMessagesAt(timeline, timeTravel.position, timeTravel.clock.rate);
    const picture = simulatedPicture(frame, viewContext, this.machines);
    return {
      ...picture,
      header: { ...picture.header, partition: isSubjective ? null : this.partition },
      lie: this.#drawnLieIn(picture),
      flights: isSubjective ? flights.filter(({ from }) => from === viewContext.self) : flights,
      removed: (timeTravel.picture as PastStagePicture).removed,
    };
  });

  #drawnLieIn({ convictions, seats }: StagePicture): DrawnLie | null {
    const { position } = this.timeTravel;
    const own = seats.map(({ id }) => id);
    const scheduled = drawnLieOf(this.frame.lieSchedule, convictions, position, own);
    const lie = withoutAbsentReceivers(scheduled, seats);
    const closed = this.#closedLie?.branch === this.branch.number ? this.#closedLie : null;
    if (!lie || (lie.id === closed?.id && position >= closed.at)) return null;
    if (!this.isSubjective) return lie;
    // A replica knows only its own lie, and not what the others have executed.
    return lie.liar === this.viewContext.self ? { ...lie, outcomes: null } : null;
  }

  /** Ends the picture of the lie, from the moment on the stage. */
  closeLie(): void {
    const { lie } = this.picture;
    const at = this.timeTravel.position;
    if (lie) this.#closedLie = { id: lie.id, branch: this.branch.number, at };
  }

  /** Starts a new epoch from `setup`. Before the first epoch has started, only `progress` and `problem` may be read. */
  open(setup: SimulationSetup | Promise<SimulationSetup>): Promise<void> {
    return this.#change(async () => {
      const {
        scenario,
        at,
        machine,
        warning = '',
        note = '',
        endDigest,
        view,
        check,
      } = await setup;
      const { script, versions } = scenario;
      await check?.({ signal: this.#work.signal, onProgress: (share) => (this.progress = share) });
      const timeline = await this.#simulate(
        script,
        check ? inputBudgets.simulation.pageMs : Infinity,
      );
      const epoch = this.epochs.length;
      this.epochs = [...this.epochs, scenario];
      const lastAtDesk = script.steps.findLast((step) => step.type === 'desk')?.machine;
      this.machine = machine ?? lastAtDesk ?? 0;
      this.deskPlayback.opened = null;
      this.firstView = view;
      this.#show(this.#addBranch(epoch, timeline.script), timeline);
      for (const { steps, at: until } of versions[0]?.stops ?? []) {
        if (steps) this.#addBranch(epoch, { ...script, steps: [...steps], until });
      }
      // A run that never converges is detected only after the end of its script.
      const isJudgedLater = script.steps.some(({ type }) => type === 'heal');
      const end = isJudgedLater ? (timeline.observer.violation?.at ?? script.until) : script.until;
      this.timeTravel.show(at === 'start' ? 0 : end);
      this.timeTravel.closeBar();
      this.timeTravel.rate = script.world.pace ? 1 : 0.1;
      this.isByHand = this.frame.isFrozen && !scenario.showsPicture;
      this.isDeskOpen = this.isByHand || lastAtDesk !== undefined;
      this.problem = endsOtherwise(timeline, endDigest) ? otherEndWarning : warning;
      this.note = note;
      if (at === 'running') this.timeTravel.toggle();
    });
  }

  snapshot(): ClusterSnapshot {
    const { branch, timeline, timeTravel } = this;
    const { endDigest, ...script } = timeline.storedScript;
    return {
      epochs: this.epochs,
      branches: this.branches.map((one) =>
        one.number === branch.number ? { ...one, script } : one,
      ),
      shown: branch.number,
      endDigest,
      position: timeTravel.position,
      rate: timeTravel.rate,
      machine: this.machine,
      isSubjective: this.isSubjective,
      isByHand: this.isByHand,
      isDeskOpen: this.isDeskOpen,
      partitions: this.#partitions,
      carriedStore: this.carriedStore,
    };
  }

  /** Like {@link open}, but goes on from a {@link snapshot}, paused. */
  restore(loading: Promise<ClusterSnapshot>): Promise<void> {
    return this.#change(async () => {
      const snapshot = await loading;
      const branch = snapshot.branches[snapshot.shown - 1] as SimulationBranch;
      const timeline = await this.#simulate(branch.script);
      this.epochs = snapshot.epochs;
      this.branches = snapshot.branches;
      this.machine = snapshot.machine;
      this.isSubjective = snapshot.isSubjective;
      this.isByHand = snapshot.isByHand;
      this.isDeskOpen = snapshot.isDeskOpen || snapshot.isByHand;
      this.#partitions = snapshot.partitions;
      this.carriedStore = snapshot.carriedStore;
      this.#show(branch, timeline);
      this.timeTravel.show(snapshot.position);
      this.timeTravel.closeBar();
      this.timeTravel.rate = snapshot.rate;
      if (endsOtherwise(timeline, snapshot.endDigest)) this.problem = otherEndWarning;
    });
  }

  /** Adds the steps `wanted` at the moment on the stage. In the mode *By hand*, it also freezes time. */
  act(...wanted: readonly ScriptAction[]): Promise<void> {
    return this.#change(() => this.#act(wanted));
  }

  /** Like {@link act}, for a replica's `action`. Its steps are computed only after earlier changes have finished. */
  perform(action: MachineAction, machine: number): Promise<void> {
    return this.#change(() =>
      this.#act(scriptActionsOf(action, machine, this.frame, this.branch.script)),
    );
  }

  /** Gives the dock and the desk to `machine`. The former desk keeps what it holds. */
  control(machine: number): void {
    if (machine !== this.machine) this.deskPlayback.open(null);
    this.machine = machine;
  }

  /** Pauses and opens the desk, or ends the mode *By hand*. */
  toggleByHand(): void {
    if (this.isByHand) return void this.closeDesk();
    this.isByHand = this.isDeskOpen = true;
    this.deskPlayback.reset();
    this.timeTravel.show(this.timeTravel.position);
  }

  /** As in a room, all desks let go of what they hold. In the past they do not, because that would begin a branch. */
  closeDesk(): Promise<void> {
    this.isByHand = this.isDeskOpen = false;
    return this.#change(async () => {
      const { frame, timeline } = this;
      if (frame === timeline.last) await this.#act(clearAllDesksActions(frame));
      this.deskPlayback.open(null);
    });
  }

  /** Makes or changes the partition. `null` heals it. */
  setPartition(sides: PartitionSides | null): Promise<void> {
    return this.#change(() => {
      const actions = partitionActions(this.frame, this.partition, sides);
      if (sides) this.#partitions = [...this.#partitions, sides];
      return this.#act(actions);
    });
  }

  /** Shows the branch with this number at tick `at`, by default at its end. */
  goTo(number: number, at: Ticks = Infinity): Promise<void> {
    return this.#change(async () => {
      const branch = this.branches[number - 1] as SimulationBranch;
      const timeline = await this.timelineOf(branch);
      if (branch.epoch !== this.branch.epoch) this.machine = 0;
      this.deskPlayback.reset();
      this.#show(branch, timeline);
      // Keep the time bar closed if it was closed: stops and branches have their own buttons.
      const { isBarOpen } = this.timeTravel;
      this.timeTravel.show(at);
      if (!isBarOpen) this.timeTravel.closeBar();
    });
  }

  goToStop(stop: CaptionedStop): Promise<void> {
    const ours = [this.branch, ...this.branches].filter(({ epoch }) => epoch === this.branch.epoch);
    return this.goTo((ours.find((one) => this.#passes(one, stop)) ?? this.branch).number, stop.at);
  }

  /** Switches all branches of this epoch to another version (with or without a bug), and replays the current one. */
  choose({ bug }: ScenarioVersion): Promise<void> {
    return this.#change(async () => {
      const { branch, frame } = this;
      const { position } = this.timeTravel;
      const timeline = await this.#simulate({ ...this.timeline.script, bug });
      const next = timeline.script.steps.find(({ at }) => at > position)?.at ?? Infinity;
      this.branches = this.branches.map((one) =>
        one.epoch === branch.epoch ? { ...one, script: { ...one.script, bug } } : one,
      );
      this.#show(branch, timeline);
      // If the cluster is frozen, show the end of the last manual step, which may take longer under the new rules.
      this.timeTravel.show(
        frame.isFrozen ? Math.max(position, timeline.frameAt(next - 1).at) : position,
      );
    });
  }

  /** Returns the timeline of a branch, and simulates its script first unless it is the current branch. */
  async timelineOf({ number, script }: SimulationBranch): Promise<SimulationTimeline> {
    return number === this.branch.number ? this.timeline : this.#simulate(script);
  }

  /**
   * Runs `work` in chunks, and shows its progress. Simulated time stands still meanwhile.
   * @param budgetMs if the work needs longer than this, it pauses until {@link resumeWork} is called
   */
  async runWithProgress<T>(work: Generator<number, T>, budgetMs = Infinity): Promise<T> {
    const pause = createEventLoopYielder(this.#work.signal);
    const spent = new Stopwatch();
    let mayAsk = budgetMs < Infinity;
    this.progress = 0;
    try {
      for (let events = 0; ; events++) {
        const next = work.next();
        if (next.done) return next.value;
        const spentMs = spent.read();
        if (!(await pause())) continue;
        this.progress = next.value;
        if (
          mayAsk &&
          exceedsTimeBudget(spentMs, events < sampleEvents ? 1 : next.value, budgetMs)
        ) {
          mayAsk = false;
          await new Promise<void>((resolve) => (this.resumeWork = resolve));
          this.resumeWork = null;
        }
        spent.resume();
      }
    } finally {
      this.progress = null;
    }
  }

  /** Cancels the long computation in progress. The stage keeps its previous state. */
  cancel(): void {
    this.#work.abort(new Error('You have cancelled the simulation.'));
    this.#work = new AbortController();
  }

  close(): void {
    this.#work.abort(new Error('The simulation was closed.'));
    this.timeTravel?.close();
  }

  #change(change: () => Promise<void>): Promise<void> {
    this.#changes = this.#changes.then(change).catch((error: Error) => {
      this.problem = error.message;
    });
    return this.#changes;
  }

  async #act(wanted: readonly ScriptAction[]): Promise<void> {
    const { timeline, frame, timeTravel } = this;
    if (wanted.length === 0) return;
    if (this.isByHand) timeTravel.show(timeTravel.position);
    const actions: readonly ScriptAction[] =
      this.isByHand && !frame.isFrozen ? [{ type: 'freeze' }, ...wanted] : wanted;
    const until = frame.isFrozen ? frame.at : Math.floor(timeTravel.position);
    // Manual steps are spaced apart in time, so that the time bar can show and play them one by one.
    const isAtRest = frame.isFrozen && !frame.isFlowing;
    const at = until + (isAtRest ? 2 * timeline.simulation.timing.heartbeatTicks : 1);
    if (frame === timeline.last) {
      timeline.act(Math.max(at, timeline.now + 1), actions);
      this.#show(this.branch, timeline);
      timeTravel.seek(timeline.now);
    } else await this.#branchOff(until, at, actions);
    this.deskPlayback.afterAct(actions);
  }

  #passes({ script }: SimulationBranch, stop: CaptionedStop): boolean {
    return divergenceTickOf(script.steps, stop.steps ?? this.scenario.script.steps) > stop.at;
  }

  /**
   * Starts a branch with the steps up to tick `until`, plus `actions` at tick `at`. Reuses a matching branch if one
   * exists.
   */
  async #branchOff(until: Ticks, at: Ticks, actions: readonly ScriptAction[]): Promise<void> {
    const { epoch, script: before } = this.branch;
    const steps = [...before.steps.filter((step) => step.at <= until), ...stepsAt(at, ...actions)];
    const known = [this.branch, ...this.branches].find(
      (one) => one.epoch === epoch && divergenceTickOf(one.script.steps, steps) > at,
    );
    const script = { ...before, steps, until: at };
    const timeline = await (known ? this.timelineOf(known) : this.#simulate(script));
    this.#show(known ?? this.#addBranch(epoch, script), timeline);
    this.timeTravel.seek(timeline.frames.find((one) => one.at >= at && !one.isFlowing)?.at ?? at);
  }

  async #simulate(script: Script, budgetMs = Infinity): Promise<SimulationTimeline> {
    const harness = await protocolOfScript(script).harness();
    const shown = this.timeline?.script;
    const isAlike = shown?.world === script.world && shown.bug === script.bug;
    const until = isAlike
      ? Math.min(script.until, divergenceTickOf(shown.steps, script.steps) - 1)
      : 0;
    const same = until > 0 ? { of: this.timeline, until } : undefined;
    const timeline = new SimulationTimeline(script, harness, same, true);
    await this.runWithProgress(timeline.play(), budgetMs);
    return timeline;
  }

  #addBranch(epoch: number, script: Script): SimulationBranch {
    const branch = { number: this.branches.length + 1, epoch, script };
    this.branches = [...this.branches, branch];
    return branch;
  }

  /** Shows a branch on the stage. The previous branch saves its script as far as it was played. */
  #show({ number }: SimulationBranch, timeline: SimulationTimeline): void {
    this.branches = this.branches.map((one) => {
      if (one.number === number) return { ...one, script: timeline.script };
      return one.number === this.branch?.number ? { ...one, script: this.timeline.script } : one;
    });
    this.branch = this.branches[number - 1] as SimulationBranch;
    this.timeline = timeline;
    timeline.observer.timeline.earlierClusters = this.branch.epoch;
    this.timeTravel ??= new TimeTravel({
      run: () => this.timeline.run,
      broadcast: null,
      simulated: createSimulatedTimeControl(this, () => this.#show(this.branch, this.timeline)),
    });
    this.timeTravel.publish();
  }
}
