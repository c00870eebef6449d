<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import {
    isCompleteLieTrial,
    isChallengeSolved,
    type LieChallenge,
    type LieGoal,
  } from './challenges.ts';
  import type { LieOutcome } from './trial-types.ts';

  /** The task of a challenge, its goals with the verdict on each, and hints on request. */
  interface Props {
    readonly challenge: LieChallenge;
    /** The outcome of the current text's trial, or `null` if that text has not been tried. */
    readonly outcome: LieOutcome | null;
  }
  const { challenge, outcome }: Props = $props();
  const { task, goals, extra, hints, lesson } = $derived(challenge);
  const judged = $derived(outcome && isCompleteLieTrial(outcome) ? outcome : null);
  const solved = $derived(judged !== null && isChallengeSolved(challenge, judged));
  let hintsShown = $state(0);
</script>

{#snippet goal({ text, isMet }: LieGoal, name: string)}
  {const met = $derived(judged && isMet(judged))}
  <li>
    <strong><Text value="{name}:" /></strong>
    <Text value={text} />
    {#if judged}
      <strong class={met ? 'tone-ok' : 'tone-unknown'}>
        <Icon name={met ? 'check' : 'close'} size={14} /><Text value={met ? 'Yes' : 'Not yet'} />
      </strong>
    {/if}
  </li>
{/snippet}

<div class="stack tight small">
  <p role="status" class={{ 'wash-ok': solved }}>
    {#if solved}<strong>Solved.</strong> <Text value={lesson} />{:else}<Text value={task} />{/if}
  </p>
  <ul aria-label="Goals">
    {#each goals as one (one.text)}{@render goal(one, 'Goal')}{/each}
    {#if solved}{@render goal(extra, 'Harder')}{/if}
  </ul>
  <ol class="soft" aria-label="Hints" aria-live="polite">
    {#each hints.slice(0, solved ? 0 : hintsShown) as hint, i (i)}
      <li>
        <strong><Text value="Hint {i + 1}." /></strong> <Text value={hint} />
      </li>
    {/each}
  </ol>
  {#if hintsShown < hints.length && !solved}
    <button class="compact" type="button" onclick={() => hintsShown++}>
      <Icon name="help" size={16} /><Text
        value={hintsShown === 0 ? 'Show a hint' : 'Another hint'}
      />
    </button>
  {/if}
</div>

<style>
  .wash-ok {
    padding: var(--s1) var(--s2);
    color: var(--ink);
    border-radius: var(--radius);
  }

  li strong {
    white-space: nowrap;
  }

  li :global(svg) {
    display: inline;
    margin-right: 2px;
    vertical-align: -2px;
  }

  button {
    justify-self: start;
  }
</style>
