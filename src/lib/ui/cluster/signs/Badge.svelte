<script lang="ts">
  import { symbolPaths, type SignSymbol } from './symbols.ts';

  /** A symbol on a small disc. It is `--badge` wide, by default 1.5em. */
  interface Props {
    readonly symbol: SignSymbol;
    /** The badge's colour. `suspected` is an outline in the failure colour, for a fault that is not proven. */
    readonly tone?: 'ink' | 'unknown' | 'fail' | 'suspected';
  }
  const { symbol, tone = 'ink' }: Props = $props();
</script>

<svg class={tone} viewBox="-12 -12 24 24" aria-hidden="true">
  <circle r="11" />
  <path d={symbolPaths[symbol]} />
</svg>

<style>
  svg {
    display: block;
    flex: none;
    width: var(--badge, 1.5em);
    height: var(--badge, 1.5em);
    color: var(--ink);
  }

  .unknown {
    color: var(--unknown);
  }

  .fail,
  .suspected {
    color: var(--fail);
  }

  circle {
    fill: currentColor;
    stroke: var(--surface);
    stroke-width: 1.5;
  }

  path {
    fill: none;
    stroke: var(--surface);
    stroke-width: 2.2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .suspected circle {
    fill: var(--surface);
  }

  .suspected * {
    stroke: currentColor;
  }
</style>
