/**
 * The liveness check (I17): once a subset of the machines (the core) is permanently healed, it must converge within a
 * time limit and stay converged.
 */
import { genericLie } from '#protocols/shared/byzantine/lie-ids.ts';
import type { Violation } from '#protocols/shared/checking/checker.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import { SimulatedLoad } from '../load.ts';
import type { Simulation } from '../simulation.ts';
import { AnswerLatencyCheck } from './answer-latency.ts';

/** Time limit for convergence. All limits are counted in longest election timeouts. */
const boundTimeouts = 60;
/**
 * The time limit for replicas to catch up while clients write, in election timeouts. It is twice what the slowest
 * runs need, in which a Byzantine replica leads every fifth view.
 */
const catchUpTimeouts = 50;
/**
 * In a busy run, the time limit grows by one timeout for this many unanswered requests, because replicas also order the
 * requests of clients that have left. A block holds only a few long requests (K25), and new writes compete with the
 * backlog. The rate is empirical: with 4, Basic HotStuff with 8 replicas failed while it drained its backlog steadily.
 */
const backlogPerTimeout = 2;
/** How long the healed machines must stay converged, with the same leader. */
const stableTimeouts = 4;
/** How long the healed machines must serve clients while links to the other machines stay partly cut. */
const servedTimeouts = 12;
/** The end of the time limit, in which unrequested commands may explain why a rotating leader does not come to rest. */
const lastTimeouts = 12;
const pollEvery = 100;

export class ConvergenceCheck {
  /** The check of client latency. It is `null` under load, where latency depends on the backlog. */
  readonly answers: AnswerLatencyCheck | null;
  /** If links stay partly cut: the time after which the check passes once all requests are answered. Else `null`. */
  readonly #servedAt: Ticks | null;
  readonly #simulation: Simulation;
  readonly #core: readonly number[];
  #deadline: Ticks;
  #nextPollAt: Ticks;
  /** Members of the leader's configuration at the last check. */
  #members: ReadonlySet<ReplicaId> = new Set();
  /** The current leader with its term, and the time since when it leads. */
  #rest: { readonly leader: string; readonly since: Ticks } | null = null;
  /** Clients that write until all replicas have caught up; `null`: no load, or all have caught up. */
  #load: SimulatedLoad | null;
  /** The number of unrequested commands when the core first agreed within the `lastTimeouts`. */
  #unrequestedBefore: number | null = null;
  /** Whether the liars have yet to fall silent, once the core has converged beside them. */
  #isSilenceDue: boolean;

  constructor(simulation: Simulation, heal: Extract<ScriptStep, { type: 'heal' }>) {
    const { core, writeEvery, isTangled, silencesLiars = false } = heal;
    this.#isSilenceDue = silencesLiars;
    this.#simulation = simulation;
    this.#core = core;
    this.#load = writeEvery === undefined ? null : new SimulatedLoad(simulation, writeEvery);
    this.answers = this.#load ? null : new AnswerLatencyCheck(simulation, core.length);
    this.#servedAt = isTangled ? simulation.queue.now + this.#ticks(servedTimeouts) : null;
    this.#nextPollAt = simulation.queue.now;
    this.#deadline =
      simulation.queue.now +
      this.#ticks(this.#load ? this.#withBacklog(catchUpTimeouts) : boundTimeouts);
    this.#schedulePoll();
  }

  /** `'reached'`, `'waiting'`, or after the time limit the reason why the core has not converged. */
  check(): 'reached' | 'waiting' | Violation {
    const { now } = this.#simulation.queue;
    if (now < this.#nextPollAt) return 'waiting';
    this.#nextPollAt = now + pollEvery;
    if (this.#load) return this.#checkCatchUp(this.#load);
    const late = this.answers?.check();
    if (late) return late;
    if (this.#servedAt !== null) {
      const isServed = now >= this.#servedAt && this.#simulation.clients.unanswered() === 0;
      return isServed ? 'reached' : 'waiting';
    }
    const { leader, missing } = this.#check();
    if (missing !== null) this.#rest = null;
    else if (this.#isKeptBusy()) return this.#onConverged();
    else if (this.#rest?.leader !== leader) this.#rest = { leader, since: now };
    else if (now >= this.#rest.since + this.#ticks(stableTimeouts)) return this.#onConverged();
    if (now < this.#deadline) return 'waiting';
    return { id: 'I17', text: missing ?? 'leaders come and go although nothing is wrong' };
  }

  #onConverged(): 'reached' | 'waiting' | Violation {
    const violation = this.#sameState();
    if (violation || !this.#isSilenceDue) return violation ?? 'reached';
    // A liar that still votes may hide that it has left an honest replica unable to.
    const { machines, liars, clients, queue } = this.#simulation;
    const silence = { what: genericLie.silentToAll, to: null, with: [], when: null };
    for (const { self } of machines) if (liars.has(self)) liars.turn(self, silence);
    clients.ask(0, { op: 'put', key: 'silent', value: 'yes' });
    this.#isSilenceDue = false;
    this.#rest = null;
    this.#unrequestedBefore = null;
    this.#deadline = queue.now + this.#ticks(boundTimeouts);
    return 'waiting';
  }

  #ticks(timeouts: number): Ticks {
    return timeouts * this.#simulation.timing.electionTicksMax;
  }

  /** Extends a time limit in proportion to the unanswered requests. */
  #withBacklog(timeouts: number): number {
    const backlog = this.#simulation.clients.history.filter(({ result }) => !result).length;
    return timeouts + Math.floor(backlog / backlogPerTimeout);
  }

  /**
   * Whether commands that no present client waits for keep a rotating leader moving until the time limit ends. A liar
   * can sign such commands under new keys, or pass on those of a vanished client one by one (K27). Call it only while
   * the core agrees and all requests are answered.
   */
  #isKeptBusy(): boolean {
    const { queue, options, monitor, clients } = this.#simulation;
    const isRotating = options.harness.protocol.terms.staleLeaderText === null;
    if (!isRotating || queue.now < this.#deadline - this.#ticks(lastTimeouts)) return false;
    const executed = monitor.applied.filter(({ command }) => command !== null);
    const answered = clients.history.filter(({ served, result }) => served === 'log' && result);
    const unrequested = executed.length - answered.length;
    this.#unrequestedBefore ??= unrequested;
    return unrequested > this.#unrequestedBefore;
  }

  /** Schedules regular polls, so that time passes even if nothing else happens. */
  #schedulePoll(): void {
    this.#simulation.queue.after(pollEvery, () => {
      this.#schedulePoll();
      return false;
    });
  }

  /** Checks that replicas catch up under load. Then it starts the phase without load, which has its own time limit. */
  #checkCatchUp(load: SimulatedLoad): 'waiting' | Violation {
    const { now } = this.#simulation.queue;
    load.updateBacklog();
    const text = this.#straggler(load);
    if (text !== null)
      return now < this.#deadline || load.isBacklogDraining() ? 'waiting' : { id: 'I17', text };
    load.calm();
    this.#load = null;
    this.#deadline = now + this.#ticks(this.#withBacklog(boundTimeouts));
    return 'waiting';
  }

  #straggler(load: SimulatedLoad): string | null {
    const summaries = this.#core.map((i) => this.#simulation.summary(i));
    const up = summaries.filter((summary) => summary !== null);
    const [furthest] = [...up].sort((a, b) => b.commitIndex - a.commitIndex);
    if (!furthest || up.length < summaries.length) return 'a replica of the core is down';
    this.#members = membersOf(furthest);
    const members = up.filter((_, k) => this.#isMember(this.#core[k] as number));
    return load.straggler(members.map(({ commitIndex }) => commitIndex));
  }

  /** Returns the leader, and what still prevents convergence. Replicas outside its configuration do not count. */
  #check(): { leader: string; missing: string | null } {
    const { machines, options, liars, idOf } = this.#simulation;
    const { convergence, protocol } = options.harness;
    const quorum = protocol.quorum(machines.length, options.world.switches);
    const all = machines.map((_, i) => this.#simulation.summary(i));
    const summaries = this.#core.flatMap((i) => all[i] ?? []);
    const honest = all.filter((_, i) => !liars.has(idOf(i)));
    const { name: leader, following } =
      convergence === 'none'
        ? { name: 'nobody', following: summaries }
        : mostFollowed(convergence === 'all' ? summaries : honest);
    const lacks = (missing: string) => ({ leader, missing });
    if (summaries.length < this.#core.length) return lacks('a replica of the core is down');
    const first = following.find(({ role }) => role === 'leader') ?? following[0];
    if (!first) return lacks('there is no leader');
    this.#members = membersOf(first);
    const inside = summaries.filter((_, k) => this.#isMember(this.#core[k] as number));
    const followers = inside.filter((summary) => following.includes(summary));
    // A lying leader may have left out some replicas; the next view includes them again. An honest leader needs a
    // quorum. Liars may count towards it, and so does every honest machine, in the core or not.
    const isLedByLiar = liars.has(first.leader as ReplicaId);
    const isLed =
      convergence !== 'quorum'
        ? followers.length === inside.length
        : isLedByLiar || following.length >= quorum - liars.size;
    if (!isLed) return lacks('the healthy replicas do not agree on a leader');
    if (summaries.some(({ assumptionBroken }) => assumptionBroken !== null)) {
      return lacks('a replica has stopped voting');
    }
    // A replica that changed views alone keeps uncommitted proposals until the others change views too.
    const unfinished = followers.filter(({ commitIndex, lastIndex }) => commitIndex !== lastIndex);
    // A Byzantine leader can propose an executed request again, after a gap in the log. No client waits for it, so no
    // timer forces a commit. Under such a leader, only the entry right after the commit index counts.
    const hasNextEntry = unfinished.some(({ log, commitIndex }) =>
      log.some(({ index }) => index === commitIndex + 1),
    );
    if (isLedByLiar ? hasNextEntry : unfinished.length > 0) {
      return lacks('entries stay uncommitted');
    }
    if (new Set(inside.map(({ commitIndex }) => commitIndex)).size > 1) {
      return lacks('logs stay different');
    }
    const unanswered = this.#simulation.clients.unanswered();
    if (unanswered > 0) return lacks(`${unanswered} requests stay without an answer`);
    return { leader, missing: null };
  }

  #isMember(i: number): boolean {
    return this.#members.has(this.#simulation.idOf(i));
  }

  #sameState(): Violation | null {
    const digests = this.#core
      .filter((i) => this.#isMember(i))
      .map((i) => this.#simulation.machines[i]?.service?.digest());
    if (new Set(digests).size <= 1) return null;
    return { id: 'I14', text: 'equal logs gave different states' };
  }
}

/** The voters and learners that a replica knows, in both halves of a joint configuration. */
export function membersOf({ configuration }: ReplicaSummary): Set<ReplicaId> {
  const { voters, votersOld, learners } = configuration;
  return new Set([...voters, ...votersOld, ...learners]);
}

/** The leader and term that most summaries name, and these summaries. */
function mostFollowed(summaries: readonly (ReplicaSummary | null)[]): {
  name: string;
  following: readonly ReplicaSummary[];
} {
  const byLeader = new Map<string, ReplicaSummary[]>();
  for (const summary of summaries) {
    if (!summary || summary.leader === null) continue;
    const name = `${summary.leader} in term ${summary.term}`;
    byLeader.set(name, [...(byLeader.get(name) ?? []), summary]);
  }
  let most: { name: string; following: ReplicaSummary[] } = { name: 'nobody', following: [] };
  for (const [name, following] of byLeader) {
    if (following.length > most.following.length) most = { name, following };
  }
  return most;
}
