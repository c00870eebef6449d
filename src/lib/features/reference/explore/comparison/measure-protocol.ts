/**
 * Measures a protocol under one script of requests and faults. The script names roles ("the leader"), which each run
 * resolves to machines. Every measurement comes with the time at which the run shows it.
 */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { checkLinearizability } from '#protocols/shared/checking/linearizability/index.ts';
import {
  quietWorld,
  stepsAt,
  type ScriptAction,
  type Script,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { titleWithSwitches } from '#protocols/shared/contract/switches.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { LeaderChange } from '#runtime/host/trace/leader-change-tally.ts';
import {
  MessageTally,
  sumMessageTotals,
  type MessageTotals,
} from '#runtime/host/trace/message-tally.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { checkClientAnswers } from '#runtime/simulator/checks/history.ts';
import { endDigestsAt } from '#runtime/simulator/scripts/end-digest.ts';
import { playbackOf, type ScriptPlayback } from '#runtime/simulator/scripts/playback.ts';
import type { ScriptView, StoredScript } from '#runtime/simulator/scripts/script-check.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import type { ComparisonFault } from './faults.ts';
import { simulatedMemberNames } from '#ui/screens/alone/setups/scenarios.ts';

/** The delay of every message. During the fault, it is also the interval between the client's writes. */
export const messageDelayTicks = 100;
/**
 * The interval between streamed commands. It is just over one round trip, so that each command's messages can piggyback
 * the previous commit.
 */
const roundTicks = 2 * messageDelayTicks + 1;
/** How long a run waits for an expected condition before it continues anyway. */
const patienceTicks = 60_000;
/** Under a protocol without a leader, the attacker slows down each replica in turn for this long. */
const turnTicks = 2_000;
/** How long to wait until all messages of the previous command have arrived. */
const quietTicks = 2_000;
/** A gap between commits counts as a stall only above this length. A normal HoneyBadger slot can take 11 delays. */
const stopTicks = 1_500;

export interface ComparisonPlan {
  readonly fault: ComparisonFault;
  readonly nodes: number;
  readonly switches: readonly string[];
  /** The seed for the random timeouts. */
  readonly seed: number;
}

/** The number of messages between replicas for each message name, and the time at which the last one arrives. */
export interface MessageCountsByName {
  readonly at: Ticks;
  readonly byName: MessageTotals;
}

/** The outcome for one of the two clients that try to buy the same car during a partition. */
export interface CarBuyerResult {
  readonly hasCar: boolean;
  /** The time from the buyer's request to the answer, or `null` if no answer came. */
  readonly waitedTicks: Ticks | null;
}

/** The machine that led just before tick `at`; -1 for no leader. */
interface LeaderSample {
  readonly at: Ticks;
  readonly machine: number;
}

/** The tick at which a run shows a figure, and the view that shows it. */
interface FigureMoment {
  readonly at: Ticks;
  readonly view: ScriptView;
}

export interface ProtocolMeasurements extends Measurements {
  /** For each figure, the script that opens the run where the figure can be seen. */
  readonly links: Readonly<Record<FigureName, StoredScript>>;
}

export type FigureName = keyof ReturnType<typeof momentsOf>;

interface Measurements {
  /** The script that replays this run, with the same result on every device. */
  readonly script: Script;
  /** The cost of a single command to an idle leader: its messages, and the latency until one and until all execute it. */
  readonly alone: MessageCountsByName &
    Readonly<Record<'askedAt' | 'firstTicks' | 'allTicks', Ticks>>;
  /** The mean messages per command while a client streams commands to the leader, before the fault. */
  readonly streamed: MessageCountsByName;
  /** The longest time in which no replica executed a new command, from the fault on. */
  readonly stop: { readonly at: Ticks; readonly ticks: Ticks };
  /** The number of commands that were executed during the fault. `at` is the time at which the fault ended. */
  readonly meanwhile: { readonly at: Ticks; readonly commands: number };
  /** All gaps between new commands that exceed `stopTicks`. With rotating leaders, one crashed replica causes many. */
  readonly stops: readonly Measurements['stop'][];
  /** The messages of the first leader's change after the fault, and the number of all such changes. */
  readonly leaderChange: MessageCountsByName & { readonly changes: number };
  /** The leader when the fault began, and when the longest commit gap ended. */
  readonly leaders: readonly [LeaderSample, LeaderSample];
  /** Whether leadership rotates: every machine was the leader at some time before the fault. */
  readonly takesTurns: boolean;
  /** The results of the two car buyers, the minority side of the partition first. Empty if the script has no buyers. */
  readonly buyers: readonly CarBuyerResult[];
  /** Which properties held. `linearizable` means that the checker found no violation, and `judged` that it finished. */
  readonly held: Readonly<
    Record<'invariants' | 'linearizable' | 'judged' | 'answered' | 'equal', boolean>
  >;
  readonly heldMoment: FigureMoment;
}

/** A figure can be seen once all that it counts has happened. */
function momentsOf({ heldMoment, stop, stops, meanwhile, leaders, ...run }: Measurements) {
  const endOf = ({ at, ticks }: Measurements['stop']) =>
    ({ at: at + ticks, view: 'events' }) as const;
  const { askedAt, firstTicks, allTicks } = run.alone;
  const delayTicks = [allTicks, firstTicks].find(Number.isFinite) ?? quietTicks;
  return {
    held: heldMoment,
    stop: endOf(stop),
    stops: endOf(stops.at(-1) ?? stop),
    meanwhile: { at: meanwhile.at - 1, view: 'log' },
    leaders: { at: leaders[1].at - 1, view: 'events' },
    leaderChange: { at: run.leaderChange.at, view: 'steps' },
    streamed: { at: run.streamed.at, view: 'steps' },
    alone: { at: run.alone.at, view: 'steps' },
    delays: { at: askedAt + delayTicks, view: 'steps' },
  } satisfies Record<string, FigureMoment>;
}

/** Plays the script. It yields from time to time, so that a page can draw. */
export function* measureProtocol(
  harness: AnyHarness,
  plan: ComparisonPlan,
): Generator<void, ProtocolMeasurements> {
  const measured = yield* measure(harness, plan);
  const { script } = measured;
  const moments = Object.entries(momentsOf(measured));
  // The moments are known only now, so their digests take a second run. Nobody lies in it, and it is checked already.
  const ends = moments.map(([, { at }]) => at);
  const digests = yield* endDigestsAt(ends, script, harness, {
    checkers: 'off',
    hasForensics: false,
  });
  const links = moments.map(([name, { at, view }]) => {
    // The diagram of steps shows the end of all that was simulated, so its script must not go on.
    const steps = script.steps.filter((step) => view !== 'steps' || step.at <= at);
    return [name, { ...script, steps, until: at, view, endDigest: digests.get(at) }];
  });
  return { ...measured, links: Object.fromEntries(links) as ProtocolMeasurements['links'] };
}

function* measure(harness: AnyHarness, plan: ComparisonPlan): Generator<void, Measurements> {
  const run = new ComparisonRun(harness, plan);
  const { simulation, sentForDecisions, executed } = run;
  const { clients, machines, queue } = simulation;
  const isAnswered = () => clients.unanswered() === 0;

  if (plan.fault.hasBuyers) run.ask(0, { op: 'put', key: 'car', value: 'for sale' });
  else run.write(0);
  yield* run.waitFor(isAnswered);
  yield* run.wait(quietTicks);
  const askedAt = queue.now + messageDelayTicks;
  run.write(run.fromLeader()[0] as number);
  yield* run.wait(2 * quietTicks);
  const times = executed.filter(({ at }) => at >= askedAt).map(({ at }) => at - askedAt);
  const firstTicks = times[0] ?? Infinity;
  const allTicks = times[plan.nodes - 1] ?? Infinity;
  const alone = {
    ...countMessages(sentForDecisions, askedAt, queue.now),
    askedAt,
    firstTicks,
    allTicks,
  };

  const streamAt = queue.now;
  yield* run.stream(run.fromLeader()[0] as number, 30 * roundTicks, roundTicks);
  // Average over 24 commands, which gives whole batches for protocols that decide 2, 3 or 4 commands at once.
  const lastArrival = queue.now - roundTicks + messageDelayTicks;
  const streamed = countMessages(sentForDecisions, lastArrival - 24 * roundTicks, lastArrival, 24);
  yield* run.stream(run.fromLeader().at(-1) as number, quietTicks);

  const led = run.leaders.filter(({ at, machine }) => at >= streamAt && machine >= 0);
  const takesTurns = new Set(led.map(({ machine }) => machine)).size === plan.nodes;

  const faultAt = queue.now;
  const client = run.fromLeader().at(-1) as number;
  yield* run.streamThrough(client, plan.fault);
  yield* run.stream(client, 5_000);
  const isEqual = () => new Set(machines.map(({ service }) => service?.digest())).size === 1;
  yield* run.waitFor(() => isAnswered() && isEqual());

  const firstTimes = executed.filter(({ isFirst }) => isFirst).map(({ at }) => at);
  const gaps = gapsIn(isAnswered() ? firstTimes : [...firstTimes, queue.now], faultAt);
  const stop = gaps.reduce((a, b) => (b.ticks > a.ticks ? b : a), { at: faultAt, ticks: 0 });
  const stops = gaps.filter(({ ticks }) => ticks > stopTicks);
  const end = stop.at + stop.ticks + 1;
  const faultEnd = faultAt + plan.fault.ticks;
  const commands = firstTimes.filter((at) => at >= faultAt && at < faultEnd).length;
  const leaderAt = (at: Ticks) => run.leaders.find((one) => one.at >= at) ?? { at, machine: -1 };
  return {
    script: run.script,
    alone,
    streamed,
    stop,
    stops,
    takesTurns,
    meanwhile: { at: faultEnd, commands },
    leaderChange: firstChangeFrom(faultAt, run.sentForChanges),
    leaders: [leaderAt(faultAt), leaderAt(end)],
    buyers: buyersIn(simulation),
    ...verdictOf(run, { answered: isAnswered(), equal: isEqual() }),
  };
}

/** Judges a finished run. If several properties fail, the moment shows the first of them. */
function verdictOf(
  { simulation, violatedAt }: ComparisonRun,
  end: Pick<Measurements['held'], 'answered' | 'equal'>,
): Pick<Measurements, 'held' | 'heldMoment'> {
  const verdict = checkClientAnswers(simulation);
  const linearizable = typeof verdict !== 'object';
  const judged = verdict !== 'open';
  const held = { invariants: violatedAt === null, linearizable, judged, ...end };
  const shown = (view: ScriptView, at = simulation.queue.now) => ({
    held,
    heldMoment: { at, view },
  });
  if (violatedAt !== null) return shown('events', violatedAt);
  if (!linearizable) {
    const order = checkLinearizability(simulation.clients.history);
    // An answer may contradict only the log. The page reports that as a violation.
    if (order.verdict !== 'violation') return shown('events');
    return shown('answers', Math.max(...order.witness.map(({ answeredAt }) => answeredAt ?? 0)));
  }
  if (judged && !end.answered) return shown('events');
  return shown(judged && !end.equal ? 'log' : 'answers');
}

/** Counts the messages from `from` up to `to` by name, and divides the sums by `per`. */
function countMessages(
  sent: readonly NamedMessage[],
  from: Ticks,
  to: Ticks,
  per = 1,
): MessageCountsByName {
  const all = sent.filter(({ at }) => at >= from && at < to);
  const sums = Object.entries(sumMessageTotals(all.map(({ name }) => ({ [name]: 1 }))));
  const byName = Object.fromEntries(sums.map(([name, sum]) => [name, sum / per]));
  return { at: (all.at(-1)?.at ?? from) + messageDelayTicks, byName };
}

function firstChangeFrom(
  from: Ticks,
  sent: readonly ChangeMessage[],
): Measurements['leaderChange'] {
  // The era stays 0 if the old leader stays. A replica that restarts may add to a change from before the fault.
  const before = Math.max(0, ...sent.filter(({ at }) => at < from).map(({ change }) => change.era));
  const eras = new Set(sent.map(({ change }) => change.era).filter((era) => era > before));
  const first = Math.min(...eras);
  const ofFirst = sent.filter(({ change }) => change.era === first);
  return { ...countMessages(ofFirst, from, Infinity), changes: eras.size };
}

function buyersIn({ clients }: Simulation): CarBuyerResult[] {
  const calls = clients.history.filter(({ command }) => command.op === 'cas');
  return calls.map(({ result, calledAt, answeredAt }) => ({
    hasCar: result?.ok ?? false,
    waitedTicks: answeredAt === null ? null : answeredAt - calledAt,
  }));
}

/** The gaps between `times` that end after `from`. */
function gapsIn(times: readonly Ticks[], from: Ticks): Measurements['stop'][] {
  return times.flatMap((end, i) => {
    const at = times[i - 1] ?? 0;
    return end > from ? { at, ticks: end - at } : [];
  });
}

interface NamedMessage {
  readonly at: Ticks;
  readonly name: string;
}

interface ChangeMessage extends NamedMessage {
  readonly change: LeaderChange;
}

/** A simulated cluster whose script is built while it runs. It records messages, executed commands and leaders. */
class ComparisonRun {
  readonly simulation: Simulation;
  /** Without heartbeats and forwarded requests. */
  readonly sentForDecisions: NamedMessage[] = [];
  readonly sentForChanges: ChangeMessage[] = [];
  /** When a replica executed a command, and whether it was the first to reach that index. */
  readonly executed: { readonly at: Ticks; readonly isFirst: boolean }[] = [];
  readonly leaders: LeaderSample[] = [];
  /** The tick at which an invariant was first violated. */
  violatedAt: Ticks | null = null;
  readonly #script: Script & { readonly steps: ScriptStep[] };
  readonly #playback: ScriptPlayback;
  readonly #protocol: AnyHarness['protocol'];
  readonly #tallies = new Map<string, MessageTally<unknown>>();
  #written = 0;
  #reached = 0;
  /** For a protocol without a log: the keys whose write some replica has applied. */
  readonly #taken = new Set<string>();

  constructor(harness: AnyHarness, { fault, nodes, switches, seed }: ComparisonPlan) {
    const { name: protocol } = (this.#protocol = harness.protocol);
    const world = {
      ...quietWorld,
      seed,
      nodes,
      switches: [...switches],
      clients: nodes,
      names: simulatedMemberNames.slice(0, nodes),
      pace: 'wifi' as const,
      network: { ...quietWorld.network, delayMin: messageDelayTicks },
      disk: { ...quietWorld.disk, delayMin: 0 },
    };
    const about = `${titleWithSwitches(harness.protocol, switches)}: ${fault.title.toLowerCase()}`;
    this.#script = { title: about, protocol, bug: null, world, steps: [], until: 0 };
    this.#playback = playbackOf(this.#script, harness, { trace: (event) => this.#note(event) });
    this.simulation = this.#playback.simulation;
    this.simulation.start();
  }

  get script(): Script {
    return { ...this.#script, until: this.simulation.queue.now };
  }

  /** All machines in seat order, starting with the leader, or with the first machine if there is no leader. */
  fromLeader(): number[] {
    const { machines } = this.simulation;
    const leader = Math.max(0, this.simulation.leader());
    return machines.map((_, i) => (leader + i) % machines.length);
  }

  /** Makes the client on machine number `client` send `command`. */
  ask(client: number, command: Command): void {
    this.#act([{ type: 'request', client, command }]);
  }

  /** Makes the client on machine number `client` write a new key. */
  write(client: number): void {
    this.ask(client, { op: 'put', key: `k${++this.#written}`, value: 'tea' });
  }

  *stream(client: number, ticks: Ticks, every = messageDelayTicks): Generator<void> {
    for (let passed = 0; passed < ticks; passed += every) {
      this.write(client);
      yield* this.wait(every);
    }
  }

  /** Injects the fault for `ticks` and then heals it, while `client` keeps writing. */
  *streamThrough(
    client: number,
    { hits, kind, ticks, hasBuyers }: ComparisonFault,
  ): Generator<void> {
    const all = this.fromLeader();
    const from = hits(all);
    if (kind === 'slow') return yield* this.#streamSlowed(client, ticks);
    const to = all.filter((machine) => !from.includes(machine));
    if (hasBuyers) return yield* this.#streamSelling(client, { from, to }, ticks);
    if (kind === 'cut') this.#act([{ type: 'cut', from, to, bothWays: true }]);
    else this.#act(from.map((machine) => ({ type: 'crash', machine, write: 'lost' })));
    yield* this.stream(client, ticks);
    if (kind === 'cut') this.#act([{ type: 'mend', from, to }]);
    else this.#act(from.map((machine) => ({ type: 'restart', machine })));
  }

  /**
   * Partitions the network while one client on each side buys the car. It uses `link` steps, which unlike `cut` also
   * keep clients on their sides.
   */
  *#streamSelling(
    client: number,
    sides: Record<'from' | 'to', number[]>,
    ticks: Ticks,
  ): Generator<void> {
    const links = (cut: 'both' | null): ScriptAction[] =>
      sides.from.map((machine) => ({ type: 'link', machine, peers: sides.to, cut, faults: null }));
    this.#act(links('both'));
    for (const buyer of [sides.from[0] as number, client]) {
      const value = `sold to ${simulatedMemberNames[buyer]}`;
      this.ask(buyer, { op: 'cas', key: 'car', expected: 'for sale', value });
    }
    yield* this.stream(client, ticks);
    this.#act(links(null));
  }

  /**
   * Holds back the leader's messages while `client` writes. The target is chosen again after each message delay, so
   * that a new leader is slowed at once.
   */
  *#streamSlowed(client: number, ticks: Ticks): Generator<void> {
    const all = this.simulation.machines.map((_, i) => i);
    for (let passed = 0; passed < ticks; passed += messageDelayTicks) {
      const leader = this.simulation.leader();
      const from = leader >= 0 ? leader : Math.floor(passed / turnTicks) % all.length;
      const others = all.filter((to) => to !== from);
      this.#act(others.map((to) => ({ type: 'clog', from, to, ticks: messageDelayTicks + 1 })));
      yield* this.stream(client, messageDelayTicks);
    }
  }

  /**
   * Advances the clock by `ticks`, but leaves the last tick's events unplayed. Script steps that are added next then
   * run before those events, as in a replay.
   */
  *wait(ticks: Ticks): Generator<void> {
    const { queue, monitor } = this.simulation;
    const until = queue.now + ticks;
    while (this.#playback.next < until) {
      this.#playback.runNext();
      if (monitor.violation) this.violatedAt ??= queue.now;
    }
    queue.now = until;
    this.leaders.push({ at: until, machine: this.simulation.leader() });
    yield;
  }

  *waitFor(isDone: () => boolean): Generator<void> {
    const until = this.simulation.queue.now + patienceTicks;
    do yield* this.wait(messageDelayTicks);
    while (!isDone() && this.simulation.queue.now < until);
  }

  #act(actions: readonly ScriptAction[]): void {
    this.#script.steps.push(...stepsAt(this.simulation.queue.now, ...actions));
  }

  #noteMessages(event: TraceEvent<unknown, unknown>): void {
    const { replica, cause, effects } = event;
    const { messageCounts } = this.#protocol;
    const { queue } = this.simulation;
    if (cause.type === 'start') {
      const tally = new MessageTally(messageCounts, (name, change) =>
        this.sentForChanges.push({ at: queue.now, name, change }),
      );
      this.#tallies.set(replica, tally);
    }
    // If the protocol does not sort its messages, all of them count towards a decision.
    const forDecisions = messageCounts
      ? (this.#tallies.get(replica)?.add(event) ?? []).filter(({ kind }) =>
          messageCounts.kinds.some(({ id }) => id === kind),
        )
      : effects.flatMap((effect) =>
          effect.type === 'send' ? effect.to.flatMap((to) => (to === replica ? [] : effect)) : [],
        );
    for (const { message } of forDecisions) {
      const { name } = this.#protocol.summarizeMessage(message);
      this.sentForDecisions.push({ at: queue.now, name });
    }
  }

  #note(event: TraceEvent<unknown, unknown>): void {
    this.#noteMessages(event);
    const at = this.simulation.queue.now;
    for (const effect of event.effects) {
      if (effect.type === 'apply' && effect.command) {
        this.executed.push({ at, isFirst: effect.index > this.#reached });
        this.#reached = Math.max(this.#reached, effect.index);
      }
      if (effect.type === 'take') {
        this.executed.push({ at, isFirst: !this.#taken.has(effect.command.key) });
        this.#taken.add(effect.command.key);
      }
    }
  }
}
