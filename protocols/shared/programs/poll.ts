/** Reads keys again and again, for a device without a replica (WT1). Unlike a watch, it misses what happens in between. */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type { Program, ProgramEffect, ProgramEvent } from './program.ts';

export interface PollResult {
  readonly key: string;
  readonly value: string | null;
}

type Effects = readonly ProgramEffect<PollResult>[];

/** Polls a list of keys; each input replaces the list. Each key has at most one read in flight. */
export class PollProgram implements Program<readonly string[], PollResult> {
  readonly #intervalTicks: Ticks;
  #keys: readonly string[] = [];
  /** The key of each read in flight, by its id. */
  readonly #keysByReadId = new Map<number, string>();
  #lastReadId = 0;

  constructor(everyTicks: Ticks) {
    this.#intervalTicks = everyTicks;
  }

  step(event: ProgramEvent<readonly string[]>): Effects {
    if (event.type === 'slept') return [];
    if (event.type === 'input') this.#keys = event.input;
    if (event.type === 'epoch') this.#keysByReadId.clear();
    if (event.type !== 'answer') return this.#pollKeys();
    const key = this.#keysByReadId.get(event.id);
    this.#keysByReadId.delete(event.id);
    if (key === undefined || !event.result.ok) return [];
    return [{ type: 'output', output: { key, value: event.result.value } }];
  }

  #pollKeys(): Effects {
    if (this.#keys.length === 0) return [{ type: 'clearTimer', timer: 'poll' }];
    const pendingKeys = new Set(this.#keysByReadId.values());
    const effects: ProgramEffect<PollResult>[] = [];
    for (const key of this.#keys.filter((key) => !pendingKeys.has(key))) {
      this.#keysByReadId.set(++this.#lastReadId, key);
      effects.push({ type: 'send', id: this.#lastReadId, command: { op: 'get', key } });
    }
    return [...effects, { type: 'setTimer', timer: 'poll', ticks: this.#intervalTicks }];
  }
}
