<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { liveStageClock } from '#ui/cluster/time/stage-clock.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import RingNode from '#ui/cluster/stage/ring/RingNode.svelte';
  import { seatStatusText } from '#ui/cluster/model/seat-text.ts';

  /** The replicas in one row. On a phone it replaces the ring, so that the waiting messages fit on the screen. */
  interface Props {
    readonly seats: readonly SeatView[];
    readonly quorum: number;
    readonly onOpen: (seat: ReplicaId) => void;
  }
  const { seats, quorum, onOpen }: Props = $props();
  const room = getRoomProtocol();
  const node = { place: { x: 0, y: 0, angle: 0 }, radius: 20, labels: 'below' } as const;
</script>

<ul aria-label="Replicas">
  {#each seats as seat (seat.id)}
    <li class="small">
      <svg viewBox="-32 -41 64 66" width="64" height="66">
        <RingNode {...node} {seat} {quorum} {onOpen} voters={seats.length} clock={liveStageClock} />
      </svg>
      <strong translate="no" class:mine={seat.mine}>{seat.name}</strong>
      <span class="soft"><Text value={seatStatusText(seat, room.screen.terms)} /></span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: none;
    padding: var(--s1) var(--s1) var(--s2);
    overflow-x: auto;
    background: var(--surface);
    border-bottom: 1px solid var(--line);
  }

  li {
    display: grid;
    flex: 1 0 68px;
    align-content: start;
    justify-items: center;
    line-height: 1.25;
    text-align: center;
  }

  svg {
    overflow: visible;
  }

  .mine {
    padding: 0 var(--s2);
    color: var(--surface);
    background: var(--ink);
    border-radius: var(--radius-l);
  }

  @media (--phone-upright) {
    ul {
      display: flex;
    }
  }
</style>
