<script lang="ts">
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import ReplicaSign from '#ui/cluster/signs/ReplicaSign.svelte';
  import type { StageClock } from '#ui/cluster/time/stage-clock.ts';
  import type { Point } from './geometry.ts';
  import { replicaLookOf, type LookContext } from './seat-look.ts';
  import TimerArc from './TimerArc.svelte';

  /** Draws a replica on the live ring, with its timer, votes and queued messages. It is hidden from screen readers. */
  interface Props {
    readonly id?: string;
    readonly seat: SeatView;
    /** What its look depends on besides the seat. One object costs less in each redraw than a prop for each field. */
    readonly context: Omit<LookContext, 'screen' | 'radius'>;
    /** The radius of the replica's circle, in px. */
    readonly radius: number;
    /** The font size of the surrounding text, in px. */
    readonly em?: number;
    readonly voters: number;
    readonly quorum: number;
    readonly clock: StageClock;
    readonly crownAt?: Point | undefined;
  }
  const { id, seat, radius, em = 12, voters, quorum, clock, crownAt, context }: Props = $props();

  /** The most voters whose dots fit into the circle. With more, only the label shows the vote count. */
  const votersMax = 9;

  const room = getRoomProtocol();
  const look = $derived(
    replicaLookOf(seat, { ...context, screen: room.screen, radius: radius / em }),
  );
  const votes = $derived(seat.summary?.votes.length ?? 0);
  const hasVotes = $derived(
    look.role === 'candidate' &&
      votes > 0 &&
      voters <= votersMax &&
      radius >= 1.5 * em &&
      !context.isWall,
  );
  const timer = $derived(look.state || seat.liar ? null : seat.timer);
  const kept = $derived((seat.waiting ?? 0) + (seat.held ?? 0));
</script>

<ReplicaSign
  {...look}
  {id}
  caption={hasVotes && !look.isWord ? undefined : look.caption}
  radius="{radius}px"
  {crownAt}
>
  {#if hasVotes}
    <svg class="votes" viewBox="-5 -6 {10 * voters} 12" style:--voters={voters}>
      {#each { length: voters } as _, i (i)}
        <circle class={{ have: i < votes }} cx={10 * i} r="3.4" />
      {/each}
      <path d="M{10 * quorum - 5} -6V6" />
    </svg>
  {/if}
  {#if timer}<TimerArc timer={{ startedAt: timer.setAt, durationMs: timer.ticks }} {clock} />{/if}
  {#if kept > 0}
    <b class={['waiting', { held: seat.held }]} translate="no">{kept > 9 ? '9+' : kept}</b>
  {/if}
</ReplicaSign>

<style>
  .votes {
    flex: none;
    width: calc(min(1.35, 0.3 * var(--voters)) * var(--r));
    fill: none;
    stroke: currentColor;
    stroke-width: 1.3;
  }

  .have {
    fill: currentColor;
  }

  .waiting {
    position: absolute;
    top: calc(50% - var(--corner));
    left: calc(50% + var(--corner));
    min-width: 1.5em;
    color: var(--surface);
    font-size: max(1em, 0.4 * var(--r));
    line-height: 1.5;
    text-align: center;
    background: var(--ok);
    border-radius: 1em;
    translate: -50% -50%;
  }

  .held {
    background: var(--unknown);
  }
</style>
