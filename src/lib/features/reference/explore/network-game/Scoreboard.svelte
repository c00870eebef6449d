<script lang="ts">
  import ValueIcon from '#ui/cluster/protocols/benor/ValueIcon.svelte';
  import { findGameLoop, type NetworkGameState } from './game.ts';
  import { meanDecisionPhase, chanceUndecidedAfter } from './game-text.ts';
  import { bitLabel } from '#ui/cluster/protocols/benor/phases.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /**
   * Shows the phases of this game. With the coin on, it also compares the player's scores with the expected
   * distribution.
   */
  interface Props {
    readonly game: NetworkGameState;
    /** The phase of the decision in each finished game with the coin. */
    readonly scores: readonly number[];
  }
  const { game, scores }: Props = $props();
  const lasso = $derived(findGameLoop(game));
  const mean = $derived(scores.reduce((sum, score) => sum + score, 0) / scores.length);
  const bars = $derived(
    Array.from({ length: 10 }, (_, i) => ({
      phase: i + 1,
      expected: Math.round(100 * chanceUndecidedAfter(i + 1)),
      played: Math.round((100 * scores.filter((score) => score > i + 1).length) / scores.length),
    })),
  );
</script>

<h2>What the three wanted in each phase</h2>
<ol class="phases wrap">
  {#each game.phases as { values }, i (i)}
    {const isLoop = $derived(lasso && (i === lasso.stem || i === lasso.stem + lasso.loop))}
    <li class={{ loop: isLoop }}>
      <span class="phase small" style:background={eraColour(i + 1, 1)}>
        <Text value="{i + 1}{lasso && isLoop && i > lasso.stem ? ` = ${lasso.stem + 1}` : ''}" />
      </span>
      {#each values as value, place (place)}<ValueIcon {value} />{/each}
      <span class="unseen"><Text value={values.map(bitLabel).join(', ')} /></span>
    </li>
  {/each}
</ol>

{#if game.coin === 'on'}
  <h2>Of 100 games, how many are open after phase k?</h2>
  <p class="small">
    <Text value="If everybody always hears the other side: 100 · (3/4)" /><sup>k−1</sup>
    <Text value="(left bars). The decision then comes in phase 1&nbsp;+&nbsp;2" /><sup>
      n−1
    </sup><Text
      value="&nbsp;=&nbsp;{meanDecisionPhase} on average. Other tricks last longer, but none for ever."
    />
    {#if scores.length > 0}
      <strong>
        <Text
          value="Your {scores.length === 1 ? 'game' : `${scores.length} games`} (right bars): phase
          {mean.toFixed(scores.length === 1 ? 0 : 1)}{scores.length === 1 ? '' : ' on average'}."
        />
      </strong>
    {/if}
  </p>
  <ol class="bars small number">
    {#each bars as { phase, expected, played } (phase)}
      <li>
        <span class="unseen"><Text value="After phase {phase}, by chance:" /></span>
        <span class="soft"><Text value={expected} /></span>
        <span class="pair">
          <span style:height="{expected}%"></span>
          {#if scores.length > 0}
            <span class="played" style:height="{played}%"></span>
            <span class="unseen"><Text value="Your games: {played}" /></span>
          {/if}
        </span>
        <span aria-hidden="true"><Text value={phase} /></span>
      </li>
    {/each}
  </ol>
{/if}

<style>
  .phases {
    margin-top: var(--s2);
  }

  .phases li {
    position: relative;
    width: 4.6rem;
    overflow: hidden;
    text-align: center;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
  }

  .loop {
    outline: 2px solid var(--ink);
  }

  .phase {
    display: block;
    color: var(--on-term);
    font-weight: var(--bold);
  }

  .bars {
    display: flex;
    gap: var(--s2);
    text-align: center;
  }

  .bars li {
    flex: 1;
  }

  .pair {
    display: flex;
    align-items: end;
    height: 4.5rem;
    border-bottom: 1px solid var(--line-strong);
  }

  .pair > span {
    flex: 1;
    background: var(--term-none);
  }

  .pair > .played {
    background: var(--ink);
  }
</style>
