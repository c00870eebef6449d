/** The output of a check: its progress, and each figure and verdict as soon as it is known. */
import { loadavg } from 'node:os';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { printLine, printLines, showProgress } from '#cli/command-support.ts';

const problemsShown = 5;

/** One rule that must hold. `checked`: number of checked items; 0 proves nothing, so it fails. */
export interface CheckResult {
  readonly title: string;
  readonly checked: number;
  readonly problems: readonly string[];
}

export class StressReport {
  readonly #startedAt = performance.now();
  readonly #loadBefore = load();
  /** Delays of this process, which has little to do. They show how overloaded the machine is. */
  readonly #delays = monitorEventLoopDelay({ resolution: 10 });
  #passed = 0;
  #failed = 0;

  constructor() {
    this.#delays.enable();
  }

  progress(line: string): void {
    showProgress(line);
  }

  /** Prints a measured or chosen value. */
  figure(name: string, value: string | number): void {
    printLine(`${name}: ${value}`);
  }

  verdict({ title, checked, problems }: CheckResult): void {
    const holds = problems.length === 0 && checked > 0;
    if (holds) this.#passed++;
    else this.#failed++;
    printLine(`${holds ? 'passed' : 'FAILED'}: ${title} (${checked} checked)`);
    for (const problem of problems.slice(0, problemsShown)) printLines(`  ${problem}`);
    if (problems.length > problemsShown) {
      printLine(`  and ${problems.length - problemsShown} more`);
    }
  }

  /** @returns whether nothing failed. */
  end(): boolean {
    const minutes = (performance.now() - this.#startedAt) / 60_000;
    this.figure('time', `${minutes.toFixed(1)} min`);
    this.figure('load of the machine (1 min)', `${this.#loadBefore} before, ${load()} after`);
    const delays = [this.#delays.percentile(99), this.#delays.max].map((ns) =>
      (ns / 1e6).toFixed(0),
    );
    this.figure("this script's own timers came late by", `p99 ${delays[0]}, max ${delays[1]} ms`);
    printLine('');
    printLine(`${this.#passed} passed, ${this.#failed} failed`);
    return this.#failed === 0;
  }
}

const load = (): string => (loadavg()[0] ?? 0).toFixed(1);

/** By nearest rank; `NaN` for an empty list. */
export function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? NaN;
}

/** `p50 310, p90 590, max 702 ms`. */
export function formatPercentiles(values: readonly number[]): string {
  const at = (share: number): string => percentile(values, share).toFixed(0);
  return `p50 ${at(0.5)}, p90 ${at(0.9)}, max ${at(1)} ms`;
}
