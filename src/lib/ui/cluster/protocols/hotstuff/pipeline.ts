/** The stage of each block in the pipeline, and why a block waits. */
import type { MergedBlockTree, TreeBlock } from './merged-tree.ts';

/** A variant of HotStuff, with the stages of its pipeline. */
export interface ChainVariant {
  /** The names of the stages, in order. A committed block is in the last stage. */
  readonly stages: readonly string[];
  /**
   * How blocks move through the stages:
   * - `chain`: each certificate advances all blocks of the branch by one stage. With n stages, n - 1 certified blocks
   * with consecutive views commit the lowest of them
   * - `phases`: one block goes through all stages within its view
   */
  readonly form: 'chain' | 'phases';
}

/** Chained HotStuff (§5): a commit needs a chain of three certified blocks. */
export const threeChainVariant: ChainVariant = {
  stages: ['prepare', 'pre-commit', 'commit', 'decide'],
  form: 'chain',
};
/** Jolteon: a commit needs a chain of two certified blocks. */
export const twoChainVariant: ChainVariant = {
  stages: ['propose', 'lock', 'commit'],
  form: 'chain',
};
/** Basic HotStuff (§4): one block passes all four phases within its view. */
export const fourPhaseVariant: ChainVariant = { ...threeChainVariant, form: 'phases' };

export interface PipelineStage {
  readonly name: string;
  /** The block in this stage; `null` if the stage is empty. */
  readonly block: TreeBlock | null;
  /** Whether the view's block has completed this stage. Used only with the form `phases`. */
  readonly done: boolean;
}

export interface BlockPipeline {
  readonly view: number;
  readonly stages: readonly PipelineStage[];
  /** The pipeline in words: `view 7: prepare b7, pre-commit b6, commit b5, decide b4`. */
  readonly text: string;
  /** Why a block cannot commit yet: `b5 waits: views 6 and 8 are not consecutive`. Empty if no block waits. */
  readonly waits: string;
}

export function blockPipelineOf(merged: MergedBlockTree, variant: ChainVariant): BlockPipeline {
  const { view } = merged.frontier.tree;
  const stages =
    variant.form === 'chain' ? chainStages(merged, variant) : phaseStages(merged, variant);
  const parts = stages.flatMap(({ name, block }) => (block ? [`${name} ${block.name}`] : []));
  const text = parts.length > 0 ? parts.join(', ') : 'no block yet';
  const waits = variant.form === 'chain' ? waitText(merged, variant) : '';
  return { view, stages, text: `view ${view}: ${text}`, waits };
}

function chainStages(merged: MergedBlockTree, { stages }: ChainVariant): PipelineStage[] {
  const { chain } = merged;
  const certified = chain.filter(({ certificate }) => certificate !== null);
  const proposed = chain.find(({ certificate }) => certificate === null) ?? null;
  const last = stages.length - 1;
  return stages.map((name, stage): PipelineStage => {
    const block = stage === 0 ? proposed : (certified.at(-stage) ?? null);
    const isHere = stage < last || block?.standing === 'committed';
    return { name, block: isHere ? block : null, done: false };
  });
}

function phaseStages(merged: MergedBlockTree, { stages }: ChainVariant): PipelineStage[] {
  const block = merged.chain.at(-1);
  const isUnderWay = block?.standing === 'committed' || block?.view === merged.frontier.tree.view;
  const at = block && isUnderWay ? phaseOf(block, merged) : -1;
  return stages.map((name, stage) => {
    return { name, block: stage === at ? (block ?? null) : null, done: stage < at };
  });
}

/** The index of the phase in which the block collects votes, or of the last phase if it is decided. */
function phaseOf(block: TreeBlock, { sources }: MergedBlockTree): number {
  if (block.standing === 'committed') return 3;
  if (sources.some(({ tree }) => tree.lock.block === block.digest)) return 2;
  return block.certificate ? 1 : 0;
}

/** Names the lowest block that cannot commit only because the views of its certified chain are not consecutive. */
function waitText({ chain, frontier }: MergedBlockTree, { stages }: ChainVariant): string {
  if (frontier.tree.resting) return '';
  const certified = chain.filter(({ certificate }) => certificate !== null);
  const length = stages.length - 1;
  for (const [i, block] of certified.entries()) {
    const link = certified.slice(i, i + length);
    if (block.standing === 'committed' || link.length < length) continue;
    const gap = link.findIndex((one, at) => at > 0 && one.view !== (link[at - 1]?.view ?? 0) + 1);
    const low = link[gap - 1];
    const high = link[gap];
    if (low && high)
      return `${block.name} waits: views ${low.view} and ${high.view} are not consecutive`;
  }
  return '';
}
