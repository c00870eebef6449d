<script lang="ts">
  import { goto } from '$app/navigation';
  import Title from '#lib/ui/site/Title.svelte';
  import { getApp } from './context.ts';

  /** What a tab shows inside a room: the screen of a member, or the hall. Outside a room it shows nothing. */
  interface Props {
    /** Opened by a link to watch. */
    readonly watching?: boolean;
  }
  const { watching = false }: Props = $props();
  const app = getApp();
  const { place, screen, memberCode } = $derived(app);
  const onLeave = () => void goto('#/rooms');
</script>

{#if place.at === 'room' && screen && memberCode}
  {@const mayWipe = !watching && app.screens.chosen === 0}
  <memberCode.RoomPage
    {screen}
    {watching}
    {onLeave}
    onWipe={mayWipe ? () => void app.wipe() : null}
  />
{:else if place.at === 'hall'}
  <Title title="In the hall of room {place.visit.code}" />
  <p class="entering" role="status">You are in the hall.</p>
{:else if place.at === 'moving'}
  <Title title="Entering the room" />
  <p class="entering" role="status">
    {place.to === 'hall'
      ? 'Going back to the hall…'
      : 'You leave the hall. This device connects to the others…'}
  </p>
{/if}
