/** Tactics that cause elections, and interrupt them. */
import { enabledMessageNames } from '#protocols/shared/checking/harness.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Simulation } from '../../simulation.ts';
import type { TacticContext } from './tactic-context.ts';

/** Isolates each leader for about as long as an election takes, so that a replica often becomes leader twice. */
export function isolateLeaderTactic(context: TacticContext): void {
  const { random, timeout, machines } = context;
  context.repeat(random.between(timeout / 4, 2 * timeout), (at) => {
    const leader = context.leaders()[0] ?? random.pick(machines);
    const end = at + random.between(timeout, 2 * timeout);
    context.separate(leader, context.othersThan(leader), at, end);
    return end;
  });
}

/**
 * Forces terms that last only a few round trips. In each, a random quorum is partitioned from the rest and its timers
 * expire, so it elects a leader. Logs then diverge in many ways after few events.
 */
export function electionChurnTactic(context: TacticContext): void {
  const { random, machines, planner, simulation } = context;
  const lasts = random.pick([15, 30, 60, 120]);
  const gap = random.pick([1, 8, 14, 14]);
  const crashPerMille = random.pick([0, 0, 200, 500]);
  const { proposalMessageNames } = simulation.options.harness;
  context.repeat(0, (at) => {
    const end = at + 20 + gap * (machines.length - 2) + random.exponential(lasts);
    const deposed = random.chance(800) ? context.leaders().slice(0, 1) : [];
    const order = new Set([...deposed, ...random.shuffle(machines)]);
    const outside = context.dispensable([...order]).filter(() => random.chance(900));
    const inside = machines.filter((machine) => !outside.includes(machine));
    planner.add({ type: 'cut', at, from: outside, to: inside, bothWays: true });
    planner.add({ type: 'mend', at: end, from: outside, to: inside });
    // Expire the timers one by one, so that by the last one no replica still follows the old leader.
    for (const [place, machine] of random.shuffle(inside).entries()) {
      planner.plan(at + place * gap + random.exponential(2), (due) =>
        longestTimerAt(simulation, machine, due),
      );
    }
    if (random.chance(400)) {
      const from = [...machines];
      const to = machines.filter(() => random.chance(700));
      const begin = random.chance(500) ? at : random.between(at, end);
      planner.add({
        type: 'block',
        at: begin,
        from,
        to,
        messages: [...proposalMessageNames],
        ticks: end - begin,
      });
    }
    if (random.chance(crashPerMille)) {
      const machine = random.pick(machines);
      const crashAt = random.between(at, end);
      planner.add({
        type: 'crash',
        at: crashAt,
        machine,
        write: random.pick(['lost', 'kept'] as const),
      });
      planner.add({ type: 'restart', at: crashAt + 1, machine });
    }
    return end;
  });
}

/** A step that fires the longest timer of `machine`, which is usually its election or view-change timer. */
function longestTimerAt({ machines }: Simulation, machine: number, at: Ticks): ScriptStep | null {
  const [longest] = (machines[machine]?.timers ?? []).toSorted((a, b) => b.ticks - a.ticks);
  return longest ? { type: 'ring', at, machine, timer: longest.name } : null;
}

/**
 * All machines lose power, often just after one has sent something new, and only a quorum comes back. So each replica
 * forgets all that is not on its disk, and every phase of an election is interrupted now and then.
 */
export function powerLossTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  const hitPerMille = random.pick([40, 100, 200]);
  let lastAt = 0;
  const strike = (at: Ticks): void => {
    lastAt = at;
    const absent = context.dispensable(random.shuffle(machines)).filter(() => random.chance(850));
    const all = [...machines];
    if (random.chance(700))
      planner.add({ type: 'block', at, from: all, to: all, messages: null, ticks: 8 });
    for (const machine of machines) {
      planner.add({ type: 'crash', at, machine, write: random.pick(['lost', 'kept'] as const) });
      if (!absent.includes(machine)) planner.add({ type: 'restart', at: at + 8, machine });
    }
  };
  context.onFirstSend(() => {
    const { now } = simulation.queue;
    if (now > lastAt + 8 && random.chance(hitPerMille)) strike(now + 1 + random.exponential(3));
  });
  context.repeat(timeout, (at) => {
    if (at > lastAt + timeout) strike(at);
    return at;
  });
}

/**
 * A replica crashes or loses links just after it has sent a certain message, so that only some replicas get it. Each run
 * chooses its messages: for example the first entries of a new leader, or the precommit that follows a lock.
 */
export function failAfterSendTactic(context: TacticContext): void {
  const { random, timeout, planner, simulation } = context;
  const { harness, world } = simulation.options;
  const messageNames = enabledMessageNames(harness, world.switches);
  const chosen = messageNames.filter(() => random.chance(600));
  const crashPerMille = random.pick([0, 300, 700]);
  const pause = random.pick([0, timeout / 4, timeout]);
  let readyAt = 0;
  context.onFirstSend((name, machine) => {
    const { now } = simulation.queue;
    if (now < readyAt || !chosen.includes(name) || !random.chance(500)) return;
    const at = now + 1 + random.exponential(random.pick([0, 0, 5, 20]));
    const end = at + random.between(timeout / 4, 2 * timeout);
    readyAt = random.between(at, end) + random.exponential(pause);
    const others = context.othersThan(machine);
    const missed = others.slice(random.between(0, Math.ceil(others.length / 2)));
    if (!random.chance(crashPerMille)) return context.separate(machine, missed, at, end);
    planner.add({ type: 'block', at, from: [machine], to: missed, messages: null, ticks: 30 });
    planner.add({ type: 'crash', at, machine, write: random.pick(['lost', 'kept'] as const) });
    planner.add({ type: 'restart', at: random.pick([at + 1, end]), machine });
  });
}

/** Timers expire early, as if the network were slow for a moment. So terms change while their messages are under way. */
export function earlyTimeoutsTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  context.repeat(random.pick([timeout / 60, timeout / 15, timeout / 4]), (at) => {
    const hurried = random.shuffle(machines).slice(random.between(0, machines.length - 1));
    for (const machine of hurried) {
      const timers = simulation.machines[machine]?.timers ?? [];
      if (timers.length === 0) continue;
      planner.add({ type: 'ring', at, machine, timer: random.pick(timers).name });
    }
    return at;
  });
}
