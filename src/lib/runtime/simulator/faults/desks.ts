/** The message desks of a simulated cluster. While one holds a message, all clocks stand still and other packets travel. */
import { deskLie, deskLieId, mapPeers } from '#protocols/shared/checking/desk-act.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import { clocksStoppedMsMax } from '#runtime/controls/actions.ts';
import { ClockHolds } from '#runtime/desk/clock-holds.ts';
import { Desk } from '#runtime/desk/desk.ts';
import type { Envelope } from '#runtime/host/environment.ts';
import type { MessageReceipt } from '#runtime/host/trace/receipts.ts';
import type { DeskPorts } from '../machine.ts';
import type { Simulation } from '../simulation.ts';

type Transmit = (from: number, to: readonly ReplicaId[], envelope: Envelope<unknown>) => void;

export class SimulatedDesks {
  readonly #simulation: Simulation;
  readonly #transmit: Transmit;
  #isOpen = false;
  /** The machines whose desks stop no clock. */
  readonly #keepClocks = new Set<number>();
  readonly #holds = new ClockHolds<number>();

  constructor(simulation: Simulation, transmit: Transmit) {
    this.#simulation = simulation;
    this.#transmit = transmit;
  }

  /** The machines whose desks have stopped the clocks. */
  get holders(): readonly number[] {
    return this.#holds.holders;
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

  /** Call it whenever the number of held messages may have changed. Returns whether {@link holders} has. */
  review(): boolean {
    const { machines, queue, clients, network } = this.#simulation;
    const holds = this.#holds;
    for (const [i, { desk }] of machines.entries()) {
      if (!desk?.heldCount || this.#keepClocks.has(i)) holds.release(i);
      else if (holds.sinceOf(i) === undefined) {
        holds.hold(i, queue.now);
        queue.after(clocksStoppedMsMax, () => this.review());
      }
    }
    const wereStopped = this.holders.length > 0;
    const isChanged = holds.update([...machines.keys()], queue.now);
    const areStopped = this.holders.length > 0;
    if (areStopped === wereStopped) return isChanged;
    if (areStopped) clients.freeze();
    else if (network.frozenAt === null) clients.unfreeze();
    for (const machine of machines) machine.setTimersStopped(areStopped);
    return true;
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
