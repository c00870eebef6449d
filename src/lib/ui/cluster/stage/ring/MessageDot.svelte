<script lang="ts">
  import type { InFlightMessage } from '#ui/cluster/model/in-flight-messages.ts';
  import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import { clamp, trimSegment, offsetSegment, type Point } from './geometry.ts';
  import { animateMessage } from './animations.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';

  /**
   * Draws a message in flight, labelled with its type's abbreviation. If it has no label, a request is a filled dot,
   * and a reply is a hollow dot with + or −.
   */
  interface Props {
    readonly flight: InFlightMessage;
    readonly from: Point;
    readonly to: Point;
    readonly nodeRadius: number;
    readonly clock: StageClock;
    /** Whether to omit the message's letters, as on a wall. */
    readonly isBare?: boolean;
    /** The dot's colour. The default is the colour of the message's term. */
    readonly colour?: string | undefined;
  }
  const { flight, from, to, nodeRadius, clock, isBare = false, colour }: Props = $props();

  // These values stay constant while the message is in flight. Only the surrounding layout can change.
  const { message, startedAt, durationMs, lost = false } = $derived(flight);
  const room = getRoomProtocol();
  const meanings = $derived(isBare ? [] : room.screen.terms.letters);
  const letters = $derived(meanings.find((one) => one.messageType === message.name)?.letters ?? '');
  const x0 = $derived(from.x);
  const y0 = $derived(from.y);
  const x1 = $derived(to.x);
  const y1 = $derived(to.y);
  const scale = $derived(clamp(nodeRadius / 30, 0.75, 1.6));
  const line = $derived(trimSegment({ x: x0, y: y0 }, { x: x1, y: y1 }, nodeRadius + 6 * scale));
  // Shift a labelled message sideways, so that messages in opposite directions do not cover each other's letters.
  const path = $derived(letters === '' ? line : offsetSegment(line, 9 * scale));
  const radius = $derived((message.shape === 'request' ? (message.heavy ? 8 : 5) : 6.5) * scale);
  const arm = $derived(radius * 0.5);
  const fill = $derived(colour ?? eraColour(message.term, room.screen.terms.firstEra));
  const half = $derived((letters.length > 1 ? 11 : 8) * scale);
</script>

<g
  class={letters === '' ? message.shape : 'lettered'}
  {@attach animateMessage(path, { startedAt, durationMs }, { lost, clock })}
>
  {#if letters !== ''}
    <rect x={-half} y={-8 * scale} width={2 * half} height={16 * scale} rx={8 * scale} {fill} />
    <text translate="no" font-size={10.5 * scale}>{letters}</text>
  {:else}
    {#if message.heavy && message.shape === 'request'}
      <rect
        x={-radius}
        y={-radius * 0.8}
        width={radius * 2}
        height={radius * 1.6}
        rx="2.5"
        {fill}
      />
    {:else}
      <circle r={radius} {fill} />
    {/if}
    {#if message.shape === 'granted'}
      <path d="M{-arm} 0H{arm}M0 {-arm}V{arm}" />
    {:else if message.shape === 'refused'}
      <path d="M{-arm} 0H{arm}" />
    {/if}
  {/if}
</g>

<style>
  g {
    opacity: 0;
    pointer-events: none;
    will-change: transform;
  }

  text {
    fill: var(--on-term);
    font-weight: var(--bold);
    text-anchor: middle;
    dominant-baseline: central;
  }

  circle,
  rect {
    stroke: var(--ink);
    stroke-width: 1.2;
  }

  .granted circle,
  .refused circle {
    fill: var(--surface);
    stroke-width: 1.6;
  }

  .refused circle {
    stroke: var(--fail);
  }

  path {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.8;
  }

  .refused path {
    stroke: var(--fail);
  }
</style>
