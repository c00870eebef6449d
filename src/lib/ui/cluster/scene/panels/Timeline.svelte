<script lang="ts">
  import type { SceneTimeline } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Cell from '../Cell.svelte';
  import { axisSeconds, placeSpans } from './timeline-layout.ts';

  /** Draws lanes above one time axis. A span's label is inside or beside it if it fits. Ongoing spans are open-ended. */
  const { timeline }: { readonly timeline: SceneTimeline } = $props();
  const { lanes, lengthMs } = $derived(timeline);
</script>

<div class="timeline">
  {#each lanes as lane, l (l)}
    <b class="label"><Text value={lane.label} /></b>
    <div class="track">
      {#each placeSpans(lane, lengthMs) as { cell, left, width, words, sequel }, i (i)}
        <div
          class={['span', { ongoing: sequel !== null, bare: words !== 'inside' }]}
          style:left="{left}%"
          style:width="{width}%"
        >
          <Cell {cell} />
          {#if words === 'after' || words === 'before'}
            <b class={words}><Text value={cell.text} /></b>
          {/if}
        </div>
        {#if sequel !== null}
          <div class="sequel" style:left="{left + width}%"><Text value="{sequel} →" /></div>
        {/if}
      {/each}
    </div>
  {/each}
  <div class="axis" translate="no">
    {#each axisSeconds(lengthMs) as seconds (seconds)}
      <span style:left="{(100_000 * seconds) / lengthMs}%">{seconds} s</span>
    {/each}
  </div>
</div>

<style>
  .timeline {
    display: grid;
    grid-template-columns: fit-content(7em) minmax(0, 1fr);
    gap: 0.3em 0.6em;
    align-items: center;
    padding-right: 1em;
  }

  .label {
    overflow: hidden;
    text-align: right;
    text-overflow: ellipsis;
    overflow-wrap: normal;
  }

  .track {
    position: relative;
    height: 1.6em;
    background: linear-gradient(var(--line), var(--line)) center / 100% 0.06em no-repeat;
  }

  .span {
    position: absolute;
    inset-block: 0;
    z-index: 1;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    min-width: 0.4em;
    font-size: 0.8em;
    white-space: nowrap;
  }

  /* Keeps two spans of one colour apart. */
  .span + .span {
    box-shadow: -0.15em 0 var(--ground);
  }

  .ongoing > :global(.cell) {
    border-right: none;
    border-start-end-radius: 0;
    border-end-end-radius: 0;
  }

  .sequel {
    position: absolute;
    inset: 0 -1.25em 0 auto;
    display: flex;
    align-items: center;
    justify-content: end;
    font-size: 0.8em;
    white-space: nowrap;
    background: linear-gradient(to right, var(--sunken) 60%, var(--ground));
    border-block: 0.1em dashed var(--line-strong);
  }

  .bare > :global(.cell) {
    padding: 0;
    background: var(--edge-colour);
  }

  .bare > :global(.cell > *) {
    display: none;
  }

  .span > b {
    position: absolute;
    top: 50%;
    margin-inline: 0.2em;
    padding-inline: 0.1em;
    background: var(--ground);
    translate: 0 -50%;
  }

  .after {
    left: 100%;
  }

  .before {
    right: 100%;
  }

  .axis {
    position: relative;
    grid-column: 2;
    height: 1.4em;
    font-size: 0.8em;
    border-top: 0.1em solid;

    span {
      position: absolute;
      top: 0.2em;
      white-space: nowrap;
      translate: -50%;
    }
  }
</style>
