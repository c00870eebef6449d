<script lang="ts">
  import type { Snippet } from 'svelte';
  import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Badge from './Badge.svelte';
  import Crown from './Crown.svelte';
  import { crownProportions, haloRadii } from './proportions.ts';
  import type { ReplicaLook } from './replica-look.ts';
  import { symbolPaths } from './symbols.ts';

  /**
   * Draws a replica, for all pictures. Its box covers only the circle: crown, halo and badges overflow it
   * (proportions.ts). No text is smaller than `--text-min`. It is hidden from screen readers.
   */
  interface Props extends ReplicaLook {
    /** Lets a button add the sign's words to its name, so that voice control finds it by them. */
    readonly id?: string | undefined;
    /** The radius of the replica's circle, as a CSS length. Children can read it as `--r`. */
    readonly radius: string;
    /** The crown's position, in px from the replica's centre. By default, the crown is on top of the replica. */
    readonly crownAt?: { readonly x: number; readonly y: number } | undefined;
    /** Content for the inside of the circle, below `text`. */
    readonly children?: Snippet | undefined;
  }
  const { id, radius, crownAt, children, ...look }: Props = $props();
  const {
    fill,
    role,
    state,
    isFaded,
    isForked,
    liar,
    caption,
    isCaptionVerbatim,
    text = '',
    isWord,
    era,
    pending,
    isMine,
    symbol,
    badge,
    alarm,
  } = $derived(look);
  const { radii, emMin, aspect } = crownProportions;
  const textRadiiMax = $derived(isWord ? 0.52 : caption ? 0.7 : 0.92);
  const textRadii = $derived(Math.min(textRadiiMax, (isWord ? 1.7 : 1.55) / textWidthOf(text)));
</script>

<span
  {id}
  class={['sign', role, state, liar, { faded: isFaded, forked: isForked, written: isWord }]}
  aria-hidden="true"
  style:--r={radius}
  style:--fill={fill}
  style:--halo="calc({haloRadii} * var(--r))"
  style:--crown="max({radii} * var(--r), {emMin}em)"
>
  {#if liar}<span class="halo"></span>{/if}
  <span class={['body', { mine: isMine }]}>
    {#if symbol}
      <svg class="symbol" viewBox="-14 -14 28 28"><path d={symbolPaths[symbol]} /></svg>
    {:else}
      {#if caption && isCaptionVerbatim}
        <span class="word" translate="no">{caption}</span>
      {:else if caption}
        <span class="word"><Text value={caption} /></span>
      {/if}
      {#if text}
        <b translate="no" style:--size="calc({textRadii} * var(--r))">{text}</b>
      {/if}
      {#if pending}
        <span class="era odd" translate="no" style:background={pending.colour}>{pending.text}</span>
      {:else if era}
        <span class={['era', { odd: era.colour }]} style:background={era.colour}>
          <Text value={era.text} />
        </span>
      {/if}
    {/if}
    {@render children?.()}
  </span>
  {#if role === 'leader'}
    <span
      class="on"
      style:--x={crownAt && `${crownAt.x}px`}
      style:--y={
        crownAt ? `${crownAt.y}px` : `calc(-1 * var(--halo) - ${aspect / 2} * var(--crown))`
      }
    >
      <Crown />
    </span>
  {/if}
  {#if liar}
    <span class="on upper left">
      <Badge symbol="unequal" tone={liar === 'convicted' ? 'fail' : 'suspected'} />
    </span>
  {/if}
  {#if alarm}
    <span class="on lower left"><Badge symbol={alarm} tone="fail" /></span>
  {/if}
  {#if badge}
    <span class="on lower right">
      <Badge symbol={badge} tone={badge === 'warning' ? 'unknown' : 'ink'} />
    </span>
  {/if}
</span>

<style>
  .sign {
    --badge: max(0.9em, 0.68 * var(--r));
    --edge: max(1px, 0.036 * var(--r));
    --corner: calc(0.84 * var(--r));
    position: relative;
    display: block;
    flex: none;
    width: calc(2 * var(--r));
    height: calc(2 * var(--r));
    color: var(--ink);
  }

  .body,
  .halo {
    position: absolute;
    inset: 0;
    border-radius: 50%;
  }

  .body {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    color: var(--on-term);
    line-height: 1;
    white-space: nowrap;
    background: var(--fill);
    border: var(--edge) solid var(--ink);
  }

  .leader .body {
    border-width: calc(2.4 * var(--edge));
  }

  .candidate .body {
    border-style: dashed;
    border-width: calc(1.8 * var(--edge));
  }

  .down,
  .unknown {
    color: var(--line-strong);

    .body {
      color: var(--ink-soft);
      background: var(--sunken);
      border-color: var(--line-strong);
    }
  }

  .unknown .body {
    background: var(--line);
  }

  .down .body {
    border-style: dashed;
  }

  .faded .body {
    color: light-dark(var(--ink-soft), var(--ink));
    background: color-mix(in srgb, var(--fill) 32%, var(--sunken));
    border-color: var(--line-strong);
  }

  .forked .body {
    border-color: var(--fail);
    border-width: max(1.5px, 0.11 * var(--r));
  }

  .word {
    margin-bottom: 0.25em;
    font-size: max(var(--text-min, 11px), 0.3 * var(--r));
  }

  .era {
    margin-top: 0.2em;
    padding: 0.1em 0.35em;
    font-size: max(var(--text-min, 11px), 0.22 * var(--r));
    border-radius: 1em;
  }

  .odd {
    color: var(--on-term);
    font-weight: var(--bold);
    outline: 1px solid var(--on-term);
  }

  b {
    font-size: max(var(--text-min, 0px), var(--size));
    font-variant-numeric: tabular-nums;
  }

  .written {
    .word {
      margin-bottom: 0.1em;
      font-size: max(var(--text-min, 11px), 0.24 * var(--r));
    }

    b {
      font-size: max(var(--text-min, 11px), var(--size));
    }
  }

  .mine b {
    padding: 0.15em 0.2em;
    color: var(--surface);
    background: var(--ink);
    border-radius: 1em;
  }

  .symbol {
    width: 100%;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .halo {
    inset: calc(var(--r) - var(--halo));
    background: var(--fail-wash);
    border: max(1.5px, 0.06 * var(--r)) dashed var(--fail);
  }

  .convicted .halo {
    border-style: solid;
    border-width: max(2px, 0.09 * var(--r));
  }

  .on {
    position: absolute;
    top: calc(50% + var(--y));
    left: calc(50% + var(--x, 0px));
    translate: -50% -50%;
  }

  .upper {
    --y: calc(-1 * var(--corner));
  }

  .lower {
    --y: var(--corner);
  }

  .left {
    --x: calc(-1 * var(--corner));
  }

  .right {
    --x: var(--corner);
  }
</style>
