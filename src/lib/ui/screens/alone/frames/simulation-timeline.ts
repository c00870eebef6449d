/**
 * Plays one script on demand. It keeps a frame for every tick at which something happened, so going back needs no
 * simulation. During a freeze, one manual step and all its effects are one frame; “Deliver all” has one frame per round
 * of messages.
 */
import { deskLieId } from '#protocols/shared/checking/desk-act.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { stepsAt, type ScriptAction, type Script } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import { inputBudgets, formatThousands, OverBudgetError } from '#runtime/budget/limits.ts';
import { createEventLoopYielder, Stopwatch } from '#runtime/budget/time-budget.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import {
  describeStepInput,
  wholeMessagesOf,
  type RecordedStep,
} from '#runtime/replay/recorded-step.ts';
import type { Genesis } from '#runtime/membership/genesis.ts';
import { endDigestOf } from '#runtime/simulator/scripts/end-digest.ts';
import type { StoredScript } from '#runtime/simulator/scripts/script-check.ts';
import { runTooBusyError } from '#runtime/simulator/scripts/work-meter.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';
import { playbackOf, type ScriptPlayback } from '#runtime/simulator/scripts/playback.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { describeLie } from '#runtime/tab/replica/make-liar.ts';
import type { RecordedStepFinder } from '#ui/cluster/diagram/recorded-steps.ts';
import {
  momentIndexAt,
  type HistoryMoment,
  type StageHistory,
} from '#ui/cluster/time/stage-history.ts';
import {
  desksAfter,
  lieScheduleAfter,
  ReplicaFrameBuilder,
  type TimelineFrame,
} from './timeline-frame.ts';
import { simulatedPicture } from '../views/simulated-picture.ts';
import { SimulationObserver, simulatedWallClockZero } from './simulation-observer.ts';
import { endpointNameIn } from '../script/script-text.ts';
import { memberOfClient } from '#runtime/simulator/client-members.ts';

/** A run ends after this many frames, to bound its memory, or after a simulated day. */
const framesMax = 150_000;
const ticksMax = 86_400_000;
const unattendedTicksMax = 600_000;
/** The most ticks that a frozen cluster gets to settle after a step. With some lies it would never settle. */
const settleTicksMax = 500;
const { packetsMax } = inputBudgets.simulation;

export class SimulationTimeline {
  readonly harness: AnyHarness;
  readonly simulation: Simulation;
  readonly genesis: BuiltInGenesis;
  readonly observer: SimulationObserver;
  /** The frames captured so far, oldest first. There is always at least one. */
  readonly frames: TimelineFrame[];
  /** The current tick. All events up to it have been simulated. */
  now: Ticks = 0;
  /** Called with every step of a replica from now on. */
  onEvent?: (event: TraceEvent<unknown, unknown>) => void;
  /** Why the run ended early, as a sentence; empty if it did not. */
  problem = '';
  /** The digest of the cluster at the script's own end; `null` unless {@link play} got there. */
  endDigest: string | null = null;
  /** How long one chunk of work may block the page, in ms. A worker may raise this limit. */
  stallMsMax: number = inputBudgets.stallMsMax;
  /** Measures how long the current chunk of work has blocked the page. */
  readonly #stall = new Stopwatch();
  readonly #script: Script;
  readonly #playback: ScriptPlayback;
  readonly #replicas: ReadonlyMap<ReplicaId, ReplicaFrameBuilder>;
  /** The pictures for the time bar, sampled from the frames. */
  readonly #moments: HistoryMoment[];
  #arrived: PacketInTransit[] = [];
  #change: 'a step' | 'events' | null = 'a step';
  #steppedAt: Ticks = 0;
  #attendedAt: Ticks = 0;
  /** A sentence that describes the last message to arrive in this tick. */
  #reached = '';
  #lastLine = 0;

  /**
   * Starts the machines. The steps of tick 0 are played like all later ones.
   * @param same another timeline that is identical up to `until`, whose frames are reused
   * @param hasDesks whether people may act at the message desks. Listing every message takes time and memory
   * @throws if this version does not have the script's bug
   */
  constructor(
    script: Script,
    harness: AnyHarness,
    same?: { of: SimulationTimeline; until: Ticks },
    hasDesks = false,
  ) {
    this.harness = harness;
    this.#script = { ...script, steps: [...script.steps] };
    this.frames = same?.of.frames.filter(({ at }) => at <= same.until) ?? [];
    this.#moments = same ? same.of.#moments.filter(({ at }) => at <= same.until) : [];
    const { protocol } = harness;
    this.#playback = playbackOf(this.#script, harness, {
      hasForensics: true,
      ...(hasDesks && { hasDesks }),
      onDeed: (self, deed) => {
        this.observer.addDeed(self, deed);
        // A prepared edit declares a lie, and a held message stops the clocks, without a step of the script.
        this.#change = 'a step';
      },
      onClientCall: (call) => this.observer.operations.add(call),
      onClientSend: (call, to) => this.observer.operations.add(call, to),
      spend: (now) => {
        if (this.#stall.read() <= this.stallMsMax) return;
        throw runTooBusyError(now, 'one moment takes too long to simulate');
      },
      trace: (event) => {
        this.#replicas.get(event.replica)?.add(event);
        this.observer.addEvent(event);
        this.onEvent?.(event);
      },
      lied: (self, what, lie) => {
        const report = describeLie(protocol, what, lie);
        if (what === deskLieId) this.observer.declareLies(self);
        if (report) this.#replicas.get(self)?.lied(report);
      },
      arrived: (one) => {
        const { isUp, paused } = simulation.machines[one.to] ?? {};
        if (one.packet.type === 'envelope' && isUp && !paused) this.#arrived.push(one);
        this.#reached = `A message from ${endpointNameIn(script, one.from)} reaches ${endpointNameIn(script, one.to)}`;
        this.#change ??= 'events';
      },
    });
    const { simulation } = this.#playback;
    this.simulation = simulation;
    this.#replicas = new Map(
      simulation.machines.map(({ self }, i) => [
        self,
        new ReplicaFrameBuilder(simulation, protocol, i),
      ]),
    );
    this.genesis = genesisOf(script, simulation, harness);
    this.observer = new SimulationObserver(this.#playback, script, this.genesis);
    for (const frame of this.frames) this.observer.recall(frame);
    simulation.start();
    // Capture a frame before the first step, so that a replica that crashes at once still has a state and a logged
    // start.
    this.#capture();
  }

  /** A copy of the script with all steps so far, ending at the current tick. */
  get script(): Script {
    return { ...this.#script, steps: [...this.#script.steps], until: this.now };
  }

  /** {@link script} with the digest of the current tick, for a link or a file. */
  get storedScript(): StoredScript {
    // An aborted tick is played only in part, so nobody could reproduce its digest.
    return this.problem ? this.script : { ...this.script, endDigest: endDigestOf(this.#playback) };
  }

  get run(): StageHistory {
    const events = this.observer.eventLog.lines;
    return {
      moments: this.#moments,
      events,
      timeline: this.observer.timeline,
      isExact: true,
      zeroAt: simulatedWallClockZero,
      end: this.now,
    };
  }

  get last(): TimelineFrame {
    return this.frames.at(-1) as TimelineFrame;
  }

  /** Whether playback should pause because the user has been idle for too long. Each simulated minute costs megabytes. */
  get isUnattended(): boolean {
    return this.now - Math.max(this.#steppedAt, this.#attendedAt) >= unattendedTicksMax;
  }

  /** Records user activity, which resets {@link isUnattended}. */
  attend(): void {
    this.#attendedAt = this.now;
  }

  get isFull(): boolean {
    return this.problem !== '' || this.frames.length >= framesMax || this.now >= ticksMax;
  }

  /** The index of the frame that shows `time`. */
  indexAt(time: number): number {
    return momentIndexAt({ moments: this.frames, isExact: true }, time);
  }

  frameAt(time: number): TimelineFrame {
    return this.frames[this.indexAt(time)] as TimelineFrame;
  }

  /** Plays up to tick `to`, or until `isEnough` holds after a tick. Returns whether it reached `to`. */
  advance(to: Ticks, isEnough: () => boolean = () => false): boolean {
    while (this.#playback.next <= to) {
      if (this.isFull) return false;
      this.#tick();
      if (isEnough()) return false;
    }
    this.now = Math.max(this.now, to);
    return true;
  }

  /**
   * Plays the whole script. After each event it yields its progress, from 0 to 1, so that the page can draw.
   * @throws OverBudgetError
   */
  *play(): Generator<number> {
    const { until, steps } = this.#script;
    const end = Math.max(until, steps.at(-1)?.at ?? 0);
    const isGoingOn = () =>
      this.#playback.next <= end || this.#playback.convergence !== null || this.#isSettling;
    const noteEnd = () => {
      if (this.#playback.next > until) this.endDigest ??= endDigestOf(this.#playback);
    };
    for (noteEnd(); !this.isFull && isGoingOn(); noteEnd()) {
      const events = this.#events();
      while (true) {
        this.#stall.reset();
        if (events.next().done) break;
        yield Math.min(1, this.now / Math.max(1, end));
      }
    }
    if (!this.isFull) this.now = Math.max(this.now, end);
    this.observer.judge();
  }

  /** Adds steps at tick `at`, which must come after {@link now}, and plays them. */
  act(at: Ticks, actions: readonly ScriptAction[]): void {
    this.#script.steps.push(...stepsAt(at, ...actions));
    this.advance(at);
    this.#settle();
  }

  /** Replays the script up to a given step of a replica, to get that step's input and the state before and after it. */
  readonly findStep: RecordedStepFinder = async ({ seat, incarnation, event }) => {
    const machine = this.simulation.machines.findIndex(({ self }) => self === seat);
    let before: ReplicaSummary | null = null;
    let found: RecordedStep | null = null;
    if (!event) return null;
    const again = playbackOf(this.#script, this.harness, {
      checkers: 'off',
      spend: () => undefined,
      trace: ({ replica, number, cause, ...traced }) => {
        if (replica !== seat || traced.incarnation !== incarnation) return;
        const after = number >= event.number - 1 ? again.simulation.summary(machine) : null;
        if (number === event.number && before && after)
          found = {
            protocol: this.genesis.protocol,
            input: describeStepInput(cause),
            before,
            after,
            messages: wholeMessagesOf(this.harness.protocol, cause, traced.effects),
            voters: this.genesis.roster.map(({ id }) => id),
          };
        before = after;
      },
    });
    again.simulation.start();
    const pause = createEventLoopYielder();
    while (!found && again.next <= event.at) {
      again.runNext();
      await pause();
    }
    return found;
  };

  /** Whether a frozen cluster is still processing the effects of the last manual step. */
  get #isSettling(): boolean {
    const { network, machines } = this.simulation;
    if (network.frozenAt === null) return false;
    const { next, source } = this.#playback;
    if (next > this.#steppedAt + settleTicksMax || next === source.next) return false;
    return network.isBusy || machines.some(({ isBusy }) => isBusy);
  }

  get #isFlowing(): boolean {
    const { network } = this.simulation;
    return (
      network.frozenAt !== null && network.isFlowing && network.transit.some((one) => !one.isHeld)
    );
  }

  #settle(): void {
    while (!this.isFull && this.#isSettling) this.#tick();
  }

  /** Plays the next tick without yielding. */
  #tick(): void {
    this.#stall.reset();
    try {
      const events = this.#events();
      while (!events.next().done) continue;
    } catch (error) {
      if (!(error instanceof OverBudgetError)) throw error;
      this.problem = error.message;
    }
  }

  /** Plays the next tick, and yields after each of its events. */
  *#events(): Generator<void> {
    const { simulation } = this;
    const { machines, counts } = simulation;
    const events = simulation.events;
    const lost = counts.cut;
    const writing = machines.filter(({ isBusy }) => isBusy);
    this.now = this.#playback.next;
    while (this.#playback.next === this.now) {
      const step = this.#playback.runNext();
      if (step) {
        this.observer.addStep(step);
        this.#change = 'a step';
        this.#steppedAt = this.now;
      }
      yield;
    }
    const written = writing.find(({ isBusy }) => !isBusy);
    if (written)
      this.observer.addCause(`${this.observer.name(written.self)} has written to its disk`);
    if (counts.cut > lost) this.observer.addCause('A cut link loses a message');
    if (this.#reached !== '') this.observer.addCause(this.#reached);
    this.#reached = '';
    if (simulation.events > events || counts.cut > lost) this.#change ??= 'events';
    if (this.#change && (this.now === 0 || this.#isFlowing || !this.#isSettling)) this.#capture();
  }

  #capture(): void {
    const { network, timing, machines } = this.simulation;
    const { holders } = this.simulation.desks;
    const at = this.now;
    const report = this.observer.nextReport();
    const arrived = this.#arrived;
    const before = this.frames.at(-1);
    // When the clocks stop or start, the timers of all replicas must be read again.
    const change = before?.holders.length === holders.length ? this.#change : 'a step';
    this.#arrived = [];
    this.#change = null;
    if (before && before.at > at) return;
    // For the last frame reused from another timeline, run the frame builders anyway, so that they continue from it.
    const isKnown = before?.at === at && at > 0;
    const replicas = [...this.#replicas.values()].map((one, i) =>
      one.next(before?.replicas[i], change ?? 'events'),
    );
    if (isKnown) return;
    const { transit } = network;
    if (transit.length > packetsMax) {
      throw runTooBusyError(
        at,
        `more than ${formatThousands(packetsMax)} messages are on their way`,
      );
    }
    if (at === 0) {
      this.frames.length = 0;
      this.#moments.length = 0;
    }
    const isFrozen = network.frozenAt !== null;
    const isFlowing = this.#isFlowing;
    const desks = desksAfter(before?.desks, machines);
    const { cluster, reports } = this.observer.show({ replicas, isFrozen, desks, holders });
    const frame = {
      at,
      replicas,
      transit,
      arrived,
      isFrozen,
      isFlowing,
      desks,
      holders,
      cluster,
      reports,
      lieSchedule: lieScheduleAfter(
        before,
        { at, replicas, cluster, ...report },
        this.harness.protocol,
      ),
      ...report,
    };
    this.frames.push(frame);
    const line = this.observer.eventLog.lines.at(-1)?.id ?? 0;
    const isDue = at - (this.#moments.at(-1)?.at ?? -Infinity) >= 4 * timing.heartbeatTicks;
    if (isFlowing || (line === this.#lastLine && !isDue && !isFrozen)) return;
    this.#lastLine = line;
    const picture = simulatedPicture(frame, {
      genesis: this.genesis,
      name: this.observer.name,
      self: null,
    });
    this.#moments.push({ at, picture });
  }
}

type BuiltInGenesis = Genesis & { readonly protocol: ProtocolName };

function genesisOf(
  script: Script,
  { machines }: Simulation,
  { protocol }: AnyHarness,
): BuiltInGenesis {
  const { nodes, newcomers, pace = 'fast', switches } = script.world;
  const roster = machines
    .slice(0, nodes - newcomers)
    .map(({ self: id }) => ({ id, publicKey: '' }));
  const rules = { protocol: protocol.name as ProtocolName, protocolVersion: protocol.version };
  return {
    version: 1,
    room: '',
    epoch: 1,
    ...rules,
    profile: pace,
    roster,
    founder: memberOfClient(0),
    members: [],
    carried: null,
    bug: script.bug,
    switches,
    createdAt: 0,
  };
}
