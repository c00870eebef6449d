/** A simulated cluster of any protocol, which records every step of every replica. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import {
  quietWorld,
  type ScriptAction,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Effect, Event, Replica, Ticks } from '#protocols/shared/contract/replica.ts';
import { votersMinOf } from '#protocols/shared/contract/switches.ts';
import { forensicRecordOf } from '#runtime/simulator/checks/forensics.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';
import { ScriptPlayback, stepSourceOf } from '#runtime/simulator/scripts/playback.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { injectStep, assertNoViolation } from '../fixtures/simulation-driver.ts';
import { put } from '../fixtures/ids.ts';

export type AnyEvent = Event<unknown>;
export type AnyEffect = Effect<unknown, unknown>;
export type AnyReplica = Replica<unknown, unknown, unknown>;

/** A protocol with some switches on. */
export interface ProtocolUnderTest {
  readonly harness: AnyHarness;
  readonly switches: readonly string[];
}

/** A check returns a sentence for each thing that breaks its rule. */
export type ConformanceCheck = (subject: ProtocolUnderTest) => string[];

export interface RecordedStep {
  readonly event: AnyEvent;
  readonly effects: readonly AnyEffect[];
}

/** One replica from its start to its crash. */
export interface Incarnation {
  readonly self: ReplicaId;
  readonly createArgs: Parameters<AnyHarness['create']>;
  readonly steps: RecordedStep[];
}

/** What a test puts between the host and each replica. */
export type ReplicaWrapper = (
  replica: AnyReplica,
  ...createArgs: Incarnation['createArgs']
) => AnyReplica['step'];

export function withReplicaWrapper(
  { harness, switches }: ProtocolUnderTest,
  wrapper: ReplicaWrapper,
): ProtocolUnderTest {
  const create: AnyHarness['create'] = (...createArgs) => {
    const replica = harness.create(...createArgs);
    return { state: replica.state, step: wrapper(replica, ...createArgs) };
  };
  return { harness: { ...harness, create }, switches };
}

/** `subject`, with each incarnation of its replicas added to `incarnations`. */
export const withIncarnationRecording = (
  subject: ProtocolUnderTest,
  incarnations: Incarnation[],
): ProtocolUnderTest =>
  withReplicaWrapper(subject, (replica, ...createArgs) => {
    const incarnation: Incarnation = { self: createArgs[0].self, createArgs, steps: [] };
    incarnations.push(incarnation);
    return (event) => {
      const effects = replica.step(event);
      incarnation.steps.push({ event, effects });
      return effects;
    };
  });

export class RecordingCluster {
  readonly simulation: Simulation;
  readonly incarnations: Incarnation[] = [];
  readonly seats: readonly number[];
  /** Sees each packet that reaches its receiver. */
  onArrival: ((transit: PacketInTransit) => void) | null = null;
  readonly #playback: ScriptPlayback;
  /** The operations so far. */
  #asked = 0;

  /** Four replicas by default, so that no quorum consists of two. */
  constructor(subject: ProtocolUnderTest, world: Partial<ScriptWorld> = {}) {
    const { harness } = withIncarnationRecording(subject, this.incarnations);
    const switches = [...subject.switches];
    const nodes = world.nodes ?? clusterSizeOf(subject);
    this.#playback = new ScriptPlayback(
      {
        harness,
        world: { ...quietWorld, nodes, switches, ...world },
        hasForensics: true,
        arrived: (transit) => this.onArrival?.(transit),
      },
      () => stepSourceOf([]),
    );
    this.simulation = this.#playback.simulation;
    this.seats = this.simulation.machines.map((_, seat) => seat);
    assertNoViolation(this.simulation.start());
  }

  /** The longest election timeout. */
  get timeout(): Ticks {
    return this.simulation.timing.electionTicksMax;
  }

  /** The replicas that their own signatures convict. */
  get convicted(): readonly string[] {
    return forensicRecordOf(this.#playback.forensics)?.framed ?? [];
  }

  act(action: ScriptAction): void {
    injectStep(this.simulation, action);
  }

  crash(machine: number): void {
    this.act({ type: 'crash', machine, write: 'lost' });
  }

  /** Lets `ticks` pass, or stops earlier when `isDone`. Throws at a violation. Returns whether it is done. */
  run(ticks: Ticks, isDone = () => false): boolean {
    const { queue } = this.simulation;
    const end = queue.now + ticks;
    while (!isDone()) {
      if (queue.next > end) {
        queue.now = end;
        return false;
      }
      assertNoViolation(this.simulation.runNext());
    }
    return true;
  }

  /** Asks for one more decision: a write, or equal inputs. Returns a test of whether it is made. */
  ask(): () => boolean {
    const { simulation } = this;
    const { clients, options, machines } = simulation;
    const number = ++this.#asked;
    if (!options.harness.protocol.instances) {
      clients.ask(0, put('x', `${number}`));
      const asked = clients.history.at(-1);
      return () => asked?.answeredAt !== null;
    }
    const giveInputs = (): void => {
      for (const machine of this.seats) {
        const open = simulation.summary(machine)?.instances?.open;
        if (open?.wantsInput && open.instance <= number) {
          this.act({ type: 'propose', machine, value: 1 });
        }
      }
    };
    const isLevel = (seat: number) => (simulation.summary(seat)?.commitIndex ?? 0) >= number;
    return () => {
      giveInputs();
      return this.seats.every((seat) => !machines[seat]?.isUp || isLevel(seat));
    };
  }

  /** Asks for one more decision, and returns whether it comes within 30 election timeouts. */
  decides(): boolean {
    return this.run(30 * this.timeout, this.ask());
  }

  /** The seat of the leader. Without a leader, or without a log, the last seat. */
  get dispensable(): number {
    const { simulation, seats } = this;
    const leader = simulation.options.harness.protocol.instances ? -1 : simulation.leader();
    return leader < 0 ? seats.length - 1 : leader;
  }
}

/** The fewest replicas, from four on, of which one may fail. */
export function clusterSizeOf({ harness, switches }: ProtocolUnderTest): number {
  let nodes = Math.max(4, votersMinOf(harness.protocol, switches));
  while (harness.faultsTolerated(nodes, switches) === 0) nodes++;
  return nodes;
}

const usual = new WeakMap<ProtocolUnderTest, readonly Incarnation[]>();

/** The standard run: decisions, a crash of the leader, more decisions, and its return. Snapshots are frequent. */
export function standardRunOf(subject: ProtocolUnderTest): readonly Incarnation[] {
  const known = usual.get(subject);
  if (known) return known;
  const cluster = new RecordingCluster(subject, { snapshots: { every: 4, kept: 0 } });
  const decide = (times: number): void => {
    for (let i = 0; i < times; i++) {
      if (!cluster.decides()) throw new Error('The usual run is stuck.');
    }
  };
  decide(2);
  const machine = cluster.dispensable;
  cluster.crash(machine);
  decide(4);
  cluster.act({ type: 'restart', machine });
  decide(1);
  cluster.run(cluster.timeout);
  usual.set(subject, cluster.incarnations);
  return cluster.incarnations;
}
