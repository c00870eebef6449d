<script lang="ts">
  import type { Orders } from '#ui/panels/facilitator/orders.ts';
  import type { SplitView } from '#ui/screens/lobby/split.ts';

  /** In a lobby, beside the lessons. */
  interface Props {
    readonly split: SplitView;
    readonly onOpen: Orders['openBanks'];
  }
  const { split, onOpen }: Props = $props();
  let isAsking = $state(false);
</script>

<button type="button" aria-haspopup="dialog" onclick={() => (isAsking = true)}>Two banks</button>
{#if isAsking}
  {#await import('./BanksSheet.svelte') then { default: BanksSheet }}
    <BanksSheet {split} {onOpen} onClose={() => (isAsking = false)} />
  {:catch}
    <p role="alert">The game did not load. Check your network, and reload.</p>
  {/await}
{/if}
