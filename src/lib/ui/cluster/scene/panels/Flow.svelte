<script lang="ts">
  import type { SceneFlow } from '#runtime/hall/cluster-scene.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { messageNameParts } from '#ui/cluster/diagram/message-name.ts';
  import PhaseArrows from '#ui/cluster/diagram/PhaseArrows.svelte';
  import Cell from '../Cell.svelte';
  import SceneSeatName from '../SceneSeatName.svelte';
  import { isFlowSummary, mergeEqualCells } from './flow-layout.ts';
  import { flowLayoutIn, type PanelContext } from './panel-sizes.ts';
  import PanelLegend from './PanelLegend.svelte';
  import Silence from './Silence.svelte';

  /** A sequence diagram: a lane for each replica, the messages of each phase, and each replica's resulting state. */
  const { flow, context }: { readonly flow: SceneFlow; readonly context: PanelContext } = $props();
  const { seats } = $derived(context.scene);
  const isAcross = $derived(context.room !== 'phone');
  const isSummary = $derived(isFlowSummary(flow));
  const layout = $derived(flowLayoutIn(flow, context));

  const laneOf = (place: number | null): number =>
    place === null ? 0 : place + Number(flow.hasClient);
  /** The lanes during a phase. Those of the client and of a replica that has crashed are dotted. */
  const lanesIn = (phase: number) => [
    ...(flow.hasClient ? [{ isDotted: true }] : []),
    ...seats.map((_, place) => ({
      isDotted: flow.phases.slice(0, phase + 1).some(({ silence }) => silence?.crashed === place),
    })),
  ];
  const phases = $derived(
    Array.from(
      { length: isAcross ? flow.columns.length : flow.phases.length },
      (_, i): SceneFlow['phases'][number] =>
        flow.phases[i] ?? { name: '', isNew: false, rule: '', arrows: [] },
    ),
  );
  const drawn = $derived(flow.phases.flatMap(({ arrows }) => arrows));
  const legend = $derived([
    { text: 'message' },
    ...(drawn.some(({ isFaint }) => isFaint) ? [{ text: flow.faintLabel, isFaint: true }] : []),
    ...(drawn.some(({ isRefusal }) => isRefusal) ? [{ text: 'says no', isRefusal: true }] : []),
    ...(drawn.some(({ isLost }) => isLost) ? [{ text: 'lost', isLost: true }] : []),
  ]);
</script>

{#if !isSummary}
  <div class="carries">
    <Icon name="letter" size="1.4em" /><b translate="no">{flow.carrier}:</b>
    {#each flow.carries as cell, i (i)}<Cell {cell} />{/each}
  </div>
{/if}
<div
  class={['flow', isAcross ? 'across' : 'down', { summary: isSummary }]}
  style:--times={layout.times}
  style:--lanes={layout.lanes}
  style:--lane-count={laneOf(seats.length)}
  style:max-height="{(1.2 * layout.height).toFixed(1)}em"
>
  <span></span>
  {#if flow.hasClient}<span class="who">Client</span>{/if}
  {#each seats as seat, place (place)}
    <span class="who">
      <SceneSeatName {seat} /><small><Text value={flow.roles[place] ?? ''} /></small>
    </span>
  {/each}
  {#if isSummary && isAcross}<span></span>{/if}
  {#each phases as { name, isNew, rule, arrows, silence }, i (i)}
    <span class={['label', { new: isNew }]} translate="no">
      <b>
        {#each messageNameParts(name) as word, k (k)}{word}<wbr />{/each}
      </b>
    </span>
    <div class={['arrows', { new: isNew, begun: name !== '' }]}>
      <PhaseArrows
        lanes={lanesIn(i)}
        {isAcross}
        arrows={arrows.map((one) => ({ ...one, from: laneOf(one.from), to: laneOf(one.to) }))}
      />
      {#if silence}<Silence {silence} {isAcross} />{/if}
    </div>
    {#if isSummary}
      <b class="rule"><Text value={rule} /></b>
    {/if}
  {/each}
  {#each flow.rows as { label, cells }, i (i)}
    <span class="label state"><Text value={label.replace(': ', ':\n')} /></span>
    {#if flow.hasClient}<span></span>{/if}
    {#each
      isAcross ? cells.map((cell) => ({ cell, span: 1 })) : mergeEqualCells(cells) as {
        cell,
        span,
      }, k (k)
    }
      <span class="state" style:grid-column="span {span}">
        {#if cell}<Cell {cell} />{/if}
      </span>
    {/each}
  {/each}
</div>
<PanelLegend entries={legend}>
  {#snippet sample(arrow)}
    <span class="arrows sample">
      <PhaseArrows lanes={[]} isAcross arrows={[{ ...arrow, from: 0, to: 0 }]} />
    </span>
  {/snippet}
</PanelLegend>

<style>
  .carries {
    display: flex;
    flex-wrap: wrap;
    gap: 0.2em 0.35em;
    align-items: center;
    min-height: 1.7em;
    margin-bottom: 0.4em;
    font-size: 0.85em;
  }

  .flow {
    display: grid;
    flex: 1;
    min-height: 0;
  }

  .who,
  .label,
  .rule,
  .state {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
  }

  .label,
  small {
    font-size: 0.8em;
    line-height: 1;
    color: var(--ink-soft);
    overflow-wrap: normal;
  }

  .label.state {
    font-weight: var(--bold);
    color: var(--ink);
    white-space: pre-line;
  }

  small {
    padding-inline: 0.25em;
    white-space: nowrap;
  }

  .arrows {
    --arrow-width: 0.07em;

    position: relative;
    color: var(--ink);
  }

  .new,
  .sample,
  .summary :is(.arrows, .label) {
    --arrow-width: 0.1em;

    color: var(--ink);
  }

  .new {
    background: color-mix(in srgb, var(--term-5) 20%, transparent);
  }

  .sample {
    width: 2em;
    height: 1em;
  }

  .rule {
    margin-inline: 0.15em;
    padding-inline: 0.15em;
    text-align: center;
    background: var(--sunken);
    border-radius: 0.3em;
  }

  .across {
    grid-template: var(--lanes) / var(--times);
    grid-auto-flow: column;
  }

  .across .arrows {
    grid-row: span var(--lane-count);
  }

  .across .begun {
    border-right: 1px solid var(--line);
  }

  .across .label {
    text-align: center;
  }

  .across .state {
    padding-left: 0.4em;
  }

  .down {
    grid-template: var(--times) / var(--lanes);
  }

  .down .arrows {
    grid-column: span var(--lane-count);
    border-bottom: 1px solid var(--line);
  }

  .down .rule {
    grid-column: 1 / -1;
    background: none;
    border-bottom: 0.1em solid var(--line-strong);
    border-radius: 0;
  }

  .down.summary .arrows {
    border: none;
  }

  .down .who {
    align-content: start;
    justify-items: center;
  }

  .down .state:not(.label) {
    grid-template-columns: minmax(min-content, 1fr);
    justify-content: end;
    white-space: nowrap;
    padding-right: 0.2em;
    font-size: 0.8em;
  }
</style>
