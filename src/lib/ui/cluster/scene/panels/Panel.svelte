<script lang="ts">
  import type { ScenePanel } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Cell from '../Cell.svelte';
  import Bars from './Bars.svelte';
  import Chain from './Chain.svelte';
  import { featurePanelUiOf } from './feature-panels.ts';
  import Flow from './Flow.svelte';
  import { withShortNames, type PanelContext } from './panel-sizes.ts';
  import SeatTable from './SeatTable.svelte';
  import Tally from './Tally.svelte';
  import Timeline from './Timeline.svelte';

  /** One panel of a scene, under its title. */
  const { panel, context }: { readonly panel: ScenePanel; readonly context: PanelContext } =
    $props();
  const title = $derived('title' in panel ? panel.title : '');
  const key = $derived('key' in panel ? (panel.key ?? []) : []);
</script>

{#if title || key.length > 0}
  <div class="heading">
    <b><Text value={title} /></b>
    {#each key as cell, i (i)}<span class="key"><Cell {cell} /></span>{/each}
  </div>
{/if}
{#if panel.type === 'table'}<SeatTable table={panel} {context} />
{:else if panel.type === 'tally'}<Tally tally={withShortNames(panel, context.scene)} />
{:else if panel.type === 'timeline'}<Timeline timeline={panel} />
{:else if panel.type === 'flow'}<Flow flow={panel} {context} />
{:else if panel.type === 'chain'}<Chain chain={panel} />
{:else if panel.type === 'bars'}<Bars chart={panel} />
{:else}
  {@const { Drawing } = featurePanelUiOf(panel, context.featureUis)}
  <Drawing {panel} {context} />
{/if}

<style>
  .heading {
    display: flex;
    gap: 0.4em;
    align-items: center;
    margin-bottom: 0.35em;
    white-space: nowrap;
  }

  b {
    flex: 1;
    color: var(--ink-soft);
  }

  .key {
    --bold: var(--regular);

    font-size: 0.8em;
  }
</style>
