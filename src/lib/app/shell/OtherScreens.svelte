<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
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
  const { lessons, printer, banks } = $derived(screen);
</script>

{#if lessons.isOn || banks.order || printer.order || toWall || (screens && screens.all.length > 1)}
  <nav class="toolbar wrap" aria-label="Other screens">
    {#if banks.order}
      <button class="primary" type="button" onclick={onBack}>Back to the banks</button>
    {:else if lessons.isOn}
      <button class="primary" type="button" onclick={onBack}>Back to the lesson</button>
      <p class="small"><Text value={lessons.view?.caption} /></p>
    {:else if printer.order}
      <button class="primary" type="button" onclick={onBack}>Back to the printer</button>
    {:else}{@render toWall?.()}{/if}
    {#if screens}<TabMembers {screens} />{/if}
  </nav>
{/if}
