<script lang="ts">
  import { onMount } from 'svelte';
  import type { RoomFiles, RoomFilesState } from '#runtime/room/files/room-files.ts';
  import type { RoomHandle } from '#runtime/room/handle.ts';
  import type { LobbyView } from '#ui/screens/lobby/lobby-view.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import LobbyFiles from './LobbyFiles.svelte';
  import MemberFilesPanel from './MemberFilesPanel.svelte';
  import MyFilePanel from './MyFilePanel.svelte';

  /** The panels about students' Raft files, for both the lobby and the running room. */
  interface Props {
    readonly room: RoomHandle;
    readonly files: RoomFiles;
    readonly view: Pick<LobbyView, 'header' | 'members'> & {
      readonly files: RoomFilesState;
      readonly seats: readonly SeatView[];
    };
  }
  const { room, files, view }: Props = $props();
  const { header, members } = $derived(view);
  const isLobby = $derived(header.phase !== 'running');
  const me = $derived(members.find(({ mine }) => mine));
  const offeredBy = $derived(members.find(({ id }) => id === view.files.offer?.from));
  // Reading `view` makes this recompute with each new view, which is how it sees changes of the machine's state.
  const halt = $derived(view && room.machine?.condition === 'halted' ? room.machine : null);

  onMount(() => void files.readDraft());
</script>

<svelte:window onstorage={() => void files.readDraft()} />

{#snippet panels()}
  <div class="stack">
    {#if header.seated || me?.wantsSeat}
      <MyFilePanel
        {files}
        filesState={view.files}
        {halt}
        seats={view.seats}
        isSeated={header.seated}
        isBot={me?.bot !== ''}
        offeredBy={offeredBy?.name ?? 'A facilitator'}
      />
    {/if}
    {#if header.facilitator}
      <MemberFilesPanel {files} filesState={view.files} {members} open={isLobby} />
    {/if}
  </div>
{/snippet}

{#if !isLobby}
  {@render panels()}
{:else if me?.wantsSeat || header.facilitator}
  <LobbyFiles filesState={view.files} wantsSeat={me?.wantsSeat ?? false} children={panels} />
{/if}

<style>
  div {
    grid-template-columns: minmax(0, 1fr);
  }
</style>
