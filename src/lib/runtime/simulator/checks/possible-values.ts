/** Derives the possible values of the store at each index from the executed commands. */
import {
  isAdminCommand,
  evaluateCommand,
  type StoreCommand,
  commandTexts,
} from '#protocols/shared/contract/service/commands.ts';
import type { AppliedEntry } from './invariant-monitor.ts';

/** The value of a key; `null` if the key is absent. */
type Value = string | null;
type Values = ReadonlyMap<string, Value>;

const absent: ReadonlySet<Value> = new Set([null]);

/**
 * Tracks which values each key may have. There can be several, because a repeated command may be a retry, which has no
 * effect. Call `mayBe` with ascending indices.
 */
export class PossibleValuesCheck {
  readonly #applied: readonly AppliedEntry[];
  readonly #possible = new Map<string, ReadonlySet<Value>>();
  /** The commands so far, as JSON. */
  readonly #executed = new Set<string>();
  #upTo = 0;

  constructor(applied: readonly AppliedEntry[]) {
    this.#applied = applied;
  }

  /** Whether a read of `key` that reflects everything up to `index` may find `value`. */
  mayBe(key: string, value: Value, index: number): boolean {
    for (; this.#upTo < index; this.#upTo++) this.#execute(this.#applied[this.#upTo]);
    return this.#possibleOf(key).has(value);
  }

  #execute(entry: AppliedEntry | undefined): void {
    const command = entry?.command;
    if (!command || isAdminCommand(command) || !entry.result.ok) return;
    const text = JSON.stringify(command);
    const mayBeRetry = this.#executed.has(text);
    this.#executed.add(text);
    const after = new Map<string, Set<Value>>();
    for (const before of this.#statesFor(command)) {
      const { result, writes } = evaluateCommand(command, (key) => before.get(key) ?? null);
      if (!result.ok || result.value !== entry.result.value) continue;
      for (const [key, value] of before) {
        const write = writes.find((one) => one.key === key);
        const values = after.get(key) ?? new Set(mayBeRetry ? this.#possibleOf(key) : []);
        after.set(key, values.add(write ? write.value : value));
      }
    }
    for (const [key, values] of after) this.#possible.set(key, values);
  }

  /** All combinations of the possible values of the keys of `command`. */
  #statesFor(command: StoreCommand): Values[] {
    let states: Values[] = [new Map()];
    for (const key of commandTexts(command, 'key')) {
      const values = [...this.#possibleOf(key)];
      states = states.flatMap((state) => values.map((value) => new Map(state).set(key, value)));
    }
    return states;
  }

  #possibleOf(key: string): ReadonlySet<Value> {
    return this.#possible.get(key) ?? absent;
  }
}
