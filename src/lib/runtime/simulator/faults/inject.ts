/** Applies one step of a schedule to a running cluster. */
import { accurateClock } from '#protocols/shared/contract/device-clock.ts';
import type { OperatorRequest } from '#protocols/shared/contract/replica.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Simulation } from '../simulation.ts';

/** Applies `step`. It has no effect if its machine or client does not exist. */
export function injectScriptStep(simulation: Simulation, step: ScriptStep): void {
  const { network, clients, texts, counts, idOf, writer } = simulation;
  network.isFlowing = false;
  writer.onStep(step);
  switch (step.type) {
    case 'request':
      return writer.afterLastWrite(() => clients.ask(step.client, texts.commandOf(step.command)));
    case 'flood':
      return clients.ask(step.client, ...Array.from({ length: step.texts }, () => texts.long()));
    case 'writer':
      return writer.set(step);
    case 'query':
      return clients.query(step.client, step.key, step.read ?? 'index');
    case 'vanish':
      return clients.vanish(step.client);
    case 'propose':
      return propose(simulation, step);
    case 'toss':
      return operate(simulation, step.machine, { type: 'toss' });
    case 'pick':
      return network.pick(step);
    case 'transfer':
      return operate(simulation, step.machine, { type: 'transferLeadership', to: idOf(step.to) });
    case 'membership':
      return operate(simulation, step.machine, {
        type: 'changeMembership',
        voters: step.voters.map(idOf),
        learners: step.learners.map(idOf),
      });
    case 'turn':
      return turn(simulation, step);
    case 'desk':
      return simulation.desks.perform(step);
    case 'cut':
      return cut(simulation, step);
    case 'mend':
      network.mend(step.from, step.to);
      return network.mend(step.to, step.from);
    case 'clog':
      counts.F5++;
      return network.clog(step.from, step.to, step.ticks);
    case 'filter':
      return network.filter(step);
    case 'unfilter':
      return network.unfilter();
    case 'block':
      return network.block(step);
    case 'echo':
      return network.echo(step);
    case 'calm':
      return network.calm();
    case 'link':
      return link(simulation, step);
    case 'freeze':
      return freeze(simulation);
    case 'unfreeze':
      return unfreeze(simulation);
    case 'deliverAll':
      return network.deliverAll();
    case 'dropAll':
      return network.dropAll();
    case 'retry':
      return clients.retry(step.client);
    case 'heal':
      return heal(simulation, step.core);
    default:
      return 'nth' in step ? network.handle(step) : onMachine(simulation, step);
  }
}

type OnMachine = Exclude<
  Extract<ScriptStep, { machine: number }>,
  { type: 'propose' | 'toss' | 'transfer' | 'membership' | 'turn' | 'link' | 'desk' }
>;

function onMachine({ machines, clients, monitor, counts }: Simulation, step: OnMachine): void {
  const machine = machines[step.machine];
  if (!machine) return;
  switch (step.type) {
    case 'crash':
      if (!machine.isUp) return;
      counts.F11++;
      machine.crash(step.write);
      return monitor.crashed(machine.self);
    case 'restart':
      return machine.start();
    case 'lose':
      counts.F17++;
      machine.crash('lost');
      machine.lost = true;
      return monitor.crashed(machine.self);
    case 'pause':
      if (machine.isUp) counts.F12++;
      return machine.pause();
    case 'wake':
      return machine.wake();
    case 'slow':
      if (step.ticks > 0) counts.F13++;
      return machine.slow(step.ticks);
    case 'jump':
      counts.F14++;
      return machine.jump(step.ticks);
    case 'flips':
      machine.fixedFlips = [...step.values];
      return;
    case 'ring':
      return machine.expire(step.timer);
    case 'drift':
      if (step.millionths !== 0) counts.F14++;
      return machine.drift(step.millionths);
    case 'clock':
      if (step.clock.rate !== 1) counts.F14++;
      machine.setDeviceClock(step.clock);
      return clients.setClockRate(step.machine, step.clock.rate);
    case 'disk':
      if (step.disk?.type === 'slow') counts.F13++;
      return machine.setDiskFault(step.disk);
  }
}

function cut(
  { network, counts }: Simulation,
  { from, to, bothWays }: Extract<ScriptStep, { type: 'cut' }>,
): void {
  if (bothWays) counts.F7++;
  else counts.F8++;
  network.cut(from, to);
  if (bothWays) network.cut(to, from);
}

function freeze({ network, machines, clients, queue }: Simulation): void {
  network.frozenAt ??= queue.now;
  for (const machine of machines) machine.stopClock();
  clients.freeze();
}

/** Ends a freeze. This also resets all clock drift, so a script that needs a drift must set it again. */
function unfreeze({ network, machines, clients, desks }: Simulation): void {
  network.unfreeze();
  for (const machine of machines) machine.drift(0);
  if (desks.holders.length === 0) clients.unfreeze();
}

function link(
  { network, machines }: Simulation,
  { machine, peers, cut, faults }: Extract<ScriptStep, { type: 'link' }>,
): void {
  const here = [machine, machines.length + machine];
  const there = peers.flatMap((peer) => [peer, machines.length + peer]);
  if (cut === 'both' || cut === 'out') network.cut(here, there);
  else network.mend(here, there);
  if (cut === 'both' || cut === 'in') network.cut(there, here);
  else network.mend(there, here);
  network.setFaults(here, there, faults);
}

function operate(
  { machines, counts, idOf }: Simulation,
  machine: number,
  operation: OperatorRequest,
): void {
  const self = idOf(machine);
  if (machines[machine]?.receive(self, { type: 'operation', operation })) counts.F19++;
}

function propose(
  simulation: Simulation,
  { machine, value }: Extract<ScriptStep, { type: 'propose' }>,
): void {
  const instance = simulation.summary(machine)?.instances?.open.instance ?? 0;
  operate(simulation, machine, { type: 'propose', instance, value });
}

function turn(
  { machines, monitor, counts, liars }: Simulation,
  { machine, behaviour }: Extract<ScriptStep, { type: 'turn' }>,
): void {
  const self = machines[machine]?.self;
  if (self === undefined) return;
  if (behaviour) counts.turned++;
  monitor.distrust(self);
  liars.turn(self, behaviour);
  if (behaviour?.words) machines[machine]?.startLie();
}

/** Repairs the core's machines, their links and all clients. Machines outside the core stay as they are. */
function heal({ machines, network, clients, writer }: Simulation, core: readonly number[]): void {
  writer.stop();
  const all = [...core, ...clients.endpoints(machines.length)];
  network.calm();
  network.unfilter();
  network.mend(all, all);
  network.unclog(all, all);
  network.setFaults(all, all, null);
  for (const i of core) {
    const machine = machines[i];
    if (!machine) continue;
    machine.slow(0);
    machine.drift(0);
    machine.setDeviceClock(accurateClock);
    clients.setClockRate(i, accurateClock.rate);
    machine.setDiskFault(null);
    machine.start();
    machine.wake();
    machine.desk?.perform({ type: 'clear' });
  }
}
