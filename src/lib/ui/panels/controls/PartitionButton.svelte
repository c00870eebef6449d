<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { PartitionSides } from '#runtime/room/config/room-config.ts';
  import { partitionForecast } from './fault-forecast.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Cuts the cluster in two: a tap moves a replica to the other side, and one press cuts all links between the sides. */
  interface Props {
    readonly seats: readonly SeatView[];
    readonly quorum: number;
    readonly onCut: (sides: PartitionSides) => void;
  }
  const { seats, quorum, onCut }: Props = $props();
  let isOpen = $state(false);
  let moved = $state<Record<ReplicaId, boolean>>({});
  const left = $derived(seats.filter(({ id }) => moved[id]));
  const right = $derived(seats.filter(({ id }) => !moved[id]));
  const isReady = $derived(left.length > 0 && right.length > 0);

  function cut() {
    onCut([left.map(({ id }) => id), right.map(({ id }) => id)]);
    isOpen = false;
  }
</script>

<button type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
  <Icon name="cut" />Cut the network in two…
</button>

{#if isOpen}
  <Sheet title="Cut the network in two" onClose={() => (isOpen = false)}>
    <p>Tap a name to move it to the other side. “Heal all links” ends the partition.</p>
    <div class="sides stack tight">
      {#each seats as { id, name } (id)}
        <button
          type="button"
          class:left={moved[id]}
          aria-label="{name}, on the {moved[id] ? 'left' : 'right'}"
          onclick={() => (moved[id] = !moved[id])}
        >
          <Text value={name} />
        </button>
      {/each}
    </div>
    <div class="end stack">
      <p class="small" role="status">
        <Text
          value={isReady ? partitionForecast([left, right], quorum) : 'Each side needs somebody.'}
        />
      </p>
      <button class="primary number" type="button" disabled={!isReady} onclick={cut}>
        <Icon name="cut" /><Text value="Cut {left.length} | {right.length}" />
      </button>
    </div>
  </Sheet>
{/if}

<style>
  .sides {
    background: linear-gradient(var(--ink), var(--ink)) center / 2px 100% no-repeat;
  }

  .sides button {
    justify-self: end;
    width: calc(50% - var(--s3));
    overflow-wrap: anywhere;
  }

  .sides .left {
    justify-self: start;
  }

  /* The names stay under the finger when the forecast changes. */
  .end p {
    min-height: 4.5em;
  }
</style>
