/** Clients that go on writing after the healing. No replica may fall behind, and no client may wait for ever (I17). */
import type { ClientId } from '#protocols/shared/contract/ids.ts';
import { wasExecuted, type Result } from '#protocols/shared/contract/service/client.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Simulation } from './simulation.ts';

/** A replica keeps up if it has everything that was committed this long ago. */
const lagTicks = 1_000;
/**
 * The ticks between writes once all replicas have caught up. Without writes, replicas in two different views would
 * never converge.
 */
const restEvery = 5_000;

export class SimulatedLoad {
  readonly #simulation: Simulation;
  #every: Ticks;
  #writes = 0;
  readonly #begun: Ticks;
  /** Index in the clients' history where this load began. */
  readonly #first: number;
  /** The highest commit index at each check. */
  readonly #heights: { readonly at: Ticks; readonly height: number }[] = [];

  constructor(simulation: Simulation, every: Ticks) {
    this.#simulation = simulation;
    this.#every = every;
    this.#begun = simulation.queue.now;
    this.#first = simulation.clients.history.length;
    this.#planNext();
  }

  /** Reduces the load to an occasional write. */
  calm(): void {
    this.#every = restEvery;
  }

  /** Describes replicas (by their commit indices `commits`) or clients that do not keep up; `null`: all do. */
  straggler(commits: readonly number[]): string | null {
    const { now } = this.#simulation.queue;
    this.#heights.push({ at: now, height: Math.max(...commits) });
    while ((this.#heights[1]?.at ?? now) <= now - lagTicks) this.#heights.shift();
    const [{ at, height }] = this.#heights as [{ at: Ticks; height: number }];
    if (at < this.#begun + lagTicks) return 'the load has only begun';
    const behind = commits.filter((commit) => commit < height).length;
    if (behind > 0) {
      const stay = behind === 1 ? 'replica stays' : 'replicas stay';
      return `${behind} ${stay} behind while clients write`;
    }
    return this.#unserved();
  }

  /** Describes a client without an answer, or else one whose last answer is a refusal. */
  #unserved(): string | null {
    const { clients } = this.#simulation;
    const lastResults = new Map<ClientId, Result>();
    for (const call of clients.history.slice(this.#first)) {
      if (call.result) lastResults.set(call.client, call.result);
    }
    const unanswered = clients.present().find((client) => !lastResults.has(client));
    if (unanswered) return `client ${unanswered} gets no answer`;
    for (const client of clients.present()) {
      const result = lastResults.get(client);
      if (result && !wasExecuted(result)) return `the last answer to client ${client} is a refusal`;
    }
    return null;
  }

  #planNext(): void {
    this.#simulation.queue.after(this.#every, () => {
      this.#write();
      this.#planNext();
      return true;
    });
  }

  #write(): void {
    const { clients, texts } = this.#simulation;
    const client = this.#writes++ % clients.present().length;
    if (clients.mayAsk(client)) clients.ask(client, texts.long());
  }
}
