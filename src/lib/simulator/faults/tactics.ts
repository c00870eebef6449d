/**
 * Tactics: faults that look at the cluster. Blind faults rarely reach the states in which a leader is elected twice, or
 * only one replica holds a lock. A tactic knows no protocol: it reads the summaries of replicas and messages. It acts
 * through ordinary steps, so that a failing run can be played again and shrunk.
 */
import type { Step } from '#protocols/checking/schedule.ts';
import type { Ticks } from '#protocols/contract/replica.ts';
import type { MessageSummary } from '#protocols/contract/summary.ts';
import { delayBoundOf } from '#protocols/contract/timing.ts';
import type { Sent } from '../packets.ts';
import { Random } from '../random.ts';
import type { Simulation } from '../simulation.ts';
import type { Agenda } from './agenda.ts';
import type { Tactic } from './strategy.ts';

/** What a tactic can use. */
class Hunter {
  readonly simulation: Simulation;
  readonly agenda: Agenda;
  readonly random: Random;
  readonly machines: readonly number[];
  /** The longest election timeout. */
  readonly timeout: Ticks;

  constructor(simulation: Simulation, agenda: Agenda, tactic: string) {
    this.simulation = simulation;
    this.agenda = agenda;
    this.random = new Random(simulation.options.world.seed, `tactics/${tactic}`);
    this.machines = simulation.machines.map((_, i) => i);
    this.timeout = simulation.timing.electionTicksMax;
  }

  /** Calls `act` again and again. The pause has the mean `mean`, and begins at the tick that `act` returns. */
  repeat(mean: Ticks, act: (at: Ticks) => Ticks, from: Ticks = 0): void {
    const at = from + 1 + this.random.exponential(mean);
    this.agenda.plan(at, () => {
      this.repeat(mean, act, act(at));
      return null;
    });
  }

  /** Calls `react` for each message between machines, when it is sent. */
  onSend(react: (message: MessageSummary, from: number) => void): void {
    const { network, options } = this.simulation;
    network.listen((from, { messages }) => {
      for (const message of messages)
        react(options.harness.protocol.summarizeMessage(message), from);
    });
  }

  /** Calls `react` when a machine sends a kind of message for the first time in a term, and rarely for later ones. */
  onNews(react: (name: string, from: number) => void): void {
    const terms = new Map<string, number | null>();
    this.onSend(({ name, term, heavy }, from) => {
      const kind = `${from} ${name} ${heavy}`;
      const isNews = terms.get(kind) !== term;
      terms.set(kind, term);
      if (isNews || this.random.chance(heavy ? 30 : 3)) react(name, from);
    });
  }

  /** The summary of the first message in a packet between machines. */
  summaryOf({ packet }: Sent): MessageSummary {
    if (packet.type !== 'envelope') throw new Error('only clients send other packets');
    return this.simulation.options.harness.protocol.summarizeMessage(packet.envelope.messages[0]);
  }

  /** The client that only tactics use at `machine`. A new client first asks the machine of its seat. */
  sentryAt(machine: number): number {
    const { clients, nodes } = this.simulation.options.world;
    return clients - 1 - ((clients - 1 - machine) % nodes);
  }

  /** The machines that claim to lead, the newest term first. */
  leaders(): number[] {
    const claims = this.machines.flatMap((machine) => {
      const summary = this.simulation.summary(machine);
      return summary?.role === 'leader' ? { machine, term: summary.term } : [];
    });
    return claims.sort((a, b) => b.term - a.term).map(({ machine }) => machine);
  }

  /** The first of `candidates`, as many as a quorum can do without. */
  dispensable(candidates: readonly number[]): number[] {
    const { harness, world } = this.simulation.options;
    return candidates.slice(0, world.nodes - harness.protocol.quorum(world.nodes, world.switches));
  }

  /** All other machines, in random order. */
  othersThan(machine: number): number[] {
    return this.random.shuffle(this.machines.filter((other) => other !== machine));
  }

  /** From `at` until `end`, nothing passes between `machine` and `others`. */
  separate(machine: number, others: readonly number[], at: Ticks, end: Ticks): void {
    const sides = { from: [machine], to: [...others] };
    this.agenda.add({ type: 'cut', at, ...sides, bothWays: true });
    this.agenda.add({ type: 'mend', at: end, ...sides });
  }
}

/** Each leader is cut off soon, for about as long as it takes to replace it. So a replica often leads twice. */
function coup(hunter: Hunter): void {
  const { random, timeout, machines } = hunter;
  hunter.repeat(random.between(timeout / 4, 2 * timeout), (at) => {
    const leader = hunter.leaders()[0] ?? random.pick(machines);
    const end = at + random.between(timeout, 2 * timeout);
    hunter.separate(leader, hunter.othersThan(leader), at, end);
    return end;
  });
}

/** While two replicas claim to lead, new clients read at each. A client that has seen the newer state is safe (R40). */
const sentryWith = (leasePerMille: number) => (hunter: Hunter) => {
  const { random, agenda, simulation } = hunter;
  hunter.repeat(simulation.timing.heartbeatTicks, (at) => {
    const rivals = hunter.leaders();
    if (rivals.length < 2) return at;
    for (const client of rivals.map((machine) => hunter.sentryAt(machine))) {
      const read = random.chance(leasePerMille) ? 'lease' : 'index';
      const reads = simulation.clients.mayAsk(client) && random.chance(750);
      agenda.add(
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
function visit(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
  let writes = 0;
  const ask = (at: Ticks): null => {
    const leaders = hunter.leaders();
    const visited = leaders.length > 0 && random.chance(700) ? leaders : [random.pick(machines)];
    for (const machine of visited) {
      const client = hunter.sentryAt(machine);
      // Each write has its own key: many may stay without an answer, which would slow the check of the history.
      const command = { op: 'put', key: `s${++writes}`, value: 'sentry' } as const;
      agenda.add({ type: 'vanish', at, client });
      if (random.chance(600)) agenda.add({ type: 'request', at, client, command });
      else agenda.add({ type: 'query', at, client, key: 'k0', read: 'index' });
    }
    return null;
  };
  let elections = 0;
  hunter.onSend(() => {
    if (elections === simulation.watch.leaders) return;
    elections = simulation.watch.leaders;
    for (let visits = random.between(0, 3); visits > 0; visits--) {
      agenda.plan(simulation.queue.now + 1 + random.exponential(random.pick([0, 10, 30])), ask);
    }
  });
  hunter.repeat(random.pick([timeout / 10, timeout / 2]), (at) => ask(at) ?? at);
}

/** A random stretch of the past of a path arrives again, between machines or between a machine and a client. */
function echo(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
  const clients = simulation.clients.endpoints(machines.length);
  hunter.repeat(random.between(timeout / 12, timeout / 2), (at) => {
    const machine = random.pick(machines);
    const other = random.pick(random.chance(200) ? clients : hunter.othersThan(machine));
    const [from, to] = random.shuffle([machine, other]) as [number, number];
    const since = at - random.between(1, timeout * 2 ** random.between(0, 4));
    const until = Math.min(at - 1, since + random.exponential(timeout / 8));
    if (since >= 0) agenda.add({ type: 'echo', at, from, to, since, until });
    return at;
  });
}

/** The most packets in one aimed echo. */
const aimedMax = 41;

/** Old packets of one term arrive again, most often at a deposed leader. A newer term would only make it step down. */
function aim(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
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
    const [since, until] = [(ofTerm[first] as Sent).at, (ofTerm[last] as Sent).at];
    agenda.add({ type: 'echo', at, from, to, since, until });
    return at;
  });
}

/**
 * Just after a replica has asked something new, old packets reach it before the answers do. Each kind of message is
 * equally likely, so that a rare vote is not lost among heartbeats.
 */
function mimic(hunter: Hunter): void {
  const { random, agenda, simulation } = hunter;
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
      agenda.add({ type: 'echo', at, from, to, since, until: since });
    }
  });
}

/**
 * Terms of a few round trips. In each, a random quorum is cut off from the rest and its timers expire, so it elects a
 * leader. So logs differ in many ways after few events.
 */
function churn(hunter: Hunter): void {
  const { random, machines, agenda, simulation } = hunter;
  const lasts = random.pick([15, 30, 60, 120]);
  const gap = random.pick([1, 8, 14, 14]);
  const crashPerMille = random.pick([0, 0, 200, 500]);
  const { proposals } = simulation.options.harness;
  hunter.repeat(0, (at) => {
    const end = at + 20 + gap * (machines.length - 2) + random.exponential(lasts);
    const deposed = random.chance(800) ? hunter.leaders().slice(0, 1) : [];
    const order = new Set([...deposed, ...random.shuffle(machines)]);
    const outside = hunter.dispensable([...order]).filter(() => random.chance(900));
    const inside = machines.filter((machine) => !outside.includes(machine));
    agenda.add({ type: 'cut', at, from: outside, to: inside, bothWays: true });
    agenda.add({ type: 'mend', at: end, from: outside, to: inside });
    // The last timer finds no replica that still believes in the old leader.
    for (const [place, machine] of random.shuffle(inside).entries()) {
      agenda.plan(at + place * gap + random.exponential(2), (due) =>
        longestTimerAt(simulation, machine, due),
      );
    }
    if (random.chance(400)) {
      const [from, to] = [[...machines], machines.filter(() => random.chance(700))];
      const begin = random.chance(500) ? at : random.between(at, end);
      agenda.add({
        type: 'block',
        at: begin,
        from,
        to,
        messages: [...proposals],
        ticks: end - begin,
      });
    }
    if (random.chance(crashPerMille)) {
      const [machine, crashAt] = [random.pick(machines), random.between(at, end)];
      agenda.add({
        type: 'crash',
        at: crashAt,
        machine,
        write: random.pick(['lost', 'kept'] as const),
      });
      agenda.add({ type: 'restart', at: crashAt + 1, machine });
    }
    return end;
  });
}

/**
 * All machines lose power, often just after one has sent something new, and only a quorum comes back. So each replica
 * forgets all that is not on its disk, and every phase of an election is interrupted now and then.
 */
function blackout(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
  const hitPerMille = random.pick([40, 100, 200]);
  let lastAt = 0;
  const strike = (at: Ticks): void => {
    lastAt = at;
    const absent = hunter.dispensable(random.shuffle(machines)).filter(() => random.chance(850));
    const all = [...machines];
    if (random.chance(700))
      agenda.add({ type: 'block', at, from: all, to: all, messages: null, ticks: 8 });
    for (const machine of machines) {
      agenda.add({ type: 'crash', at, machine, write: random.pick(['lost', 'kept'] as const) });
      if (!absent.includes(machine)) agenda.add({ type: 'restart', at: at + 8, machine });
    }
  };
  hunter.onNews(() => {
    const { now } = simulation.queue;
    if (now > lastAt + 8 && random.chance(hitPerMille)) strike(now + 1 + random.exponential(3));
  });
  hunter.repeat(timeout, (at) => {
    if (at > lastAt + timeout) strike(at);
    return at;
  });
}

/** The step that lets the longest timer of `machine` expire: mostly the one that gives up on a leader. */
function longestTimerAt({ machines }: Simulation, machine: number, at: Ticks): Step | null {
  const [longest] = (machines[machine]?.timers ?? []).toSorted((a, b) => b.ticks - a.ticks);
  return longest ? { type: 'ring', at, machine, timer: longest.name } : null;
}

/**
 * A replica crashes or loses links just after it has sent a certain message, so that only some replicas get it. Each run
 * chooses its messages: for example the first entries of a new leader, or the precommit that follows a lock.
 */
function ambush(hunter: Hunter): void {
  const { random, timeout, agenda, simulation } = hunter;
  const { messageNames } = simulation.options.harness;
  const chosen = messageNames.filter(() => random.chance(600));
  const crashPerMille = random.pick([0, 300, 700]);
  const pause = random.pick([0, timeout / 4, timeout]);
  let readyAt = 0;
  hunter.onNews((name, machine) => {
    const { now } = simulation.queue;
    if (now < readyAt || !chosen.includes(name) || !random.chance(500)) return;
    const at = now + 1 + random.exponential(random.pick([0, 0, 5, 20]));
    const end = at + random.between(timeout / 4, 2 * timeout);
    readyAt = random.between(at, end) + random.exponential(pause);
    const others = hunter.othersThan(machine);
    const missed = others.slice(random.between(0, Math.ceil(others.length / 2)));
    if (!random.chance(crashPerMille)) return hunter.separate(machine, missed, at, end);
    agenda.add({ type: 'block', at, from: [machine], to: missed, messages: null, ticks: 30 });
    agenda.add({ type: 'crash', at, machine, write: random.pick(['lost', 'kept'] as const) });
    agenda.add({ type: 'restart', at: random.pick([at + 1, end]), machine });
  });
}

/**
 * For a short time, some kinds of messages do not reach some replicas; then other kinds, and other replicas. So a phase
 * ends at some replicas only: one prepares or locks, and the others time out.
 */
function sieve(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
  const { messageNames } = simulation.options.harness;
  const lasts = random.pick([timeout / 10, timeout / 2, timeout, 2 * timeout]);
  const blockedPerMille = random.pick([150, 300, 500]);
  const some = (): number[] =>
    random.shuffle(machines).slice(random.between(0, machines.length - 1));
  hunter.repeat(0, (at) => {
    const ticks = 1 + random.exponential(lasts);
    for (let blocks = random.between(1, 3); blocks > 0; blocks--) {
      const messages = messageNames.filter(() => random.chance(blockedPerMille));
      const from = random.chance(600) ? [...machines] : some();
      agenda.add({ type: 'block', at, from, to: some(), messages, ticks });
    }
    return at + ticks;
  });
}

/** Timers expire early, as if the network were slow for a moment. So terms change while their messages are under way. */
function haste(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
  hunter.repeat(random.pick([timeout / 60, timeout / 15, timeout / 4]), (at) => {
    const hurried = random.shuffle(machines).slice(random.between(0, machines.length - 1));
    for (const machine of hurried) {
      const timers = simulation.machines[machine]?.timers ?? [];
      if (timers.length === 0) continue;
      agenda.add({ type: 'ring', at, machine, timer: random.pick(timers).name });
    }
    return at;
  });
}

/** Some links are slow for a moment, each time others. The delays stay below Δ, so a synchronous protocol allows them. */
function lag(hunter: Hunter): void {
  const { random, machines, agenda, simulation } = hunter;
  const ticksMax = Math.floor(delayBoundOf(simulation.timing) / 2);
  hunter.repeat(random.pick([0, ticksMax]), (at) => {
    const machine = random.pick(machines);
    for (const other of hunter.othersThan(machine).filter(() => random.chance(600))) {
      const [from, to] = random.chance(700) ? [machine, other] : [other, machine];
      agenda.add({ type: 'clog', at, from, to, ticks: random.between(1, ticksMax) });
    }
    return at + ticksMax;
  });
}

/**
 * Some replicas miss a proposal, and the votes of some others are lost. Then only these see a quorum of votes: they
 * prepare or lock alone, and their commits or precommits are lost too. The next proposal has other witnesses.
 */
function witness(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
  const { messageNames, proposals } = simulation.options.harness;
  const votes = messageNames.filter((name) => !proposals.includes(name));
  const all = [...machines];
  const hitPerMille = random.pick([500, 800, 950]);
  let readyAt = 0;
  let witnesses: number[] = [];
  hunter.onSend(({ name }, proposer) => {
    const at = simulation.queue.now + 1;
    if (at < readyAt || !proposals.includes(name)) return;
    readyAt = at + timeout / 10;
    agenda.add({ type: 'unfilter', at });
    const last = witnesses;
    witnesses = [];
    if (!random.chance(hitPerMille)) return;
    // The last witnesses hold a lock. If they miss this proposal, another value can get a quorum.
    const isRival = last.length > 0 && !last.includes(proposer) && random.chance(800);
    const deaf = isRival ? last : hunter.dispensable(hunter.othersThan(proposer));
    // Where leaders take turns, the next one then proposes that other value against the old locks.
    const next = isRival && random.chance(700) ? [(proposer + 1) % machines.length] : [];
    const order = new Set([...next, ...random.shuffle(machines)]);
    witnesses = hunter.dispensable([...order].filter((machine) => !deaf.includes(machine)));
    const block = { type: 'block', at, ticks: random.between(timeout, 4 * timeout) } as const;
    if (random.chance(850)) agenda.add({ ...block, from: all, to: deaf, messages: [...proposals] });
    agenda.add({ ...block, from: witnesses, to: all, messages: votes });
  });
}

/**
 * One replica at a time is cut off until the others have taken several snapshots, so that it needs their state. Some
 * protocols keep small decisions in memory for long. So the others also restart, or clients write long texts.
 */
function exile(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
  const { watch } = simulation;
  const hasLongTexts = !simulation.options.harness.protocol.instances && random.chance(150);
  let away: { machine: number; untilSnapshots: number; until: Ticks } | null = null;
  hunter.repeat(timeout / 10, (at) => {
    if (away === null) {
      const machine = random.pick(machines);
      const others = hunter.othersThan(machine);
      const untilSnapshots = watch.snapshotsTaken + others.length * random.between(2, 6);
      away = { machine, untilSnapshots, until: at + random.between(5, 40) * timeout };
      agenda.add({ type: 'cut', at, from: [machine], to: others, bothWays: true });
      return at;
    }
    if (watch.snapshotsTaken < away.untilSnapshots && at < away.until) {
      if (hasLongTexts && simulation.clients.mayAsk(0)) {
        agenda.add({ type: 'flood', at, client: 0, texts: 2 });
      }
      return at;
    }
    const others = hunter.othersThan(away.machine);
    for (const machine of random.chance(700) ? others : []) {
      agenda.add({ type: 'crash', at, machine, write: 'kept' });
      agenda.add({ type: 'restart', at, machine });
    }
    agenda.add({ type: 'mend', at, from: [away.machine], to: others });
    away = null;
    return at + random.between(timeout / 4, 3 * timeout);
  });
}

/**
 * Random patterns of cuts that leave a quorum fully linked. In liveness mode, one such pattern stays for good, and the
 * quorum must serve its clients (`healing.ts`).
 */
function tangle(hunter: Hunter): void {
  const { random, timeout } = hunter;
  hunter.repeat(timeout, (at) => {
    const end = at + random.between(timeout, 6 * timeout);
    for (const machine of hunter.dispensable(random.shuffle(hunter.machines))) {
      const others = hunter.othersThan(machine).filter(() => random.chance(500));
      hunter.separate(machine, others, at, end);
    }
    return end;
  });
}

/** The liars change their lies again and again, so that each lie of a long menu meets the state in which it matters. */
function versatile(hunter: Hunter): void {
  const { random, timeout, machines, agenda, simulation } = hunter;
  const { behaviours } = simulation.options.harness;
  hunter.repeat(random.pick([timeout / 4, timeout, 2 * timeout]), (at) => {
    const liars = machines.filter((machine) => simulation.liars.has(simulation.idOf(machine)));
    for (const machine of liars) {
      const accomplices = liars.filter((other) => other !== machine);
      agenda.add({ type: 'turn', at, machine, behaviour: null });
      for (let lies = random.between(1, 3); lies > 0; lies--) {
        const to = random.chance(400) ? machines.filter(() => random.chance(500)) : null;
        const behaviour = { what: random.pick(behaviours).id, to, with: accomplices, when: null };
        agenda.add({ type: 'turn', at, machine, behaviour });
      }
    }
    return at;
  });
}

const acting: Partial<Record<Tactic, (hunter: Hunter) => void>> = {
  coup,
  sentry: sentryWith(0),
  // Half of these sentries' reads rely on a lease. All clocks then keep time.
  lease: sentryWith(500),
  echo,
  aim,
  mimic,
  visit,
  versatile,
  churn,
  blackout,
  ambush,
  sieve,
  haste,
  lag,
  witness,
  exile,
  tangle,
};

/** Starts `tactics`. They put their steps on `agenda`. */
export function startTactics(
  simulation: Simulation,
  agenda: Agenda,
  tactics: readonly Tactic[],
): void {
  if (simulation.machines.length < 2) return;
  for (const tactic of tactics) acting[tactic]?.(new Hunter(simulation, agenda, tactic));
}
