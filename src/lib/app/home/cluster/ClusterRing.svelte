<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import Text from '#ui/base/translation/Text.svelte';
  import { isReplicaDown, type SeatView } from '#ui/cluster/model/seat-view.ts';
  import { seatStatusText } from '#ui/cluster/model/seat-text.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import MessageDot from '#ui/cluster/stage/ring/MessageDot.svelte';
  import { ringLayout, type RingPosition } from '#ui/cluster/stage/ring/geometry.ts';
  import RingLabel from '#ui/cluster/stage/ring/RingLabel.svelte';
  import RingLinks from '#ui/cluster/stage/ring/RingLinks.svelte';
  import RingNode from '#ui/cluster/stage/ring/RingNode.svelte';
  import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
  import type { DemoClusterView } from './demo-cluster.ts';

  /** The ring of a room, in which each replica is a button that crashes or restarts it. */
  interface Props {
    readonly view: DemoClusterView;
    readonly clock: StageClock;
    readonly onToggle: (machine: number) => void;
  }
  const { view, clock, onToggle }: Props = $props();
  const { seats, quorum } = $derived(view);
  const { terms } = getRoomProtocol().screen;

  let width = $state(0);
  let height = $state(0);
  const voters = $derived(seats.length);
  const layout = $derived(ringLayout(voters, width, height));
  const { nodeRadius: radius, labels } = $derived(layout);
  const placed = $derived(
    seats.map((seat, i) => ({ seat, place: layout.places[i] as RingPosition })),
  );
  const placeOf = $derived(new Map(placed.map(({ seat, place }) => [seat.id, place])));
  // Without motion, the dots would appear and vanish all the time.
  const flights = $derived(prefersReducedMotion.current ? [] : view.flights);

  const touch = new MediaQuery('pointer: coarse');
  const verb = $derived(touch.current ? 'Tap' : 'Click');
  let hasCrashed = $state(false);
  let hasRestarted = $state(false);
  /** It stands beside the replica on top. */
  const hint = $derived.by(() => {
    if (!hasCrashed) return `${verb} a replica to crash it`;
    return !hasRestarted && seats[0] && isReplicaDown(seats[0])
      ? `${verb} again to restart it`
      : '';
  });

  function toggle(seat: SeatView) {
    if (isReplicaDown(seat)) hasRestarted = true;
    else hasCrashed = true;
    onToggle(seat.index);
  }
</script>

<div class="ring" bind:clientWidth={width} bind:clientHeight={height}>
  {#if width > 0}
    <svg viewBox="0 0 {width} {height}" aria-hidden="true">
      <RingLinks {layout} marks={[]} {placeOf} />
      {#each flights as flight (flight.id)}
        {@const from = placeOf.get(flight.from)}
        {@const to = placeOf.get(flight.to)}
        {#if from && to}<MessageDot {flight} {from} {to} nodeRadius={radius} {clock} />{/if}
      {/each}
      {#each placed as { seat, place } (seat.id)}
        <RingNode {seat} {place} {quorum} {clock} {voters} {radius} {labels} />
      {/each}
    </svg>
    {#each placed as { seat, place }, i (seat.id)}
      {#if labels !== 'inside'}<RingLabel {width} {seat} {place} {quorum} {radius} {labels} />{/if}
      <button
        type="button"
        style:left="{place.x}px"
        style:top="{place.y}px"
        style:width="{2 * radius + 20}px"
        aria-label="{isReplicaDown(seat) ? 'Restart' : 'Crash'} {seat.name} ({seatStatusText(
          seat,
          terms,
        )})"
        onclick={() => toggle(seat)}
      ></button>
      {#if i === 0 && hint !== ''}
        <p class="small" style:left="{place.x + radius + 18}px" style:top="{place.y}px">
          <Text value={hint} />
        </p>
      {/if}
    {/each}
  {/if}
</div>

<style>
  .ring {
    position: relative;
    height: 100%;
    overflow: hidden;
  }

  svg {
    position: absolute;
    inset: 0;
  }

  button {
    position: absolute;
    aspect-ratio: 1;
    padding: 0;
    background: none;
    border: 2px solid transparent;
    border-radius: 50%;
    translate: -50% -50%;
  }

  @media (hover: hover) {
    button:hover {
      border-color: var(--ink);
    }
  }

  p {
    position: absolute;
    margin-right: var(--s2);
    padding: 6px 10px;
    color: var(--surface);
    background: var(--ink);
    border-radius: var(--radius);
    font-weight: var(--semibold);
    line-height: 1.25;
    translate: 0 -50%;
    pointer-events: none;
  }

  p::before {
    content: '';
    position: absolute;
    inset: calc(50% - 6px) 100% auto auto;
    border: 6px solid transparent;
    border-right-color: var(--ink);
  }
</style>
