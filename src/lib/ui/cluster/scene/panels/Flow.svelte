<script lang="ts">
  import type { SceneFlow } from '#runtime/hall/cluster-scene.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { messageNameParts } from '#ui/cluster/diagram/message-name.ts';
  import PhaseArrows from '#ui/cluster/diagram/PhaseArrows.svelte';
  import Cell from '../Cell.svelte';
  import SceneSeatName from '../SceneSeatName.svelte';
  import { mergeEqualCells } from './flow-layout.ts';
  import { flowLayoutIn, type PanelContext } from './panel-sizes.ts';

  /** A sequence diagram: a lane for each replica, the messages of each phase, and each replica's resulting state. */
  const { flow, context }: { readonly flow: SceneFlow; readonly context: PanelContext } = $props();
  const { seats } = $derived(context.scene);
  const isAcross = $derived(context.room !== 'phone');
  const layout = $derived(flowLayoutIn(flow, context));

  const laneOf = (place: number | null): number =>
    place === null ? 0 : place + Number(flow.hasClient);
  const lanes = $derived([
    ...(flow.hasClient ? [{ isDotted: true }] : []),
    ...seats.map(() => ({ isDotted: false })),
  ]);
  const phases = $derived(
    Array.from(
      { length: isAcross ? flow.columns : flow.phases.length },
      (_, i) => flow.phases[i] ?? { name: '', isNew: false, arrows: [] },
    ),
  );
  const drawn = $derived(flow.phases.flatMap(({ arrows }) => arrows));
</script>

<div class="carries">
  <Icon name="letter" size="1.4em" /><b translate="no">{flow.carrier}:</b>
  {#each flow.carries as cell, i (i)}<Cell {cell} />{/each}
</div>
<div
  class={['flow', isAcross ? 'across' : 'down']}
  style:--times={layout.times}
  style:--lanes={layout.lanes}
  style:--lane-count={lanes.length}
  style:max-height="{(1.2 * layout.height).toFixed(1)}em"
>
  <span class="label key">
    {#if drawn.some(({ isRefusal }) => isRefusal)}<span>▷ says no</span>{/if}
    {#if drawn.some(({ isLost }) => isLost)}<span>× lost</span>{/if}
  </span>
  {#if flow.hasClient}<span class="who">Client</span>{/if}
  {#each seats as seat, place (place)}
    <span class="who">
      <SceneSeatName {seat} /><small><Text value={flow.roles[place] ?? ''} /></small>
    </span>
  {/each}
  {#each phases as { name, isNew, arrows }, i (i)}
    <span class="label" class:new={isNew} translate="no">
      <b>
        {#each messageNameParts(name) as word, k (k)}{word}<wbr />{/each}
      </b>
    </span>
    <div class="arrows" class:new={isNew} class:begun={name !== ''}>
      <PhaseArrows
        {lanes}
        {isAcross}
        arrows={arrows.map((one) => ({ ...one, from: laneOf(one.from), to: laneOf(one.to) }))}
      />
    </div>
  {/each}
  {#each flow.rows as { label, cells }, i (i)}
    <span class="label state"><Text value={label.replace(': ', ':\n')} /></span>
    {#if flow.hasClient}<span></span>{/if}
    {#each isAcross ? cells.map( (cell) => ({ cell, span: 1 }) ) : mergeEqualCells(cells) as { cell, span }, k (k)}
      <span class="state" style:grid-column="span {span}">
        {#if cell}<Cell {cell} />{/if}
      </span>
    {/each}
  {/each}
</div>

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
    color: var(--ink);
    white-space: pre-line;
  }

  small {
    padding-inline: 0.25em;
    white-space: nowrap;
  }

  .arrows {
    --arrow-width: 0.055em;

    position: relative;
    color: var(--ink-soft);
  }

  .new {
    --arrow-width: 0.09em;

    color: var(--ink);
    background: color-mix(in srgb, var(--term-5) 20%, transparent);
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

  .flow .key {
    color: var(--fail);
    text-align: left;
    white-space: nowrap;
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
