<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { BanksOrder } from '#features/banks/device/messages.ts';
  import type { ActivityScreenProps } from '#ui/screens/room/activity.svelte.ts';
  import BanksRoom from './BanksRoom.svelte';
  import type { BanksInRoom } from './in-room.svelte.ts';

  /** The screen of a room that plays two banks, once the game has loaded. */
  const { controller, onControls }: ActivityScreenProps<BanksOrder, BanksInRoom> = $props();
</script>

{#if controller.instance}
  <BanksRoom table={controller.instance} {onControls} onEnd={controller.orders.callBack} />
{:else if controller.hasFailed}
  <p class="entering" role="alert"><Text value={controller.failureText} /></p>
{/if}
