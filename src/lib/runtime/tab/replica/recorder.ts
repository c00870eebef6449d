/**
 * Records one incarnation of a replica, from its start to its end: all events and effects of its core. New cores give
 * the same effects for the same events (K1), so a recording can be played again (`src/lib/runtime/replay`).
 *
 * A crash ends this worker, so the page gets each step together with the messages that it sent. The effects of a step
 * repeat each command several times, so a busy replica records only a checksum of each effect. The private key is no
 * part of any event or effect.
 */
import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
import type {
  DurableState,
  Effect,
  Event,
  Json,
  Ticks,
} from '#protocols/shared/contract/replica.ts';
import { isSame, isSameJson } from '#protocols/shared/kit/same.ts';
import { faultlessDevice, type DeviceSettings } from '#runtime/controls/actions.ts';
import type { ReplicaStepId, TraceEvent } from '#runtime/host/trace/trace.ts';
import { checksumOfValue } from '../storage/checksum.ts';
import type { AnyReplica } from './switchable-replica.ts';
import type { Clock } from '#runtime/platform/clock.ts';

/** One line of a recording. `at`: in ms since 1970 on the replica's machine. */
export type RecordedLine =
  | {
      readonly type: 'step';
      at: number;
      /** `edit`: a person has sent the `effects` at the message desk. The core took no part in it. */
      readonly event: Event<unknown> | { readonly type: 'edit' };
      readonly effects: readonly Effect<unknown, unknown>[];
      /** The vector clock after the step. */
      clock?: readonly number[];
      /** The sender's step that produced the message received in this step. */
      sentIn?: ReplicaStepId;
      /** The duration of each timer that this step set, in order. */
      ticks?: readonly Ticks[];
    }
  /** From now on the replica lies in these ways; empty: it is honest again. */
  | { readonly type: 'lies'; readonly at: number; readonly behaviours: readonly Behaviour[] }
  /** The device settings changed. Only screens need this line: the recorded events already reflect the change. */
  | { readonly type: 'device'; readonly device: DeviceSettings }
  /** The disk's contents, recorded because a Byzantine behaviour reads them in the next step. */
  | { readonly type: 'disk'; readonly at: number; readonly records: DurableState };

/** A replica that records this many characters in the current or previous second records only checksums of effects. */
const calmCharactersMax = 131_072;

export class ReplicaRecorder {
  readonly #clock: Pick<Clock, 'wallClock'>;
  readonly #calmMax: number;
  #lines: RecordedLine[] = [];
  #text = '';
  /** The characters recorded in the current wall-clock second, and in the second before it. */
  #written = { second: 0, characters: 0, before: 0 };
  #device = faultlessDevice;
  #stopped = false;

  constructor(clock: Pick<Clock, 'wallClock'>, calmMax = calmCharactersMax) {
    this.#clock = clock;
    this.#calmMax = calmMax;
  }

  /** Wraps `replica` so that each of its steps is recorded. */
  over(replica: AnyReplica): AnyReplica {
    return {
      state: replica.state,
      step: (event) => {
        const effects = replica.step(event);
        this.#add({ type: 'step', at: this.#clock.wallClock(), event, effects });
        return effects;
      },
    };
  }

  /** Adds the host's data to the last step: its time, vector clock and timers, and the step that caused it. */
  complete({ at, clock, cause, effects }: TraceEvent<unknown, unknown>): void {
    if (cause.type === 'edit') {
      const sends = effects.filter((effect) => effect.type === 'send');
      this.#add({ type: 'step', at, event: cause, effects: sends });
    }
    const step = this.#lines.at(-1);
    if (step?.type !== 'step') return;
    step.at = at;
    step.clock = clock;
    if (cause.type === 'receive' && cause.sentIn) step.sentIn = cause.sentIn;
    step.ticks = effects.filter((effect) => effect.type === 'setTimer').map(({ ticks }) => ticks);
  }

  lies(behaviours: readonly Behaviour[]): void {
    this.#add({ type: 'lies', at: this.#clock.wallClock(), behaviours });
  }

  device(device: DeviceSettings): void {
    if (!isSame(device, this.#device)) this.#add({ type: 'device', device });
    this.#device = device;
  }

  /** Records that a lie has read the disk, and returns `records` unchanged. */
  read(records: DurableState): DurableState {
    this.#add({ type: 'disk', at: this.#clock.wallClock(), records });
    return records;
  }

  /** Returns everything recorded since the last call, with one line of JSON for each entry. */
  flushLine(): string {
    this.#write();
    const text = this.#text;
    this.#text = '';
    return text;
  }

  /** Ends the recording, and drops the lines that are not written yet. */
  stop(): void {
    this.#stopped = true;
    this.#lines = [];
  }

  #add(line: RecordedLine): void {
    if (this.#stopped) return;
    // Serialize after the current turn, while the replica waits for the disk or the network, so it adds no latency.
    if (this.#lines.push(line) === 1) void Promise.resolve().then(() => this.#write());
  }

  #write(): void {
    for (const line of this.#lines) {
      const json = JSON.stringify(this.#plain(line));
      this.#written.characters += json.length;
      this.#text += `${json}\n`;
    }
    this.#lines = [];
  }

  /** The line as it is written: without maps, which JSON does not know. */
  #plain(line: RecordedLine): object {
    if (line.type === 'disk') return { ...line, records: [...line.records] };
    if (line.type !== 'step') return line;
    const { at, event, effects } = line;
    if (event.type === 'start')
      return { ...line, event: { ...event, durable: [...event.durable] } };
    // No core could reproduce the effects of an edit from their checksums.
    return event.type !== 'edit' && this.#isBusy(at)
      ? { ...line, effects: effects.map(checksumOfValue) }
      : line;
  }

  #isBusy(at: number): boolean {
    const second = Math.floor(at / 1_000);
    const last = this.#written;
    if (second !== last.second) {
      const before = second === last.second + 1 ? last.characters : 0;
      this.#written = { second, characters: 0, before };
    }
    return Math.max(this.#written.characters, this.#written.before) >= this.#calmMax;
  }
}

/** Whether `effect` is the one that was recorded, whole or by its checksum. */
export const matchesRecordedEffect = (effect: unknown, recorded: unknown): boolean =>
  typeof recorded === 'number'
    ? checksumOfValue(effect) === recorded
    : isSameJson(effect, recorded);

/** The map that was written as a list of records. */
export const durableStateFromRecords = (records: unknown): DurableState =>
  new Map(records as readonly (readonly [string, Json])[]);

/** Restores an event from its recorded JSON form. */
export function eventFromRecording(event: {
  readonly type: string;
  readonly [key: string]: unknown;
}) {
  const whole =
    event.type === 'start'
      ? { ...event, durable: durableStateFromRecords(event['durable']) }
      : event;
  return whole as Event<unknown>;
}
