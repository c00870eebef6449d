/** The message desks of a simulated cluster. While one holds a message, all clocks stand still and other packets travel. */
import { deskLie, deskLieId, mapPeers } from '#protocols/shared/checking/desk-act.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { clocksStoppedMsMax } from '#runtime/controls/actions.ts';
import { Desk } from '#runtime/desk/desk.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import type { MessageReceipt } from '#runtime/host/receipts.ts';
import type { DeskPorts } from '../machine.ts';
import type { Simulation } from '../simulation.ts';

type Transmit = (from: number, to: readonly ReplicaId[], envelope: Envelope<unknown>) => void;

export class SimulatedDesks {
  /** The machines whose desks have stopped the clocks. */
  holders: readonly number[] = [];
  readonly #simulation: Simulation;
  readonly #transmit: Transmit;
  #isOpen = false;
  /** The machines whose desks stop no clock. */
  readonly #keepClocks = new Set<number>();
  /** When each desk that holds messages has begun to. */
  readonly #heldSince = new Map<number, Ticks>();

  constructor(simulation: Simulation, transmit: Transmit) {
    this.#simulation = simulation;
    this.#transmit = transmit;
  }

  /**
   * From now on every machine lists its messages. That does not change the run. An act can name only a listed message,
   * so call this before the start if there may be any.
   */
  open(): void {
    if (this.#isOpen) return;
    this.#isOpen = true;
    for (const [i, machine] of this.#simulation.machines.entries())
      machine.installDesk((ports) => this.#create(i, ports));
  }

  perform({ machine, act, keepsClocks }: Extract<ScriptStep, { type: 'desk' }>): void {
    const { machines, idOf } = this.#simulation;
    this.open();
    if (keepsClocks) this.#keepClocks.add(machine);
    else this.#keepClocks.delete(machine);
    machines[machine]?.desk?.perform(mapPeers(act, idOf));
  }

  /** A receipt takes the shortest delay of the network. It is lost only on a cut link, and no freeze holds it. */
  sendReceipt(from: ReplicaId, to: ReplicaId, receipt: MessageReceipt): void {
    const { machines, network, queue, timing } = this.#simulation;
    const [sender, receiver] = [from, to].map((id) =>
      machines.findIndex(({ self }) => self === id),
    );
    const desk = machines[receiver as number]?.desk;
    if (!desk || network.faultsOf(sender as number, receiver as number).cut) return;
    if (network.frozenAt !== null) return desk.onReceipt(from, receipt);
    queue.after(network.options.delayMin + timing.flightTicks, () => {
      desk.onReceipt(from, receipt);
      return true;
    });
  }

  /** Stops or starts the clocks. Call it whenever the number of held messages may have changed. */
  review(): void {
    const { machines, queue, clients, network } = this.#simulation;
    for (const [i, { desk }] of machines.entries()) {
      if (!desk?.heldCount || this.#keepClocks.has(i)) this.#heldSince.delete(i);
      else if (!this.#heldSince.has(i)) {
        this.#heldSince.set(i, queue.now);
        queue.after(clocksStoppedMsMax, () => this.#lapse());
      }
    }
    const wereStopped = this.holders.length > 0;
    const holders = [...this.#heldSince].flatMap(([i, since]) =>
      queue.now < since + clocksStoppedMsMax ? i : [],
    );
    if (holders.join() !== this.holders.join()) this.holders = holders;
    const areStopped = holders.length > 0;
    if (areStopped === wereStopped) return;
    if (areStopped) clients.freeze();
    else if (network.frozenAt === null) clients.unfreeze();
    for (const machine of machines) machine.setTimersStopped(areStopped);
  }

  /** Returns whether a desk has lost its hold on the clocks. */
  #lapse(): boolean {
    const before = this.holders;
    this.review();
    return this.holders !== before;
  }

  #create(i: number, ports: DeskPorts): Desk {
    const { options, idOf, machines, liars, monitor } = this.#simulation;
    const { harness, world, onDeed } = options;
    const self = idOf(i);
    return new Desk({
      ...ports,
      protocol: harness.protocol,
      self,
      voters: machines.slice(0, world.nodes - world.newcomers).map((machine) => machine.self),
      send: (to, envelope) => this.#transmit(i, to, envelope),
      onDeed: (deed) => onDeed?.(self, deed),
      onLie: (lie) => {
        monitor.distrust(self);
        if (!liars.of(self).some(({ what }) => what === deskLieId)) liars.turn(self, deskLie);
        liars.report(self, deskLieId, lie);
      },
      onChange: () => this.review(),
    });
  }
}
