/** A steady load from one client: a fixed number of commands in flight, for a fixed time. The worker measures it. */
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import type { ClientLoadReport } from '../worker-messages.ts';
import type { Clock } from '#runtime/platform/clock.ts';

export interface ClientLoadOptions {
  /** Commands in flight at any time, at least 1. */
  readonly inFlight: number;
  readonly durationMs: number;
  /** The prefix of the keys. A load writes to `inFlight` keys again and again. */
  readonly prefix: string;
}

export class ClientLoad {
  readonly #options: ClientLoadOptions;
  readonly #submit: (commands: readonly Command[]) => void;
  readonly #done: (report: ClientLoadReport) => void;
  readonly #latencies: number[] = [];
  readonly #clock: Clock;
  readonly #startedAt: number;
  #sent = 0;
  #waiting = 0;

  constructor(
    clock: Clock,
    options: ClientLoadOptions,
    submit: (commands: readonly Command[]) => void,
    done: (report: ClientLoadReport) => void,
  ) {
    this.#clock = clock;
    this.#startedAt = clock.now();
    this.#options = options;
    this.#submit = submit;
    this.#done = done;
    this.#send(options.inFlight);
  }

  /** Records the latencies of commands that just completed, and submits as many new ones until the time is up. */
  settled(latenciesMs: readonly number[]): void {
    this.#latencies.push(...latenciesMs);
    this.#waiting -= latenciesMs.length;
    const elapsedMs = this.#clock.now() - this.#startedAt;
    if (elapsedMs < this.#options.durationMs) return this.#send(latenciesMs.length);
    if (this.#waiting > 0) return;
    const sorted = this.#latencies.sort((a, b) => a - b);
    const at = (share: number): number => sorted[Math.floor(share * (sorted.length - 1))] ?? 0;
    this.#done({ commands: sorted.length, elapsedMs, p50: at(0.5), p99: at(0.99) });
  }

  #send(count: number): void {
    const { prefix, inFlight } = this.#options;
    const commands: Command[] = [];
    for (let i = 0; i < count; i++) {
      const n = this.#sent++;
      commands.push({ op: 'put', key: `${prefix}${n % inFlight}`, value: String(n) });
    }
    this.#waiting += count;
    this.#submit(commands);
  }
}
