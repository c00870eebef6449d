<script lang="ts">
  import type { Snippet } from 'svelte';
  import { getShareUrl } from '#ui/base/addresses/site-address-context.ts';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { beforeGroupsHeading, splitSentence } from './item-text.ts';
  import Predictions from './Predictions.svelte';
  import Scores from './Scores.svelte';
  import type { LessonView } from '../view.ts';

  /** The body of a slide without a cluster: a custom sentence or question, a scenario, groups, or a link to play alone. */
  interface Props {
    readonly view: LessonView;
    readonly isWall: boolean;
    /** The picture of a scenario, on the screens that draw it. */
    readonly scenario?: Snippet<[route: string]> | undefined;
  }
  const { view, isWall, scenario }: Props = $props();
  const shareUrl = getShareUrl();
  const { item, poll, topScores } = $derived(view);
  const own = $derived(isWall ? null : view.own);
  const text = $derived(poll?.text ?? view.caption);
</script>

{#if item?.type === 'scenario' && item.route && scenario}
  {@render scenario(item.route)}
{:else}
  <div class={['stack', { large: isWall }]} {@attach isWall && fitToHeight}>
    {#if item?.route}
      {const href = $derived(`#/${item.route}`)}
      {#if item.type === 'scenario'}
        <h2>Look at the lecturer’s screen</h2>
        <p>It shows a simulated cluster. No device in this room is a part of it.</p>
      {:else}
        <h2>Play this one alone</h2>
      {/if}
      {#if isWall}
        <p class="mono" translate="no">{shareUrl(href)}</p>
      {:else}
        <p><a class="button" {href} target="_blank">Play it in a new tab</a></p>
      {/if}
    {:else if item?.type === 'groups'}
      <h2><Text value={beforeGroupsHeading} /></h2>
      <p class="line">The phones of each small group become one cluster.</p>
    {:else if item?.type === 'sentence'}
      {const { heading, lines } = $derived(splitSentence(text))}
      <h2 dir="auto" class={{ long: heading.length > 160 }}><Text value={heading} /></h2>
      {#each lines as line, i (i)}
        <p class="line" dir="auto"><Text value={line} /></p>
      {/each}
    {:else}
      <h2 dir="auto" class={{ long: text.length > 160, answered: poll }}><Text value={text} /></h2>
      {#if poll}
        <Predictions {poll} chosen={own?.chosen ?? null} isAlone={false} hasQuestion={false} />
        {#if topScores}<Scores {topScores} own={own?.score ?? null} {isWall} />{/if}
      {/if}
    {/if}
  </div>
{/if}

<style>
  div {
    --poll-width: 100%;
    --poll-size: 1em;

    gap: 0.8em;
    align-content: center;
    width: min(100%, 46em);
    margin: 0 auto;
    padding: 0.6em var(--edge);
    overflow-wrap: anywhere;
  }

  .large {
    align-content: safe center;
    width: 100%;
    padding-inline: 6vw;
    overflow: hidden;
    font-size: max(var(--t-s), var(--fit, 1) * 1.3em);
  }

  h2 {
    font-size: 1.65em;
    white-space: pre-line;
  }

  .line,
  .answered {
    font-size: 1.25em;
  }

  .long {
    font-size: 1.1em;
  }
</style>
