<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { RoomFilesState } from '#runtime/room/files/room-files.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { fileAsChecked, fileOriginLabels, unpassedStagesWarning } from './file-text.ts';

  /** A one-line summary of the member's file, short so that the lobby fits the window. Its button opens the full panels. */
  interface Props {
    readonly filesState: RoomFilesState;
    readonly wantsSeat: boolean;
    /** The file panels, shown in the dialog that the button opens. */
    readonly children: Snippet;
  }
  const { filesState, wantsSeat, children }: Props = $props();
  const { file, draft, offer } = $derived(filesState);
  const remark = $derived.by(() => {
    if (offer && offer.source !== file.source) return 'A file is offered to you.';
    return unpassedStagesWarning(fileAsChecked(file, draft)) && 'It may break a rule.';
  });
  let isOpen = $state(false);
</script>

<div class="row spread">
  <p class="small" role="status">
    {#if wantsSeat}
      <Text value="Your replica will run {fileOriginLabels[file.origin].mine}." />
      <strong class="tone-unknown"><Text value={remark} /></strong>
    {:else}
      <Text value="Each replica runs the file of its person." />
    {/if}
  </p>
  <button type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
    <Icon name="disk" />Files…
  </button>
</div>

{#if isOpen}<Sheet title="Files" onClose={() => (isOpen = false)}>{@render children()}</Sheet>{/if}

<style>
  div {
    padding: var(--s1) var(--pad);
  }

  button {
    flex: none;
  }
</style>
