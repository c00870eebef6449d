<script lang="ts">
  import { type MessageFloodView, maskText } from './people-view.ts';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Reports that a member has exceeded its rate limit, and which tabs observed that. */
  interface Props {
    readonly flood: MessageFloodView;
    /** Whether names are masked, so that the audience cannot read them. */
    readonly isMasked: boolean;
  }
  const { flood, isMasked }: Props = $props();
  const reporters = $derived(isMasked ? flood.reporters.map(maskText) : flood.reporters);
</script>

<p class="small tone-fail">
  {#if flood.isMuted}
    <Text value="Sent too much. Your tab does not listen to this person for a while." />
  {:else if flood.isSeenHere}
    <Text value="Sent too much to your tab a few minutes ago." />
  {:else}
    <Text value="Sent too much, {reporters.length === 1 ? 'says' : 'say'}" />
    <bdi><Text value={formatShortList(reporters)} /></bdi><Text
      value=". Your tab did not see it."
    />
  {/if}
</p>

<style>
  p {
    grid-column: 1 / -1;
    padding-bottom: var(--s1);
  }
</style>
