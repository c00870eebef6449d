<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { liveStageClock } from '#ui/cluster/time/stage-clock.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import NameTag from '#ui/cluster/signs/NameTag.svelte';
  import { seatSentence } from '#ui/cluster/stage/captions.ts';
  import RingNode from '#ui/cluster/stage/ring/RingNode.svelte';
  import { facesOf } from '#ui/cluster/model/faces.ts';
  import { seatStatusText } from '#ui/cluster/model/seat-text.ts';

  /** The replicas in one row. On a phone it replaces the ring, so that the waiting messages fit on the screen. */
  interface Props {
    readonly seats: readonly SeatView[];
    readonly quorum: number;
    readonly onOpen: (seat: ReplicaId) => void;
  }
  const { seats, quorum, onOpen }: Props = $props();
  const room = getRoomProtocol();
  const faces = $derived(facesOf(seats).bySeat);
</script>

<ul aria-label="Replicas">
  {#each seats as seat (seat.id)}
    <li class="small">
      <button
        type="button"
        aria-label={seatSentence(seat, quorum, room.screen)}
        onclick={() => onOpen(seat.id)}
      >
        <RingNode
          {seat}
          context={{ face: faces.get(seat.id) }}
          {quorum}
          radius={20}
          voters={seats.length}
          clock={liveStageClock}
        />
      </button>
      <NameTag text={seat.name} isMine={seat.mine} />
      <span class="soft"><Text value={seatStatusText(seat, room.screen.terms)} /></span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: none;
    flex: none;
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

  button {
    padding: var(--s4) var(--s2) var(--s1);
    font-size: var(--t-xs);
    background: none;
    border: 0;
  }

  @container (max-width: 640px) {
    ul {
      display: flex;
    }
  }
</style>
