/** What one device knows of the lock and the sessions: from its own replica's watch, or without a replica by polling. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import type { KeyObservation } from '#features/printer/program/lock.ts';
import { lockStateOf, sessionKey } from '#features/printer/program/lock-encoding.ts';
import { PollProgram, type PollResult } from '#protocols/shared/programs/poll.ts';
import { KeyWatch, type WatchEvent, type WatchUpdate } from '#protocols/shared/programs/watch.ts';
import type { ProgramRunner } from '#runtime/host/program-runner.ts';
import type { PrintingDevice } from './device.ts';

export class LockView {
  watch = new KeyWatch();
  readonly #device: PrintingDevice;
  readonly #onChange: (observed: KeyObservation) => void;
  readonly #poll: ProgramRunner<readonly string[], PollResult>;
  readonly #polled = new Map<string, string | null>();
  #polledKeys: readonly string[] = [];
  #keys: readonly string[] = [];
  /** For each key, the last value that was passed to `onChange`. */
  readonly #lastEmitted = new Map<string, string | null>();

  /** @param onChange called when the value of a followed key changes */
  constructor(
    device: PrintingDevice,
    pollTicks: Ticks,
    onChange: (observed: KeyObservation) => void,
  ) {
    this.#device = device;
    this.#onChange = onChange;
    this.#poll = device.run(new PollProgram(pollTicks), ({ key, value }) => {
      this.#polled.set(key, value);
      this.#emitChanges();
    });
  }

  get isPolling(): boolean {
    return !this.#device.seats().includes(this.#device.self);
  }

  /** The seats that have a live session, as far as this device knows. */
  get here(): readonly MemberId[] {
    const hasSession = (member: MemberId): boolean =>
      lockStateOf(this.#read(sessionKey(member)) ?? null).type === 'held';
    return this.#device.seats().filter(hasSession);
  }

  /** Sets the keys to follow. Call it again after the seats have changed. */
  updateKeys(keys: readonly string[]): void {
    this.#keys = keys;
    const polledKeys = this.isPolling ? keys : [];
    if (!isSame(polledKeys, this.#polledKeys)) {
      this.#polledKeys = polledKeys;
      this.#poll.input(polledKeys);
    }
    this.#emitChanges();
  }

  /** Applies a watch update from this device's replica, and returns the events that were not seen before. */
  applyUpdate(update: WatchUpdate): readonly WatchEvent[] {
    const events = this.watch.applyUpdate(update);
    if (events.length > 0) this.#emitChanges();
    return events;
  }

  /** Resets the watch, because log indexes restart at 1 in a new epoch. */
  onEpoch(): void {
    this.watch = new KeyWatch();
  }

  close(): void {
    this.#poll.end();
  }

  /** The known value of `key`: `null` if the key is absent, `undefined` if this device does not know yet. */
  #read(key: string): string | null | undefined {
    if (this.isPolling) return this.#polled.get(key);
    return this.watch.index < 0 ? undefined : (this.watch.values.get(key) ?? null);
  }

  #emitChanges(): void {
    for (const key of this.#keys) {
      const text = this.#read(key);
      if (text === undefined || text === this.#lastEmitted.get(key)) continue;
      this.#lastEmitted.set(key, text);
      this.#onChange({ type: 'observed', key, text });
    }
  }
}
