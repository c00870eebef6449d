<script lang="ts">
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import {
    describeCopies,
    describeEvidence,
    wordsSaidIn,
  } from '#ui/screens/groups/experiments/experiment-text.ts';
  import ExperimentCounts from '#ui/screens/groups/experiments/ExperimentCounts.svelte';
  import LiePicture from '#ui/screens/groups/experiments/LiePicture.svelte';
  import VotesPicture from '#ui/screens/groups/experiments/VotesPicture.svelte';
  import type { LessonView } from '../view.ts';
  import Predictions from './Predictions.svelte';
  import Scores from './Scores.svelte';

  /** The body of a slide after a lie in groups: one group's real lie, its votes, or the counts and the predictions. */
  interface Props {
    readonly view: LessonView;
    readonly results: NonNullable<LessonView['groupResults']>;
    readonly isWall: boolean;
  }
  const { view, results, isWall }: Props = $props();
  const { picture, counts, lie, names } = $derived(results);
  const own = $derived(isWall ? null : view.own);
</script>

<div class={['results', { large: isWall }]} {@attach isWall && fitToHeight}>
  {#if picture === 'counts'}
    <ExperimentCounts {counts} />
    {#if view.poll}
      <Predictions poll={view.poll} chosen={own?.chosen ?? null} isAlone={false} />
    {/if}
    {#if view.topScores}<Scores topScores={view.topScores} own={own?.score ?? null} {isWall} />{/if}
  {:else if !lie}
    <h2>No group has a lie to show.</h2>
  {:else if picture === 'votes'}
    <VotesPicture {lie} {names} />
  {:else}
    <figure>
      <LiePicture {lie} {names} />
      <figcaption class="stack tight">
        <p class="soft"><Text value="This happened in group {lie.group}." /></p>
        <h2 class={wordsSaidIn(lie).length > 1 ? 'tone-fail' : 'tone-ok'}>
          <Text value={describeCopies(lie)} />
        </h2>
        <p><Text value={describeEvidence(lie, names)} /></p>
      </figcaption>
    </figure>
  {/if}
</div>

<style>
  .results {
    --poll-width: 100%;
    --poll-size: 1em;

    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.7em;
    align-content: safe center;
    width: min(100%, 52em);
    margin-inline: auto;
    padding: 0.3em var(--edge);
  }

  .large {
    --count-size: 1.8em;

    width: 100%;
    overflow: hidden;
    font-size: max(var(--t-s), var(--fit, 1) * 1.5em);
  }

  figure {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5em;
    align-items: center;
    margin: 0;
  }

  figcaption {
    line-height: 1.2;
  }

  h2 {
    font-size: 1.25em;
  }

  @media (--not-phone) {
    figure {
      grid-template-columns: minmax(0, 1fr) 9.5em;
    }
  }
</style>
