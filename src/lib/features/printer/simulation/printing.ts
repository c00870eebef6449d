/** Print clients and a print server around a simulated cluster. `../in-room.ts` does the same in a room. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { lockRules, type LockRules } from '#features/printer/program/rules.ts';
import { timeToLiveOf } from '#features/printer/program/text.ts';
import { ChangeFeed, type WatchEvent, type WatchUpdate } from '#protocols/shared/programs/watch.ts';
import type { TraceEvent } from '#runtime/host/trace.ts';
import { PrintingDesk } from '#features/printer/device/desk.ts';
import { tickMs, watchedPrefixes, type PrintingDevice } from '#features/printer/device/device.ts';
import type { PrinterSwitches, Slip } from '#features/printer/device/messages.ts';
import { Office, type OfficeMemory } from '#features/printer/device/office.ts';
import { simulateProgram } from '#runtime/simulator/programs.ts';
import { Random } from '#runtime/simulator/random.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';

/** How long a request takes to the print server. */
const slipTicks = 20;

export interface PrintingOptions {
  /** Person i has client i, and the replica of machine i if there is one. The printer has the world's last client. */
  readonly people: number;
  readonly switches: PrinterSwitches;
  /** By default, T of the world's timing profile. */
  readonly ttl?: Ticks;
  readonly rules?: LockRules;
  /** Replaces the transport from a print client to the server. `deliver` hands a request over. */
  readonly carry?: (person: number, slip: Slip, arrive: (slip: Slip) => void) => void;
  /** Replaces the feed of a person's watch with whatever calls {@link SimulatedPrinting.onWatch}. */
  readonly hasOwnFeeds?: true;
  /** For checkers: a program has taken an answer, the printer has stored something, or a watch has had an update. */
  readonly onAnswer?: () => void;
  readonly onKept?: (memory: OfficeMemory) => void;
  readonly onWatched?: (person: number, events: readonly WatchEvent[]) => void;
}

export class SimulatedPrinting {
  readonly ttl: Ticks;
  switches: PrinterSwitches;
  /** By person. */
  readonly desks: PrintingDesk[];
  office: Office;
  readonly #simulation: Simulation;
  readonly #options: PrintingOptions;
  readonly #random: Random;
  readonly #seats: readonly MemberId[];
  /** By machine: the feed of its current incarnation, and the index that this incarnation has committed. */
  readonly #feeds = new Map<MemberId, ChangeFeed>();
  readonly #committed = new Map<MemberId, number>();
  #memory: OfficeMemory | null = null;

  /** It must be made before the cluster has executed a command, and {@link onEvent} must get the cluster's trace. */
  constructor(simulation: Simulation, options: PrintingOptions) {
    const { machines, timing } = simulation;
    this.#simulation = simulation;
    this.#options = options;
    this.#random = new Random(simulation.options.world.seed, 'printing');
    this.#seats = machines.map(({ self }) => self);
    this.ttl = options.ttl ?? timeToLiveOf(timing);
    this.switches = options.switches;
    this.desks = Array.from({ length: options.people }, (_, person) => this.#newDesk(person));
    this.office = this.#newOffice();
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
  get officeClient(): number {
    return this.#simulation.options.world.clients - 1;
  }

  onEvent({ replica, effects }: TraceEvent<unknown, unknown>): void {
    for (const effect of effects) {
      if (effect.type !== 'apply' && effect.type !== 'restore') continue;
      this.#committed.set(replica, effect.index);
    }
    this.#feeds.get(replica)?.afterStep(effects);
  }

  onWatch(person: number, news: WatchUpdate): void {
    const events = this.desks[person]?.onWatch(news) ?? [];
    this.#options.onWatched?.(person, events);
  }

  /** The index that the replica of `machine` has committed in its current incarnation. */
  committedAt(machine: number): number {
    return this.#committed.get(this.#simulation.idOf(machine)) ?? 0;
  }

  /** The printer's tab is reloaded, and has lost what it had stored. */
  wipePrinter(): void {
    this.#memory = null;
    this.#reload(this.officeClient);
  }

  /** A new print client has a new watch, which begins wherever its replica is. */
  #reload(client: number): void {
    const before = this.desks[client];
    if (client === this.officeClient) {
      this.office.close();
      this.office = this.#newOffice();
    } else if (before) {
      before.close();
      this.desks[client] = this.#newDesk(client);
      if (!this.#options.hasOwnFeeds) this.#feed(client);
    }
  }

  #feed(person: number): void {
    const machine = this.#simulation.machines[person];
    if (!machine?.service) return;
    const start = { prefixes: watchedPrefixes, committed: this.committedAt(person) };
    const feed = new ChangeFeed(machine.service, start, (news) => this.onWatch(person, news));
    this.#feeds.set(machine.self, feed);
  }

  #newDesk(person: number): PrintingDesk {
    const { queue, idOf } = this.#simulation;
    const { carry } = this.#options;
    const arrive = (slip: Slip): void => this.office.onSlip(idOf(person), slip);
    return new PrintingDesk(this.#device(person), (slip) => {
      if (carry) return carry(person, slip, arrive);
      queue.after(slipTicks, () => {
        arrive(slip);
        return true;
      });
    });
  }

  #newOffice(): Office {
    const keep = (memory: OfficeMemory): void => {
      this.#memory = memory;
      this.#options.onKept?.(memory);
    };
    return new Office(this.#device(this.officeClient), { kept: this.#memory, keep });
  }

  #device(client: number): PrintingDevice {
    const simulation = this.#simulation;
    const { onAnswer } = this.#options;
    return {
      self: simulation.idOf(client),
      ttl: this.ttl,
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
        return simulateProgram(simulation, client, { step }, { output });
      },
    };
  }

  #tickLater(): void {
    this.#simulation.queue.after(tickMs, () => {
      this.office.tick();
      const { board } = this.office;
      for (const desk of this.desks) {
        desk.tick();
        desk.onBoard(board);
      }
      this.#tickLater();
      return false;
    });
  }
}
