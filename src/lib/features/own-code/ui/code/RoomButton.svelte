<script lang="ts" module>
  /** The rooms that a file can be taken to. */
  export interface FileRooms {
    /** Gives the text to this browser's seat in a room of files. Resolves to that room's code; `null`: there is none. */
    readonly handOver: (source: string) => Promise<string | null>;
    /** Leaves the page for a running room, in which the stored draft has a seat beside bots. */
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

  /** *Take it to a room*: the room that is open in another tab, or else a new one. */
  interface Props {
    readonly draft: CodeDraft;
    readonly rooms: FileRooms;
  }
  const { draft, rooms }: Props = $props();
  /** Why the page stays. */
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
