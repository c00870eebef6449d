/** Draws the clients' commands: few keys, to cause conflicts, and unique values, to show who wrote what. */
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { SeededRandom } from './random.ts';

const keyCount = 4;
/** Every nth query is a local read, which may be stale. */
const localEvery = 4;
/** The mean delay of an input. */
const inputsApart = 5;

export class Workload {
  readonly random: SeededRandom;
  readonly #clients: number;
  /** The value drawn last for each key: a likely guess for a compare-and-swap. */
  readonly #latest = new Map<string, string>();
  #values = 0;
  #queries = 0;

  constructor(random: SeededRandom, clients: number) {
    this.random = random;
    this.#clients = clients;
  }

  /** The next client's command at tick `at`. */
  draw(at: Ticks): Extract<ScriptStep, { type: 'request' | 'query' }> {
    const { random } = this;
    const client = random.between(0, this.#clients - 1);
    const key = `k${random.between(0, keyCount - 1)}`;
    const kind = random.between(0, 9);
    if (kind < 2) {
      const read = ++this.#queries % localEvery === 0 ? 'local' : 'index';
      return { type: 'query', at, client, key, read };
    }
    return { type: 'request', at, client, command: this.#command(kind, key) };
  }

  /** Inputs for all `nodes` machines soon after `at`: equal ones in a third of the cases. */
  drawInputs(at: Ticks, nodes: number): Extract<ScriptStep, { type: 'propose' }>[] {
    const { random } = this;
    const onesPerMille = random.pick([0, 500, 500, 500, 500, 1_000]);
    return Array.from({ length: nodes }, (_, machine) => {
      const value = random.chance(onesPerMille) ? 1 : 0;
      return { type: 'propose', at: at + random.exponential(inputsApart), machine, value };
    });
  }

  #command(kind: number, key: string): Command {
    if (kind === 2) return { op: 'get', key };
    if (kind === 3) {
      this.#latest.delete(key);
      return { op: 'delete', key };
    }
    const value = String(++this.#values);
    const expected = this.#latest.get(key) ?? null;
    this.#latest.set(key, value);
    if (kind < 6) return { op: 'cas', key, expected, value };
    return { op: 'put', key, value };
  }
}
