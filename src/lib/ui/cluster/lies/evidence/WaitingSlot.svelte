<script lang="ts">
  import type { RoomProtocolName } from '#protocols/registry.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
  import ReplicaTable from '#ui/cluster/protocols/ReplicaTable.svelte';
  import LieValue from '../told/LieValue.svelte';

  /** Explains why the slot of a proven lie is not committed yet, if the protocol's UI can tell. */
  interface Props {
    readonly conviction: ConvictionView;
    readonly seats: readonly SeatView[];
    readonly protocol: RoomProtocolName;
  }
  const { conviction, seats, protocol }: Props = $props();
  const slot = $derived(protocolUiOf(protocol).waitingSlot?.(conviction, seats));
</script>

{#if slot}
  <h3><Text value="Why {slot.name} waits" /></h3>
  <ReplicaTable corner="Replica" columns={['accepted', ...slot.phases]}>
    {#each slot.rows as { id, name, accepted, votes } (id)}
      <tr class="number">
        <th scope="row" translate="no">{name}</th>
        <td><LieValue version={accepted} /></td>
        {#each votes as count, i (i)}
          <td class={count >= slot.quorum ? 'tone-ok' : 'tone-unknown'}>
            <Text value="{count} of {slot.quorum}" />
          </td>
        {/each}
      </tr>
    {/each}
  </ReplicaTable>
  <p class="soft"><Text value={slot.note} /></p>
{/if}

<style>
  h3 {
    margin-top: var(--s1);
    font-size: var(--t-m);
  }

  td[class^='tone'] {
    font-weight: var(--semibold);
    white-space: nowrap;
  }
</style>
