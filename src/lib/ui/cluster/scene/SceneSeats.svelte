<script lang="ts">
  import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
  import { valueColour } from '#ui/base/kit/colours.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { layoutPartitionSides } from './layout.ts';
  import SceneNode from './SceneNode.svelte';
  import SceneSeatName from './SceneSeatName.svelte';
  import { isLogKnown, sceneSeatStatusText } from './scene-text.ts';

  /** What each seat has and has done: a column for each. Where that is too narrow, a row, which replaces the ring. */
  const { scene }: { readonly scene: ClusterScene } = $props();
  const { logLabels } = $derived(scene);
  const entries = $derived(scene.seats.flatMap(({ log }) => log.flatMap((entry) => entry ?? [])));
  const icons = {
    yes: 'check',
    no: 'close',
    waits: 'clock',
    lock: 'lock',
    told: 'right',
    coin: 'record',
  } as const;
</script>

{#if logLabels}
  <p class="key">
    <b><Text value={logLabels.place ? `Their logs, by ${logLabels.place}` : 'Their logs'} /></b>
    {#if entries.some(({ isCommitted }) => isCommitted)}
      <span class="entry final"><Icon name="check" /><Text value={logLabels.final} /></span>
    {/if}
    {#if entries.some(({ isCommitted }) => !isCommitted)}
      <span class="entry"><Text value="not {logLabels.final}" /></span>
    {/if}
  </p>
{/if}
<div class="seats" class:logs={logLabels} class:many={scene.seats.length > 5}>
  {#each layoutPartitionSides(scene) as side, i (i)}
    {#if i > 0}<p class="apart"><span>cut off</span></p>{/if}
    {#each side as { seat, place } (place)}
      <div class="seat" class:silent={!logLabels && seat.facts.length === 0}>
        <span class="disc"><SceneNode {seat} /></span>
        <div class="who">
          <SceneSeatName {seat} /><span class="state">
            <Text value={sceneSeatStatusText(seat)} />
          </span>
        </div>
        <div class="has">
          {#each seat.log as entry, row (row)}
            {#if entry}
              <svelte:element
                this={entry.isMarked ? 'mark' : 'span'}
                class={['entry', entry.isCommitted && 'final']}
                style:--value={valueColour(entry.text.split(' = ').at(-1) ?? null)}
                translate="no"
              >
                {#if entry.isCommitted}<Icon name="check" />{/if}
                {logLabels?.place ? `${entry.index}:` : ''}
                {entry.text}
              </svelte:element>
            {:else}<span class="entry none"><Text value={isLogKnown(seat) ? '' : '?'} /></span>{/if}
          {/each}
          {#each seat.facts as { sign, text }, row (row)}
            <span class="fact {sign}">
              <Icon name={icons[sign]} /><span><Text value={text} /></span>
            </span>
          {/each}
        </div>
      </div>
    {/each}
  {/each}
</div>
{#each scene.cuts as ends, i (i)}
  <p class="cut">
    <Text value="Cut: the link between {ends.map((end) => scene.seats[end]?.name).join(' and ')}" />
  </p>
{/each}

<style>
  .seats {
    display: grid;
    gap: 0.15em;
  }

  .seat {
    --disc: 1.4em;

    display: flex;
    gap: 0.3em;
    align-items: center;
    min-width: 0;
  }

  .seat + .seat {
    padding-top: 0.15em;
    border-top: 1px solid var(--line);
  }

  .disc {
    display: flex;
    padding-top: 0.3em;
  }

  .who {
    flex: 0 0 6em;
    min-width: 0;
  }

  .state {
    display: block;
    padding-left: 0.3em;
    line-height: 1;
  }

  .has,
  .key {
    display: flex;
    flex-wrap: wrap;
    gap: 0.2em 0.3em;
    align-items: center;
    min-width: 0;
  }

  .key {
    color: var(--ink-soft);

    b {
      margin-right: auto;
    }
  }

  .entry,
  .fact {
    display: flex;
    gap: 0.15em;
    align-items: center;
    padding: 0.1em 0.25em;
    border-radius: 0.25em;

    :global(svg) {
      width: 0.9em;
      height: 0.9em;
    }
  }

  .entry {
    justify-content: center;
    min-width: 3em;
    min-height: 1.6em;
    color: var(--ink);
    background: none;
    border: 0.07em dashed var(--ink-soft);
  }

  .final {
    color: var(--on-term);
    background: var(--value, var(--term-none));
    border-style: solid;
  }

  mark.entry {
    font-weight: var(--bold);
    border-color: var(--ink);
    border-width: 0.13em;
  }

  .none {
    background: var(--paper);
    border-color: transparent;
  }

  .fact {
    font-weight: var(--semibold);
    background: var(--ok-wash);
  }

  .waits,
  .lock {
    background: var(--unknown-wash);
  }

  .no {
    background: var(--fail-wash);
  }

  .cut {
    color: var(--fail);
  }

  .apart {
    font-weight: var(--bold);
    line-height: 1;
    color: var(--fail);
    text-align: right;
    border-bottom: 0.15em dashed;
  }

  @container scene (min-width: 44em) {
    .apart span,
    .cut,
    .disc,
    .state,
    .silent,
    .seats:not(.logs) .apart {
      display: none;
    }

    .seats {
      gap: 0.3em;
    }

    .seat + .seat {
      padding: 0;
      border: 0;
    }

    .seats:not(.logs, .many) {
      font-size: 1.15em;
    }

    .logs:not(.many) {
      display: flex;

      .seat {
        flex: 1;
        flex-direction: column;
        align-items: stretch;
      }

      .who {
        flex: none;
      }

      .has {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
      }

      .apart {
        border: 0;
        border-left: 4px dashed;
      }
    }

    /* Up to nine copies: two columns of rows. */
    .many {
      grid-template-columns: 1fr 1fr;

      .entry {
        min-width: 0;
        padding-inline: 0.1em;
      }
    }
  }
</style>
