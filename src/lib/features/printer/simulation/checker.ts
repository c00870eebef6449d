/**
 * Checks safety from outside, by the true clock: rising tokens (LKI1), mutual exclusion (LKI2), fencing (LKI3, LK10)
 * and watches (LKI5). `fuzz-run.ts` checks that locks and sessions recover after healing (LKI4, LKI6).
 * `lone-holder.ts` checks that an uncontended holder finishes its page, even in a full store (LKI7, LKI8).
 */
import { isAdminCommand } from '#protocols/shared/contract/service/commands.ts';
import type { Ticks } from '#protocols/shared/contract/replica.ts';
import { KeyValueStore } from '#protocols/shared/contract/service/state-machine.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { lockStateOf, printerLockKey } from '#features/printer/program/lock-encoding.ts';
import type { WatchEvent } from '#protocols/shared/programs/watch.ts';
import type { PrintClient } from '#features/printer/device/print-client.ts';
import { lockWatchKeyPrefixes } from '#features/printer/device/device.ts';
import type { PrintServerState } from '#features/printer/device/print-server.ts';
import type { Simulation } from '#runtime/simulator/simulation.ts';
import { commonQuota } from '#protocols/shared/contract/service/rights.ts';

type Change = Extract<WatchEvent, { type: 'change' }>;

/**
 * The largest safe clock drift, in ppm. Mutual exclusion needs each clock to run at least 0.8 times as fast as any
 * other (LKI2).
 */
export const leaseClockDriftMax = 110_000;

export class PrintingChecker {
  /** Coverage counters: how often the run reached each situation. */
  readonly counts = { takes: 0, takeovers: 0, twoHolders: 0, printed: 0, refused: 0, gaps: 0 };
  readonly #simulation: Simulation;
  readonly #ttl: Ticks;
  /** The watched keys, replayed from committed commands. A duplicate `cas` fails, as no value ever repeats (LK1). */
  readonly #store = new KeyValueStore();
  readonly #changes: Change[] = [];
  #replayed = 0;
  #token = 0;
  /** When a clock was last seen beyond {@link leaseClockDriftMax}. */
  #badClockAt = -Infinity;
  #printed = { place: 0, highest: 0, known: 0 };
  /** The index up to which each client's watch was checked. */
  readonly #watched = new WeakMap<PrintClient, number>();

  constructor(simulation: Simulation, ttl: Ticks) {
    this.#simulation = simulation;
    this.#ttl = ttl;
    let wasBad = false;
    simulation.afterSteps(() => {
      if (wasBad) this.#badClockAt = simulation.queue.now;
      wasBad = this.#hasBadClock;
    });
  }

  /** Checks mutual exclusion (LKI2). Call it after each answer, because only an answer begins or extends a lease. */
  checkHolders(printClients: readonly PrintClient[]): void {
    this.#replay();
    const holders = printClients.flatMap(({ token }, person) =>
      token === null ? [] : `person ${person} with token ${token}`,
    );
    if (holders.length < 2) return;
    this.counts.twoHolders++;
    // Allow two holders for two TTLs after a clock fault. By then, all leases and waits on that clock have ended.
    if (this.#hasBadClock || this.#simulation.queue.now < this.#badClockAt + 2 * this.#ttl) return;
    this.#found('LKI2', `${holders.join(' and ')} hold the lock at once`);
  }

  /** Checks fencing: printed tokens never fall (LKI3), and the newest is never refused (LK10). Call it on each save. */
  checkPaper({ printer }: PrintServerState): void {
    const line = printer.paper.lines.at(-1);
    const { place, highest, known } = this.#printed;
    this.#printed = { place: line?.place ?? 0, highest, known: printer.highest ?? 0 };
    if (!line || line.place === place) return;
    if (line.fate === 'refused') {
      this.counts.refused++;
      if (line.token >= known) this.#found('LK10', `the newest token, ${line.token}, was refused`);
      return;
    }
    this.counts.printed++;
    this.#printed.highest = Math.max(highest, line.token);
    if (line.token < highest) this.#found('LKI3', `token ${line.token} printed after ${highest}`);
  }

  /** Checks that a watch reports exactly the committed changes (LKI5, WT3). Call it with each update's new events. */
  checkWatch(printClient: PrintClient, events: readonly WatchEvent[]): void {
    this.#replay();
    const { index, values } = printClient.lockView.watch;
    const gap = events.findLast(({ type }) => type === 'gap');
    const from = gap?.index ?? this.#watched.get(printClient) ?? -1;
    if (gap && this.#watched.has(printClient)) this.counts.gaps++;
    this.#watched.set(printClient, index);
    const first = this.#changes.findLastIndex((change) => change.index <= from) + 1;
    const due = this.#changes.slice(first).filter((change) => change.index <= index);
    const received = events.filter((event) => event.index > from);
    if (!isSame(received, due)) {
      const indexes = (all: readonly WatchEvent[]) => all.map((one) => one.index).join(', ');
      const text = `a watch told changes at [${indexes(received)}], but they were at [${indexes(due)}]`;
      this.#found('LKI5', text);
    }
    if (!gap) return;
    const past = this.#changes.filter((change) => change.index <= index);
    const stored = new Map(past.map(({ key, value }) => [key, value]));
    const keys = [...stored.keys(), ...values.keys()];
    if (keys.some((key) => (stored.get(key) ?? null) !== (values.get(key) ?? null))) {
      this.#found('LKI5', `after a gap, a watch has other values than the store at ${index}`);
    }
  }

  get #hasBadClock(): boolean {
    return this.#simulation.machines.some(
      ({ deviceClock, driftMillionths }) =>
        deviceClock.rate !== 1 || Math.abs(driftMillionths) > leaseClockDriftMax,
    );
  }

  #replay(): void {
    const { applied } = this.#simulation.monitor;
    while (this.#replayed < applied.length) {
      const index = ++this.#replayed;
      const { command, result } = applied[index - 1] ?? {};
      if (!command || isAdminCommand(command) || !result?.ok) continue;
      if (!lockWatchKeyPrefixes.some((prefix) => command.key.startsWith(prefix))) continue;
      const before = this.#store.read(printerLockKey);
      this.#store.apply(command, commonQuota, (write) =>
        this.#changes.push({ type: 'change', index, ...write }),
      );
      if (command.key === printerLockKey) this.#checkTake(before, this.#store.read(printerLockKey));
    }
  }

  /** Checks that each acquisition of the lock has a higher token than all earlier ones (LKI1). */
  #checkTake(textBefore: string | null, text: string | null): void {
    const before = lockStateOf(textBefore);
    const after = lockStateOf(text);
    if (after.type !== 'held') return;
    const wasHeld = before.type === 'held';
    if (wasHeld && before.holder === after.holder && before.token === after.token) return;
    this.counts.takes++;
    if (wasHeld) this.counts.takeovers++;
    if (after.token <= this.#token) {
      this.#found('LKI1', `${after.holder} took token ${after.token} after ${this.#token}`);
    }
    this.#token = after.token;
  }

  #found(id: string, text: string): void {
    this.#simulation.monitor.found([{ id, text }]);
  }
}
