/** Records the messages of one decision in a simulated run. It has no code for any particular protocol. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import {
  quietWorld,
  stepsAt,
  type Script,
  type ScriptAction,
  type ScriptStep,
} from '#protocols/shared/checking/schedule.ts';
import type { MessageClassifier } from '#protocols/shared/contract/display/counts.ts';
import type { Guide } from '#protocols/shared/contract/display/guide.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import {
  seatsForOneFault,
  type AnyOutline,
  type AnyProtocol,
  type ProtocolName,
} from '#protocols/registry.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';
import { endDigestOf } from '#runtime/simulator/scripts/end-digest.ts';
import type { StoredScript } from '#runtime/simulator/scripts/script-check.ts';
import { playbackOf, type ScriptPlayback } from '#runtime/simulator/scripts/playback.ts';
import { simulatedMemberNames } from '#ui/screens/alone/setups/scenarios.ts';

/** Every message takes this long, and disks take no time. So messages travel in steps, as papers draw them. */
const delayTicks = 100;
/** After this long, an earlier command causes no more messages. */
const quietTicks = 2_000;
/** A run that has not decided after this long is shown unfinished. */
const patienceTicks = 30_000;

/** Which replica has crashed just before the decision begins. */
export type FlowFault = 'none' | 'follower' | 'leader';

/** A machine by its number, or the client. */
export type FlowParticipant = number | 'client';

export interface FlowMessage {
  readonly from: FlowParticipant;
  readonly to: FlowParticipant;
  /** The message's name in the paper. Messages from and to the client are called `Request` and `Reply`. */
  readonly name: string;
  /** The id of the message's `CountedKind`; `null` if the protocol does not count it towards a decision. */
  readonly kind: string | null;
}

/** Messages that are sent within one delay, so that none of them can cause another. */
export interface FlowStep {
  /** The idle time before this step, in which only heartbeats were sent. It is 0 if shorter than one message delay. */
  readonly waitedTicks: Ticks;
  readonly messages: readonly FlowMessage[];
  /** The machines that execute the command, or decide, before the next step. */
  readonly deciders: readonly number[];
}

export interface MessageFlow {
  /** The name of each machine, by its number. */
  readonly names: readonly string[];
  /** The machine that led at the start; `null` in a protocol without a leader. */
  readonly leader: number | null;
  readonly crashed: number | null;
  readonly steps: readonly FlowStep[];
  /** The script of the whole run. Its playback pauses where the diagram's first step begins. */
  readonly script: StoredScript;
}

/** The faults that the diagram offers. A leader crash is offered only with a log: other protocols elect no new leader. */
export const flowFaultsOf = ({ terms, instances }: AnyOutline): readonly FlowFault[] =>
  terms.roleLegend.leader === null || instances
    ? ['none', 'follower']
    : ['none', 'follower', 'leader'];

/**
 * Records one decision in the smallest cluster that tolerates one fault. With a log, a warm-up command first
 * establishes the leader.
 */
export function recordMessageFlow(
  harness: AnyHarness,
  guide: Guide,
  fault: FlowFault,
): MessageFlow {
  const { instances, terms } = harness.protocol;
  const run = new FlowRecorder(harness);
  const { simulation, names } = run;
  if (!instances) run.warmUp();

  const first = instances ? 0 : nextProposer(harness);
  const last = (first + names.length - 1) % names.length;
  const crashed = { none: null, follower: last, leader: first }[fault];
  const contact = guide.skipsLeader ? (first + 1) % names.length : first;
  const running = names.map((_, machine) => machine).filter((machine) => machine !== crashed);
  const until = run.begin();
  if (crashed !== null) run.act({ type: 'crash', machine: crashed, write: 'lost' });
  if (instances) {
    const asked = instances.inputs === 'all' ? running : [first];
    run.act(...asked.map((machine) => ({ type: 'propose', machine, value: 1 }) as const));
  } else run.write(crashed === contact ? last : contact, 'pizza');
  const endDigest = run.finishTick();
  run.playUntil(
    () => simulation.clients.unanswered() === 0 && running.every((one) => run.decided.has(one)),
  );

  return {
    names,
    leader: terms.roleLegend.leader === null ? null : first,
    crashed,
    steps: stepsOf(run.sent, run.decided),
    script: { ...run.script, until, endDigest },
  };
}

/**
 * Finds, by a trial run, the machine that proposes the first command after the warm-up. With rotating leaders, this
 * differs from the current leader.
 */
function nextProposer(harness: AnyHarness): number {
  const trial = new FlowRecorder(harness);
  trial.warmUp();
  const leader = Math.max(0, trial.simulation.leader());
  trial.begin();
  trial.write(leader, 'pizza');
  trial.playUntil(() => trial.decided.size > 0);
  const proposer = trial.sent.find(({ kind }) => kind !== null)?.from;
  return typeof proposer === 'number' ? proposer : leader;
}

interface TimedMessage extends FlowMessage {
  readonly at: Ticks;
}

/** @param decided when each machine decided */
function stepsOf(sent: readonly TimedMessage[], decided: ReadonlyMap<number, Ticks>): FlowStep[] {
  const groups: { readonly at: Ticks; readonly messages: TimedMessage[] }[] = [];
  for (const message of sent.toSorted((a, b) => a.at - b.at)) {
    const open = groups.at(-1);
    if (open && message.at < open.at + delayTicks) open.messages.push(message);
    else groups.push({ at: message.at, messages: [message] });
  }
  // A replica decides when a message arrives, so the decision belongs to the step that sent this message.
  const stepOf = (at: Ticks): number =>
    Math.max(
      0,
      groups.findLastIndex((group) => group.at <= at - delayTicks),
    );
  return groups.map(({ at, messages }, step) => {
    const silence = at - (groups[step - 1]?.messages.at(-1)?.at ?? at) - delayTicks;
    return {
      waitedTicks: silence < delayTicks ? 0 : silence,
      messages,
      deciders: [...decided].filter(([, time]) => stepOf(time) === step).map(([one]) => one),
    };
  });
}

/** A simulated cluster, with a record of what it sends and decides. */
class FlowRecorder {
  readonly names: readonly string[];
  readonly script: Script & { readonly steps: ScriptStep[] };
  readonly simulation: ScriptPlayback['simulation'];
  /** The messages that were sent since {@link begin}, without heartbeats. */
  sent: TimedMessage[] = [];
  /** Since {@link begin}: when each machine executed a command, or decided an instance. */
  readonly decided = new Map<number, Ticks>();
  readonly #protocol: AnyProtocol;
  readonly #playback: ScriptPlayback;
  readonly #sorters = new Map<string, MessageClassifier<unknown> | undefined>();
  /** The names of the messages that the cluster sends when it has nothing to do. */
  #heartbeats: readonly string[] = [];

  constructor(harness: AnyHarness) {
    const { name, title } = harness.protocol;
    const nodes = seatsForOneFault(name as ProtocolName);
    this.#protocol = harness.protocol;
    this.names = simulatedMemberNames.slice(0, nodes);
    const world = {
      ...quietWorld,
      nodes,
      clients: nodes,
      names: [...this.names],
      pace: 'wifi' as const,
      network: { ...quietWorld.network, delayMin: delayTicks },
      disk: { ...quietWorld.disk, delayMin: 0 },
    };
    const about = `${title}: one decision`;
    this.script = { title: about, protocol: name, bug: null, world, steps: [], until: 0 };
    this.#playback = playbackOf(this.script, harness, {
      trace: (event) => this.#noteStep(event),
      arrived: (transit) => this.#noteClient(transit),
    });
    this.simulation = this.#playback.simulation;
    this.simulation.start();
  }

  /** Executes a first command, and then notes which messages the idle cluster sends. Those count as heartbeats. */
  warmUp(): void {
    this.write(0, 'soup');
    this.playUntil(() => this.simulation.clients.unanswered() === 0);
    this.#wait(quietTicks);
    this.sent = [];
    this.#wait(quietTicks);
    this.#heartbeats = this.sent.map(({ name }) => name);
  }

  /** Clears the recorded messages and decisions, and returns the current simulated time. */
  begin(): Ticks {
    this.sent = [];
    this.decided.clear();
    return this.simulation.queue.now;
  }

  act(...actions: readonly ScriptAction[]): void {
    this.script.steps.push(...stepsAt(this.simulation.queue.now, ...actions));
  }

  write(client: number, value: string): void {
    this.act({ type: 'request', client, command: { op: 'put', key: 'lunch', value } });
  }

  /** Plays the events of the present tick, and returns the digest of a script that ends there. */
  finishTick(): string {
    this.#wait(1);
    return endDigestOf(this.#playback);
  }

  playUntil(isDone: () => boolean): void {
    const end = this.simulation.queue.now + patienceTicks;
    do this.#wait(1);
    while (!isDone() && this.simulation.queue.now < end);
  }

  /**
   * Advances the clock by `ticks`, but leaves the last tick's events unplayed. Script steps that are added next then
   * run before those events, as in a replay.
   */
  #wait(ticks: Ticks): void {
    const { queue } = this.simulation;
    const end = queue.now + ticks;
    while (this.#playback.next < end) this.#playback.runNext();
    queue.now = end;
  }

  #machineOf(id: string): number {
    return this.names.findIndex((_, machine) => this.simulation.idOf(machine) === id);
  }

  #noteStep({ replica, cause, effects }: TraceEvent<unknown, unknown>): void {
    const { messageCounts, instances } = this.#protocol;
    const at = this.simulation.queue.now;
    const from = this.#machineOf(replica);
    const decides = instances
      ? Boolean(this.simulation.summary(from)?.commitIndex)
      : effects.some((one) => one.type === 'take' || (one.type === 'apply' && one.command));
    if (decides && !this.decided.has(from)) this.decided.set(from, at);

    if (cause.type === 'start') this.#sorters.set(replica, messageCounts?.createClassifier());
    const sorter = this.#sorters.get(replica);
    sorter?.beginStep(cause.type === 'receive' ? cause : null);
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      const { name } = this.#protocol.summarizeMessage(effect.message);
      for (const to of effect.to.filter((id) => id !== replica)) {
        const sorted = sorter?.classify(to, effect.message);
        const kind = messageCounts?.kinds.find(({ id }) => id === sorted)?.id ?? null;
        if (kind === null && this.#heartbeats.includes(name)) continue;
        this.sent.push({ at, from, to: this.#machineOf(to), name, kind });
      }
    }
  }

  #noteClient({ from, to, packet, sentAt: at }: PacketInTransit): void {
    if (packet.type === 'requests') {
      this.sent.push({ at, from: 'client', to, name: 'Request', kind: null });
    } else if (packet.type === 'replies') {
      this.sent.push({ at, from, to: 'client', name: 'Reply', kind: null });
    }
  }
}
