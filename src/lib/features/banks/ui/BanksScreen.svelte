<script lang="ts">
  import type { BanksSlot } from './slot.svelte.ts';

  /** Loads the screen of a room that plays two banks. */
  interface Props {
    readonly banks: BanksSlot;
    readonly onControls: () => void;
    readonly onEnd: () => void;
  }
  const { banks, onControls, onEnd }: Props = $props();
</script>

{#snippet failed()}
  <p class="entering" role="alert">The game did not load. Check your network, and reload.</p>
{/snippet}

{#await import('./BanksRoom.svelte') then { default: BanksRoom }}
  {#if banks.game}
    <BanksRoom table={banks.game} {onControls} {onEnd} />
  {:else if banks.hasFailed}{@render failed()}{/if}
{:catch}{@render failed()}{/await}
