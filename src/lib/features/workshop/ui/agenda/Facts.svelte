<script lang="ts">
  import type { ItemFacts } from './facts.ts';

  /** The goal of a lesson or a scenario, its protocols, and what it assumes. */
  const { facts, minutes }: { facts: ItemFacts; minutes?: number } = $props();
  const assumes = $derived(facts.assumes.map(({ title }) => `“${title}”`).join(' and '));
</script>

<p>{facts.goal}</p>
<p class="small soft">
  <span translate="no">{facts.protocols}</span> ·
  {#if minutes !== undefined}{minutes} min ·{/if}
  {`Assumes ${assumes || 'nothing'}`}
  {#if facts.isAloneOnly}· Runs only alone: a room shows its link{/if}
</p>
