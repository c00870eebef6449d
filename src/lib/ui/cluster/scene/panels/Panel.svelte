<script lang="ts">
  import type { ScenePanel } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Cell from '../Cell.svelte';
  import Bars from './Bars.svelte';
  import Chain from './Chain.svelte';
  import { featurePanelUiOf } from './feature-panels.ts';
  import Flow from './Flow.svelte';
  import { withShortNames, type PanelContext } from './panel-sizes.ts';
  import PanelLegend from './PanelLegend.svelte';
  import SeatTable from './SeatTable.svelte';
  import Tally from './Tally.svelte';
  import Timeline from './Timeline.svelte';

  /** One panel of a scene, between its title and its legend. */
  const { panel, context }: { readonly panel: ScenePanel; readonly context: PanelContext } =
    $props();
  const title = $derived('title' in panel ? panel.title : '');
  const key = $derived('key' in panel ? (panel.key ?? []) : []);
</script>

{#if title}
  <b class="heading"><Text value={title} /></b>
{/if}
{#if panel.type === 'table'}
  <SeatTable table={panel} {context} />
{:else if panel.type === 'tally'}
  <Tally tally={withShortNames(panel, context.scene)} />
{:else if panel.type === 'timeline'}
  <Timeline timeline={panel} />
{:else if panel.type === 'flow'}
  <Flow flow={panel} {context} />
{:else if panel.type === 'chain'}
  <Chain chain={panel} />
{:else if panel.type === 'bars'}
  <Bars chart={panel} />
{:else}
  {const { Drawing } = $derived(featurePanelUiOf(panel, context.featureUis))}
  <Drawing {panel} {context} />
{/if}
{#if key.length > 0}
  <PanelLegend entries={key}>
    {#snippet sample(cell)}
      <span class="sample">
        <Cell cell={{ ...cell, text: '' }} />
      </span>
    {/snippet}
  </PanelLegend>
{/if}

<style>
  .heading {
    margin-bottom: 0.35em;
    color: var(--ink-soft);
    white-space: nowrap;
  }

  .sample {
    width: 2em;
    font-size: 0.75em;
  }
</style>
