/**
 * A session is a lock that nobody else wants: its device renews it while it is awake, and a sweeper frees it after T.
 * That is ZooKeeper's ephemeral node, and Consul's list of healthy services.
 */
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import type {
  Moment,
  Program,
  ProgramEffect,
  ProgramEvent,
} from '#protocols/shared/programs/program.ts';
import { LeaseLock, type KeyObservation, type LockConfig } from './lock.ts';
import { encodeFreeLock, lockStateOf, lockTokenOf } from './lock-encoding.ts';

/** Keeps its key held. If the key was freed during a sleep, it takes it again, with a higher token. */
export class SessionProgram implements Program<KeyObservation, never> {
  readonly #lock: LeaseLock;

  constructor(config: LockConfig) {
    this.#lock = new LeaseLock(config);
    this.#lock.isWanted = true;
  }

  step(event: ProgramEvent<KeyObservation>, moment: Moment): readonly ProgramEffect<never>[] {
    this.#lock.onEvent(event, moment.now);
    if (event.type === 'input') this.#lock.onWatched(event.input.text, moment.now);
    return this.#lock.step(moment);
  }
}

/** Frees each key that it is shown, once its text has not changed for T. Each key has a timer with its name. */
export class SessionSweeperProgram implements Program<KeyObservation, never> {
  readonly #ttl: Ticks;
  readonly #texts = new Map<string, string | null>();
  /** The commands in flight, by their ids. */
  readonly #inFlight = new Map<number, { key: string; expected: string | null }>();
  #sent = 0;

  constructor(ttl: Ticks) {
    this.#ttl = ttl;
  }

  step(event: ProgramEvent<KeyObservation>): readonly ProgramEffect<never>[] {
    switch (event.type) {
      case 'start':
        return [];
      case 'input': {
        const { key, text } = event.input;
        return this.#texts.get(key) === text ? [] : [this.#wait(key, text)];
      }
      case 'timer':
        return this.#free(event.timer);
      case 'answer': {
        const { id, result } = event;
        const sent = this.#inFlight.get(id);
        if (!sent) return [];
        this.#inFlight.delete(id);
        const observed = this.#texts.get(sent.key) ?? null;
        // What it was shown meanwhile may be newer than the answer, and is not shown again.
        const isNewer =
          (result.ok || result.error === 'cas-mismatch') && observed === sent.expected;
        return [this.#wait(sent.key, isNewer ? result.value : observed)];
      }
      case 'epoch':
        this.#inFlight.clear();
        return [...this.#texts].map(([key, text]) => this.#wait(key, event.isEmpty ? null : text));
    }
  }

  #wait(key: string, text: string | null): ProgramEffect<never> {
    this.#texts.set(key, text);
    return lockStateOf(text).type === 'free'
      ? { type: 'clearTimer', timer: key }
      : { type: 'setTimer', timer: key, ticks: this.#ttl };
  }

  /** The `cas` checks again, so an old observation frees no session that lives (WT5). */
  #free(key: string): readonly ProgramEffect<never>[] {
    if ([...this.#inFlight.values()].some((sent) => sent.key === key)) return [];
    const expected = this.#texts.get(key) ?? null;
    const id = ++this.#sent;
    this.#inFlight.set(id, { key, expected });
    const value = encodeFreeLock(lockTokenOf(expected));
    return [{ type: 'send', id, command: { op: 'cas', key, expected, value } }];
  }
}
