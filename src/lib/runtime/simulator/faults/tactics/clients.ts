/** Tactics that send new clients to the replicas at the worst moments. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Hunter } from './hunter.ts';

/** While two replicas claim to lead, new clients read at each. A client that has seen the newer state is safe (R40). */
export const sentryWith = (leasePerMille: number) => (hunter: Hunter) => {
  const { random, timetable, simulation } = hunter;
  hunter.repeat(simulation.timing.heartbeatTicks, (at) => {
    const rivals = hunter.leaders();
    if (rivals.length < 2) return at;
    for (const client of rivals.map((machine) => hunter.sentryAt(machine))) {
      const read = random.chance(leasePerMille) ? 'lease' : 'index';
      const reads = simulation.clients.mayAsk(client) && random.chance(750);
      timetable.add(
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
export function visit(hunter: Hunter): void {
  const { random, timeout, machines, timetable, simulation } = hunter;
  let writes = 0;
  const ask = (at: Ticks): null => {
    const leaders = hunter.leaders();
    const visited = leaders.length > 0 && random.chance(700) ? leaders : [random.pick(machines)];
    for (const machine of visited) {
      const client = hunter.sentryAt(machine);
      // Each write has its own key: many may stay without an answer, which would slow the check of the history.
      const command = { op: 'put', key: `s${++writes}`, value: 'sentry' } as const;
      timetable.add({ type: 'vanish', at, client });
      if (random.chance(600)) timetable.add({ type: 'request', at, client, command });
      else timetable.add({ type: 'query', at, client, key: 'k0', read: 'index' });
    }
    return null;
  };
  let elections = 0;
  hunter.onSend(() => {
    if (elections === simulation.watch.leaders) return;
    elections = simulation.watch.leaders;
    for (let visits = random.between(0, 3); visits > 0; visits--) {
      timetable.plan(simulation.queue.now + 1 + random.exponential(random.pick([0, 10, 30])), ask);
    }
  });
  hunter.repeat(random.pick([timeout / 10, timeout / 2]), (at) => ask(at) ?? at);
}

/** All clients write one of many keys in the same tick. Stamps then have equal times, and a repair has many buckets. */
export function collide(hunter: Hunter): void {
  const { random, timeout, timetable, simulation } = hunter;
  let writes = 0;
  hunter.repeat(timeout / 4, (at) => {
    const key = `c${random.between(0, 63)}`;
    for (let client = 0; client < simulation.options.world.clients; client++) {
      // Two replicas may give an append and its retry different values, under one stamp.
      const command = { op: random.pick(['put', 'append'] as const), key, value: `${++writes};` };
      if (simulation.clients.mayAsk(client))
        timetable.add({ type: 'request', at, client, command });
    }
    return at;
  });
}
