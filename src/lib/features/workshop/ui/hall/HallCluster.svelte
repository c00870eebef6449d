<script lang="ts">
  import type { HallCluster } from '#runtime/hall/messages.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Scene from '#ui/cluster/scene/Scene.svelte';
  import { allFeaturePanelUis } from '#features/workshop/ui/lessons/panel-uis.ts';

  /**
   * Shows the hall the room's cluster while no lesson runs, as the lecturer's tab sees it: the seats and newest
   * entries, or the printer.
   */
  const { cluster }: { readonly cluster: HallCluster } = $props();
  const { scene, entries, total, isUnordered } = $derived(cluster);
</script>

<div class="cluster">
  {#if scene}<Scene {scene} featureUis={allFeaturePanelUis} />{/if}
  {#if scene?.panels.some(({ type }) => type === 'paper')}
    <p>
      People share one printer, and a lock in the cluster says whose turn it is. A phone in the hall
      has no link to the printer, so it cannot print. For that, raise your hand for a seat.
    </p>
  {:else}
    <section aria-labelledby="hall-store">
      {#if isUnordered}
        <h2 id="hall-store">What one replica holds</h2>
        <p class="soft">
          This cluster has no consensus, so the other replicas may hold other values.
        </p>
      {:else}
        <h2 id="hall-store">What the cluster has agreed on</h2>
      {/if}
      <ul class="wrap">
        {#each entries as [key, value], i (i)}
          <li class="mono" translate="no"><bdi>{key}</bdi> = <bdi>{value}</bdi></li>
        {:else}
          <li class="soft">Nothing yet.</li>
        {/each}
        {#if total > entries.length}
          <li class="soft">
            <Text value="And {total - entries.length} more." />
          </li>
        {/if}
      </ul>
    </section>
  {/if}
</div>

<style>
  .cluster {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.8em;
    align-content: center;
    padding: 0.6em var(--edge);
  }

  h2 {
    margin-bottom: 0.3em;
    font-size: 1em;
  }

  section p {
    margin-bottom: 0.4em;
    font-size: 0.85em;
  }

  li {
    max-width: 100%;
    font-size: 0.85em;
    overflow-wrap: anywhere;
  }

  .mono {
    padding: 0.1em 0.5em;
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
</style>
