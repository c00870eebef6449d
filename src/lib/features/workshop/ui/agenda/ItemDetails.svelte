<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { AgendaItemInfo } from './item-info.ts';

  /** The goal of a lesson or a scenario, its protocols, and what it assumes. */
  const { info, minutes }: { info: AgendaItemInfo; minutes?: number } = $props();
  const assumes = $derived(info.assumes.map(({ title }) => `“${title}”`).join(' and '));
</script>

<p><Text value={info.goal} /></p>
<p class="small soft">
  <span translate="no">{info.protocols}</span>
  <Text
    value="· {minutes !== undefined ? `${minutes} min ·` : ''}
      Assumes {assumes || 'nothing'}
      {info.isAloneOnly ? '· Runs only alone: a room shows its link' : ''}"
  />
</p>
