<script module lang="ts">
  /** Whether the seat's disk lies about fsync, or the replica is down after a crash that lost writes. */
  export const showsUnstoredWrites = ({ disk, unstored }: SeatView): boolean =>
    disk?.type === 'lying' || Boolean(unstored);
</script>

<script lang="ts">
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { isReplicaDown, type SeatView } from '#runtime/cluster/seat-view.ts';

  /** Shows the writes that a lying disk has acknowledged but not stored, as a paper tray that tips over in a crash. */
  const { seat }: { readonly seat: SeatView } = $props();
  const sheetsMax = 6;
  const writes = $derived(seat.unstored?.writes ?? 0);
  const isLost = $derived(writes > 0 && isReplicaDown(seat));
  const sentences = $derived.by(() => {
    const some = pluralize(writes, 'write');
    if (isLost) return [`The crash lost ${some}.`, 'The disk had said “stored”.'];
    if (writes === 0) return ['No write exists only in memory.', 'The next one will.'];
    if (writes === 1) return ['1 write exists only in memory.', 'A crash would lose it.'];
    return [`${some} exist only in memory.`, 'A crash would lose them.'];
  });
</script>

<div class={['row small number', { 'wash-fail': isLost }]} role="group" aria-label="Lying disk">
  <svg viewBox="0 0 40 32" width="40" height="32" aria-hidden="true">
    <g class={{ tipped: isLost }}>
      <path class="tray" d="M6 10v17h28V10" />
      {#each { length: isLost ? 0 : Math.min(writes, sheetsMax) } as _, i (i)}
        <path class="sheet" d="M10 {23 - 3.5 * i}h20" />
      {/each}
    </g>
  </svg>
  <p>
    <strong><Text value={sentences[0]} /></strong> <Text value={sentences[1]} />
  </p>
</div>

<style>
  div {
    padding: var(--tray-padding, var(--s2) var(--s3));
    line-height: 1.3;
    border-radius: var(--radius);
  }

  div:not(.wash-fail) {
    background: var(--unknown-wash);
  }

  svg {
    flex: none;
    overflow: visible;
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  g {
    transform-origin: 20px 17px;
  }

  .sheet {
    stroke: var(--unknown);
  }

  .tipped {
    rotate: 140deg;
  }

  @media (prefers-reduced-motion: no-preference) {
    .tipped {
      transition: rotate 0.4s ease-out;
    }
  }
</style>
