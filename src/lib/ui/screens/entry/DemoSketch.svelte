<script lang="ts">
  import { hiddenTabsSleep, type Demo } from './demos.ts';

  /** A decoration: the replicas of a demo, each in its tab. It is as wide as its parent. */
  const { demo }: { readonly demo: Demo } = $props();
  const { seats, leaders = [], crashed = [], liars = [] } = $derived(demo.sketch);

  /** The centres of the tabs, clockwise from the top. */
  const triangle = [
    { x: 132, y: 26 },
    { x: 212, y: 126 },
    { x: 52, y: 126 },
  ];
  const diamond = [
    { x: 132, y: 26 },
    { x: 230, y: 76 },
    { x: 132, y: 126 },
    { x: 34, y: 76 },
  ];
  const places = $derived((seats === 3 ? triangle : diamond).map((at, seat) => ({ ...at, seat })));
  const links = $derived(places.flatMap((a) => places.slice(a.seat + 1).map((b) => ({ a, b }))));
</script>

<svg viewBox="0 0 264 152" aria-hidden="true">
  {#each links as { a, b }, i (i)}
    {const isUsed = $derived(!demo.isStar || leaders.includes(a.seat))}
    <line class={{ used: isUsed }} x1={a.x} y1={a.y + 4} x2={b.x} y2={b.y + 4} />
  {/each}
  {#each places as { seat, x, y } (seat)}
    <g transform="translate({x} {y + 4})">
      {#if !hiddenTabsSleep.current}
        <rect class="tab" x="-32" y="-29" width="64" height="50" rx="5" />
        <path class="tab" d="M-32-20h64M-26-24.5h13" />
      {/if}
      {#if liars.includes(seat)}<circle class="liar" r="17" />{/if}
      <circle class={{ crashed: crashed.includes(seat) }} r="13" />
      {#if crashed.includes(seat)}<path class="cross" d="M-4-4 4 4M4-4-4 4" />{/if}
      {#if leaders.includes(seat)}<path class="crown" d="M-6 5-7.5-3-3 0 0-6 3 0 7.5-3 6 5z" />{/if}
    </g>
  {/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
  }

  svg * {
    vector-effect: non-scaling-stroke;
  }

  line {
    stroke: var(--line);
  }

  .used {
    stroke: var(--ink-soft);
  }

  .tab {
    fill: var(--raised);
    stroke: var(--line-strong);
  }

  circle {
    fill: var(--term-0);
    stroke: var(--ink);
  }

  .liar {
    fill: none;
    stroke: var(--fail);
    stroke-width: 1.5;
    stroke-dasharray: 3 2;
  }

  .crashed {
    fill: var(--sunken);
    stroke: var(--ink-faint);
    stroke-dasharray: 2 2;
  }

  .cross {
    stroke: var(--ink-soft);
    stroke-width: 1.5;
  }

  .crown {
    fill: var(--on-term);
  }
</style>
