/** Tactics that bring old packets back. */
import type { Sent } from '../../packets.ts';
import type { Hunter } from './hunter.ts';

/** A random stretch of the past of a path arrives again, between machines or between a machine and a client. */
export function echo(hunter: Hunter): void {
  const { random, timeout, machines, timetable, simulation } = hunter;
  const clients = simulation.clients.endpoints(machines.length);
  hunter.repeat(random.between(timeout / 12, timeout / 2), (at) => {
    const machine = random.pick(machines);
    const other = random.pick(random.chance(200) ? clients : hunter.othersThan(machine));
    const [from, to] = random.shuffle([machine, other]) as [number, number];
    const since = at - random.between(1, timeout * 2 ** random.between(0, 4));
    const until = Math.min(at - 1, since + random.exponential(timeout / 8));
    if (since >= 0) timetable.add({ type: 'echo', at, from, to, since, until });
    return at;
  });
}

/** The most packets in one aimed echo. */
const aimedMax = 41;

/** Old packets of one term arrive again, most often at a deposed leader. A newer term would only make it step down. */
export function aim(hunter: Hunter): void {
  const { random, timeout, machines, timetable, simulation } = hunter;
  hunter.repeat(random.between(timeout / 12, timeout / 2), (at) => {
    const [newest, deposed] = hunter.leaders();
    const to = deposed ?? (random.chance(500) ? newest : undefined) ?? random.pick(machines);
    const from = random.pick(hunter.othersThan(to));
    const reached = simulation.summary(to)?.term ?? 0;
    const past = simulation.network.sentOn(from, to);
    const terms = past.map((sent) => hunter.summaryOf(sent).term ?? 0);
    const known = [...new Set(terms)].filter((term) => term <= reached);
    if (known.length === 0) return at;
    const term = deposed !== undefined && random.chance(750) ? reached : random.pick(known);
    const ofTerm = past.filter((_, i) => terms[i] === term);
    if (ofTerm.length === 0) return at;
    const last = random.between(0, ofTerm.length - 1);
    const first = Math.max(0, last - random.between(0, aimedMax - 1));
    const since = (ofTerm[first] as Sent).at;
    const until = (ofTerm[last] as Sent).at;
    timetable.add({ type: 'echo', at, from, to, since, until });
    return at;
  });
}

/**
 * Just after a replica has asked something new, old packets reach it before the answers do. Each kind of message is
 * equally likely, so that a rare vote is not lost among heartbeats.
 */
export function mimic(hunter: Hunter): void {
  const { random, timetable, simulation } = hunter;
  const hitPerMille = random.pick([100, 300, 700]);
  hunter.onNews((_, to) => {
    if (!random.chance(hitPerMille)) return;
    const at = simulation.queue.now + 1 + random.exponential(random.pick([0, 5]));
    for (const from of hunter.othersThan(to).filter(() => random.chance(700))) {
      const past = simulation.network.sentOn(from, to).slice(-random.pick([20, 100, 400]));
      if (past.length === 0) continue;
      const names = past.map((sent) => hunter.summaryOf(sent).name);
      const name = random.pick([...new Set(names)]);
      const since = random.pick(past.filter((_, i) => names[i] === name)).at;
      timetable.add({ type: 'echo', at, from, to, since, until: since });
    }
  });
}
