<script lang="ts">
  import type { Bit } from '#protocols/shared/contract/instances.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { bitLabel } from '#ui/cluster/protocols/benor/phases.ts';

  /** One lamp for each value: it is on while the game can still end in that value. */
  interface Props {
    readonly endings: ReadonlySet<Bit>;
    readonly size: number;
  }
  const { endings, size }: Props = $props();
</script>

<span class="lamps">
  {#each [0, 1] as const as value (value)}
    {const isOn = $derived(endings.has(value))}
    <span class={['lamp row tight', { on: isOn }]}>
      <svg viewBox="0 0 44 44" width={size} height={size} aria-hidden="true">
        {#if isOn}
          <circle cx="22" cy="21" r="21" />
          <path d="M22 2v3M7 6l3 3M37 6l-3 3M3 20h3M41 20h-3" />
        {/if}
        <path
          d="M22 9a10.5 10.5 0 0 0-5.5 19.5V32h11v-3.5A10.5 10.5 0 0 0 22 9zM17.5 36h9M19 39.5h6"
        />
      </svg>
      <span>
        <span class="can soft"><Text value={isOn ? 'can end in' : 'cannot end in'} /></span>
        <strong><Text value={bitLabel(value)} /></strong>
      </span>
    </span>
  {/each}
</span>

<style>
  .lamps {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1) var(--s3);
  }

  .lamp {
    line-height: 1.15;
    text-align: left;
  }

  .can {
    display: block;
    font-size: var(--t-xs);
    font-weight: var(--regular);
  }

  circle {
    fill: var(--unknown-wash);
  }

  path {
    fill: var(--sunken);
    stroke: var(--line-strong);
    stroke-width: 2;
    stroke-linecap: round;
  }

  .on path {
    fill: var(--term-5);
    stroke: var(--unknown);
  }
</style>
