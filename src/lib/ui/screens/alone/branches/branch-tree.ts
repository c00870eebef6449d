/** Branches are scripts with a common prefix. This file derives their tree by comparing their steps. */
import type { Script, ScriptStep } from '#protocols/shared/checking/schedule.ts';
import type { Json, Ticks } from '#protocols/shared/contract/replica.ts';
import { canonicalJson } from '#protocols/shared/kit/encoding/canonical.ts';
import { describeScriptStep } from '../script/script-text.ts';

const textOf = (steps: ScriptStep | readonly ScriptStep[] | undefined): string =>
  canonicalJson((steps ?? null) as Json);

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
  /** Branches are numbered from 1, in order of creation. */
  readonly number: number;
  /** The index of the branch's epoch, from 0. Each epoch is a separate cluster with its own tree. */
  readonly epoch: number;
  readonly script: Script;
}

export interface BranchNode {
  /** Describes the first step in which this node differs from its siblings. */
  readonly name: string;
  /** The number of the branch that ends here; `null` if the node has children. */
  readonly branch: number | null;
  readonly children: readonly BranchNode[];
}

/**
 * Builds the tree of `branches`, which forks at each tick where their steps diverge.
 * @param branches at least one, all of one epoch, no two with the same steps
 */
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
    // Name the branch after the tick's last step, because the earlier steps only prepare it.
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
