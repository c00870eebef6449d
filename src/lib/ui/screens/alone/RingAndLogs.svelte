<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import DecisionTable from '#ui/cluster/stage/log/DecisionTable.svelte';
  import LogRows from '#ui/cluster/stage/log/LogRows.svelte';

  /** The ring, with the logs of `seats` in sight. */
  interface Props {
    readonly seats: readonly SeatView[];
    /** `table`: small below the ring, for a person who takes steps by hand. `rows`: large beside it. */
    readonly logs: 'none' | 'table' | 'rows';
    readonly children: Snippet;
  }
  const { seats, logs, children }: Props = $props();
</script>

<div class={['both', { 'with-logs': logs !== 'none', 'with-rows': logs === 'rows' }]}>
  <div class="ring">{@render children()}</div>
  {#if logs === 'rows'}
    <div class="rows">
      <ScrollRegion label="Logs"><LogRows {seats} /></ScrollRegion>
    </div>
  {:else if logs === 'table'}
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

  .with-rows {
    flex-direction: row-reverse;
  }

  .rows {
    display: grid;
    flex: 1.6 1 0;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    place-items: center;
    container-type: size;
  }

  .rows > :global(*) {
    max-height: 100%;
    font-size: clamp(11px, min(6.6cqh, 3.9cqw), 40px);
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
