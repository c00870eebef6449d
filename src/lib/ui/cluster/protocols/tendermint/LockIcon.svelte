<script lang="ts">
  import type { ValueAtRound } from './rounds.ts';

  /** A padlock in the colour of the locked value, labelled with the lock's round. The parent gives the same as text. */
  const {
    lock,
    isOpen = lock === null,
  }: { readonly lock: ValueAtRound | null; readonly isOpen?: boolean } = $props();
</script>

<svg viewBox="0 0 24 30" aria-hidden="true" class={{ none: !lock }}>
  <path d={isOpen ? 'M7 13V7a5 5 0 0 1 9.6-2' : 'M7 13V9a5 5 0 0 1 10 0v4'} />
  <rect x="2" y="13" width="20" height="16" rx="3" style:fill={lock?.value.colour} />
  {#if lock}<text translate="no" x="12" y="25.5">{lock.round}</text>{/if}
</svg>

<style>
  svg {
    flex: none;
    width: 1.9em;
    height: 2.4em;
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.5;
  }

  path {
    stroke-width: 2.2;
  }

  .none {
    stroke: var(--line-strong);
  }

  .none rect {
    stroke-dasharray: 3 2;
  }

  text {
    font-size: 12.5px;
    font-weight: var(--bold);
    text-anchor: middle;
    fill: var(--on-term);
    stroke: none;
  }
</style>
