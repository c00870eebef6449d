/** A simulated room of any protocol in the registry: links of 10 ms, and one client at each seat. */
import type { Lie, LiarContext } from '#protocols/shared/checking/behaviour.ts';
import {
  quietWorld,
  type ScriptAction,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { ClientCall } from '#runtime/simulator/clients.ts';
import type { PacketInTransit } from '#runtime/simulator/packets.ts';
import { Simulation, type SimulationOptions } from '#runtime/simulator/simulation.ts';
import { injectStep, assertNoViolation } from '../fixtures/simulation-driver.ts';
import { harnessOf, logProtocols } from '../fixtures/harnesses.ts';
import { put } from '../fixtures/ids.ts';

export const range = (n: number): number[] => [...Array(n).keys()];

/** The protocols with a log that tolerate only crashes. The small example of the tests says why it is left out. */
export const crashFaultProtocols = logProtocols.filter(
  (name) => !harnessOf(name).protocol.signed && name !== ('small' as string),
);

export type LieFactory = (liar: LiarContext<unknown, unknown, unknown>) => Lie<unknown, unknown>;

type Watching = Pick<SimulationOptions, 'checkers' | 'trace'>;

export class ProgressCluster {
  readonly simulation: Simulation;
  readonly seats: readonly number[];
  /** The longest election timeout. */
  readonly timeout: Ticks;
  /** A message to another replica and its answer, each behind a write to the disk. */
  readonly roundTrip: Ticks;
  /** Sees the messages that reach one replica from another. */
  onEnvelope: ((transit: PacketInTransit, messages: readonly unknown[]) => void) | undefined;
  private liar: LieFactory | undefined;

  /** Starts the room, and lets it elect a leader. */
  constructor(
    name: ProtocolName,
    overrides: Partial<ScriptWorld> & { nodes: number },
    watching?: Watching,
  ) {
    const network = { ...quietWorld.network, delayMin: 10 };
    const world: ScriptWorld = {
      ...quietWorld,
      pace: 'wifi',
      network,
      clients: overrides.nodes,
      ...overrides,
    };
    const honest = harnessOf(name);
    const custom: (typeof honest.behaviours)[number] = {
      id: 'X1',
      title: 'The lie of a test',
      attacks: 'network',
      waitsFor: 'message',
      forecast: () => '',
      convictedBy: [],
      begin: (_, liar) => (this.liar as LieFactory)(liar),
    };
    const harness = { ...honest, behaviours: [...honest.behaviours, custom] };
    const arrived = (transit: PacketInTransit): void => {
      const { packet } = transit;
      if (packet.type === 'envelope') this.onEnvelope?.(transit, packet.envelope.messages);
    };
    this.simulation = new Simulation({ harness, world, arrived, ...watching });
    this.seats = range(world.nodes);
    const { electionTicksMax, flightTicks } = this.simulation.timing;
    this.timeout = electionTicksMax;
    this.roundTrip = 2 * (world.network.delayMin + flightTicks + world.disk.delayMin);
    assertNoViolation(this.simulation.start());
    this.run(2 * this.timeout);
  }

  get now(): Ticks {
    return this.simulation.queue.now;
  }

  /** The seat of the leader; the first seat if the protocol has none. */
  get leader(): number {
    return Math.max(0, this.simulation.leader());
  }

  /** The seat that lies `places` after the leader's. */
  afterLeader(places: number): number {
    return (this.leader + places) % this.seats.length;
  }

  others(seat: number): number[] {
    return this.seats.filter((other) => other !== seat);
  }

  commitIndex(seat: number): number {
    return this.simulation.summary(seat)?.commitIndex ?? 0;
  }

  /** Lets `ticks` pass, or stops earlier when `isDone`. Throws at a violation. */
  run(ticks: Ticks, isDone = () => false): void {
    const { queue } = this.simulation;
    const end = queue.now + ticks;
    while (!isDone()) {
      if (queue.next > end) {
        queue.now = end;
        return;
      }
      assertNoViolation(this.simulation.runNext());
    }
  }

  act(action: ScriptAction): void {
    injectStep(this.simulation, action);
  }

  crash(machine: number): void {
    this.act({ type: 'crash', machine, write: 'lost' });
  }

  /** Makes a seat tell a lie of the menu, or one of the test. */
  turn(machine: number, lie: string | LieFactory): void {
    if (typeof lie !== 'string') this.liar = lie;
    const what = typeof lie === 'string' ? lie : 'X1';
    this.act({ type: 'turn', machine, behaviour: { what, to: null, with: [], when: null } });
  }

  /** Cuts or mends all links of a seat. */
  setAway(machine: number, cut: 'both' | null): void {
    this.act({ type: 'link', machine, peers: this.others(machine), cut, faults: null });
  }

  /** Everything that `machine` sends to `peers` takes `delay` longer, and `loss` of 1,000 packets are lost. */
  delay(machine: number, peers: number[], delay: Ticks, loss = 0): void {
    const faults = { delay, jitter: 0, loss, duplicate: 0, reorder: 0 };
    this.act({ type: 'link', machine, peers, cut: null, faults });
  }

  /** The client of `seat` sends a write. */
  ask(seat: number, key = `k${seat}`, characters = 0): ClientCall {
    const { clients } = this.simulation;
    clients.ask(seat, put(key, `${clients.history.length}`.padEnd(characters, 'v')));
    return clients.history.at(-1) as ClientCall;
  }

  /** The client of `seat` asks for the newest value of a key. */
  read(seat: number): ClientCall {
    const { clients } = this.simulation;
    clients.query(seat, 'k0', 'index');
    return clients.history.at(-1) as ClientCall;
  }

  /** How long the answer took; infinite if it did not come within twenty timeouts. */
  waitFor(asked: ClientCall): Ticks {
    this.run(20 * this.timeout, () => asked.answeredAt !== null);
    return (asked.answeredAt ?? Infinity) - asked.calledAt;
  }

  write(seat: number): Ticks {
    return this.waitFor(this.ask(seat));
  }
}
