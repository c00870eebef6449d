<script lang="ts">
  import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import PartitionLine from './PartitionLine.svelte';
  import { hasSparseLogs, ringColumnCount, layoutPartitionSides } from './layout.ts';
  import PrintedPages from './PrintedPages.svelte';
  import SceneRing from './SceneRing.svelte';
  import SceneSeats from './SceneSeats.svelte';
  import { describeScene } from './scene-text.ts';

  /** Draws a scene. It needs no script, and its size follows the size of the text around it. */
  interface Props {
    /** With names. */
    readonly scene: ClusterScene;
    /** For a wall: no text is smaller than the wall’s smallest type. */
    readonly large?: boolean;
  }
  const { scene, large = false }: Props = $props();
  const { seats, headline, figures, eraLabel, paper } = $derived(scene);
  const sides = $derived(layoutPartitionSides(scene));
  const hasTable = $derived(
    scene.logLabels !== null || seats.some(({ facts }) => facts.length > 0),
  );
</script>

<div class="scene" class:large role="img" aria-label={describeScene(scene).join(' ')}>
  <div class="parts" class:with-table={hasTable} class:with-paper={paper}>
    {#if paper}<PrintedPages {paper} />
    {:else if seats.length > 0}
      <div class="sides">
        {#each sides as side, i (i)}
          {#if i > 0}<div class="apart"><PartitionLine /></div>{/if}
          <div
            class="side"
            class:split={sides.length > 1}
            style:flex={ringColumnCount(side.length)}
          >
            <SceneRing {scene} {side} />
          </div>
        {/each}
      </div>
    {/if}
    {#if hasTable || headline || eraLabel || figures.length > 0}
      <div
        class="details"
        class:with-logs={scene.logLabels}
        class:sparse={large && hasSparseLogs(scene)}
      >
        {#if headline}<p class="headline"><Text value={headline} /></p>{/if}
        {#if hasTable}<SceneSeats {scene} />{/if}
        {#if figures.length > 0}
          <div class="figures" class:alone={!scene.logLabels && (!hasTable || seats.length <= 5)}>
            {#each figures as { label, value, share }, i (i)}
              <span><Text value={label} /></span>
              <b class:wide={share === null}><Text {value} /></b>
              {#if share !== null}
                <span class="bar"><span style:width="{100 * share}%"></span></span>
              {/if}
            {/each}
          </div>
        {/if}
        {#if eraLabel}<p class="era">
            <Text value="The number in a circle is its {eraLabel}." />
          </p>{/if}
      </div>
    {/if}
  </div>
</div>

<style>
  .scene {
    --ground: var(--surface);

    container: scene / inline-size;
    display: grid;
    flex: 1;
    font-size: 0.82em;
    line-height: 1.2;
    color: var(--ink);
    background: var(--ground);
  }

  .large {
    font-size: max(var(--t-s), 0.82em);
  }

  /* Without seats, one line has the whole wall. */
  .large .details:only-child {
    flex: initial;
    font-size: 1.8em;
  }

  .parts {
    display: flex;
    flex-direction: column;
    gap: 0.4em 1.5em;
    justify-content: center;
    min-width: 0;
  }

  .sides {
    display: flex;
    flex: 1;
    min-width: 0;
    min-height: 14.5em;
    max-height: 26em;
  }

  .with-table .sides {
    display: none;
  }

  .side {
    display: flex;
    min-width: 0;
  }

  .split {
    --ground: var(--paper);

    background: var(--ground);
    border-radius: 0.6em;
  }

  .apart {
    display: grid;
    width: 1.6em;
  }

  .details {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5em;
    align-content: center;
    min-width: 0;
  }

  .headline {
    font-size: 1.15em;
    font-weight: var(--bold);
  }

  .figures {
    display: grid;
    grid-template-columns: auto auto minmax(20%, 1fr);
    gap: 0.25em 0.6em;
    align-items: center;
  }

  .wide {
    grid-column: span 2;
  }

  .bar {
    display: flex;
    height: 0.9em;
    background: var(--sunken);

    span {
      min-width: 2px;
      background: var(--ok);
    }
  }

  .era {
    color: var(--ink-soft);
  }

  @container scene (min-width: 44em) {
    .parts {
      flex-direction: row;
      align-items: center;
    }

    .with-paper {
      flex-direction: column;
      align-items: stretch;
      font-size: 1.15em;
    }

    .with-paper .details {
      flex: none;
      font-size: 0.87em;
    }

    .parts .sides {
      display: flex;
      height: 100%;
      max-width: 36em;
    }

    .details {
      flex: 1;
      max-width: 46em;
    }

    .headline {
      font-size: 1.35em;
    }

    .with-logs {
      flex: 1.35;
    }

    .sparse {
      font-size: 1.3em;
    }

    .alone {
      row-gap: 0.4em;
      font-size: 1.25em;
    }
  }
</style>
