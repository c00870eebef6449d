<script lang="ts">
  import { eraOf } from '#ui/cluster/model/consensus-instances.ts';
  import { type SeatView, isReplicaDown, isLeading } from '#ui/cluster/model/seat-view.ts';
  import type { RingLabelPlacement } from './geometry.ts';
  import LiarMark from './LiarMark.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { initialsOf } from '#ui/base/kit/text/names.ts';

  /** The marks in and on a node: term, votes, crown, and the sign of its condition. */
  interface Props {
    readonly seat: SeatView;
    readonly radius: number;
    readonly voters: number;
    readonly quorum: number;
    readonly labels: RingLabelPlacement;
  }
  const { seat, radius, voters, quorum, labels }: Props = $props();

  /** With more voters, votes are a fraction instead of dots. */
  const dotsMax = 9;
  /** A longer term or view would cover the other nodes. */
  const eraLettersMax = 6;

  const signs: Partial<Record<SeatView['condition'], string>> = {
    crashed: 'M-5-5 5 5M5-5-5 5',
    halted: 'M-5-6H3L6-3V6H-5ZM-2-6V-2H2V-6',
    removed: 'M-6 0H6',
    paused: 'M-3-5V5M3-5V5',
    frozen: 'M0-7V7M-6-3.5 6 3.5M6-3.5-6 3.5',
    starting: 'M-5 0A5 5 0 1 1 0 5M-8-1-5 2-2-1',
    wiped: 'M-6 0A6 6 0 1 0 6 0A6 6 0 1 0-6 0M-4.2-4.2 4.2 4.2',
  };
  const gone = $derived(isReplicaDown(seat));
  // By hand, the number of waiting messages replaces the sign of the freeze.
  const isByHand = $derived(seat.condition === 'frozen' && seat.waiting !== undefined);
  const sign = $derived(
    seat.heardLaterMs > 0 ? 'M0-5V0L3 3M-6 0A6 6 0 1 0 6 0A6 6 0 1 0-6 0' : signs[seat.condition],
  );
  const candidate = $derived(!gone && seat.summary?.role === 'candidate');
  const leader = $derived(isLeading(seat));
  const votes = $derived(seat.summary?.votes.length ?? 0);
  const dotted = $derived(candidate && voters <= dotsMax && radius >= 18);
  const step = $derived(Math.min(10, (radius * 1.45) / voters));
  const room = getRoomProtocol();
  const era = $derived(seat.summary ? room.screen.terms.eraMark(eraOf(seat.summary)) : '–');
  const short = $derived(era.length > eraLettersMax ? `…${era.slice(-3)}` : era);
  const middle = $derived(labels === 'inside' ? initialsOf(seat.name) : short);
  const shift = $derived(candidate && radius >= 14 ? -radius * 0.2 : 0);
</script>

{#if seat.liar}<LiarMark liar={seat.liar} {radius} />{/if}

{#if leader}
  <path
    class="crown"
    transform="translate(0 {-radius - 12}) scale({Math.max(0.62, Math.min(1.15, radius / 28))})"
    d="M-11 6H11V3L12-7 7-3 3-10H-3L-7-3-12-7-11 3ZM0-10"
  />
{/if}

{#if labels === 'inside' && seat.mine && !(gone && radius >= 14)}
  <rect
    class="you"
    x={-radius}
    y={-radius * 0.62}
    width={radius * 2}
    height={radius * 1.24}
    rx="3"
  />
{/if}

{#if gone && radius >= 14}
  <path class="sign big" d={sign} transform="scale({radius / 16})" />
{:else}
  <text
    translate="no"
    class:gone
    class:you={labels === 'inside' && seat.mine}
    y={shift}
    font-size={Math.max(8, radius * (labels === 'inside' ? 0.95 : 0.8))}
  >
    {middle}
  </text>
{/if}

{#if dotted}
  <g transform="translate({(-step * (voters - 1)) / 2} {radius * 0.46})">
    {#each { length: voters } as _, i (i)}
      <circle class="vote" class:have={i < votes} cx={i * step} r={Math.max(2, step * 0.36)} />
    {/each}
    <path class="tick" d="M{(quorum - 0.5) * step} -6V6" />
  </g>
{:else if candidate && radius >= 14}
  <text translate="no" y={radius * 0.5} font-size={Math.max(7, radius * 0.5)}>
    {votes}/{quorum}
  </text>
{/if}

{#if sign && !isByHand && !(gone && radius >= 14)}
  <g transform="translate({radius * 0.74} {radius * 0.74}) scale({Math.max(0.7, radius / 36)})">
    <circle class="badge" r="11" />
    <path class="sign" d={sign} />
  </g>
{/if}

{#if seat.waiting}
  <g transform="translate({radius * 0.85} {-radius * 0.74}) scale({Math.max(0.85, radius / 30)})">
    <circle class="badge waiting" r="12" />
    <text class="you" translate="no" font-size="14">{seat.waiting > 9 ? '9+' : seat.waiting}</text>
  </g>
{/if}

{#if seat.summary?.assumptionBroken}
  <g transform="translate({-radius * 0.74} {radius * 0.74}) scale({Math.max(0.7, radius / 36)})">
    <circle class="badge broken" r="11" />
    <path class="sign" d="M0-6V1M0 5V5.1" />
  </g>
{/if}

<style>
  text {
    fill: var(--on-term);
    font-weight: var(--bold);
    font-variant-numeric: tabular-nums;
    text-anchor: middle;
    dominant-baseline: central;
    pointer-events: none;
  }

  text.gone {
    fill: var(--ink-soft);
  }

  rect.you {
    fill: var(--ink);
  }

  text.you {
    fill: var(--surface);
  }

  .crown {
    fill: var(--ink);
    stroke: var(--surface);
    stroke-width: 1.5;
    stroke-linejoin: round;
  }

  .vote {
    fill: none;
    stroke: var(--on-term);
    stroke-width: 1.2;
  }

  .vote.have {
    fill: var(--on-term);
  }

  .tick {
    stroke: var(--on-term);
    stroke-width: 1.6;
  }

  .badge {
    fill: var(--ink);
    stroke: var(--surface);
    stroke-width: 2;
  }

  .badge.waiting {
    fill: var(--ok);
  }

  .badge.broken {
    fill: var(--fail);
  }

  .sign {
    fill: none;
    stroke: var(--surface);
    stroke-width: 2.4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .sign.big {
    stroke: var(--ink-soft);
    stroke-width: 1.8;
  }
</style>
