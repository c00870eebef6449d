/** Tactics that deliver old packets again. */
import type { SentPacket } from '../../packets.ts';
import type { TacticContext } from './tactic-context.ts';

/** Replays the packets of a random past interval, between two machines or between a machine and a client. */
export function resendOldPacketsTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  const clients = simulation.clients.endpoints(machines.length);
  context.repeat(random.between(timeout / 12, timeout / 2), (at) => {
    const machine = random.pick(machines);
    const other = random.pick(random.chance(200) ? clients : context.othersThan(machine));
    const [from, to] = random.shuffle([machine, other]) as [number, number];
    const since = at - random.between(1, timeout * 2 ** random.between(0, 4));
    const until = Math.min(at - 1, since + random.exponential(timeout / 8));
    if (since >= 0) planner.add({ type: 'echo', at, from, to, since, until });
    return at;
  });
}

/** The most packets that {@link resendOldTermTactic} replays at once. */
const aimedMax = 41;

/**
 * Replays old packets of one term, mostly to a deposed leader. It avoids terms newer than the receiver's, which would
 * only make the receiver step down.
 */
export function resendOldTermTactic(context: TacticContext): void {
  const { random, timeout, machines, planner, simulation } = context;
  context.repeat(random.between(timeout / 12, timeout / 2), (at) => {
    const [newest, deposed] = context.leaders();
    const to = deposed ?? (random.chance(500) ? newest : undefined) ?? random.pick(machines);
    const from = random.pick(context.othersThan(to));
    const reached = simulation.summary(to)?.term ?? 0;
    const past = simulation.network.sentOn(from, to);
    const terms = past.map((sent) => context.summaryOf(sent).term ?? 0);
    const known = [...new Set(terms)].filter((term) => term <= reached);
    if (known.length === 0) return at;
    const term = deposed !== undefined && random.chance(750) ? reached : random.pick(known);
    const ofTerm = past.filter((_, i) => terms[i] === term);
    if (ofTerm.length === 0) return at;
    const last = random.between(0, ofTerm.length - 1);
    const first = Math.max(0, last - random.between(0, aimedMax - 1));
    const since = (ofTerm[first] as SentPacket).at;
    const until = (ofTerm[last] as SentPacket).at;
    planner.add({ type: 'echo', at, from, to, since, until });
    return at;
  });
}

/**
 * Replays old packets to a replica just after it has sent a new request, before the real replies arrive. Each message
 * type is equally likely, so that heartbeats do not crowd out the rare votes.
 */
export function resendOldRepliesTactic(context: TacticContext): void {
  const { random, planner, simulation } = context;
  const hitPerMille = random.pick([100, 300, 700]);
  context.onFirstSend((_, to) => {
    if (!random.chance(hitPerMille)) return;
    const at = simulation.queue.now + 1 + random.exponential(random.pick([0, 5]));
    for (const from of context.othersThan(to).filter(() => random.chance(700))) {
      const past = simulation.network.sentOn(from, to).slice(-random.pick([20, 100, 400]));
      if (past.length === 0) continue;
      const names = past.map((sent) => context.summaryOf(sent).name);
      const name = random.pick([...new Set(names)]);
      const since = random.pick(past.filter((_, i) => names[i] === name)).at;
      planner.add({ type: 'echo', at, from, to, since, until: since });
    }
  });
}
