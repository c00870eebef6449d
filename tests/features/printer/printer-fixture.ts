/** A quiet simulated cluster with print clients and a print server, under their checker. */
import {
  quietWorld,
  type ScriptAction,
  type ScriptWorld,
} from '#protocols/shared/checking/schedule.ts';
import {
  lockStateOf,
  printerLockKey,
  type LockState,
} from '#features/printer/program/lock-encoding.ts';
import type { ProtocolName } from '#protocols/registry.ts';
import type { PrintClient } from '#features/printer/device/print-client.ts';
import type { PrinterSwitches } from '#features/printer/device/messages.ts';
import type { PrintingBug } from '#features/printer/simulation/bugs.ts';
import { createPrintingWithChecker } from '#features/printer/simulation/printing-with-checker.ts';
import type { SimulatedPrinting } from '#features/printer/simulation/simulated-printing.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { harnessOf } from '../../protocols/fixtures/harnesses.ts';
import { present } from '../../setup/present.ts';

export interface PrinterFixtureOptions extends Partial<PrinterSwitches> {
  readonly protocol?: ProtocolName;
  readonly world?: Partial<ScriptWorld>;
  /** By default, one for each replica. */
  readonly people?: number;
  readonly bug?: PrintingBug;
  /** T, and the short time too. By default, those of the cluster. */
  readonly ttl?: number;
}

export class PrinterFixture {
  readonly simulation: Simulation;
  readonly printing: SimulatedPrinting;

  /** The cluster has a leader by the end of this. */
  constructor(options: PrinterFixtureOptions = {}) {
    const { protocol = 'raft', guard = 'lock', waitsAtRandom = true, bug } = options;
    const nodes = options.world?.nodes ?? 3;
    const { people = nodes } = options;
    const clients = Math.max(nodes, people) + 1;
    this.simulation = new Simulation({
      harness: harnessOf(protocol),
      world: { ...quietWorld, pace: 'wifi', clients, ...options.world },
      trace: (event) => this.printing.onEvent(event),
    });
    this.printing = createPrintingWithChecker(this.simulation, {
      people,
      switches: { guard, waitsAtRandom },
      ...(options.ttl && { ttl: { short: options.ttl, full: options.ttl } }),
      ...bug?.options(this.simulation, () => this.printing),
    }).printing;
    this.simulation.start();
    this.pass(4_000);
  }

  get ttl(): number {
    return this.printing.ttl;
  }

  get now(): number {
    return this.simulation.queue.now;
  }

  /** The id of the first violation; `null` for none. */
  get violated(): string | null {
    return this.simulation.monitor.violation?.id ?? null;
  }

  /** The lines of the paper as `person:number`, with their fate unless they were simply printed. */
  get paper(): string {
    return this.printing.printServer.board.paper.lines
      .map(({ from, number, fate }) => {
        return `${parseInt(from, 16)}:${number}${fate === 'printed' ? '' : ` ${fate}`}`;
      })
      .join(', ');
  }

  /** In the store of `machine`. */
  lockAt(machine: number): LockState {
    return lockStateOf(
      present(this.simulation.machines[machine]?.service).store.read(printerLockKey),
    );
  }

  printClient(person: number): PrintClient {
    return present(this.printing.printClients[person]);
  }

  print(...people: readonly number[]): void {
    for (const person of people) this.printClient(person).perform({ type: 'print' });
  }

  inject(...actions: readonly ScriptAction[]): void {
    for (const action of actions) this.simulation.inject({ ...action, at: this.now });
  }

  pass(ticks: number): void {
    const { queue } = this.simulation;
    const end = queue.now + ticks;
    while (queue.next <= end) this.simulation.runNext();
    queue.now = end;
  }

  /**
   * Returns the ticks that it took.
   *
   * @throws if `isReached` does not hold within 10 T
   */
  until(isReached: () => boolean): number {
    const start = this.now;
    while (!isReached()) {
      if (this.now > start + 10 * this.ttl) throw new Error(`it did not happen: ${isReached}`);
      this.simulation.runNext();
    }
    return this.now - start;
  }

  /** The person prints, and sleeps between the check and the third line. */
  fallAsleep(person: number): void {
    this.printClient(person).perform({ type: 'sleep', line: 3 });
    this.print(person);
    this.until(() => this.printClient(person).view.sleepState === 'asleep');
  }

  cutOff(machine: number, cut: 'both' | null = 'both'): void {
    const peers = [...this.simulation.machines.keys()].filter((peer) => peer !== machine);
    this.inject({ type: 'link', machine, peers, cut, faults: null });
  }
}
