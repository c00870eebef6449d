/** The printer in a simulated cluster, for one person who plays everybody. */
import { quietWorld, type ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { ClockRate } from '#protocols/shared/contract/device-clock.ts';
import type { PrintClientCommand, PrinterSwitches } from '#features/printer/device/messages.ts';
import { SimulatedPrinting } from '#features/printer/simulation/simulated-printing.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import { simulatedMemberNames } from '#ui/screens/alone/setups/scenarios.ts';
import type { PrintClientActions, PrinterUsers } from './view.ts';

/** The number of replicas. PBFT needs four to tolerate one fault. */
const nodes = 4;
/** The simulation runs this long before it is shown, so that it has a leader and open sessions. */
const headStartTicks = 6_000;

export class SimulatedPrinterModel implements PrintClientActions {
  /** Whose phone the page shows. */
  person = $state(0);
  readonly people: PrinterUsers;
  readonly #simulation: Simulation;
  readonly #printing: SimulatedPrinting;
  #cutOff = $state.raw<readonly number[]>([]);
  #changes = $state(0);

  constructor(harness: AnyHarness, switches: PrinterSwitches, seed: number) {
    const network = { ...quietWorld.network, delayMin: 20, delayMean: 5 };
    const simulation = new Simulation({
      harness,
      world: { ...quietWorld, seed, nodes, clients: nodes + 1, pace: 'wifi', network },
      checkers: 'off',
      trace: (event) => this.#printing.onEvent(event),
    });
    this.#simulation = simulation;
    this.#printing = new SimulatedPrinting(simulation, { people: nodes, switches });
    const seats = simulation.machines.map(({ self }) => self);
    this.people = {
      seats,
      all: seats,
      nameOf: (id) => simulatedMemberNames[seats.indexOf(id)] ?? '',
    };
    simulation.start();
    for (const printClient of this.#printing.printClients)
      printClient.perform({ type: 'openSession' });
    this.pass(headStartTicks);
  }

  get view() {
    void this.#changes;
    const { printServer, printClients, switches } = this.#printing;
    return {
      board: printServer.board,
      printClient: printClients[this.person]?.view ?? null,
      switches,
      rate: this.#simulation.machines[this.person]?.deviceClock.rate ?? 1,
      isCutOff: this.#cutOff.includes(this.person),
    };
  }

  pass(ticks: number): void {
    const { queue } = this.#simulation;
    const end = queue.now + ticks;
    while (queue.next <= end) this.#simulation.runNext();
    queue.now = end;
    this.#changes++;
  }

  show(person: number): void {
    this.person = person;
  }

  perform(command: PrintClientCommand): void {
    this.#printing.printClients[this.person]?.perform(command);
    this.#changes++;
  }

  printAll(): void {
    for (const printClient of this.#printing.printClients) printClient.perform({ type: 'print' });
    this.#changes++;
  }

  switch(change: Partial<PrinterSwitches>): void {
    this.#printing.switches = { ...this.#printing.switches, ...change };
    this.#changes++;
  }

  setRate(rate: ClockRate): void {
    this.#inject({ type: 'clock', machine: this.person, clock: { rate, offsetMs: 0 } });
  }

  togglePause(): void {
    this.#inject({
      type: this.view.printClient?.isPaused ? 'wake' : 'pause',
      machine: this.person,
    });
  }

  /** Disconnects or reconnects the selected person's machine. Links to other disconnected machines stay cut. */
  toggleCut(): void {
    const machine = this.person;
    const others = this.#cutOff.filter((one) => one !== machine);
    const cut = this.view.isCutOff ? null : 'both';
    const peers = [...this.people.seats.keys()].filter(
      (peer) => peer !== machine && !others.includes(peer),
    );
    this.#cutOff = cut ? [...others, machine] : others;
    this.#inject({ type: 'link', machine, peers, cut, faults: null });
  }

  #inject(action: ScriptAction): void {
    this.#simulation.inject({ ...action, at: this.#simulation.queue.now });
    this.#changes++;
  }
}
