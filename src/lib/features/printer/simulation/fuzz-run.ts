/**
 * Runs one seed of the printer under all faults: those of `npm run synod -- simulate` with its liars and tactics, bad
 * disks and clocks, freezes, people who print, fall asleep and reload, late or lost requests, and a printer that loses
 * its state. It then heals all faults, and checks that the lock passes on (LKI4) and that dead sessions end (LKI6). A
 * second cluster has only faults that must do no harm (LKI7, LKI8).
 */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { ScriptAction } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { linesPerPage } from '#features/printer/program/paper.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import type { PrintRequest } from '#features/printer/device/messages.ts';
import { membersOf } from '#runtime/simulator/checks/convergence.ts';
import { faultsForClientPrograms } from '#runtime/simulator/faults/client-program-faults.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { runSeed } from '#runtime/simulator/run.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import type { PrintingBug } from './bugs.ts';
import { createPrintingWithChecker, type PrintingWithChecker } from './printing-with-checker.ts';
import { leaseClockDriftMax, type PrintingChecker } from './checker.ts';
import { drawToleratedFaults, runLoneHolder } from './lone-holder.ts';
import type { SimulatedPrinting } from './simulated-printing.ts';

export interface PrinterFuzzOptions {
  readonly harness: AnyHarness;
  readonly nodes: number;
  readonly seed: number;
  readonly eventsMax: number;
  readonly bug?: PrintingBug | null;
}

export interface PrinterFuzzOutcome {
  readonly violation: Violation | null;
  /**
   * `events` and `counts` cover the run until faults are healed. `liars`: replicas that lied or lost acknowledged
   * writes.
   */
  readonly events: number;
  readonly counts: PrintingChecker['counts'] & { readonly liars: number };
  /** The time from a holder's exit to the takeover, in TTLs; `null` if the cluster did not recover (LKI4). */
  readonly takeoverTtls: number | null;
}

export function runPrinterFuzz(options: PrinterFuzzOptions): PrinterFuzzOutcome {
  const { harness, nodes, seed, eventsMax } = options;
  let fuzzRun!: PrinterFuzzRun;
  const onCreated = (simulation: Simulation): void =>
    void (fuzzRun = new PrinterFuzzRun(simulation, options));
  const trace = (event: TraceEvent<unknown, unknown>): void => fuzzRun.printing.onEvent(event);
  // Add two clients without a replica: one more person, and the print server.
  const seedOptions = {
    ...faultsForClientPrograms(harness, seed),
    nodes,
    eventsMax,
    clients: nodes + 2,
  };
  const { violation, events, liars } = runSeed({ harness, onCreated, trace }, seedOptions);
  const counts = { ...fuzzRun.checker.counts, liars };
  const takeoverTtls = violation ? null : fuzzRun.healAndMeasureTakeover();
  if (takeoverTtls !== null) fuzzRun.checkAtRest();
  return {
    violation:
      violation ??
      fuzzRun.simulation.monitor.violation ??
      runLoneHolder(harness, drawToleratedFaults(harness, nodes, seed), options.bug).violation,
    events,
    counts,
    takeoverTtls,
  };
}

class PrinterFuzzRun implements PrintingWithChecker {
  readonly simulation: Simulation;
  readonly printing: SimulatedPrinting;
  readonly checker: PrintingChecker;
  readonly #random: SeededRandom;
  readonly #hasSessions: boolean;
  #isOver = false;

  constructor(simulation: Simulation, { nodes, seed, bug }: PrinterFuzzOptions) {
    this.simulation = simulation;
    this.#random = new SeededRandom(seed, 'storm');
    this.#hasSessions = !bug;
    const planted = bug?.options(simulation, () => this.printing);
    // The shortest time to live that the rules allow, so that even the short faults of a run outlast it.
    const short = 4 * simulation.timing.clientRetryTicks;
    const { printing, checker } = createPrintingWithChecker(simulation, {
      people: nodes + 1,
      switches: { guard: 'fencing', waitsAtRandom: this.#random.chance(500) },
      ttl: { short, full: this.#random.pick([short, 2 * short]) },
      ...planted,
      // Delay every request, even one that a planted bug has handled: any time may pass before it is printed.
      transmit: (person, request, deliver) => {
        const delay = (passed: PrintRequest): void => this.#delay(() => deliver(passed));
        if (planted?.transmit) planted.transmit(person, request, delay);
        else delay(request);
      },
    });
    this.printing = printing;
    this.checker = checker;
    this.#openSessions();
    // In half of the runs, clocks drift as far apart as mutual exclusion tolerates (LKI2).
    for (const machine of this.#random.chance(500) ? simulation.machines : []) {
      machine.drift(this.#random.pick([-leaseClockDriftMax, leaseClockDriftMax]));
    }
    this.#actLater();
  }

  /** Ends all faults, lets a holder's tab close, and measures how long the others wait. */
  healAndMeasureTakeover(): number | null {
    const { machines, monitor, queue, liars, idOf } = this.simulation;
    const { printClients, ttl } = this.printing;
    this.#isOver = true;
    this.#inject({ type: 'unfreeze' });
    for (const machine of machines.keys()) {
      if (liars.has(idOf(machine))) this.#inject({ type: 'turn', machine, behaviour: null });
    }
    this.#inject({ type: 'heal', core: machines.map((_, machine) => machine) });
    for (const printClient of printClients) printClient.perform({ type: 'wake' });
    // The cluster may not recover in time: lost disks can leave it without a quorum, and backoff makes timeouts long.
    const isDone = (): boolean => printClients.every(({ phase }) => phase !== 'waiting');
    if (!this.#awaitLock(isDone)) return null;
    this.#runUntil(() => false, 2 * ttl);
    for (const printClient of printClients) printClient.perform({ type: 'print' });
    const holder = (): number => printClients.findIndex(({ token }) => token !== null);
    if (!this.#awaitLock(() => holder() >= 0)) return null;
    const endedAt = queue.now;
    this.#inject({ type: 'vanish', client: holder() });
    if (!this.#isReachedInTime(() => holder() >= 0, 2 * ttl)) {
      monitor.found([{ id: 'LKI4', text: 'nobody has the lock 2 T after the end of its holder' }]);
    }
    return (queue.now - endedAt) / ttl;
  }

  /** Closes all seats' tabs but one. Checks that their sessions end (LKI6), and that each watch catches up. */
  checkAtRest(): void {
    const { machines, monitor, isFaulty } = this.simulation;
    const { printing } = this;
    if (!this.#hasSessions) return;
    for (const client of machines.keys()) if (client > 0) this.#inject({ type: 'vanish', client });
    this.#openSessions(1);
    const here = (): string => printing.printServer.lockView.here.join();
    if (!this.#isReachedInTime(() => here() === machines[0]?.self, 3 * printing.ttl)) {
      monitor.found([{ id: 'LKI6', text: `after 3 T, the sessions are [${here()}]` }]);
    }
    for (const [person, { self, isUp }] of machines.entries()) {
      const isLevel = (): boolean => {
        const watched = printing.printClients[person]?.lockView.watch.index ?? -1;
        const lead = watched - printing.committedAt(person);
        // A replica forgets its commit index in a crash, and a removed one never learns it again.
        return lead === 0 || (lead > 0 && this.#isRemoved(self));
      };
      if (!isUp || isFaulty(self) || this.#runUntil(isLevel, printing.ttl)) continue;
      monitor.found([
        { id: 'LKI5', text: `the watch of person ${person} is not at the index of its replica` },
      ]);
    }
  }

  /** Whether `replica` is outside the configuration of the replica that has committed most. */
  #isRemoved(replica: ReplicaId): boolean {
    const { simulation } = this;
    const summaries = simulation.machines.flatMap((_, i) => simulation.summary(i) ?? []);
    const [furthest] = summaries.sort((a, b) => b.commitIndex - a.commitIndex);
    return furthest !== undefined && !membersOf(furthest).has(replica);
  }

  /**
   * Whether `isReached` holds within `ticks` plus the time for three requests (LKI4, LKI6). Each request is allowed the
   * highest latency seen so far, but at most half the time to live.
   */
  #isReachedInTime(isReached: () => boolean, ticks: Ticks): boolean {
    const { clients, queue } = this.simulation;
    let slowest = 0;
    const isReachedWhileTiming = (): boolean => {
      slowest = Math.max(slowest, queue.now - clients.waitingSince());
      return isReached();
    };
    if (this.#runUntil(isReachedWhileTiming, ticks)) return true;
    return this.#runUntil(isReached, 3 * Math.min(slowest, this.printing.ttl / 2));
  }

  /**
   * Runs until `isReached` holds, and returns false on a timeout. If the cluster answers but the lock stays stuck, it
   * also reports a violation (LKI4).
   */
  #awaitLock(isReached: () => boolean): boolean {
    const { clients, queue, monitor } = this.simulation;
    const { ttl } = this.printing;
    if (this.#runUntil(isReached, 60 * ttl)) return true;
    if (clients.waitingSince() > queue.now - ttl / 10 && !this.#runUntil(isReached, 20 * ttl)) {
      monitor.found([
        { id: 'LKI4', text: 'the cluster answers, but a waiter never gets the lock' },
      ]);
    }
    return false;
  }

  /** Opens the sessions of the first `seats` clients, unless they are open. */
  #openSessions(seats = this.simulation.machines.length): void {
    if (!this.#hasSessions) return;
    for (const printClient of this.printing.printClients.slice(0, seats))
      printClient.perform({ type: 'openSession' });
  }

  /** Delivers a request after a random delay, which can exceed the lock's time to live. Some requests are lost. */
  #delay(deliver: () => void): void {
    const random = this.#random;
    if (random.chance(50)) return;
    this.#after(random.exponential(random.chance(100) ? this.printing.ttl : 20), deliver);
  }

  #actLater(): void {
    this.#after(this.#random.exponential(this.printing.ttl / 6), () => {
      if (this.#isOver) return;
      this.#act();
      this.#actLater();
    });
  }

  #act(): void {
    const random = this.#random;
    const { printClients, ttl } = this.printing;
    const person = random.between(0, printClients.length - 1);
    const printClient = printClients[person];
    const draw = random.between(1, 100);
    if (draw <= 75) printClient?.perform({ type: 'print' });
    else if (draw <= 78) printClient?.perform({ type: 'cancel' });
    else if (draw <= 90) {
      printClient?.perform({ type: 'sleep', line: random.between(1, linesPerPage) });
      this.#after(random.between(0, 4 * ttl), () => printClient?.perform({ type: 'wake' }));
    } else if (draw <= 93) this.#inject({ type: 'vanish', client: person });
    else if (draw <= 95) this.printing.wipePrinter();
    else if (draw <= 99) this.#openSessions();
    else {
      this.#inject({ type: 'freeze' });
      this.#after(random.between(0, 2 * ttl), () => this.#inject({ type: 'unfreeze' }));
    }
  }

  #inject(action: ScriptAction): void {
    this.simulation.inject({ ...action, at: this.simulation.queue.now });
  }

  #after(ticks: Ticks, run: () => void): void {
    this.simulation.queue.after(ticks, () => {
      run();
      return true;
    });
  }

  #runUntil(isReached: () => boolean, ticksMax: Ticks): boolean {
    const { simulation } = this;
    const end = simulation.queue.now + ticksMax;
    while (!isReached() && simulation.queue.next <= end && !simulation.monitor.violation) {
      simulation.runNext();
    }
    return isReached();
  }
}
