<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { branchTreeOf, type BranchNode } from './branch-tree.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';

  /** All branches of the run, as a tree for each epoch. */
  const { cluster, onCompare }: { cluster: SimulatedCluster; onCompare: () => void } = $props();
  const of = (epoch: number) => cluster.branches.filter((branch) => branch.epoch === epoch);
  const trees = $derived(
    cluster.epochs.map(({ title }, epoch, all) =>
      branchTreeOf(
        of(epoch),
        all.length > 1 ? `Cluster ${epoch + 1}: ${title}` : 'The same beginning',
      ),
    ),
  );
</script>

{#snippet node({ name, branch, children }: BranchNode)}
  <li>
    {#if branch === null}
      <p class="soft"><Text value={name} /></p>
      <ul>
        {#each children as child, i (i)}{@render node(child)}{/each}
      </ul>
    {:else}
      {const isShown = $derived(branch === cluster.branch.number)}
      <button
        class="quiet"
        type="button"
        aria-current={isShown}
        onclick={() => cluster.goTo(branch)}
      >
        <b class="number"><Text value={branch} /></b>
        <span>
          <Text value={name} />
          {#if isShown}<span class="soft">(you are here)</span>{/if}
        </span>
      </button>
    {/if}
  </li>
{/snippet}

<ul class="small" aria-label="Branches">
  {#each trees as tree, i (i)}{@render node(tree)}{/each}
</ul>
{#if of(cluster.branch.epoch).length > 1}
  <button type="button" onclick={onCompare}>Compare two branches</button>
{/if}

<style>
  li li {
    position: relative;
    margin-left: var(--s1);
    padding-left: var(--s3);
    border-left: 2px solid var(--line-strong);
  }

  li li:last-child {
    border-color: transparent;
  }

  li li::before {
    position: absolute;
    left: -2px;
    width: var(--s3);
    height: calc(var(--touch) / 2);
    content: '';
    border: solid var(--line-strong);
    border-width: 0 0 2px 2px;
    border-bottom-left-radius: 8px;
  }

  li li p {
    align-content: center;
    min-height: var(--touch);
  }

  .quiet {
    padding: 0 var(--s2) 0 0;
    line-height: 1.2;
    text-align: left;
  }

  b {
    flex: none;
    width: 24px;
    line-height: 20px;
    text-align: center;
    border: 2px solid var(--ink);
    border-radius: 50%;
  }

  [aria-current='true'] b {
    color: var(--surface);
    background: var(--ink);
  }
</style>
