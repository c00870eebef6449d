<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';

  /** The own writes that were answered, and then lost. No client learns this: it comes from the replicas' reports. */
  const { seats }: { readonly seats: readonly SeatView[] } = $props();
  const people = getPeopleDirectory();
  const room = getRoomProtocol();
  const { losses } = $derived(room.screen);
</script>

{#if losses}
  {#await losses() then { lostWrites }}
    {@const mine = lostWrites(seats, people).filter(({ isMine }) => isMine)}
    <div role="status" aria-label="My lost writes">
      {#each mine.slice(0, 2) as { text }, i (i)}<p class="small tone-fail">
          <Text value={text} />
        </p>{/each}
    </div>
  {:catch}
    <p class="small soft">This protocol’s picture could not be loaded.</p>
  {/await}
{/if}
