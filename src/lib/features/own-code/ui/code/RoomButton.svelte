<script lang="ts" module>
  /** The two ways to run a student's file in a room: in one that is already open, or in a new one. */
  export interface FileRooms {
    /**
     * Sends `source` to this browser's seat in a room that runs students' files. Resolves to the room's code, or to
     * `null` if no such room is open.
     */
    readonly handOver: (source: string) => Promise<string | null>;
    /** Leaves the page and starts a new room, in which the stored draft runs beside bots. */
    readonly start: () => void;
  }
</script>

<script lang="ts">
  import { sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
  import { formatThousands } from '#runtime/budget/limits.ts';
  import type { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The button *Take it to a room*. It sends the file to a room that is open in another tab, or else starts a new room. */
  interface Props {
    readonly draft: CodeDraft;
    readonly rooms: FileRooms;
  }
  const { draft, rooms }: Props = $props();
  /** The message to show if the button does not leave the page: the file is too long, or went to another tab. */
  let notice = $state.raw<{ title: string; text: string; offersRoom: boolean } | null>(null);
  let isAsking = false;

  async function take() {
    if (draft.source.length > sourceCharactersMax) {
      const text = `In a room, a file may have ${formatThousands(sourceCharactersMax)} characters.`;
      notice = { title: 'This file is too long', text, offersRoom: false };
      return;
    }
    if (isAsking) return;
    draft.allowRun();
    draft.save();
    isAsking = true;
    const code = await rooms.handOver(draft.source);
    isAsking = false;
    if (code === null) return rooms.start();
    const text = `Your seat in the room ${code} has this file now. That room is open in another tab.`;
    notice = { title: 'It is in your room', text, offersRoom: true };
  }
</script>

<button class="room quiet" type="button" onclick={take}>
  <Icon name="groups" size={16} />Take it to a room
</button>

{#if notice}
  <Sheet title={notice.title} onClose={() => (notice = null)}>
    <p><Text value={notice.text} /></p>
    {#if notice.offersRoom}
      <p><button type="button" onclick={rooms.start}>Also start a room with bots</button></p>
    {/if}
  </Sheet>
{/if}

<style>
  .room {
    margin-left: auto;
    padding-inline: var(--s2);
  }
</style>
