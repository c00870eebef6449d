<script lang="ts">
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { BanksConfig } from '#features/banks/device/messages.ts';
  import type { StartButtonProps } from '#ui/screens/room/activity-controller.svelte.ts';
  import type { RoomBanksModel } from './room-model.svelte.ts';

  /** In the lobby of a big room, beside the lessons. */
  const { controller, view, place, onStart }: StartButtonProps<BanksConfig, RoomBanksModel> =
    $props();
  let isAsking = $state(false);
</script>

{#if place === 'lobby' && !view.header.group}
  <button type="button" aria-haspopup="dialog" onclick={() => (isAsking = true)}>
    <Icon name="partition" />Two banks
  </button>
{/if}
{#if isAsking}
  {#await import('./BanksSheet.svelte') then { default: BanksSheet }}
    <BanksSheet {controller} split={view.split} {onStart} onClose={() => (isAsking = false)} />
  {:catch}
    <p role="alert"><Text value={controller.failureText} /></p>
  {/await}
{/if}
