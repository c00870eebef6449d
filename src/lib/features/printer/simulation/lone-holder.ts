/** Checks that neither tolerated crashes (LKI7) nor a full store (LKI8) harm awake users who print one at a time. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import { quietWorld } from '#protocols/shared/checking/schedule.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { votersMinOf, withSwitch } from '#protocols/shared/contract/switches.ts';
import type { PaceChoice } from '#protocols/shared/contract/timing.ts';
import type { PrintClient } from '#features/printer/device/print-client.ts';
import { lockStateOf, sessionKeyPrefix } from '#features/printer/program/lock-encoding.ts';
import { isPageUnderWay } from '#features/printer/program/page-program.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { Simulation } from '#runtime/simulator/simulation.ts';
import type { PrintingBug } from './bugs.ts';
import { SimulatedPrinting } from './simulated-printing.ts';

export interface ToleratedFaults {
  readonly seed: number;
  readonly nodes: number;
  readonly pace: PaceChoice;
  readonly switches: readonly string[];
  /** The machines that crash, all at once. A quorum must remain. Their print clients keep running. */
  readonly crashed: readonly number[];
  /** When the machines crash, in ms after the first person has pressed *Print*. */
  readonly crashesAfter: Ticks;
  /** The people who print, in order. */
  readonly people: readonly number[];
  /** Whether each of `people` first writes to the store until it refuses more. */
  readonly fillsStore: boolean;
}

export interface LoneHolderOutcome {
  readonly violation: Violation | null;
  /** How many pages the printer has begun. */
  readonly pages: number;
  /** The highest latency of any command, as a multiple of the time to live. */
  readonly longestWaitTtls: number;
}

/** Picks the faults for a seed: either as many crashes as the protocol tolerates, or a full store (50% each). */
export function drawToleratedFaults(
  { protocol }: AnyHarness,
  nodes: number,
  seed: number,
): ToleratedFaults {
  const random = new SeededRandom(seed, 'tolerated');
  const switches = random
    .shuffle(protocol.switches)
    .filter(({ name }) => votersMinOf(protocol, [name]) <= nodes)
    .reduce<string[]>(
      (on, { name }) => withSwitch(on, name, random.chance(333), protocol.switches),
      [],
    );
  const machines = Array.from({ length: nodes }, (_, machine) => machine);
  const fillsStore = random.chance(500);
  const down = fillsStore ? 0 : nodes - protocol.quorum(nodes, switches);
  const first = random.pick(machines);
  const inTurn = machines.map((i) => (first + i) % nodes);
  return {
    seed,
    nodes,
    pace: random.pick(['lecture', 'wifi', 'fast'] as const),
    switches,
    crashed: (random.chance(333) ? inTurn : random.shuffle(machines)).slice(0, down),
    crashesAfter: random.between(0, 6_000),
    people: [random.pick(machines), random.pick(machines)],
    fillsStore,
  };
}

export function runLoneHolder(
  harness: AnyHarness,
  faults: ToleratedFaults,
  bug?: PrintingBug | null,
): LoneHolderOutcome {
  const run = new LoneHolderRun(harness, faults, bug);
  const text = run.play();
  const id = faults.fillsStore ? 'LKI8' : 'LKI7';
  return {
    violation: text === null ? null : { id, text: `${text}, with ${JSON.stringify(faults)}` },
    pages: run.pages,
    longestWaitTtls: run.longestWaitTtls,
  };
}

/** Fills the store: `client` writes shorter and shorter values until nothing fits. The cluster must have a quorum. */
export function fillStore(simulation: Simulation, client: number): void {
  const { clients } = simulation;
  const fits = (characters: number): boolean => {
    const key = String.fromCharCode(0x100 + clients.history.length);
    clients.ask(client, { op: 'put', key, value: 'x'.repeat(characters - 1) });
    const call = clients.history.at(-1);
    while (call?.result === null) simulation.runNext();
    return call?.result?.ok === true;
  };
  for (
    let length: number = limits.valueCharactersMax;
    length >= 1;
    length = Math.floor(length / 2)
  ) {
    while (fits(length));
  }
}

/** The timeout of every wait, in TTLs. It is generous, because a randomized election has no upper bound. */
const patienceTtls = 20;

class LoneHolderRun {
  readonly #simulation: Simulation;
  readonly #printing: SimulatedPrinting;
  readonly #faults: ToleratedFaults;

  constructor(harness: AnyHarness, faults: ToleratedFaults, bug?: PrintingBug | null) {
    const { seed, nodes, pace } = faults;
    const network = { ...quietWorld.network, delayMin: 10, delayMean: 2 };
    const switches = [...faults.switches];
    this.#faults = faults;
    this.#simulation = new Simulation({
      harness,
      world: { ...quietWorld, seed, nodes, clients: nodes + 1, pace, switches, network },
      checkers: 'off',
      trace: (event) => this.#printing.onEvent(event),
    });
    this.#printing = new SimulatedPrinting(this.#simulation, {
      people: nodes,
      switches: { guard: 'fencing', waitsAtRandom: true },
      ...bug?.options(this.#simulation, () => this.#printing),
    });
  }

  get pages(): number {
    return this.#printing.printServer.board.paper.pages;
  }

  get longestWaitTtls(): number {
    const { clients, queue } = this.#simulation;
    const longest = clients.history.reduce(
      (most, { calledAt, answeredAt }) => Math.max(most, (answeredAt ?? queue.now) - calledAt),
      0,
    );
    return longest / this.#printing.ttl;
  }

  /** Plays the run, and returns a description of the failure, or `null` if it passed. */
  play(): string | null {
    const { nodes, people, fillsStore } = this.#faults;
    const { printClients, printServer, ttl } = this.#printing;
    this.#simulation.start();
    for (const printClient of printClients) printClient.perform({ type: 'openSession' });
    if (!this.#runUntil(() => printServer.lockView.here.length === nodes)) {
      return 'not all sessions began';
    }
    for (const [page, person] of people.entries()) {
      const printClient = printClients[person] as PrintClient;
      if (fillsStore) fillStore(this.#simulation, person);
      if (page === 0) this.#crashLater();
      printClient.perform({ type: 'print' });
      this.#runUntil(() => !isPageUnderWay(printClient.phase));
      if (printClient.phase !== 'done')
        return `the page of person ${person} is ${printClient.phase}`;
      // Wait for the release to finish, so that the next person does not have to wait for the lock.
      this.#runUntil(() => printClient.view.lock?.state.type === 'free');
    }
    // With a full store, run until the renewal counters gain a digit, which must not need more space.
    this.#runUntil(() => false, (fillsStore ? 4 : 1.5) * ttl);
    return this.#hasEndedSession() ? 'the session of a person who is awake has ended' : null;
  }

  #crashLater(): void {
    const simulation = this.#simulation;
    const { queue } = simulation;
    queue.after(this.#faults.crashesAfter, () => {
      for (const machine of this.#faults.crashed) {
        simulation.inject({ type: 'crash', machine, write: 'lost', at: queue.now });
      }
      return true;
    });
  }

  #hasEndedSession(): boolean {
    return this.#simulation.clients.history.some(
      ({ command, result }) =>
        command.op === 'cas' &&
        command.key.startsWith(sessionKeyPrefix) &&
        lockStateOf(command.value).type === 'free' &&
        result?.ok,
    );
  }

  #runUntil(isReached: () => boolean, ticksMax = patienceTtls * this.#printing.ttl): boolean {
    const simulation = this.#simulation;
    const end = simulation.queue.now + ticksMax;
    while (!isReached() && simulation.queue.next <= end) simulation.runNext();
    return isReached();
  }
}
