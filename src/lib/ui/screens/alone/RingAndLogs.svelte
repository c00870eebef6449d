<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import DecisionTable from '#ui/cluster/stage/log/DecisionTable.svelte';

  /** The ring, and below it the logs of `seats`, which a person needs in sight while taking steps by hand. */
  const { seats, children }: { seats: readonly SeatView[] | null; children: Snippet } = $props();
</script>

<div class={['both', { 'with-logs': seats }]}>
  <div class="ring">{@render children()}</div>
  {#if seats}
    <div class="logs"><DecisionTable {seats} rowsMax={4} /></div>
  {/if}
</div>

<style>
  .both {
    display: flex;
    flex-direction: column;
    height: 100%;
  }

  .ring {
    position: relative;
    flex: 1 1 0;
    min-height: 0;
  }

  .logs {
    display: flex;
    flex: none;
    max-height: 45%;
  }

  /* A phone has room for only one of them. */
  @media (--phone) {
    .with-logs .ring {
      display: none;
    }

    .logs {
      max-height: 100%;
    }
  }
</style>
