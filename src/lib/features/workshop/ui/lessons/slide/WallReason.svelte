<script lang="ts">
  import type { Snippet } from 'svelte';

  /** The reason for a question's answer, across the whole width of a wall. */
  const { children }: { children: Snippet } = $props();
</script>

<p class="reason" dir="auto">{@render children()}</p>

<style>
  p {
    margin-top: 0.25em;
    padding-inline-start: 0.5em;
    font-size: 1.25em;
    line-height: 1.2;
    border-inline-start: 0.2em solid var(--ok);
  }
</style>
