<script lang="ts">
  import type { PublicLessonView } from '#features/workshop/lessons/public-view.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Scene from '#ui/cluster/scene/Scene.svelte';
  import { allFeaturePanelUis } from '../panel-uis.ts';

  /** The one or two pictures of a verdict, each under its label. */
  const { recap, isWall }: { recap: PublicLessonView['recap']; isWall: boolean } = $props();
</script>

<div class={['recap', { large: isWall }]} role="group" aria-label="Pictures of the verdict">
  {#each recap as { label, scene }, i (i)}
    <div>
      {#if label !== ''}
        <h2><Text value={label} /></h2>
      {/if}
      <Scene {scene} isBrief={recap.length > 1} featureUis={allFeaturePanelUis} />
    </div>
  {/each}
</div>

<style>
  .recap {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24em), 1fr));
    gap: 1em;
  }

  .recap > div {
    display: flex;
    flex-direction: column;
    gap: 0.3em;
    min-width: 0;
    min-height: 20em;
  }

  .recap > div:not(:only-child) {
    padding: 0.4em 0.6em;
    border: 2px solid var(--line);
    border-radius: var(--radius-l);
  }

  h2 {
    font-size: 1.25em;
    text-align: center;
  }

  @media (--not-phone) {
    .large {
      flex: 1;
      grid-template-rows: minmax(0, 1fr);
      min-height: 0;
    }

    .large > div {
      min-height: 0;
    }
  }
</style>
