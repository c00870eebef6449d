<script lang="ts">
  import type { Bit } from '#protocols/shared/contract/instances.ts';

  /** A value as a picture: an open cup of tea, a filled bowl of soup, or a dash for nothing. */
  interface Props {
    readonly value: Bit | null;
    readonly size?: number;
    /** The icon's position inside a parent SVG. */
    readonly x?: number;
    readonly y?: number;
  }
  const { value, size = 20, x, y }: Props = $props();
</script>

<svg viewBox="0 0 24 24" width={size} height={size} {x} {y} aria-hidden="true">
  {#if value === 0}
    <path
      d="M4 9h12v5.5a5 5 0 0 1-5 5H9a5 5 0 0 1-5-5zM16 10.8h1.6a2.4 2.4 0 0 1 0 4.8H16M8 3.2c-1 1.2 1 1.8 0 3M12 3.2c-1 1.2 1 1.8 0 3"
    />
  {:else if value === 1}
    <path
      class="filled"
      d="M2.5 11h19a9.5 9.5 0 0 1-5.6 8.7H8.1A9.5 9.5 0 0 1 2.5 11zM13.5 10.5l5-7"
    />
  {:else}
    <path d="M7 13h10" />
  {/if}
</svg>

<style>
  svg {
    flex: none;
    vertical-align: middle;
  }

  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .filled {
    fill: currentColor;
  }
</style>
