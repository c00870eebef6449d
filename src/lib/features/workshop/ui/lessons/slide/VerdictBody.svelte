<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LessonRecord } from '#features/workshop/lessons/messages.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LessonView } from '../view.ts';
  import RealWorldCaseNote from './RealWorldCaseNote.svelte';
  import Recap from './Recap.svelte';
  import Scores from './Scores.svelte';

  /**
   * The body of the verdict's slide: pictures and scores. Except on a wall, it adds the results and the real-world
   * case.
   */
  interface Props {
    readonly view: LessonView;
    readonly results: LessonRecord['results'];
    readonly isWall: boolean;
    /** Whether to name the players whose reports support each result. A lesson played alone has no false reports. */
    readonly hasSources: boolean;
    readonly ending?: Snippet | undefined;
  }
  const { view, results, isWall, hasSources, ending }: Props = $props();
  const { recap, realCase, topScores } = $derived(view);
</script>

<div class={['verdict', { large: isWall }]}>
  <Recap {recap} {isWall} />
  {#if !isWall}
    <div class="record">
      <div class="results">
        <h2>What happened</h2>
        <ol>
          {#each results as { text, source }, i (i)}
            <li>
              <Explained {text} />
              {#if hasSources}
                <small class="soft"><Text value={source} /></small>
              {/if}
            </li>
          {/each}
        </ol>
      </div>
      {#if realCase}<RealWorldCaseNote {realCase} />{/if}
    </div>
  {/if}
  {#if topScores}<Scores {topScores} own={view.own?.score ?? null} {isWall} />{/if}
  {@render ending?.()}
</div>

<style>
  .verdict {
    display: flex;
    flex-direction: column;
    gap: 0.8em;
    width: min(100%, 70em);
    margin: 0 auto;
    padding: 0.6em var(--edge);
    overflow-x: clip;
  }

  .large {
    gap: 0.4em;
    width: 100%;
    padding-block: 0.2em 0.4em;
  }

  .record {
    display: flex;
    flex-wrap: wrap;
    gap: 1em 2em;
    align-items: start;
  }

  .results {
    display: grid;
    flex: 1 1 16em;
    gap: 0.8em;
  }

  h2 {
    font-size: 1.25em;
  }

  ol {
    display: grid;
    gap: 0.5em;
    padding-left: 1.5em;
    list-style: decimal;
  }
</style>
