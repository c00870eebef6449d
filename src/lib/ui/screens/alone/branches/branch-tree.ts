/** Branches are scripts that begin alike. Their tree follows from their steps alone. */
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Json, Ticks } from '#protocols/shared/contract/replica.ts';
import { canonical } from '#protocols/shared/kit/encoding/canonical.ts';
import { describeScriptStep } from '../script-text.ts';

const textOf = (steps: ScriptStep | readonly ScriptStep[] | undefined): string =>
  canonical((steps ?? null) as Json);

/** The first tick at which two lists of steps differ; `Infinity` if they are equal. */
export function divergenceTickOf(one: readonly ScriptStep[], other: readonly ScriptStep[]): Ticks {
  for (let i = 0; i < Math.max(one.length, other.length); i++) {
    const a = one[i];
    const b = other[i];
    if (a !== b && textOf(a) !== textOf(b)) return Math.min(a?.at ?? Infinity, b?.at ?? Infinity);
  }
  return Infinity;
}

export interface SimulationBranch {
  /** From 1, in the order in which they began. */
  readonly number: number;
  /** From 0. Each epoch is another cluster, with its own tree. */
  readonly epoch: number;
  readonly script: Script;
}

export interface BranchNode {
  /** The first thing that happens here and not in its siblings. */
  readonly name: string;
  /** The number of the branch that ends here; `null` if the node has children. */
  readonly branch: number | null;
  readonly children: readonly BranchNode[];
}

/** @param branches at least one, all of one epoch, no two with the same steps */
export function branchTreeOf(branches: readonly SimulationBranch[], name: string): BranchNode {
  const [first, ...others] = branches as [SimulationBranch, ...SimulationBranch[]];
  const at = Math.min(
    ...others.map(({ script }) => divergenceTickOf(first.script.steps, script.steps)),
  );
  if (at === Infinity) return { name, branch: first.number, children: [] };
  const groups = new Map<string, { name: string; branches: SimulationBranch[] }>();
  for (const branch of branches) {
    const { script } = branch;
    const nextAt = script.steps.find((step) => step.at >= at)?.at;
    const next = script.steps.filter((step) => step.at === nextAt);
    // Earlier steps of the same tick only prepare the last one.
    const last = next.at(-1);
    const name = last ? describeScriptStep(last, script).text : 'Nobody interferes';
    const group = groups.get(textOf(next)) ?? { name, branches: [] };
    groups.set(textOf(next), group);
    group.branches.push(branch);
  }
  return {
    name,
    branch: null,
    children: [...groups.values()].map((group) => branchTreeOf(group.branches, group.name)),
  };
}
