/**
 * A simulated cluster in the page, with all its branches. Everything that a person does is a step of a script. A step
 * at the end of a branch extends it; a step in its past begins another.
 */
import type { Scenario, Stop, Version } from '#protocols/shared/checking/scenario.ts';
import { stepsAt, type ScriptAction, type Script } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import { budgets } from '#runtime/budget/limits.ts';
import type { Supervision } from '#runtime/budget/supervisor.ts';
import { isTooLong, pauses, Stopwatch } from '#runtime/budget/time.ts';
import type { StoreView } from '#ui/cluster/model/store.ts';
import { LookBack } from '#ui/cluster/time/look-back.svelte.ts';
import type { PastPicture } from '#ui/cluster/time/run.ts';
import { scriptActionsOf } from './actions.ts';
import { partingOf, type Branch } from './branches/branches.ts';
import type { Frame } from './frame.ts';
import {
  flightsAt,
  machinesKnown,
  machinesOf,
  simulatedPicture,
  type WorldCast,
} from './picture.ts';
import { simulatedTime } from './simulated-time.ts';
import { Timeline } from './timeline.ts';
import { protocolOf } from './words.ts';

/** How a simulated cluster begins. */
export interface Opening {
  readonly scenario: Scenario;
  /** `running`: it plays at once. `start`, `end`: it waits at that end of its script. */
  readonly at: 'running' | 'start' | 'end';
  /** The machine whose controls are shown first; 0 by default. */
  readonly machine?: number;
  /** A sentence that people must read first. */
  readonly warning?: string;
  /** Set for a stranger's script: it rejects with the reason if the page must not play it. */
  readonly check?: (supervision: Supervision<number>) => Promise<void>;
}

/** Events before the progress says anything about the rest: the first ones run in code that is not compiled yet. */
const sampleEvents = 2_000;

export class World {
  /** The scenario of each epoch. */
  epochs = $state.raw<readonly Scenario[]>([]);
  branches = $state.raw<readonly Branch[]>([]);
  /** The branch on the stage, and how far it is played. */
  branch = $state.raw() as Branch;
  timeline = $state.raw() as Timeline;
  lookBack = $state.raw() as LookBack;
  /** The machine whose controls are shown. */
  machine = $state(0);
  /** Whether the stage shows only what that machine can know. */
  isSubjective = $state(false);
  isByHand = $state(false);
  /** The state that an epoch without a log passes on to the next. */
  kept = $state.raw<StoreView | null>(null);
  /** The share of long work that is done, from 0 to 1; `null`: there is none. */
  progress = $state<number | null>(null);
  problem = $state('');
  /** Set while a stranger's script has used up its time, and waits: this function lets it go on. */
  goOn = $state.raw<(() => void) | null>(null);
  /** Changes take place in the order in which they were asked for. */
  #changes: Promise<void> = Promise.resolve();
  /** Aborted to end the long work that is going on. */
  #work = new AbortController();

  readonly scenario = $derived(this.epochs[this.branch.epoch] as Scenario);
  readonly version = $derived(
    this.scenario.versions.find(({ bug }) => bug === this.branch.script.bug) as Version,
  );
  /** The stops that this branch passes. */
  readonly stops = $derived(this.version.stops.filter((stop) => this.#passes(this.branch, stop)));
  /** The number of the event on the stage. */
  readonly event = $derived(this.timeline.indexAt(this.lookBack.position));
  readonly frame = $derived(this.timeline.frames[this.event] as Frame);
  readonly cast: WorldCast = $derived({
    genesis: { ...this.timeline.genesis, epoch: this.branch.epoch + 1 },
    name: this.timeline.story.name,
    self: this.timeline.simulation.idOf(this.machine),
  });
  readonly machines = $derived(
    this.isSubjective
      ? machinesKnown(this.timeline.frames, this.event, this.cast)
      : machinesOf(this.frame, this.cast),
  );
  readonly events = $derived(
    this.isSubjective
      ? this.lookBack.run.events.filter(({ about }) => about[0] === this.cast.self)
      : this.lookBack.run.events,
  );
  readonly picture: PastPicture = $derived.by(() => {
    const { timeline, lookBack, frame, cast, isSubjective } = this;
    const flights = flightsAt(timeline, lookBack.position, lookBack.clock.rate);
    return {
      ...simulatedPicture(frame, cast, this.machines),
      flights: isSubjective ? flights.filter(({ from }) => from === cast.self) : flights,
      removed: (lookBack.picture as PastPicture).removed,
    };
  });

  /** Begins the first or a further epoch. Until the first has begun, only `progress` and `problem` can be read. */
  open(opening: Opening | Promise<Opening>): Promise<void> {
    return this.#change(async () => {
      const { scenario, at, machine = 0, warning = '', check } = await opening;
      const { script, versions } = scenario;
      await check?.({ signal: this.#work.signal, told: (share) => (this.progress = share) });
      const timeline = await this.#played(script, check ? budgets.simulation.pageMs : Infinity);
      const epoch = this.epochs.length;
      this.epochs = [...this.epochs, scenario];
      this.machine = machine;
      this.#show(this.#added(epoch, timeline.script), timeline);
      for (const { steps, at: until } of versions[0]?.stops ?? []) {
        if (steps) this.#added(epoch, { ...script, steps: [...steps], until });
      }
      // A run that never converges is detected only after the end of its script.
      const isJudgedLater = script.steps.some(({ type }) => type === 'heal');
      const end = isJudgedLater ? (timeline.story.violation?.at ?? script.until) : script.until;
      this.lookBack.show(at === 'start' ? 0 : end);
      this.lookBack.rate = script.world.pace ? 1 : 0.1;
      this.isByHand = this.frame.isFrozen && !scenario.showsPicture;
      this.problem = warning;
      if (at === 'running') this.lookBack.toggle();
    });
  }

  /** The steps that perform a person's `action` on `machine` at the moment on the stage. */
  stepsFor(action: ReplicaAction, machine: number): readonly ScriptAction[] {
    return scriptActionsOf(action, machine, this.frame, this.branch.script);
  }

  /** Does this at the moment on the stage. By hand, time stands still from then on. */
  act(...wanted: readonly ScriptAction[]): Promise<void> {
    return this.#change(() => this.#act(wanted));
  }

  /** The same for a person's `action`. Its steps build on those of the action before, which may still be played. */
  perform(action: ReplicaAction, machine: number): Promise<void> {
    return this.#change(() => this.#act(this.stepsFor(action, machine)));
  }

  /** Shows the branch with this number at tick `at`, by default at its end. */
  goTo(number: number, at: Ticks = Infinity): Promise<void> {
    return this.#change(async () => {
      const branch = this.branches[number - 1] as Branch;
      const timeline = await this.timelineOf(branch);
      if (branch.epoch !== this.branch.epoch) this.machine = 0;
      this.#show(branch, timeline);
      this.lookBack.show(at);
    });
  }

  goToStop(stop: Stop): Promise<void> {
    const ours = [this.branch, ...this.branches].filter(({ epoch }) => epoch === this.branch.epoch);
    return this.goTo((ours.find((one) => this.#passes(one, stop)) ?? this.branch).number, stop.at);
  }

  /** Plays the same steps of all branches of this epoch with another version of the rules. */
  choose({ bug }: Version): Promise<void> {
    return this.#change(async () => {
      const { branch, frame } = this;
      const { position } = this.lookBack;
      const timeline = await this.#played({ ...this.timeline.script, bug });
      const next = timeline.script.steps.find(({ at }) => at > position)?.at ?? Infinity;
      this.branches = this.branches.map((one) =>
        one.epoch === branch.epoch ? { ...one, script: { ...one.script, bug } } : one,
      );
      this.#show(branch, timeline);
      // With other rules, the last step by hand may take longer.
      this.lookBack.show(
        frame.isFrozen ? Math.max(position, timeline.frameAt(next - 1).at) : position,
      );
    });
  }

  /** `branch`, played to its end. */
  async timelineOf({ number, script }: Branch): Promise<Timeline> {
    return number === this.branch.number ? this.timeline : this.#played(script);
  }

  /**
   * Does `work` piece by piece, and shows its progress. Time stands still meanwhile.
   *
   * @param budgetMs after so much work, it waits for {@link goOn}
   */
  async during<T>(work: Generator<number, T>, budgetMs = Infinity): Promise<T> {
    const pause = pauses(this.#work.signal);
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
        if (mayAsk && isTooLong(spentMs, events < sampleEvents ? 1 : next.value, budgetMs)) {
          mayAsk = false;
          await new Promise<void>((resolve) => (this.goOn = resolve));
          this.goOn = null;
        }
        spent.resume();
      }
    } finally {
      this.progress = null;
    }
  }

  /** Ends the long work that is going on. The stage stays as it was. */
  cancel(): void {
    this.#work.abort(new Error('You have cancelled the simulation.'));
    this.#work = new AbortController();
  }

  close(): void {
    this.#work.abort(new Error('The simulation was closed.'));
    this.lookBack?.close();
  }

  #change(change: () => Promise<void>): Promise<void> {
    this.#changes = this.#changes.then(change).catch((error: Error) => {
      this.problem = error.message;
    });
    return this.#changes;
  }

  async #act(wanted: readonly ScriptAction[]): Promise<void> {
    const { timeline, frame, lookBack } = this;
    if (wanted.length === 0) return;
    if (this.isByHand) lookBack.show(lookBack.position);
    const actions: readonly ScriptAction[] =
      this.isByHand && !frame.isFrozen ? [{ type: 'freeze' }, ...wanted] : wanted;
    const until = frame.isFrozen ? frame.at : Math.floor(lookBack.position);
    // Steps by hand keep a distance, so that the time bar can show and play them one by one.
    const isAtRest = frame.isFrozen && !frame.isFlowing;
    const at = until + (isAtRest ? 2 * timeline.simulation.timing.heartbeatTicks : 1);
    if (frame !== timeline.last) return this.#branchOff(until, at, actions);
    timeline.act(Math.max(at, timeline.now + 1), actions);
    this.#show(this.branch, timeline);
    lookBack.seek(timeline.now);
  }

  #passes({ script }: Branch, stop: Stop): boolean {
    return partingOf(script.steps, stop.steps ?? this.scenario.script.steps) > stop.at;
  }

  /** Keeps the steps up to `until`, and adds `actions` at `at`. If a branch does just that already, shows that one. */
  async #branchOff(until: Ticks, at: Ticks, actions: readonly ScriptAction[]): Promise<void> {
    const { epoch, script: before } = this.branch;
    const steps = [...before.steps.filter((step) => step.at <= until), ...stepsAt(at, ...actions)];
    const known = [this.branch, ...this.branches].find(
      (one) => one.epoch === epoch && partingOf(one.script.steps, steps) > at,
    );
    const script = { ...before, steps, until: at };
    const timeline = await (known ? this.timelineOf(known) : this.#played(script));
    this.#show(known ?? this.#added(epoch, script), timeline);
    this.lookBack.seek(timeline.frames.find((one) => one.at >= at && !one.isFlowing)?.at ?? at);
  }

  async #played(script: Script, budgetMs = Infinity): Promise<Timeline> {
    const harness = await protocolOf(script).harness();
    const shown = this.timeline?.script;
    const isAlike = shown?.world === script.world && shown.bug === script.bug;
    const until = isAlike ? Math.min(script.until, partingOf(shown.steps, script.steps) - 1) : 0;
    const timeline = new Timeline(
      script,
      harness,
      until > 0 ? { of: this.timeline, until } : undefined,
    );
    await this.during(timeline.play(), budgetMs);
    return timeline;
  }

  #added(epoch: number, script: Script): Branch {
    const branch = { number: this.branches.length + 1, epoch, script };
    this.branches = [...this.branches, branch];
    return branch;
  }

  /** Puts `branch` on the stage. The branch that leaves it keeps all that was played. */
  #show({ number }: Branch, timeline: Timeline): void {
    this.branches = this.branches.map((one) => {
      if (one.number === number) return { ...one, script: timeline.script };
      return one.number === this.branch?.number ? { ...one, script: this.timeline.script } : one;
    });
    this.branch = this.branches[number - 1] as Branch;
    this.timeline = timeline;
    this.lookBack ??= new LookBack({
      run: () => this.timeline.run,
      tell: null,
      simulated: simulatedTime(this, () => this.#show(this.branch, this.timeline)),
    });
    this.lookBack.publish();
  }
}
