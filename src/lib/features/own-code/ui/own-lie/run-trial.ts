/** Plays a lie in a simulated cluster, and the same cluster without it. Call it only in a worker or in Node. */
import { ownLieId } from '#protocols/shared/checking/behaviour.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { quietWorld, stepsAt, type Script } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { FileFailure, Sandbox } from '#protocols/shared/contract/sandbox.ts';
import { protocolNamed } from '#protocols/registry.ts';
import {
  compareLieCalls,
  hasLieChanges,
  isUnchangedByLie,
  messageTypeOf,
  type LieCall,
} from '#runtime/lie/comparison.ts';
import { ownLieKind } from '#runtime/lie/own-lie.ts';
import {
  inFlightMessagesAt,
  machineViewsOf,
  simulatedPicture,
} from '#ui/screens/alone/views/simulated-picture.ts';
import { SimulationTimeline } from '#ui/screens/alone/frames/simulation-timeline.ts';
import type { HistoryMoment, StageHistory } from '#ui/cluster/time/stage-history.ts';
import { StatementLog } from './statement-log.ts';
import type {
  LieEvent,
  LieTrialTrace,
  LieMessageSample,
  LieTrialInput,
  MessageTypeSamples,
} from './trial-types.ts';
import type { SeatView } from '#runtime/cluster/seat-view.ts';

/** The most events in a trial. The limit is needed because two liars can amplify each other's messages. */
const eventsMax = 60_000;
/** The most characters of changed messages in a trial. It bounds memory, because the frames keep all packets. */
const charactersMax = 32_000_000;
/** The most samples that are kept for one message type, depending on whether the lie changed any of that type. */
const samplesMax = { changed: 30, unchanged: 3 } as const;
/** The client waits this long after each answer. */
const pauseTicks = 500;

/**
 * Simulates the lie. The same input gives the same trace on every device.
 * @param onProgress called after every tick, with the fraction that is done
 */
export async function runLieTrial(
  trial: LieTrialInput,
  sandbox: Sandbox,
  onProgress: (share: number) => void = () => undefined,
): Promise<LieTrialTrace> {
  const { source, liars, ticks } = trial;
  const harness = await protocolNamed(trial.protocol).harness();
  const script = scriptOf(trial, harness);
  const log = new SampleLog();
  let failure: FileFailure | null = null;
  const kind = ownLieKind(harness, sandbox, {
    stepped(self, calls) {
      log.add(timeline, self, calls);
      statements.addCalls(self, calls);
    },
    failed: (_, first) => (failure ??= first),
  });
  const behaviour = { what: ownLieId, to: null, with: [], when: null, source };
  const turns = liars.map((id) => ({ type: 'turn', machine: id - 1, behaviour }) as const);
  const timeline = timelineOf(
    { ...script, steps: [...stepsAt(0, ...turns), ...script.steps] },
    { ...harness, behaviours: [kind] },
  );
  const voters = timeline.simulation.machines.map(({ self }) => self);
  const statements = new StatementLog(harness.protocol.accountability, voters, liars);
  const decided = play(timeline, trial, statements, (now) => {
    onProgress((0.8 * now) / ticks);
    return log.characters > charactersMax;
  });
  const isCut = timeline.now < ticks;
  const honest = timelineOf(script, harness);
  const asLong = { ...trial, ticks: timeline.now };
  const decidedHonestly = play(honest, asLong, null, (now) => {
    onProgress(0.8 + (0.2 * now) / ticks);
    return false;
  });
  const moments = momentsOf(timeline);
  const tooBusy = `The run ends after ${Math.floor(timeline.now / 1_000)} s: it has too many messages.`;
  return {
    outcome: {
      failure,
      problem: timeline.problem || (isCut ? tooBusy : ''),
      seen: log.seen,
      changed: log.changed,
      ...statements.outcome,
      refused: timeline.simulation.counts.refused,
      decided,
      decidedHonestly,
      leader: timeline.simulation.leader() + 1 || null,
      ...eventsOf(timeline, moments),
    },
    messages: log.types,
    run: { ...withoutRecorder(timeline.run), moments },
  };
}

/** A timeline without a wall-clock limit, so that the outcome is deterministic. The watchdog ends a worker that hangs. */
function timelineOf(script: Script, harness: AnyHarness): SimulationTimeline {
  const timeline = new SimulationTimeline(script, harness);
  timeline.stallMsMax = Infinity;
  return timeline;
}

/** The script of a trial. It has the timing profile Lecture, and one separate client that keeps writing. */
function scriptOf({ protocol, switches, names }: LieTrialInput, harness: AnyHarness): Script {
  const nodes = names.length;
  const world = {
    ...quietWorld,
    nodes,
    clients: nodes + 1,
    pace: 'lecture' as const,
    switches: [...switches],
    names: [...names],
  };
  const steps = stepsAt(0, { type: 'writer', client: nodes, pauseTicks, isNumbered: true });
  const script = { title: 'Your own lie', protocol, bug: null, world, steps, until: 0 };
  // If a timeout decides who leads first, fire the first replica's timer early, so that this replica leads.
  const probe = timelineOf(script, harness);
  probe.advance(1);
  const { leaderTimers } = harness.protocol.terms;
  const timer = probe.simulation.machines[0]?.timers.find(({ name }) =>
    leaderTimers.includes(name),
  );
  if (!timer || harness.protocol.signed || probe.simulation.leader() >= 0) return script;
  return { ...script, steps: [...steps, { type: 'ring', at: 2, machine: 0, timer: timer.name }] };
}

/**
 * Returns the most commands or instances that one of the honest replicas has decided.
 *
 * @param statements gets every step of a replica; `null` in the run without the lie
 * @param isEnough called after each tick
 */
function play(
  timeline: SimulationTimeline,
  { liars, ticks }: LieTrialInput,
  statements: StatementLog | null,
  isEnough: (now: Ticks) => boolean,
): number {
  const { simulation } = timeline;
  const honest = simulation.machines.filter((_, i) => !liars.includes(i + 1));
  const decisions = new Map(honest.map(({ self }) => [self, new Set<string>()]));
  timeline.onEvent = (event) => {
    statements?.addEvent(event);
    const { replica, effects } = event;
    for (const effect of effects) {
      const milestone = effect.type === 'note' ? timeline.harness.milestoneOf(effect.note) : null;
      if (milestone?.type === 'decision') decisions.get(replica)?.add(String(milestone.index));
      // Count distinct commands: the client never repeats one, but a leader may propose one twice.
      if (effect.type === 'take' || (effect.type === 'apply' && effect.command))
        decisions.get(replica)?.add(JSON.stringify(effect.command));
    }
  };
  timeline.advance(ticks, () => isEnough(timeline.now) || simulation.events > eventsMax);
  timeline.observer.judge();
  return Math.max(0, ...[...decisions.values()].map(({ size }) => size));
}

/** A recorder cannot leave the worker, and a trial offers no timeline. */
const withoutRecorder = ({ timeline: _timeline, ...run }: StageHistory): StageHistory => run;

function momentsOf(timeline: SimulationTimeline): HistoryMoment[] {
  const { genesis, observer, frames } = timeline;
  const cast = { genesis, name: observer.name, self: null };
  return frames.map((frame) => {
    const picture = simulatedPicture(frame, cast, machineViewsOf(frame, cast).map(withActiveLiar));
    const flights = inFlightMessagesAt(timeline, frame.at, 1);
    return { at: frame.at, picture: { ...picture, flights } };
  });
}

/** Hides a replica's liar mark until it has sent something that an honest replica would not have sent. */
const withActiveLiar = (seat: SeatView): SeatView =>
  seat.liar === 'declared' && !seat.hasLied ? { ...seat, liar: null } : seat;

function eventsOf(timeline: SimulationTimeline, moments: readonly HistoryMoment[]) {
  const { frames, observer, harness, simulation } = timeline;
  const convictions = new Map<ReplicaId, LieEvent>();
  for (const { at, picture } of moments) {
    for (const { accused, name, title } of picture.convictions) {
      if (!convictions.has(accused))
        convictions.set(accused, { at, text: `${name} signed ${title}.` });
    }
  }
  const forked = frames.find(({ cluster }) => cluster.fork);
  const fork = forked?.cluster.fork;
  const names = fork?.sides.map(({ replica }) => observer.name(replica)) ?? [];
  const text = `${names.join(' and ')} have decided ${fork?.what} differently.`;
  // If a BFT log protocol has more liars than it tolerates, its invariants do not apply. Only a proved fork counts
  // then.
  const { accountability, instances } = harness.protocol;
  const { nodes, switches } = simulation.options.world;
  const isBeyond = simulation.liars.size > harness.liarsTolerated(nodes, switches);
  const violation = accountability && !instances && isBeyond ? null : observer.violation;
  return {
    convictions: [...convictions.values()],
    fork: forked ? { at: forked.at, text } : null,
    violation: violation && { at: violation.at, text: violation.text },
  };
}

/** Counts the calls of the lie, and keeps a few of each type of message. */
class SampleLog {
  seen = 0;
  changed = 0;
  characters = 0;
  readonly #types = new Map<string, { changed: number; samples: LieMessageSample[] }>();

  /** The samples of each message type, in the order in which the types first appeared. */
  get types(): MessageTypeSamples[] {
    return [...this.#types].map(([type, entry]) => ({ type, ...entry }));
  }

  add({ simulation }: SimulationTimeline, self: ReplicaId, calls: readonly LieCall[]): void {
    const voters = simulation.machines.map((machine) => machine.self);
    const changed = calls.filter((call) => !isUnchangedByLie(call));
    this.seen += calls.length;
    this.changed += changed.length;
    this.characters += JSON.stringify(changed.map(({ sent }) => sent)).length;
    for (const comparison of compareLieCalls(calls, voters)) {
      const { type } = comparison;
      const entry = this.#types.get(type) ?? { changed: 0, samples: [] };
      this.#types.set(type, entry);
      const isChanged = hasLieChanges(comparison);
      if (isChanged && entry.changed === 0) entry.samples = [];
      entry.changed += changed.filter(({ honest }) => messageTypeOf(honest) === type).length;
      const room = isChanged ? samplesMax.changed : entry.changed === 0 ? samplesMax.unchanged : 0;
      if (entry.samples.length >= room) continue;
      entry.samples.push({
        ...comparison,
        from: voters.indexOf(self) + 1,
        at: simulation.queue.now,
      });
    }
  }
}
