<script lang="ts">
  import { initialBankGame } from '#features/banks/device/game.ts';
  import { bankingLimits } from '#features/banks/device/messages.ts';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RoomSplitView } from '#ui/screens/lobby/room-split-view.ts';
  import { openBanks, type BanksController } from './controller.ts';
  import ProtocolChoices from './ProtocolChoices.svelte';
  import type { BankProtocolName } from './view.ts';

  /** Splits a lobby into two banks. */
  interface Props {
    readonly controller: BanksController;
    readonly split: RoomSplitView;
    readonly onStart: (() => void) | undefined;
    readonly onClose: () => void;
  }
  const { controller, split, onStart, onClose }: Props = $props();
  let protocols = $state<[BankProtocolName, BankProtocolName]>(['raft', 'raft']);

  function open() {
    const owners = split.drawable.slice(0, bankingLimits.peopleMax);
    onStart?.();
    void openBanks(controller, owners, { protocols: [...protocols], game: initialBankGame });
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
