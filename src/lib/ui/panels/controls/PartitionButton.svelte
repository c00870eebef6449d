<script lang="ts">
  import type { PartitionSides } from '#runtime/membership/partition.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { suggestedPartition } from '#ui/cluster/model/partition.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';

  /** *Partition* cuts the network in two at once, and becomes *Heal*. People move replicas across on the ring. */
  interface Props {
    readonly seats: readonly SeatView[];
    readonly quorum: number;
    readonly partition: PartitionSides | null;
    /** Called with the two sides, or with `null` to heal the partition. */
    readonly onPartition: (sides: PartitionSides | null) => void;
  }
  const { seats, quorum, partition, onPartition }: Props = $props();
</script>

{#if seats.length > 1}
  <button
    type="button"
    class={partition ? 'primary' : 'quiet'}
    title={partition ? 'Join the two sides again' : 'Cut the network in two'}
    onclick={() => onPartition(partition ? null : suggestedPartition(seats, quorum))}
  >
    <Icon name={partition ? 'heal' : 'partition'} />
    <Text value={partition ? 'Heal' : 'Partition'} />
  </button>
{/if}
