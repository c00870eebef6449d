<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { describeDispute, disputedEntryOf } from '#ui/cluster/headline/dispute.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';

  /** Names the versions of an entry on which the logs have differed. A picture of the logs may no longer have them all. */
  const { moment }: { readonly moment: ShownMoment } = $props();
  const timeTravel = getTimeTravel();
  const room = getRoomProtocol();
  const history = $derived(moment.isSubjective ? null : timeTravel().history);
  const disputed = $derived(disputedEntryOf({ picture: moment, history }));
</script>

{#if disputed}
  <p class="tone-fail">
    <strong><Text value={describeDispute(disputed, room.screen.terms)} /></strong>
  </p>
{/if}
