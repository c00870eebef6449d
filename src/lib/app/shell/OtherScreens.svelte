<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { RoomScreen } from '#app/room/room-screen.svelte.ts';
  import type { TabScreens } from './tab-screens.svelte.ts';
  import TabMembers from './TabMembers.svelte';

  /** Above the controls: the way back to a lesson, a game or the wall, and to the screens of this tab's bots. */
  interface Props {
    readonly screen: RoomScreen;
    /** `null` if this page offers no choice. */
    readonly screens: TabScreens | null;
    /** The button for a guest who is a wall. */
    readonly toWall: Snippet | null;
    readonly onBack: () => void;
  }
  const { screen, screens, toWall, onBack }: Props = $props();
  const { lessons } = $derived(screen);
  const activity = $derived(
    screen.runningActivity('groups') ?? (lessons.isOn ? null : screen.runningActivity('room')),
  );
</script>

{#if lessons.isOn || activity || toWall || (screens && screens.all.length > 1)}
  <nav class="toolbar wrap" aria-label="Other screens">
    {#if activity}
      <button class="primary" type="button" onclick={onBack}>Back to {activity.ui.noun}</button>
    {:else if lessons.isOn}
      <button class="primary" type="button" onclick={onBack}>Back to the lesson</button>
      <p class="small">{lessons.view?.caption}</p>
    {:else}{@render toWall?.()}{/if}
    {#if screens}<TabMembers {screens} />{/if}
  </nav>
{/if}
