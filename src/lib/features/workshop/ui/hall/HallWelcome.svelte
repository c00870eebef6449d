<script lang="ts">
  import type { HallGuestState } from '#runtime/hall/guest.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { hallCountText } from './hall-text.ts';

  /** Before the start: confirms that the guest has entered the hall, and shows how many people are there. */
  const { guestState }: { readonly guestState: HallGuestState } = $props();
</script>

<div>
  {#if guestState.name === ''}
    <h2>Entering the hall…</h2>
  {:else}
    <h2><bdi translate="no">{guestState.name}</bdi><Text value=", you are in." /></h2>
    <p class="number"><Text value={hallCountText(guestState.people)} /></p>
    <p class="soft">Keep this page open. The questions appear here.</p>
  {/if}
</div>

<style>
  div {
    display: grid;
    gap: 0.6em;
    place-content: center;
    padding: 0.6em var(--edge);
    text-align: center;
  }

  h2 {
    font-size: 1.65em;
    overflow-wrap: anywhere;
  }
</style>
