<script lang="ts">
  import { type FloodView, covered } from './people.ts';
  import { shortList } from '#ui/base/kit/words/names.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Says that a member has sent too much, and who says so. */
  interface Props {
    readonly flood: FloodView;
    /** Whether the hall must not read names. */
    readonly isCovered: boolean;
  }
  const { flood, isCovered }: Props = $props();
  const reporters = $derived(isCovered ? flood.reporters.map(covered) : flood.reporters);
</script>

<p class="small tone-fail">
  {#if flood.isMuted}
    <Text value="Sent too much. Your tab does not listen to this person for a while." />
  {:else if flood.isSeenHere}
    <Text value="Sent too much to your tab a few minutes ago." />
  {:else}
    <Text value="Sent too much, {reporters.length === 1 ? 'says' : 'say'}" />
    <bdi><Text value={shortList(reporters)} /></bdi><Text value=". Your tab did not see it." />
  {/if}
</p>

<style>
  p {
    grid-column: 1 / -1;
    padding-bottom: var(--s1);
  }
</style>
