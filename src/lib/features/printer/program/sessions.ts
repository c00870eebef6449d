/**
 * A session is a lock that nobody else wants: its device renews it while awake, and a sweeper frees it after the time
 * to live. It resembles an ephemeral node of ZooKeeper, but there the cluster itself ends the session.
 */
import type { Result } from '#protocols/shared/contract/service/client.ts';
import type {
  StepContext,
  Program,
  ProgramEffect,
  ProgramEvent,
} from '#protocols/shared/programs/program.ts';
import { LeaseLock, type KeyObservation, type LockConfig } from './lock.ts';
import { encodeFreeLock, isTooLongForCas, lockStateOf, lockTokenOf } from './lock-encoding.ts';
import type { TimeToLive } from './time-to-live.ts';

/** Holds a session's key. If the key was freed while the program slept, it takes it again with a higher token. */
export class SessionProgram implements Program<KeyObservation, never> {
  readonly #lock: LeaseLock;

  constructor(config: LockConfig) {
    // The sweeper always waits for the full time to live, so a shorter one would only cause more renewals.
    const ttl = (): TimeToLive => ({ short: config.ttl().full, full: config.ttl().full });
    this.#lock = new LeaseLock({ ...config, ttl });
    this.#lock.isWanted = true;
  }

  /** Whether the store is too full for the session's key. The program keeps retrying. */
  get lacksRoom(): boolean {
    return this.#lock.lacksRoom;
  }

  step(event: ProgramEvent<KeyObservation>, moment: StepContext): readonly ProgramEffect<never>[] {
    this.#lock.onEvent(event, moment.now);
    if (event.type === 'input') this.#lock.onWatched(event.input.text, moment.now);
    return this.#lock.step(moment);
  }
}

/** The sweeper's last known value of a session key. `isConfirmed`: a read through the log returned the same value. */
interface SweptKey {
  readonly text: string | null;
  readonly isConfirmed: boolean;
}

/**
 * Frees each observed key whose value has not changed for the full time to live. Halfway through, it reads the key, and
 * pauses the countdown until the answer arrives (LK18). Each key has a timer of the same name.
 */
export class SessionSweeperProgram implements Program<KeyObservation, never> {
  readonly #ttl: () => TimeToLive;
  readonly #keys = new Map<string, SweptKey>();
  /** The commands in flight, by id, each with the key's known state at the time of sending. */
  readonly #inFlight = new Map<number, { key: string; known: SweptKey }>();
  #sent = 0;

  constructor(ttl: () => TimeToLive) {
    this.#ttl = ttl;
  }

  step(event: ProgramEvent<KeyObservation>): readonly ProgramEffect<never>[] {
    switch (event.type) {
      case 'start':
      case 'slept':
        return [];
      case 'input': {
        const { key, text } = event.input;
        if (this.#keys.get(key)?.text === text) return [];
        return [this.#wait(key, { text, isConfirmed: false })];
      }
      case 'timer':
        return this.#readOrFree(event.timer);
      case 'answer':
        return this.#onAnswer(event.id, event.result);
      case 'epoch':
        this.#inFlight.clear();
        return [...this.#keys].map(([key, { text }]) =>
          this.#wait(key, { text: event.isEmpty ? null : text, isConfirmed: false }),
        );
    }
  }

  #onAnswer(id: number, result: Result): readonly ProgramEffect<never>[] {
    const sent = this.#inFlight.get(id);
    const known = sent && this.#keys.get(sent.key);
    if (!sent || !known) return [];
    this.#inFlight.delete(id);
    // Prefer a value observed since the command was sent: it may be newer than the answer, and is not reported again.
    const isNewer = (result.ok || result.error === 'cas-mismatch') && known === sent.known;
    const text = isNewer ? result.value : known.text;
    return [this.#wait(sent.key, { text, isConfirmed: isNewer && text === known.text })];
  }

  #wait(key: string, known: SweptKey): ProgramEffect<never> {
    this.#keys.set(key, known);
    return lockStateOf(known.text).type === 'free'
      ? { type: 'clearTimer', timer: key }
      : { type: 'setTimer', timer: key, ticks: this.#ttl().full / 2 };
  }

  /** Confirms the value by a read, or frees the key. It uses `cas`, so a stale value cannot end a live session (WT5). */
  #readOrFree(key: string): readonly ProgramEffect<never>[] {
    const known = this.#keys.get(key);
    if (!known || [...this.#inFlight.values()].some((sent) => sent.key === key)) return [];
    const id = ++this.#sent;
    this.#inFlight.set(id, { key, known });
    if (!known.isConfirmed) return [{ type: 'send', id, command: { op: 'get', key } }];
    const value = encodeFreeLock(lockTokenOf(known.text));
    // If this ends a live session, its device takes the key again (LK19).
    if (isTooLongForCas(key, known.text))
      return [{ type: 'send', id, command: { op: 'put', key, value } }];
    return [{ type: 'send', id, command: { op: 'cas', key, expected: known.text, value } }];
  }
}
