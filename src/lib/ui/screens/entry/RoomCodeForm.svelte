<script lang="ts">
  import { pauseOfflineCopy } from '#runtime/version/offline-copy.ts';

  /** The one form that asks for the code of a room. A pasted link works too. */
  interface Props {
    /** Opens the room for the typed code or link. Resolves to `false` if the text is neither. */
    readonly onFollow: (typed: string) => Promise<boolean>;
  }
  const { onFollow }: Props = $props();

  let typed = $state('');
  let isWrong = $state(false);

  // Somebody who types a code is about to be a guest, and guests skip the offline copy.
  let isJoining = $state(false);
  $effect(() => (isJoining ? pauseOfflineCopy() : undefined));

  async function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    isWrong = !(await onFollow(typed));
  }
</script>

<form class="with-button" {onsubmit}>
  <label class="unseen" for="code">Room code</label>
  <input
    id="code"
    class="mono"
    bind:value={typed}
    onfocus={() => (isJoining = true)}
    oninput={() => (isWrong = false)}
    aria-invalid={isWrong}
    autocomplete="off"
    autocapitalize="characters"
    enterkeyhint="go"
    spellcheck="false"
    placeholder="K7P Q2X"
    translate="no"
    required
  />
  <button>Join the room</button>
  {#if isWrong}
    <p class="small tone-fail" role="alert">
      A room code has six letters and digits, like <span translate="no">K7PQ2X</span>. Check it and
      try again.
    </p>
  {/if}
</form>

<style>
  input {
    letter-spacing: 0.06em;
    text-transform: uppercase;
    scroll-margin-top: 40dvh;
  }
</style>
