/** Print clients and a print server around a simulated cluster. `../in-room.ts` does the same in a room. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { lockRules, type LockRules } from '#features/printer/program/rules.ts';
import { timeToLiveOf, type TimeToLive } from '#features/printer/program/time-to-live.ts';
import { ChangeFeed, type WatchEvent, type WatchUpdate } from '#protocols/shared/programs/watch.ts';
import type { TraceEvent } from '#runtime/host/trace/trace.ts';
import { PrintClient } from '#features/printer/device/print-client.ts';
import {
  printerTickMs,
  lockWatchKeyPrefixes,
  type PrintingDevice,
} from '#features/printer/device/device.ts';
import type { PrinterSwitches, PrintRequest } from '#features/printer/device/messages.ts';
import { PrintServer, type PrintServerState } from '#features/printer/device/print-server.ts';
import { simulateClientProgram } from '#runtime/simulator/client-programs.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';

/** How long a request takes to the print server. */
const requestTicks = 20;

export interface SimulatedPrintingOptions {
  /** The number of people. Person i uses client i, and machine i's replica if any. The printer uses the last client. */
  readonly people: number;
  readonly switches: PrinterSwitches;
  /** The time to live; by default, it is derived from the cluster. */
  readonly ttl?: TimeToLive;
  readonly rules?: LockRules;
  /** Replaces the transport from a print client to the server. `deliver` hands a request over. */
  readonly transmit?: (
    person: number,
    request: PrintRequest,
    deliver: (request: PrintRequest) => void,
  ) => void;
  /** If set, the replicas do not feed the watches. The caller does, through {@link SimulatedPrinting.onWatch}. */
  readonly hasOwnFeeds?: true;
  /** Hooks for checkers, called after a program gets an answer, the printer saves its state, or a watch updates. */
  readonly onAnswer?: () => void;
  readonly onSaved?: (state: PrintServerState) => void;
  readonly onWatched?: (person: number, events: readonly WatchEvent[]) => void;
}

export function simulatedTimeToLiveOf({ options, machines, timing }: Simulation): TimeToLive {
  const voters = machines.map(({ self }) => self);
  const { switches } = options.world;
  return timeToLiveOf(options.harness.protocol, { voters, timing, switches });
}

export class SimulatedPrinting {
  /** The full time to live, which the rules call T. */
  readonly ttl: Ticks;
  switches: PrinterSwitches;
  /** The print clients, indexed by person. */
  readonly printClients: PrintClient[];
  printServer: PrintServer;
  readonly #simulation: Simulation;
  readonly #options: SimulatedPrintingOptions;
  readonly #timeToLive: TimeToLive;
  readonly #random: SeededRandom;
  readonly #seats: readonly MemberId[];
  /** The change feed and the commit index of each machine's current incarnation. */
  readonly #feeds = new Map<MemberId, ChangeFeed>();
  readonly #committed = new Map<MemberId, number>();
  #state: PrintServerState | null = null;

  /** Construct this before the cluster executes any command, and pass the cluster's trace to {@link onEvent}. */
  constructor(simulation: Simulation, options: SimulatedPrintingOptions) {
    const { machines } = simulation;
    this.#simulation = simulation;
    this.#options = options;
    this.#random = new SeededRandom(simulation.options.world.seed, 'printing');
    this.#seats = machines.map(({ self }) => self);
    this.#timeToLive = options.ttl ?? simulatedTimeToLiveOf(simulation);
    this.ttl = this.#timeToLive.full;
    this.switches = options.switches;
    this.printClients = Array.from({ length: options.people }, (_, person) =>
      this.#newPrintClient(person),
    );
    this.printServer = this.#newPrintServer();
    for (const [person, machine] of machines.slice(0, options.people).entries()) {
      if (options.hasOwnFeeds) break;
      machine.onStart = () => {
        this.#committed.delete(machine.self);
        this.#feed(person);
      };
      this.#feed(person);
    }
    simulation.afterSteps((step) => {
      if (step.type === 'vanish') this.#reload(step.client);
    });
    this.#tickLater();
  }

  /** The client of the printer's tab. */
  get serverClient(): number {
    return this.#simulation.options.world.clients - 1;
  }

  onEvent({ replica, effects }: TraceEvent<unknown, unknown>): void {
    for (const effect of effects) {
      if (effect.type !== 'apply' && effect.type !== 'restore') continue;
      this.#committed.set(replica, effect.index);
    }
    this.#feeds.get(replica)?.afterStep(effects);
  }

  onWatch(person: number, update: WatchUpdate): void {
    const events = this.printClients[person]?.onWatch(update) ?? [];
    this.#options.onWatched?.(person, events);
  }

  /** The index that the replica of `machine` has committed in its current incarnation. */
  committedAt(machine: number): number {
    return this.#committed.get(this.#simulation.idOf(machine)) ?? 0;
  }

  /** Simulates a reload of the printer's tab that loses its stored state. */
  wipePrinter(): void {
    this.#state = null;
    this.#reload(this.serverClient);
  }

  /** Simulates a reload of a client's tab. A new print client's watch starts at its replica's current index. */
  #reload(client: number): void {
    const before = this.printClients[client];
    if (client === this.serverClient) {
      this.printServer.close();
      this.printServer = this.#newPrintServer();
    } else if (before) {
      before.close();
      this.printClients[client] = this.#newPrintClient(client);
      if (!this.#options.hasOwnFeeds) this.#feed(client);
    }
  }

  #feed(person: number): void {
    const machine = this.#simulation.machines[person];
    if (!machine?.service) return;
    const start = { prefixes: lockWatchKeyPrefixes, committed: this.committedAt(person) };
    const feed = new ChangeFeed(machine.service, start, (update) => this.onWatch(person, update));
    this.#feeds.set(machine.self, feed);
  }

  #newPrintClient(person: number): PrintClient {
    const { queue, idOf } = this.#simulation;
    const { transmit } = this.#options;
    const deliver = (request: PrintRequest): void =>
      this.printServer.onRequest(idOf(person), request);
    return new PrintClient(this.#device(person), (request) => {
      if (transmit) return transmit(person, request, deliver);
      queue.after(requestTicks, () => {
        deliver(request);
        return true;
      });
    });
  }

  #newPrintServer(): PrintServer {
    const save = (state: PrintServerState): void => {
      this.#state = state;
      this.#options.onSaved?.(state);
    };
    return new PrintServer(this.#device(this.serverClient), { stored: this.#state, save });
  }

  #device(client: number): PrintingDevice {
    const simulation = this.#simulation;
    const { onAnswer } = this.#options;
    return {
      self: simulation.idOf(client),
      ttl: () => this.#timeToLive,
      rules: this.#options.rules ?? lockRules,
      now: () => simulation.queue.now,
      random: () => this.#random.next() / 2 ** 32,
      epoch: () => 1,
      seats: () => this.#seats,
      switches: () => this.switches,
      run(program, output) {
        const step: typeof program.step = (event, moment) => {
          const effects = program.step(event, moment);
          if (event.type === 'answer') onAnswer?.();
          return effects;
        };
        return simulateClientProgram(simulation, client, { step }, { output });
      },
    };
  }

  #tickLater(): void {
    this.#simulation.queue.after(printerTickMs, () => {
      this.printServer.tick();
      const { board } = this.printServer;
      for (const printClient of this.printClients) {
        printClient.tick();
        printClient.onBoard(board);
      }
      this.#tickLater();
      return false;
    });
  }
}
