<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { type SeatView, isAwaitingFirstReport, isLeading } from '#ui/cluster/model/seat-view.ts';
  import type { RingLabelPlacement, RingPosition } from './geometry.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { deviceFaults, liarLabels, seatStatusText } from '#ui/cluster/model/seat-text.ts';

  /** The name and state of a node as text over the picture. Screen readers get them from the node itself. */
  interface Props {
    readonly seat: SeatView;
    readonly place: RingPosition;
    readonly radius: number;
    /** The width of the picture, in px. No label may leave it. */
    readonly width: number;
    readonly quorum: number;
    readonly labels: RingLabelPlacement;
  }
  const { seat, place, radius, width, quorum, labels }: Props = $props();

  const votes = $derived(
    seat.summary?.role === 'candidate' && seat.condition === 'running'
      ? ` ${seat.summary.votes.length} of ${quorum}`
      : '',
  );
  const protocol = getRoomProtocol();
  const statusText = $derived(seatStatusText(seat, protocol.screen.terms));
  const plainRole = $derived(protocol.screen.terms.roles[isLeading(seat) ? 'leader' : 'follower']);
  const progress = $derived(
    seat.summary && seat.condition === 'running' && !seat.stale
      ? protocol.screen.progress(seat.summary)
      : null,
  );
  // A label has two lines. A fault of the device takes the place of a plain role; the caption has all of them.
  const fault = $derived(
    !progress && !seat.liar && statusText + votes === plainRole
      ? deviceFaults(seat)[0]?.name
      : undefined,
  );
  // Without a log, roles never change, and the little space is for the value.
  const words = $derived.by(() => {
    if (fault) return fault;
    if (!progress || !seat.summary?.instances) {
      return statusText + votes + (progress ? `, ${progress.brief}` : '');
    }
    if (seat.slow) return statusText;
    return seat.liar ? '' : progress.brief;
  });
  const trouble = $derived(
    fault !== undefined ||
      seat.stale ||
      seat.slow !== null ||
      (seat.condition !== 'running' && seat.condition !== 'frozen' && !isAwaitingFirstReport(seat)),
  );
  const leads = $derived(isLeading(seat));
  const beside = $derived(labels === 'beside');
  const side = $derived(Math.cos(place.angle));
  const x = $derived(place.x + (beside ? side * (radius + 12) : 0));
  const y = $derived(
    place.y +
      (beside
        ? Math.sin(place.angle) * (radius + 14) - (leads && place.angle < 0 ? 14 : 0)
        : radius + 10),
  );
  // Beside the node: the label touches it with its nearest corner. Below the node: it is centred.
  const hangX = $derived(!beside || Math.abs(side) < 0.12 ? -50 : side > 0 ? 0 : -100);
  const room = $derived(
    beside
      ? 96
      : Math.min(seat.slow || seat.liar ? 172 : 136, 2 * Math.min(place.x, width - place.x) - 4),
  );
  const hangY = $derived(beside ? -50 + 34 * Math.sin(place.angle) : 0);
</script>

<div
  class="label"
  class:beside
  aria-hidden="true"
  style:max-width="{room}px"
  style:transform="translate({x}px, {y}px) translate({hangX}%, {hangY}%)"
>
  <span class="name" class:mine={seat.mine}>
    <Text value="{seat.name}{seat.mine && !beside ? ' · you' : ''}" />
  </span>
  <!-- With many names, a plain follower needs no text. -->
  {#if !beside || seat.liar || words !== protocol.screen.terms.roles.follower}
    <span
      class="standing number"
      class:trouble
      class:whole={seat.liar !== null || seat.slow !== null || seat.heardLaterMs > 0}
      class:leader={leads}
    >
      {#if seat.liar}<strong class="tone-fail">
          <Text value="{liarLabels[seat.liar]}{words && ','}" />
        </strong>{/if}
      <Text value={words} />
    </span>
  {/if}
</div>

<style>
  .label {
    position: absolute;
    top: 0;
    left: 0;
    display: grid;
    justify-items: center;
    font-size: var(--t-s);
    line-height: 1.25;
    pointer-events: none;
  }

  .beside {
    font-size: 0.6875rem;
    line-height: 1.1;
  }

  .label > * {
    max-width: 100%;
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
    padding: 0 4px;
    background: color-mix(in srgb, var(--surface) 78%, transparent);
    border-radius: 4px;
  }

  .name {
    font-weight: var(--bold);
  }

  .name.mine {
    padding: 1px 7px;
    color: var(--surface);
    background: var(--ink);
    border-radius: 9px;
  }

  .standing {
    color: var(--ink-soft);
  }

  .standing.leader {
    color: var(--ink);
    font-weight: var(--semibold);
  }

  /* Cut off, “slow, not dead” would say the opposite. */
  .standing.whole {
    white-space: normal;
    text-align: center;
    text-wrap: balance;
  }

  .standing.trouble {
    color: var(--unknown);
    font-weight: var(--semibold);
  }
</style>
