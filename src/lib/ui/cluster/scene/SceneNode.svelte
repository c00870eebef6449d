<script lang="ts">
  import type { SceneSeat } from '#runtime/hall/cluster-scene.ts';
  import { eraColour } from '#ui/base/kit/colours.ts';

  /** One replica as a circle, with the signs of the live ring. It is as wide as `--disc`. */
  interface Props {
    readonly seat: Pick<SceneSeat, 'condition' | 'lead' | 'liar' | 'era'>;
  }
  const { seat }: Props = $props();
  const { condition, lead, liar, era } = $derived(seat);

  const signs = {
    running: '',
    crashed: 'M-5-5 5 5M5-5-5 5',
    halted: 'M-5-5 5 5M5-5-5 5',
    paused: 'M-3-5V5M3-5V5',
    starting: 'M-5 0A5 5 0 1 1 0 5M-8-1-5 2-2-1',
    wiped: 'M-6 0A6 6 0 1 0 6 0A6 6 0 1 0-6 0M-4.2-4.2 4.2 4.2',
    unknown: 'M-3-3A3 3 0 1 1 1.5-.4C.5.2 0 .8 0 2M0 6V6.1',
  } as const;
  const isRunning = $derived(condition === 'running');
  const fill = $derived(isRunning ? eraColour(era ?? 1, 1) : 'var(--sunken)');
</script>

<svg viewBox="-16 -16 32 32" aria-hidden="true">
  {#if liar}<circle class="liar {liar}" r="17.5" />{/if}
  <circle class="body" class:down={!isRunning} class:leads={lead === 'leads'} r="15" {fill} />
  {#if !isRunning}
    <path class="sign" d={signs[condition]} />
  {:else if era !== null}
    <text translate="no">{era}</text>
  {:else if liar}
    <path class="sign unequal" d="M-6-3H6M-6 3H6M4-8-4 8" />
  {/if}
  {#if lead}<path class="crown {lead}" d="M-7-18H7L8-26 4-23 0-28-4-23-8-26Z" />{/if}
</svg>

<style>
  svg {
    flex: none;
    width: var(--disc);
    height: var(--disc);
    overflow: visible;
  }

  .body {
    stroke: var(--ink);
    stroke-width: 0.8;
  }

  .body.leads {
    stroke-width: 1.8;
  }

  .body.down {
    stroke: var(--line-strong);
    stroke-dasharray: 2 2;
  }

  .liar {
    fill: var(--surface);
    stroke: var(--fail);
    stroke-width: 1.8;
  }

  .lies {
    stroke-dasharray: 3 2;
  }

  .sign {
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 2;
    stroke-linecap: round;
  }

  .unequal {
    stroke: var(--on-term);
  }

  text {
    font-size: 17px;
    font-weight: var(--bold);
    fill: var(--on-term);
    text-anchor: middle;
    dominant-baseline: central;
  }

  .crown {
    fill: var(--ink);
    stroke: var(--ink);
    stroke-linejoin: round;
  }

  .claims {
    fill: var(--surface);
  }
</style>
