<script lang="ts">
  import { isLieExperiment, type ExperimentCount } from '#runtime/hall/experiment-messages.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeApart, describeEffect, experimentTexts } from './experiment-text.ts';

  /** The counts of some experiments, side by side. */
  interface Props {
    readonly counts: readonly ExperimentCount[];
    /** Whether the last one still runs. */
    readonly isRunning?: boolean;
  }
  const { counts, isRunning = false }: Props = $props();

  function lookOf({ experiment, clusters, withEffect }: ExperimentCount) {
    if (clusters === 0 || !isLieExperiment(experiment)) return { tone: 'plain', icon: null };
    return withEffect > 0
      ? ({ tone: 'wash-fail', icon: 'branch' } as const)
      : ({ tone: 'wash-ok', icon: 'check' } as const);
  }
</script>

<ul aria-label="Our counts">
  {#each counts as count, i (count.experiment)}
    {const { tone, icon } = $derived(lookOf(count))}
    {const apart = $derived(describeApart(count))}
    <li class={tone}>
      <p class="title"><Text value={experimentTexts[count.experiment].title} /></p>
      <p class="number">
        {#if count.clusters > 0}
          <b>
            {#if icon}<Icon name={icon} size="0.9em" />{/if}
            <Text value="{count.withEffect} of {count.clusters}" />
          </b>
          <span class="effect"><Text value={describeEffect(count)} /></span>
        {:else}
          <b>
            <Text value={isRunning && i === counts.length - 1 ? 'No result yet' : 'No result'} />
          </b>
        {/if}
      </p>
      {#if apart}
        <p class="apart"><Text value={apart} /></p>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 11em), 1fr));
    gap: 0.25em;
  }

  li {
    padding: 0.35em 0.5em;
    line-height: 1.2;
    border-radius: var(--radius-l);
  }

  .plain {
    background: var(--sunken);
  }

  .title {
    color: var(--ink);
    font-weight: var(--bold);
  }

  b {
    display: inline-flex;
    gap: 0.2em;
    align-items: baseline;
    font-size: var(--count-size, 1.3em);
  }

  .effect {
    display: inline-block;
  }

  .apart {
    color: var(--ink);
    font-size: max(var(--t-s), 0.8em);
  }
</style>
