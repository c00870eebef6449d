/**
 * Implements “What decided it?”: finds the event after which a run's outcome was certain.
 *
 * From a given moment, it simulates several futures without the script's faults. The outcome counts as certain if all
 * futures reach it. A binary search finds the event at which that becomes true. This is a test, not a proof.
 */
import { stepsAt, type ScriptAction, type Script } from '#protocols/shared/checking/schedule.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { describeCommand } from '#protocols/shared/contract/service/command-text.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { stoppedClockDrift } from '#runtime/simulator/clock.ts';
import { wrongAnswerIn } from '#runtime/simulator/checks/history.ts';
import { playbackOf } from '#runtime/simulator/scripts/playback.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { startedInstancesOf } from '#ui/cluster/model/consensus-instances.ts';
import { healAllActions, timerExpiryActions, autoWriterAction } from '../script/script-actions.ts';
import type { TimelineFrame } from '../frames/timeline-frame.ts';
import type { SimulationTimeline } from '../frames/simulation-timeline.ts';
import { endpointNameIn } from '../script/script-text.ts';

export interface DecisiveEvent {
  /** The tick of the event that determined the outcome; `null` if none was found. */
  readonly at: Ticks | null;
  readonly text: string;
}

/** A long computation that yields its progress, from 0 to 1. */
type Work<T> = Generator<number, T>;

/**
 * One way to continue a run. `first`: the only machine whose clock runs at first; `null` for all. `isHarsh`: all
 * machines crash and restart, and the packets in flight are lost.
 */
interface Future {
  readonly first: number | null;
  readonly isHarsh: boolean;
}

interface End {
  /** The outcome as a clause that completes "In the end, …". */
  readonly text: string;
  readonly isReached: (simulation: Simulation) => boolean;
  /** Whether the outcome must survive crashes, as a committed command does. */
  readonly isDurable: boolean;
}

const calm: Future = { first: null, isHarsh: false };
/** The last command of each simulated continuation. Some leaders commit old entries only together with a new one. */
const probe = { op: 'get', key: 'what decided it' } as const;

/** Finds the event that decided the violation in `timeline`, or the first difference between its outcome and `other`'s. */
export function* findDecisiveEvent(
  timeline: SimulationTimeline,
  other: SimulationTimeline | null,
): Work<DecisiveEvent> {
  const { violation } = timeline.observer;
  const end =
    violation && !other?.observer.violation
      ? violated
      : other && (yield* differenceOf(timeline, other));
  const same = timeline.harness.protocol.instances ? 'decisions' : 'commands and the same leader';
  if (!end) return { at: null, text: `Both branches end with the same ${same}.` };
  const firsts = healOf(timeline) ? [null] : [null, ...timeline.simulation.machines.keys()];
  const futures = firsts.flatMap((first) =>
    (end.isDurable ? [false, true] : [false]).map((isHarsh) => ({ first, isHarsh })),
  );
  const { frames } = timeline;
  const rounds = Math.log2(frames.length) + 2;
  let round = 0;
  function* reachedFrom(index: number): Work<number> {
    let reached = 0;
    for (const [i, future] of futures.entries()) {
      const share = (round + i / futures.length) / rounds;
      const ended = yield* playFuture(timeline, (frames[index] as TimelineFrame).at, future, share);
      if (end?.isReached(ended)) reached++;
    }
    round++;
    return reached;
  }
  const all = futures.length;
  let open = -1;
  let certain = frames.length - 1;
  let before = yield* reachedFrom(certain);
  if (before < all) {
    const text = `Nothing has decided it yet. In ${before} of ${all} tested futures, ${end.text}.`;
    return { at: null, text };
  }
  while (certain - open > 1) {
    const middle = (open + certain) >> 1;
    const reached = yield* reachedFrom(middle);
    if (reached === all) certain = middle;
    else {
      open = middle;
      before = reached;
    }
  }
  const { at, cause } = frames[certain] as TimelineFrame;
  const always = `${end.text} in ${all === 1 ? 'the tested future' : `all ${all} tested futures`}`;
  if (open < 0) return { at, text: `From the start, ${always}.` };
  const earlier = `Just before it, ${all - before} of ${all} still ended differently`;
  return {
    at,
    text: `Event ${certain} made it certain: ${cause}. After it, ${always}. ${earlier}.`,
  };
}

/** The `heal` step, if the run failed to converge after it (I17). The only future tested then is an earlier heal. */
const healOf = ({ observer, script }: SimulationTimeline) =>
  observer.violation?.id === 'I17' ? script.steps.find(({ type }) => type === 'heal') : undefined;

const violated: End = {
  text: 'a checker finds a violation',
  isReached: (one) => one.monitor.violation !== null || wrongAnswerIn(one) !== null,
  isDurable: false,
};

/** The applied commands, deduplicated, because a client's retry may put a command into the log twice. */
function commandsOf({ monitor }: Simulation): readonly string[] {
  const texts = monitor.applied.flatMap(({ command }) => (command ? describeCommand(command) : []));
  return [...new Set(texts)].filter((text) => text !== describeCommand(probe));
}

/** Maps each instance to the value that an honest replica decided. */
function decisionsOf(simulation: Simulation): ReadonlyMap<number, Bit> {
  const begun = simulation.machines.flatMap(({ self }, i) =>
    simulation.liars.has(self) ? [] : startedInstancesOf(simulation.summary(i)),
  );
  return new Map(
    begun.flatMap(({ instance, decision }) => (decision === null ? [] : [[instance, decision]])),
  );
}

function* differenceOf(timeline: SimulationTimeline, other: SimulationTimeline): Work<End | null> {
  const ours = yield* playFuture(timeline, timeline.now, calm, 0);
  const theirs = yield* playFuture(other, other.now, calm, 0);
  const { instances, terms } = timeline.harness.protocol;
  if (instances) {
    const decisions = decisionsOf(ours);
    const others = decisionsOf(theirs);
    const instance = [...decisions.keys(), ...others.keys()].find(
      (one) => decisions.get(one) !== others.get(one),
    );
    if (instance === undefined) return null;
    const value = decisions.get(instance);
    const outcome = value === undefined ? 'stays open' : `ends with ${instances.values[value]}`;
    const isReached = (one: Simulation) => decisionsOf(one).get(instance) === value;
    return { text: `${terms.entry} ${instance} ${outcome}`, isReached, isDurable: false };
  }
  const commands = commandsOf(ours);
  const others = commandsOf(theirs);
  const place = [...commands, undefined].findIndex((text, i) => text !== others[i]);
  const command = commands[place];
  if (place >= 0) {
    const text = command
      ? `“${command}” is command ${place + 1}`
      : `“${others[place]}” is never executed`;
    return { text, isReached: (one) => commandsOf(one)[place] === command, isDurable: true };
  }
  const leader = ours.leader();
  if (leader === theirs.leader()) return null;
  const text = `${leader < 0 ? 'nobody' : endpointNameIn(timeline.script, leader)} leads`;
  return { text, isReached: (one) => one.leader() === leader, isDurable: false };
}

function* playFuture(
  timeline: SimulationTimeline,
  from: Ticks,
  future: Future,
  share: number,
): Work<Simulation> {
  const script = scriptOf(timeline, from, future);
  const playback = playbackOf(script, timeline.harness, { spend: () => undefined });
  playback.simulation.start();
  while (playback.next <= script.until || playback.convergence) {
    playback.runNext();
    yield share;
  }
  return playback.simulation;
}

function scriptOf(timeline: SimulationTimeline, from: Ticks, { first, isHarsh }: Future): Script {
  const { script, simulation, harness } = timeline;
  const heal = healOf(timeline);
  const kept = script.steps.filter(({ at, type }) => at <= from && (!heal || type !== 'heal'));
  if (heal) {
    const until = Math.min(from + 1, heal.at);
    return {
      ...script,
      until,
      steps: [...kept.filter(({ at }) => at <= until), { ...heal, at: until }],
    };
  }
  const frame = timeline.frameAt(from);
  const each = (action: (machine: number) => ScriptAction): ScriptAction[] =>
    frame.replicas.map((_, i) => action(i));
  const crashes = each((machine) => ({ type: 'crash', machine, write: 'lost' }));
  // Expire the timers that precede an election timeout, or a replica with a stopped clock would stay with its old
  // leader.
  const [patience = ''] = harness.protocol.terms.leaderTimers;
  const prepared = timerExpiryActions(harness.protocol, script.world.nodes, {
    machine: 0,
    timer: patience,
  }).slice(0, -1);
  const isHeld = (machine: number): boolean => first !== null && machine !== first;
  const phase = 4 * simulation.timing.electionTicksMax;
  const steps = [
    ...kept,
    // Stop the automatic writer, or each future would have a different outcome.
    ...(frame.writer ? stepsAt(from + 1, autoWriterAction(frame.writer.client, 'off')) : []),
    ...stepsAt(from + 1, { type: 'unfreeze' }, { type: 'calm' }, ...healAllActions(frame, script)),
    ...(isHarsh ? stepsAt(from + 1, ...crashes, { type: 'dropAll' }) : []),
    ...stepsAt(
      from + 1,
      ...each((machine) => ({ type: 'restart', machine })),
      ...each((machine) => ({ type: 'wake', machine })),
      ...each((machine) => ({
        type: 'drift',
        machine,
        millionths: isHeld(machine) ? stoppedClockDrift : 0,
      })),
      ...(first === null ? [] : prepared),
    ),
    ...stepsAt(from + phase, { type: 'unfreeze' }, { type: 'request', client: 0, command: probe }),
  ];
  return { ...script, steps, until: from + 2 * phase };
}
