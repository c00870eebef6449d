<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { AgendaItemInfo } from './item-info.ts';

  /** Shows the subject, goal, protocols and prerequisites of a lesson or a scenario. */
  const { info, minutes }: { info: AgendaItemInfo; minutes?: number } = $props();
  const assumes = $derived(info.assumes.map(({ title }) => `“${title}”`).join(' and '));
</script>

<p><Text value={info.subject ? `${info.subject}. ${info.goal}` : info.goal} /></p>
<p class="small soft">
  <span translate="no">{info.protocols}</span>
  <Text
    value="· {minutes !== undefined ? `${minutes} min ·` : ''}
      Assumes {assumes || 'nothing'}
      {info.isAloneOnly ? '· Runs only alone: a room shows its link' : ''}"
  />
</p>
