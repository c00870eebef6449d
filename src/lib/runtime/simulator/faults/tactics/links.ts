/** Tactics that decide which messages pass between which replicas. */
import { enabledMessageNames } from '#protocols/shared/checking/harness.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { delayBoundOf } from '#protocols/shared/contract/timing.ts';
import type { TacticContext } from './tactic-context.ts';

/**
 * For a short time, some kinds of messages do not reach some replicas; then other kinds, and other replicas. So a phase
 * ends at some replicas only: one prepares or locks, and the others time out.
 */
export function blockMessageKindsTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  const { harness, world } = simulation.options;
  const messageNames = enabledMessageNames(harness, world.switches);
  const lasts = random.pick([timeout / 10, timeout / 2, timeout, 2 * timeout]);
  const blockedPerMille = random.pick([150, 300, 500]);
  const some = (): number[] =>
    random.shuffle(machines).slice(random.between(0, machines.length - 1));
  context.repeat(0, (at) => {
    const ticks = 1 + random.exponential(lasts);
    for (let blocks = random.between(1, 3); blocks > 0; blocks--) {
      const messages = messageNames.filter(() => random.chance(blockedPerMille));
      const from = random.chance(600) ? [...machines] : some();
      planner.add({ type: 'block', at, from, to: some(), messages, ticks });
    }
    return at + ticks;
  });
}

/** Briefly delays random links. The delays stay below Δ, so the synchronous model allows them. */
export function slowLinksTactic(context: TacticContext): void {
  const { random, machines, planner, simulation } = context;
  const ticksMax = Math.floor(delayBoundOf(simulation.timing) / 2);
  context.repeat(random.pick([0, ticksMax]), (at) => {
    const machine = random.pick(machines);
    for (const other of context.othersThan(machine).filter(() => random.chance(600))) {
      const [from, to] = random.chance(700) ? [machine, other] : [other, machine];
      planner.add({ type: 'clog', at, from, to, ticks: random.between(1, ticksMax) });
    }
    return at + ticksMax;
  });
}

/**
 * Makes a minority lock alone. Some replicas miss a proposal, and the votes of a second group are lost. Only that group
 * sees a quorum of votes, so it prepares or locks alone; its commits or precommits are lost too. Each proposal gets
 * other lock holders.
 */
export function minorityLockTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  const { harness, world } = simulation.options;
  const messageNames = enabledMessageNames(harness, world.switches);
  const { proposalMessageNames } = harness;
  const votes = messageNames.filter((name) => !proposalMessageNames.includes(name));
  const all = [...machines];
  const hitPerMille = random.pick([500, 800, 950]);
  let readyAt = 0;
  let lockHolders: number[] = [];
  context.onSend(({ name }, proposer) => {
    const at = simulation.queue.now + 1;
    if (at < readyAt || !proposalMessageNames.includes(name)) return;
    readyAt = at + timeout / 10;
    planner.add({ type: 'unfilter', at });
    const last = lockHolders;
    lockHolders = [];
    if (!random.chance(hitPerMille)) return;
    // Usually keep this proposal from the replicas that locked last, so that another value can get a quorum.
    const isRival = last.length > 0 && !last.includes(proposer) && random.chance(800);
    const excluded = isRival ? last : context.dispensable(context.othersThan(proposer));
    // With rotating leaders, let the next leader lock that other value, so that it proposes it against the old locks.
    const next = isRival && random.chance(700) ? [(proposer + 1) % machines.length] : [];
    const order = new Set([...next, ...random.shuffle(machines)]);
    lockHolders = context.dispensable([...order].filter((machine) => !excluded.includes(machine)));
    const block = { type: 'block', at, ticks: random.between(timeout, 4 * timeout) } as const;
    if (random.chance(850))
      planner.add({ ...block, from: all, to: excluded, messages: [...proposalMessageNames] });
    planner.add({ ...block, from: lockHolders, to: all, messages: votes });
  });
}

/**
 * One replica at a time is cut off until the others have taken several snapshots, so that it needs their state. Some
 * protocols keep small decisions in memory for long. So the others also restart, or clients write long texts.
 */
export function longIsolationTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  const { monitor } = simulation;
  const hasLongTexts = !simulation.options.harness.protocol.instances && random.chance(150);
  let away: { machine: number; untilSnapshots: number; until: Ticks } | null = null;
  context.repeat(timeout / 10, (at) => {
    if (away === null) {
      const machine = random.pick(machines);
      const others = context.othersThan(machine);
      const untilSnapshots = monitor.snapshotsTaken + others.length * random.between(2, 6);
      away = { machine, untilSnapshots, until: at + random.between(5, 40) * timeout };
      planner.add({ type: 'cut', at, from: [machine], to: others, bothWays: true });
      return at;
    }
    if (monitor.snapshotsTaken < away.untilSnapshots && at < away.until) {
      if (hasLongTexts && simulation.clients.mayAsk(0)) {
        planner.add({ type: 'flood', at, client: 0, texts: 2 });
      }
      return at;
    }
    const others = context.othersThan(away.machine);
    for (const machine of random.chance(700) ? others : []) {
      planner.add({ type: 'crash', at, machine, write: 'kept' });
      planner.add({ type: 'restart', at, machine });
    }
    planner.add({ type: 'mend', at, from: [away.machine], to: others });
    away = null;
    return at + random.between(timeout / 4, 3 * timeout);
  });
}

/**
 * Random patterns of cuts that leave a quorum fully linked. In liveness mode, one such pattern stays for good, and the
 * quorum must serve its clients (`healing.ts`).
 */
export function partialCutsTactic(context: TacticContext): void {
  const { random, timeout } = context;
  context.repeat(timeout, (at) => {
    const end = at + random.between(timeout, 6 * timeout);
    for (const machine of context.dispensable(random.shuffle(context.machines))) {
      const others = context.othersThan(machine).filter(() => random.chance(500));
      context.separate(machine, others, at, end);
    }
    return end;
  });
}
