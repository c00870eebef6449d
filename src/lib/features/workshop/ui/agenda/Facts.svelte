<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { ItemFacts } from './facts.ts';

  /** The goal of a lesson or a scenario, its protocols, and what it assumes. */
  const { facts, minutes }: { facts: ItemFacts; minutes?: number } = $props();
  const assumes = $derived(facts.assumes.map(({ title }) => `“${title}”`).join(' and '));
</script>

<p><Text value={facts.goal} /></p>
<p class="small soft">
  <span translate="no">{facts.protocols}</span>
  <Text
    value="· {minutes !== undefined ? `${minutes} min ·` : ''}
      Assumes {assumes || 'nothing'}
      {facts.isAloneOnly ? '· Runs only alone: a room shows its link' : ''}"
  />
</p>
