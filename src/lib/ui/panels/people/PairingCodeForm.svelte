<script lang="ts">
  import { parseRoomCode } from '#signaling/rules/messages.ts';

  /** On a guest's screen: the field for the code that the founder's screen shows for a second device. */
  const { onCode }: { readonly onCode: (code: string) => void } = $props();
  const id = $props.id();
  let typed = $state('');
  let isWrong = $state(false);

  function send(event: SubmitEvent) {
    event.preventDefault();
    const code = parseRoomCode(typed);
    isWrong = code === null;
    if (code !== null) onCode(code);
  }
</script>

<form class="with-button" onsubmit={send}>
  <label class="small" for={id}>
    Is this the second device of the person who opened the room? Type the code from “Add a second
    device”.
  </label>
  <input {id} class="mono" autocomplete="off" autocapitalize="characters" bind:value={typed} />
  <button type="submit">Send the code</button>
  {#if isWrong}<p class="small tone-fail" role="alert">The code has six letters and digits.</p>{/if}
</form>
