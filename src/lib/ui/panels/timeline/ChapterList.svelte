<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import {
    formatChapterLength,
    formatRunTime,
    type RunChapter,
  } from '#ui/cluster/timeline/chapters.ts';

  /** The chapters of a run. Each leads to its moment on the stage, or fills the timeline. */
  interface Props {
    readonly chapters: readonly RunChapter[];
    /** When the run began, and the first moment that the stage can show. */
    readonly start: number;
    readonly stageStart: number;
    readonly onShow: (chapter: RunChapter) => void;
    readonly onZoom: (chapter: RunChapter) => void;
  }
  const { chapters, start, stageStart, onShow, onZoom }: Props = $props();

  const pageLength = 100;
  let count = $state(pageLength);
  const tones: Partial<Record<RunChapter['kind'], string>> = {
    outage: 'tone-unknown',
    slow: 'tone-unknown',
    fork: 'tone-fail',
    conviction: 'tone-fail',
  };
</script>

{#if chapters.length > count}
  <button class="quiet" type="button" onclick={() => (count += pageLength)}>
    Show earlier ones
  </button>
{/if}
<ol aria-label="Chapters">
  {#each chapters.slice(-count) as chapter, i (i)}
    {const { kind, from, to, title, detail } = $derived(chapter)}
    {const isOnStage = $derived(to >= stageStart)}
    <li class="row tight">
      <button
        class="quiet chapter"
        type="button"
        title={isOnStage ? 'Show on the stage' : 'The stage no longer has this moment'}
        onclick={() => (isOnStage ? onShow : onZoom)(chapter)}
      >
        <span class="soft number" translate="no">{formatRunTime(from - start)}</span>
        <span>
          <b class={tones[kind]}><Text value={title} /></b>
          <span class="number length"><Text value="· {formatChapterLength(chapter)}" /></span>
          <small class="soft"><Text value={detail} /></small>
        </span>
      </button>
      <button
        class="quiet icon"
        type="button"
        aria-label="Zoom to {title}"
        onclick={() => onZoom(chapter)}
      >
        <Icon name="search" size={16} />
      </button>
    </li>
  {/each}
</ol>

<style>
  .length {
    white-space: nowrap;
  }

  .chapter {
    display: grid;
    flex: 1;
    grid-template-columns: 2.6em minmax(0, 1fr);
    align-items: start;
    padding: var(--s1);
    color: var(--ink);
    font-weight: var(--regular);
    text-align: left;
    white-space: normal;
  }

  small {
    display: block;
    font-size: var(--t-s);
  }
</style>
