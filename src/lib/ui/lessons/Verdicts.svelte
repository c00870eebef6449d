<script lang="ts">
  import type { Best } from '#lib/lessons/messages.ts';
  import Explained from '#lib/ui/kit/Explained.svelte';
  import Scores from './Scores.svelte';

  /** The verdicts of a workshop, and its scores. */
  interface Props {
    readonly past: readonly { readonly title: string; readonly verdict: string }[];
    /** `null` unless the room keeps a score. */
    readonly best: Best | null;
    /** This person's score. */
    readonly own?: number | null;
  }
  const { past, best, own = null }: Props = $props();
</script>

<div class="verdicts">
  {#each past as { title, verdict }, i (i)}
    <div>
      <h2>{title}</h2>
      <Explained text={verdict} />
    </div>
  {:else}<p>No lesson has reached its end.</p>{/each}
  {#if best}<Scores {best} {own} />{/if}
</div>

<style>
  .verdicts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24em), 1fr));
    gap: 0.8em 2em;
    align-content: center;
    padding: 0.5em var(--edge);
    font-size: 0.9em;
  }

  h2 {
    font-size: 1em;
  }
</style>
