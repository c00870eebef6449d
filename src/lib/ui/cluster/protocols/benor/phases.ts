/** What the pictures of a Ben-Or room show: what each replica does, and the phases that the instances took. */
import { lastPhaseChances } from '#protocols/benor/probabilities.ts';
import { faultsOf, thresholdsOf } from '#protocols/benor/rules.ts';
import { modelOf, instances } from '#protocols/benor/setting.ts';
import { detailOf, type BenOrDetail } from '#protocols/benor/summary.ts';
import type { ReplicaSummary } from '#protocols/shared/contract/display/summary.ts';
import type { Bit } from '#protocols/shared/contract/instances.ts';
import { startedInstancesOf } from '#ui/cluster/model/consensus-instances.ts';

export const bitLabel = (value: Bit | null): string =>
  value === null ? 'nothing' : instances.values[value];

/**
 * Says in a few words what a Ben-Or replica has decided, or what it waits for.
 * @param newest the newest instance that any replica has begun or decided
 */
export function describeReplicaStep(summary: ReplicaSummary, newest: number): string {
  const { decision = null } =
    startedInstancesOf(summary).find(({ instance }) => instance === newest) ?? {};
  if (decision !== null) return `decided ${bitLabel(decision)}`;
  const words = {
    input: 'needs an input',
    REPORT: 'awaits reports',
    PROPOSAL: 'awaits proposals',
    toss: 'must flip',
    flip: 'flips',
  };
  return words[detailOf(summary)?.step ?? 'input'];
}

/** The number of bars in the histogram, one per phase. The last bar also counts all later phases. */
export const histogramBarsMax = 10;
/** The number of phases to calculate. Later phases would change the expected mean by less than 0.1. */
const phasesCalculated = 600;

export interface PhaseDistribution {
  readonly instances: number;
  readonly mean: number;
  readonly expectedMean: number;
  /** For each phase, the observed and the expected number of instances whose last replica decided in it. */
  readonly bars: readonly {
    readonly phase: number;
    readonly seen: number;
    readonly expected: number;
  }[];
}

const calculated = new Map<string, readonly number[]>();

/** Compares the phases of the newest instances with those that a fair network gives for the same inputs. */
export function phaseDistributionOf(
  summaries: readonly (ReplicaSummary | null)[],
  switches: readonly string[],
): PhaseDistribution {
  const n = summaries.length;
  const model = modelOf(switches);
  const thresholds = thresholdsOf(n, faultsOf(n, model), model);
  const results: BenOrDetail['results'] = summaries.flatMap((summary) => {
    const own = (summary && detailOf(summary)?.results) ?? [];
    // Deduplicate, so that each replica contributes at most one result per instance.
    return [...new Map(own.map((result) => [result[0], result])).values()];
  });
  const all = [...new Set(results.map(([instance]) => instance))].flatMap((instance) => {
    const own = results.filter(([number]) => number === instance);
    const [zeros = 0, ones = 0] = [0, 1].map((bit) => own.filter(([, one]) => one === bit).length);
    // When one honest replica has decided, all do so in the next phase at the latest.
    const phases = own.map(([, , phase]) => phase).sort((a, b) => b - a);
    const [latest = 0, second = 0] = phases;
    const last = second > 0 ? Math.min(latest, second + 1) : Math.min(latest, phasesCalculated);
    // Skip an instance that too few replicas report. The others have not reported it yet, or have forgotten it.
    if (zeros + ones < thresholds.votesToAwait || last === 0) return [];
    const key = `${n} ${model} ${zeros} ${ones}`;
    const chances =
      calculated.get(key) ?? lastPhaseChances(thresholds, [zeros, ones], phasesCalculated);
    calculated.set(key, chances);
    return { last, chances };
  });
  const sum = (of: (one: (typeof all)[number]) => number) =>
    all.reduce((total, one) => total + of(one), 0);
  const expected = (weight: (phase: number) => number): number =>
    sum(({ chances }) => chances.reduce((total, chance, i) => total + chance * weight(i + 1), 0));
  const bars = Array.from({ length: histogramBarsMax }, (_, i) => {
    const isIn = (phase: number): number => Number(Math.min(phase, histogramBarsMax) === i + 1);
    return { phase: i + 1, seen: sum(({ last }) => isIn(last)), expected: expected(isIn) };
  });
  const { length } = all;
  const mean = sum(({ last }) => last) / length;
  return { instances: length, mean, expectedMean: expected((phase) => phase) / length, bars };
}
