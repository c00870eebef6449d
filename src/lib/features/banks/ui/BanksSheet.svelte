<script lang="ts">
  import { firstGame } from '#features/banks/device/game.ts';
  import { bankingLimits } from '#features/banks/device/messages.ts';
  import type { Orders } from '#ui/panels/facilitator/orders.ts';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SplitView } from '#ui/screens/lobby/split.ts';
  import ProtocolChoices from './ProtocolChoices.svelte';
  import type { Offered } from './view.ts';

  /** Splits a lobby into two banks. */
  interface Props {
    readonly split: SplitView;
    readonly onOpen: Orders['openBanks'];
    readonly onClose: () => void;
  }
  const { split, onOpen, onClose }: Props = $props();
  let protocols = $state<[Offered, Offered]>(['raft', 'raft']);

  function open() {
    const owners = split.drawable.slice(0, bankingLimits.peopleMax);
    void onOpen(owners, { protocols: [...protocols], game: firstGame });
    onClose();
  }
</script>

<Sheet title="Two banks" {onClose}>
  <p>
    A game of three rounds about two-phase commit and Spanner’s commit wait. The people here become
    two clusters, and bots fill their free seats. Everybody gets an account.
  </p>
  <p>
    This tab connects the two banks and shows the wall, so keep it open. Who comes later can only
    watch.
  </p>
  <ProtocolChoices bind:chosen={protocols} />
  <button class="primary" type="button" disabled={split.disabledBecause !== null} onclick={open}>
    Open the banks
  </button>
  {#if split.disabledBecause}<p role="status"><Text value={split.disabledBecause} /></p>{/if}
</Sheet>
