<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { BanksConfig } from '#features/banks/device/messages.ts';
  import type { ActivityScreenProps } from '#ui/screens/room/activity-controller.svelte.ts';
  import BanksRoom from './BanksRoom.svelte';
  import type { RoomBanksModel } from './room-model.svelte.ts';

  /** The screen of a room that plays two banks, once the game has loaded. */
  const { controller, onControls }: ActivityScreenProps<BanksConfig, RoomBanksModel> = $props();
</script>

{#if controller.instance}
  <BanksRoom
    model={controller.instance}
    {onControls}
    onEnd={controller.facilitatorActions.callBack}
  />
{:else if controller.hasFailed}
  <p class="entering" role="alert"><Text value={controller.failureText} /></p>
{/if}
