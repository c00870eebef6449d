/** The combined results of many runs. */
import type { Violation } from '#protocols/shared/checking/checker.ts';
import { addFaultCounts, emptyFaultCounts, type FaultCounts } from './faults/counts.ts';
import type { RunOutcome } from './run.ts';
import type { StoredScript } from './scripts/script-check.ts';

export interface SeedFailure {
  readonly nodes: number;
  readonly seed: number;
  readonly violation: Violation;
  /** The shortest script that still fails in the same way; `null` for failures after the first. */
  readonly script: StoredScript | null;
  /** The last events of that script, one line each. */
  readonly trace: readonly string[];
}

export interface RunSummary {
  readonly nodes: number;
  runs: number;
  events: number;
  replicaSteps: number;
  ticks: number;
  leaders: number;
  snapshotsTaken: number;
  snapshotsInstalled: number;
  memberships: number;
  commits: number;
  requests: number;
  /** The longest wait for an answer after a healing, in longest election timeouts. */
  longestWait: number;
  /** Stale local reads, which are allowed. */
  staleReads: number;
  /** Runs whose linearizability check did not finish. */
  historiesOpen: number;
  /** How many runs reached each deep state, by its title. */
  readonly reached: Record<string, number>;
  readonly faults: FaultCounts;
  /** Runs with liars, and how often each behaviour changed or dropped a message. */
  liars: number;
  readonly lies: Record<string, number>;
  /** Pieces of evidence by kind, the convicted members, and the honest ones among these, which must be none. */
  readonly evidence: Record<string, number>;
  convicted: number;
  framed: number;
  /** Runs in which two honest replicas had certificates for conflicting decisions, by the verdict of forensics. */
  readonly forks: Record<'liars' | 'cannot tell', number>;
  /** The number of forks whose two conflicting decisions were made in different views. */
  forksAcross: number;
  readonly failures: SeedFailure[];
}

export function emptyRunSummary(nodes: number): RunSummary {
  return {
    nodes,
    runs: 0,
    events: 0,
    replicaSteps: 0,
    ticks: 0,
    leaders: 0,
    snapshotsTaken: 0,
    snapshotsInstalled: 0,
    memberships: 0,
    commits: 0,
    requests: 0,
    longestWait: 0,
    staleReads: 0,
    historiesOpen: 0,
    reached: {},
    faults: emptyFaultCounts(),
    liars: 0,
    lies: {},
    evidence: {},
    convicted: 0,
    framed: 0,
    forks: { liars: 0, 'cannot tell': 0 },
    forksAcross: 0,
    failures: [],
  };
}

/** Adds one run. */
export function addRunOutcome(summary: RunSummary, outcome: RunOutcome): void {
  summary.runs++;
  summary.events += outcome.events;
  summary.replicaSteps += outcome.replicaSteps;
  summary.ticks += outcome.ticks;
  summary.leaders += outcome.leaders;
  summary.snapshotsTaken += outcome.snapshotsTaken;
  summary.snapshotsInstalled += outcome.snapshotsInstalled;
  summary.memberships += outcome.memberships;
  summary.staleReads += outcome.staleReads;
  summary.commits += outcome.commits;
  summary.requests += outcome.requests;
  summary.longestWait = Math.max(summary.longestWait, outcome.longestWait);
  if (outcome.historyOpen) summary.historiesOpen++;
  for (const title of outcome.reached) addCounts(summary.reached, { [title]: 1 });
  addFaultCounts(summary.faults, outcome.faults);
  addCounts(summary.lies, outcome.lies);
  const { forensics } = outcome;
  if (outcome.liars > 0) summary.liars++;
  if (!forensics) return;
  addCounts(summary.evidence, forensics.evidence);
  summary.convicted += forensics.convicted;
  summary.framed += forensics.framed.length;
  if (!forensics.fork) return;
  summary.forks[forensics.fork.verdict]++;
  if (forensics.fork.isAcross) summary.forksAcross++;
}

/** Adds another summary for the same cluster size. */
export function mergeRunSummary(sum: RunSummary, more: RunSummary): void {
  for (const name of counted) sum[name] += more[name];
  sum.longestWait = Math.max(sum.longestWait, more.longestWait);
  addFaultCounts(sum.faults, more.faults);
  addCounts(sum.reached, more.reached);
  addCounts(sum.lies, more.lies);
  addCounts(sum.evidence, more.evidence);
  addCounts(sum.forks, more.forks);
  sum.failures.push(...more.failures);
  sum.failures.sort((a, b) => a.seed - b.seed);
}

const counted = [
  'runs',
  'events',
  'replicaSteps',
  'ticks',
  'leaders',
  'snapshotsTaken',
  'snapshotsInstalled',
  'memberships',
  'commits',
  'requests',
  'staleReads',
  'historiesOpen',
  'liars',
  'convicted',
  'framed',
  'forksAcross',
] as const satisfies readonly (keyof RunSummary)[];

function addCounts(sum: Record<string, number>, more: Readonly<Record<string, number>>): void {
  for (const [name, count] of Object.entries(more)) sum[name] = (sum[name] ?? 0) + count;
}
