/** Runs one seed or script to its end or to the first violation. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import { isDeskLie } from '#protocols/shared/checking/desk-act.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Script, ScriptStep, ScriptWorld } from '#protocols/shared/checking/schedule.ts';
import { type AnyHarness, enabledMessageNames } from '#protocols/shared/checking/harness.ts';
import { clusterTiming, type ProfileName } from '#protocols/shared/contract/timing.ts';
import { RandomFaultSource } from './faults/random-faults.ts';
import { drawLiarPlan } from './faults/liar-plan.ts';
import type { FaultCounts } from './faults/counts.ts';
import { forensicRecordOf, type ForensicRecord } from './checks/forensics.ts';
import { HealingStepSource, type UnhealedMachineMode } from './faults/healing.ts';
import {
  drawTactics,
  usableTactics,
  withProbeClients,
  withTactics,
  type TacticName,
} from './faults/tactics/strategy.ts';
import { startTactics } from './faults/tactics/start-tactics.ts';
import { checkClientAnswers, notLinearizableTitle, countStaleReads } from './checks/history.ts';
import {
  hasDeskSteps,
  ScriptPlayback,
  stepSourceOf,
  type ScriptPlaybackOptions,
} from './scripts/playback.ts';
import type { Simulation, SimulationOptions } from './simulation.ts';
import {
  busySwarm,
  drawSwarm,
  recoverableSwarm,
  swarmAtPace,
  synchronousSwarm,
  withoutFaultKind,
  swarmWithoutNewcomers,
  swarmWithSwitches,
  type SwarmConfig,
} from './faults/swarm.ts';

/**
 * `safety`: faults never stop. `liveness`: at some point a core is healed, and must converge. `busy`: clients write a
 * lot, and continue after the healing; no replica may fall behind, and no client may stay without an answer.
 */
export const simulationModes = ['safety', 'liveness', 'busy'] as const;
export type SimulationMode = (typeof simulationModes)[number];

export interface SeedRunOptions {
  readonly seed: number;
  readonly nodes: number;
  readonly mode: SimulationMode;
  readonly eventsMax: number;
  /** By default, `fast`. */
  readonly pace?: ProfileName;
  /** The number of clients. By default it is drawn from the seed. */
  readonly clients?: number;
  readonly outsiders?: UnhealedMachineMode;
  /** Number of liars; `tolerated`: a random number that the protocol tolerates. */
  readonly liars?: number | 'tolerated';
  /** The names of the protocol's switches that are on. */
  readonly switches?: readonly string[];
  /**
   * The tactics: faults that react to the cluster's state. None by default. With `drawn`, the seed chooses them, except
   * in busy mode, which then has none.
   */
  readonly tactics?: readonly TacticName[] | 'drawn';
}

export interface SimulationRunOptions extends Omit<SimulationOptions, 'world'> {
  /** Called with the simulation of a seed before it starts, so that the caller can add client programs. */
  readonly onCreated?: (simulation: Simulation) => void;
}

export interface RunOutcome {
  readonly violation: Violation | null;
  readonly world: ScriptWorld;
  /** All injected steps, ready for a script. */
  readonly steps: readonly ScriptStep[];
  readonly events: number;
  /** The total number of steps that replicas took. */
  readonly replicaSteps: number;
  /** Length of the run. */
  readonly ticks: Ticks;
  readonly faults: FaultCounts;
  readonly leaders: number;
  /** Snapshots that replicas took of their own state, and snapshots installed from others. */
  readonly snapshotsTaken: number;
  readonly snapshotsInstalled: number;
  /** Committed membership changes. */
  readonly memberships: number;
  /** The titles of the protocol's deep states that an honest replica reached. */
  readonly reached: readonly string[];
  /** The number of executed entries, decided instances or accepted writes, depending on the kind of protocol. */
  readonly commits: number;
  readonly requests: number;
  /** The longest wait for an answer after the healing, in longest election timeouts; 0 if none was judged. */
  readonly longestWait: number;
  /** Local reads that were stale: some client had already seen a newer state. */
  readonly staleReads: number;
  /** Reads that a leader has served under its lease. */
  readonly leaseReads: number;
  /** Whether the linearizability check gave up, or never started. */
  readonly historyOpen: boolean;
  /** Number of replicas that lied, or whose disks lost acknowledged writes. */
  readonly liars: number;
  /** For each behaviour that had an effect: how many messages it changed, added or withheld. */
  readonly lies: Readonly<Record<string, number>>;
  /** The evidence and forks that were found; `null` without liars or without signatures. */
  readonly forensics: ForensicRecord | null;
}

/** Runs `seed`, which determines the world and its faults, for the requested number of events. */
export function runSeed(options: SimulationRunOptions, seedOptions: SeedRunOptions): RunOutcome {
  return play(playbackOfSeed(options, seedOptions), {
    eventsMax: seedOptions.eventsMax,
    until: Infinity,
  });
}

/** The cluster of a seed with its faults, not yet started. */
export function playbackOfSeed(
  options: SimulationRunOptions,
  seedOptions: SeedRunOptions,
): ScriptPlayback {
  const { seed, nodes, mode, outsiders = 'meddling', liars: count = 0 } = seedOptions;
  const { harness } = options;
  const tactics = tacticsFor(harness, seedOptions);
  const swarm = swarmFor(harness, seedOptions, tactics);
  const { switches } = swarm.world;
  const styles = { isHoarding: tactics.includes('hoard'), isAtDesk: tactics.includes('desk') };
  const { liars, turns } = drawLiarPlan(harness, { seed, nodes, count, switches, ...styles });
  const faultsMax = harness.faultsTolerated(nodes, switches);
  const mayLose = Math.max(0, faultsMax - liars.length);
  const names = enabledMessageNames(harness, switches);
  const { convergence } = harness;
  // A replica that forgets its state needs a majority of the others to recover, so all machines must be healed.
  const crashLosesState = harness.crashLosesState(switches);
  const isSynchronous = harness.timing === 'synchronous';
  const healing = {
    outsiders,
    faultsMax: crashLosesState || isSynchronous ? 0 : faultsMax,
    convergence,
    liars,
    isBusy: mode === 'busy',
    // Heal without tactics if the protocol has no log, because it then has no clients.
    tactics: harness.protocol.instances ? [] : tactics,
  };
  const sourceFor = (simulation: Simulation) => {
    options.onCreated?.(simulation);
    // In the synchronous model, a machine that has crashed once counts as faulty for the whole run.
    const faulty = new Set(liars);
    const mayFail = (machine: number): boolean => {
      if (!faulty.has(machine) && faulty.size >= faultsMax) return false;
      faulty.add(machine);
      return true;
    };
    // A machine whose disk loses acknowledged writes also counts as faulty (DK3). An unordered protocol needs no such
    // limit, because it has no guarantee that the loss could break.
    const mayForget = (machine: number): boolean =>
      Boolean(harness.protocol.isUnordered) ||
      (mode === 'safety' && harness.liarsTolerated(nodes, switches) > 0 && mayFail(machine));
    const wantsInput = (machine: number) =>
      simulation.summary(machine)?.instances?.open.wantsInput === true;
    const view = {
      ...(harness.protocol.instances && { wantsInput }),
      leader: () => simulation.leader(),
      mayAsk: (client: number) => simulation.clients.mayAsk(client),
      mayCrash(machine: number) {
        if (simulation.machines[machine]?.unstored && !mayForget(machine)) return false;
        if (isSynchronous) return mayFail(machine);
        return !crashLosesState || withoutMemory(simulation, machine) <= faultsMax;
      },
    };
    const faults = new RandomFaultSource(swarm, view, {
      names,
      faultsMax: crashLosesState ? 0 : mayLose,
      turns,
    });
    startTactics(simulation, faults.planner, tactics);
    if (mode === 'safety') return faults;
    return new HealingStepSource(faults, swarm.world, { ...healing, timing: simulation.timing });
  };
  const world = { ...withProbeClients(swarm.world, tactics), checksCauses: true };
  return new ScriptPlayback(optionsFor(options, world, turns), sourceFor);
}

/** How many replicas are down or recovering once `machine` has crashed too. */
function withoutMemory(simulation: Simulation, machine: number): number {
  const summaries = simulation.machines.map((_, i) =>
    i === machine ? null : simulation.summary(i),
  );
  return summaries.filter((summary) => !summary || summary.isRecovering).length;
}

/**
 * With more liars than it tolerates, a BFT protocol guarantees nothing, so we turn the checkers off and only check who
 * is convicted. They stay on for protocols without a log, which have no certificates to show a fork.
 */
function optionsFor(
  options: SimulationRunOptions,
  world: ScriptWorld,
  steps: readonly ScriptStep[],
): ScriptPlaybackOptions {
  const { harness } = options;
  const liars = liarsIn(steps);
  const hasForensics = harness.protocol.accountability !== null && liars.size > 0;
  const isBeyond = hasForensics && liars.size > harness.liarsTolerated(world.nodes, world.switches);
  return {
    checkers: isBeyond && !harness.protocol.instances ? 'off' : 'on',
    ...options,
    world,
    hasForensics,
    hasDesks: hasDeskSteps(steps),
  };
}

/** The machines that lie in `steps`, or crash while their disk lies. */
function liarsIn(steps: readonly ScriptStep[]): ReadonlySet<number> {
  const liars = new Set<number>();
  const lyingDisks = new Set<number>();
  for (const step of steps) {
    if (step.type === 'disk' && step.disk?.type === 'lying') lyingDisks.add(step.machine);
    else if (step.type === 'disk') lyingDisks.delete(step.machine);
    else if (step.type === 'turn') liars.add(step.machine);
    else if (step.type === 'desk' && isDeskLie(step.act)) liars.add(step.machine);
    else if (step.type === 'crash' && lyingDisks.has(step.machine)) liars.add(step.machine);
  }
  return liars;
}

function tacticsFor(harness: AnyHarness, seedOptions: SeedRunOptions): readonly TacticName[] {
  const { seed, mode, tactics = [], switches = [] } = seedOptions;
  const run = { harness, switches, isHealed: mode !== 'safety' };
  if (tactics !== 'drawn') return usableTactics(tactics, run);
  return mode === 'busy' ? [] : drawTactics(seed, run);
}

/** Draws a run's fault configuration, without the faults and operations that the protocol does not support. */
function swarmFor(
  { protocol, timing }: AnyHarness,
  { seed, nodes, mode, clients, outsiders, switches = [], pace = 'fast' }: SeedRunOptions,
  tactics: readonly TacticName[],
): SwarmConfig {
  const { operations, instances } = protocol;
  const drawn = withTactics(drawSwarm(seed, nodes), tactics);
  let swarm = swarmWithSwitches(mode === 'busy' ? busySwarm(drawn) : drawn, switches);
  if (pace !== 'fast') swarm = swarmAtPace(swarm, pace, clusterTiming(pace, protocol, nodes));
  if (clients) swarm = { ...swarm, world: { ...swarm.world, clients } };
  if (!operations.includes('transferLeadership')) swarm = withoutFaultKind(swarm, 'transfer');
  if (!operations.includes('changeMembership')) {
    swarm = swarmWithoutNewcomers(withoutFaultKind(swarm, 'membership'));
  }
  if (instances) swarm = withoutFaultKind(withoutFaultKind(swarm, 'vanish'), 'flood');
  if (timing === 'synchronous') swarm = synchronousSwarm(swarm);
  // In this mode the healing chooses which machines stay down, so no random fault may destroy a disk.
  if (outsiders === 'crashed') swarm = withoutFaultKind(swarm, 'lose');
  return mode === 'safety' ? swarm : recoverableSwarm(swarm);
}

/** Plays a script, with the protocol or the bug of `options`. */
export function runScript(options: SimulationRunOptions, script: Script): RunOutcome {
  const { world, steps, until } = script;
  const all = optionsFor(options, world, steps);
  return play(new ScriptPlayback(all, () => stepSourceOf(steps)), { eventsMax: Infinity, until });
}

function play(
  playback: ScriptPlayback,
  end: { readonly eventsMax: number; readonly until: Ticks },
): RunOutcome {
  const { simulation, source } = playback;
  const { queue, monitor, clients, liars } = simulation;
  const { world, harness } = simulation.options;
  const steps: ScriptStep[] = [];
  simulation.start();
  while (monitor.violation === null && !playback.forensics?.fork) {
    const isHealed = playback.convergence !== null;
    if (!isHealed && simulation.events >= end.eventsMax && !source.endFaultPhase(queue.now)) break;
    const at = playback.next;
    if (at === Infinity || (!isHealed && at > end.until)) break;
    const step = playback.runNext();
    if (step) steps.push(step);
    if ((isHealed || step?.type === 'heal') && playback.convergence === null) break;
  }
  let { violation } = monitor;
  const judged = violation === null && simulation.isChecked;
  const history = judged ? checkClientAnswers(simulation) : 'open';
  const reached = [...monitor.reached];
  if (typeof history === 'object') {
    if (harness.protocol.isUnordered) reached.push(notLinearizableTitle);
    else violation = history;
  }
  const forensics = forensicRecordOf(playback.forensics);
  const faulty = simulation.machines.filter(({ self }) => simulation.isFaulty(self)).length;
  violation =
    (forensics &&
      accountabilityViolationOf(
        forensics,
        faulty,
        harness.liarsTolerated(world.nodes, world.switches),
      )) ??
    violation;
  return {
    violation,
    world,
    steps,
    events: simulation.events,
    replicaSteps: monitor.steps,
    ticks: queue.now,
    faults: simulation.counts,
    leaders: monitor.leaders,
    snapshotsTaken: monitor.snapshotsTaken,
    snapshotsInstalled: monitor.snapshotsInstalled,
    memberships: monitor.memberships,
    reached,
    commits: monitor.applied.length + monitor.decided.size + monitor.taken,
    requests: clients.history.length,
    longestWait: (playback.answers?.longest ?? 0) / simulation.timing.electionTicksMax,
    staleReads: judged ? countStaleReads(clients.history) : 0,
    leaseReads: clients.history.filter(({ served, result }) => served === 'lease' && result).length,
    historyOpen: history === 'open',
    liars: faulty,
    lies: liars.lies,
    forensics,
  };
}

/**
 * Checks that no honest replica is convicted; and with at most 2f liars, that a fork convicts at least f + 1 (V2).
 */
function accountabilityViolationOf(
  { framed, fork }: ForensicRecord,
  liars: number,
  liarsTolerated: number,
): Violation | null {
  if (framed.length > 0) {
    return { id: 'V1', text: `${framed.join(', ')} is convicted but never lied` };
  }
  const isOwed = fork?.verdict === 'cannot tell' && liars <= 2 * liarsTolerated;
  if (!isOwed) return null;
  return {
    id: 'V2',
    text: `${fork.what} forked, and the evidence cannot tell: ${fork.because}`,
  };
}
