<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { MediaQuery } from 'svelte/reactivity';
  import Text from '#ui/base/translation/Text.svelte';
  import { isLeading, isReplicaDown, type SeatView } from '#runtime/cluster/seat-view.ts';
  import { seatStatusText } from '#ui/cluster/model/seat-text.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { RingState } from '#ui/cluster/stage/ring/ring-state.svelte.ts';
  import type { RingPlace } from '#ui/cluster/stage/ring/layout.ts';
  import RingLabel from '#ui/cluster/stage/ring/RingLabel.svelte';
  import RingLinks from '#ui/cluster/stage/ring/RingLinks.svelte';
  import RingMessages from '#ui/cluster/stage/ring/RingMessages.svelte';
  import RingNode from '#ui/cluster/stage/ring/RingNode.svelte';
  import { statusWordsOf } from '#ui/cluster/stage/ring/seat-look.ts';
  import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
  import type { DemoClusterView } from './demo-cluster.ts';

  /** The ring of a room, in which each replica is a button that crashes or restarts it. */
  interface Props {
    readonly view: DemoClusterView;
    readonly clock: StageClock;
    readonly onToggle: (machine: number) => void;
  }
  const { view, clock, onToggle }: Props = $props();
  const id = $props.id();
  const { seats, quorum } = $derived(view);
  const { screen } = getRoomProtocol();

  const ring = new RingState({ seats: () => seats });
  ring.em = 12;
  // With reduced motion, messages are hidden: their dots would only flicker.
  const flights = $derived(prefersReducedMotion.current ? [] : view.flights);

  const touch = new MediaQuery('pointer: coarse');
  const verb = $derived(touch.current ? 'Tap' : 'Click');
  let hasCrashed = $state(false);
  let hasRestarted = $state(false);
  /** The hint for a new visitor. It is drawn inside the ring, below the top replica. */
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

<div class="ring" bind:clientWidth={ring.width} bind:clientHeight={ring.height}>
  {#if ring.isReady}
    {const {
      placeOf,
      layout: { radius, fonts },
    } = $derived(ring)}
    <svg aria-hidden="true"><RingLinks {seats} {placeOf} {radius} /></svg>
    {#each seats as seat, i (seat.id)}
      {const { x, y, label, crown } = $derived(placeOf.get(seat.id) as RingPlace)}
      {const look = $derived(ring.lookOf(seat.id))}
      <button
        id="{id}-{i}"
        type="button"
        style:left="{x}px"
        style:top="{y}px"
        aria-label="{isReplicaDown(seat) ? 'Restart' : 'Crash'} {seat.name} ({seatStatusText(
          seat,
          screen.terms,
        )})"
        aria-labelledby="{id}-{i} {id}-{i}-sign"
        onclick={() => toggle(seat)}
      >
        <RingNode
          id="{id}-{i}-sign"
          {seat}
          context={{ ...look, initials: label ? undefined : ring.initials[i] }}
          {quorum}
          {clock}
          {radius}
          voters={seats.length}
        />
      </button>
      {#if label}
        <RingLabel
          box={label}
          {fonts}
          name={seat.name}
          isMine={false}
          words={statusWordsOf(seat, { screen, quorum, face: look.face })}
          crownHeight={isLeading(seat) ? crown.height : 0}
        />
      {/if}
      {#if i === 0 && hint !== ''}
        <p class="small" style:left="{x}px" style:top="{y + radius + 14}px">
          <Text value={hint} />
        </p>
      {/if}
    {/each}
    <RingMessages {flights} {placeOf} {radius} {clock} />
  {/if}
</div>

<style>
  .ring {
    position: relative;
    height: 100%;
    overflow: hidden;
    font-size: var(--t-xs);
  }

  svg {
    position: absolute;
    width: 100%;
    height: 100%;
  }

  button {
    position: absolute;
    padding: var(--s2);
    font-weight: var(--regular);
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
    z-index: 1;
    width: max-content;
    padding: 6px 10px;
    color: var(--surface);
    background: var(--ink);
    border-radius: var(--radius);
    font-weight: var(--semibold);
    line-height: 1.25;
    translate: -50% 0;
    pointer-events: none;
  }

  p::before {
    content: '';
    position: absolute;
    inset: auto auto 100% calc(50% - 6px);
    border: 6px solid transparent;
    border-bottom-color: var(--ink);
  }
</style>
