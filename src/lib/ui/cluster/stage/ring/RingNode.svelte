<script lang="ts">
  import { eraOf } from '#ui/cluster/model/consensus-instances.ts';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { type SeatView, isReplicaDown } from '#ui/cluster/model/seat-view.ts';
  import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
  import { eraColour } from '#ui/base/kit/colours.ts';
  import type { RingLabelPlacement, RingPosition } from './geometry.ts';
  import { animateTimerArc } from './animations.ts';
  import NodeMarks from './NodeMarks.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { seatSentence } from '../captions.ts';

  /** One replica in the ring: the colour of its term, its crown, votes and timer, and its condition. */
  interface Props {
    readonly seat: SeatView;
    readonly place: RingPosition;
    readonly radius: number;
    readonly voters: number;
    readonly quorum: number;
    readonly labels: RingLabelPlacement;
    readonly clock: StageClock;
    readonly onOpen?: ((seat: ReplicaId) => void) | undefined;
  }
  const { seat, place, radius, voters, quorum, labels, clock, onOpen }: Props = $props();
  const hatch = $props.id();

  const room = getRoomProtocol();
  const gone = $derived(isReplicaDown(seat));
  const role = $derived(gone ? 'stopped' : (seat.summary?.role ?? 'follower'));
  const fill = $derived(
    gone
      ? 'var(--sunken)'
      : eraColour(seat.summary && eraOf(seat.summary), room.screen.terms.firstEra),
  );
  // Primitive values, so that the animation restarts only when the timer does.
  const timerAt = $derived(seat.timer?.setAt ?? null);
  const timerTicks = $derived(seat.timer?.ticks ?? 0);
  const orbit = $derived(radius + (radius < 18 ? 3 : 5.5));
  const small = $derived(radius < 18);
  const label = $derived(seatSentence(seat, quorum, room.screen));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it has a tabindex only together with the role of a button) -->
<g
  class="node {role}"
  class:gone
  class:mine={seat.mine}
  class:open={onOpen !== undefined}
  transform="translate({place.x} {place.y})"
  role={onOpen ? 'button' : 'img'}
  tabindex={onOpen ? 0 : undefined}
  aria-label={label}
  onclick={() => onOpen?.(seat.id)}
  onkeydown={(event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onOpen?.(seat.id);
  }}
>
  <title>{label}</title>
  <circle class="reach" r={Math.max(22, radius + 9)} />
  {#if timerAt !== null}
    <circle class="track" class:small r={orbit} />
    <circle
      class="timer"
      class:small
      r={orbit}
      pathLength="1"
      transform="rotate(-90)"
      {@attach animateTimerArc({ startedAt: timerAt, durationMs: timerTicks }, clock)}
    />
  {/if}
  <circle class="back" r={radius} />
  <circle class="body" r={radius} {fill} />
  {#if seat.stale && !gone}
    <pattern
      id={hatch}
      width="6"
      height="6"
      patternUnits="userSpaceOnUse"
      patternTransform="rotate(45)"
    >
      <path d="M0 0V6" />
    </pattern>
    <circle class="stale" r={radius} fill="url(#{hatch})" />
  {/if}
  <NodeMarks {seat} {radius} {voters} {quorum} {labels} />
</g>

<style>
  .node {
    outline: none;
  }

  .open {
    cursor: pointer;
  }

  .reach {
    fill: transparent;
  }

  .open:focus-visible .reach {
    stroke: var(--ok);
    stroke-width: 3;
  }

  .back {
    fill: var(--surface);
  }

  .body {
    stroke: var(--ink);
    stroke-width: 1.5;
    transition: fill 200ms;
  }

  .leader .body {
    stroke-width: 3.5;
  }

  .candidate .body {
    stroke-width: 2.5;
    stroke-dasharray: 5 3;
  }

  .gone .body {
    stroke: var(--line-strong);
    stroke-dasharray: 3 4;
  }

  .track,
  .timer {
    fill: none;
    stroke: var(--line);
    stroke-width: 3;
  }

  .timer {
    stroke: var(--ink-soft);
    stroke-dasharray: 1 1;
  }

  .small {
    stroke-width: 1.6;
  }

  pattern path {
    stroke: var(--on-term);
    stroke-opacity: 0.55;
    stroke-width: 2;
  }
</style>
