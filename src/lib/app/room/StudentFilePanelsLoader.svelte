<script lang="ts">
  import type { RoomScreen } from './room-screen.svelte.ts';
  import type { RoomView } from '#ui/screens/room/room-view.ts';

  /** Loads the panels for students' files. */
  interface Props {
    readonly screen: RoomScreen;
    readonly view: RoomView;
  }
  const { screen, view }: Props = $props();
</script>

<div>
  {#await
    import('#features/own-code/ui/own-file/RoomFilesPanels.svelte') then {
      default: RoomFilesPanels,
    }
  }
    {#key screen}<RoomFilesPanels room={screen.session} files={screen.session.files} {view} />{/key}
  {:catch}
    <p role="alert">The panel for your file did not load. Check your network, and reload.</p>
  {/await}
</div>
