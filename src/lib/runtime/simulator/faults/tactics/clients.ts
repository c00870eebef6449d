/** Tactics that send new clients to the replicas at the worst moments. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { TacticContext } from './tactic-context.ts';

/** While two replicas claim to lead, new clients read at each. A client that has seen the newer state is safe (R40). */
export const createRivalReadsTactic = (leasePerMille: number) => (context: TacticContext) => {
  const { random, planner, simulation } = context;
  context.repeat(simulation.timing.heartbeatTicks, (at) => {
    const rivals = context.leaders();
    if (rivals.length < 2) return at;
    for (const client of rivals.map((machine) => context.probeClientAt(machine))) {
      const read = random.chance(leasePerMille) ? 'lease' : 'index';
      const reads = simulation.clients.mayAsk(client) && random.chance(750);
      planner.add(
        reads ? { type: 'query', at, client, key: 'k0', read } : { type: 'vanish', at, client },
      );
    }
    return at;
  });
};

/**
 * New clients write and read just after each election, and now and then later, mostly at those who claim to lead. The
 * usual clients wait for their timers then, so that short terms would pass without a request.
 */
export function requestAfterElectionTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  let writes = 0;
  const ask = (at: Ticks): null => {
    const leaders = context.leaders();
    const visited = leaders.length > 0 && random.chance(700) ? leaders : [random.pick(machines)];
    for (const machine of visited) {
      const client = context.probeClientAt(machine);
      // Each write has its own key: many may stay without an answer, which would slow the check of the history.
      const command = { op: 'put', key: `s${++writes}`, value: 'sentry' } as const;
      planner.add({ type: 'vanish', at, client });
      if (random.chance(600)) planner.add({ type: 'request', at, client, command });
      else planner.add({ type: 'query', at, client, key: 'k0', read: 'index' });
    }
    return null;
  };
  let elections = 0;
  context.onSend(() => {
    if (elections === simulation.monitor.leaders) return;
    elections = simulation.monitor.leaders;
    for (let visits = random.between(0, 3); visits > 0; visits--) {
      planner.plan(simulation.queue.now + 1 + random.exponential(random.pick([0, 10, 30])), ask);
    }
  });
  context.repeat(random.pick([timeout / 10, timeout / 2]), (at) => ask(at) ?? at);
}

/** All clients write one of many keys in the same tick. Stamps then have equal times, and a repair has many buckets. */
export function collidingWritesTactic(context: TacticContext): void {
  const { random, timeout, planner, simulation } = context;
  let writes = 0;
  context.repeat(timeout / 4, (at) => {
    const key = `c${random.between(0, 63)}`;
    for (let client = 0; client < simulation.options.world.clients; client++) {
      // Two replicas may give an append and its retry different values, under one stamp.
      const command = { op: random.pick(['put', 'append'] as const), key, value: `${++writes};` };
      if (simulation.clients.mayAsk(client)) planner.add({ type: 'request', at, client, command });
    }
    return at;
  });
}
