<script lang="ts">
  import Wordmark from '#ui/base/kit/graphics/Wordmark.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  const steps = ['loading', 'entering', 'connecting'] as const;

  interface Props {
    /** What this tab does now. */
    readonly step: (typeof steps)[number];
    /** How many tabs have not connected yet. */
    readonly awaitedTabs?: number;
    /** Whether the tab that opened this one has stopped answering. */
    readonly isOpenerSilent: boolean;
    /** Goes on without that tab; `null` if this tab cannot start a cluster. */
    readonly onShowLobby?: (() => void) | null;
  }
  const { step, awaitedTabs = 0, isOpenerSilent, onShowLobby = null }: Props = $props();
  const status = $derived.by(() => {
    if (isOpenerSilent)
      return 'The tab that opened this one does not answer. If it is still open, the browser has probably frozen it: switch to that tab to wake it.';
    if (awaitedTabs === 0) return 'Each makes its own key and disk, and connects to the others.';
    return `Waiting for ${awaitedTabs === 1 ? 'one tab' : `${awaitedTabs} tabs`}. If you close a tab that does not load, a bot takes its seat.`;
  });
</script>

<!-- What every tab of a demo shows until its cluster runs. -->
<main class="entering">
  <div class="stack loose">
    <Wordmark />
    <h1>Starting the replicas…</h1>
    <p class={{ soft: !isOpenerSilent }} role="status"><Text value={status} /></p>
    <!-- A bar without a value moves in every frame, which takes processor time from the start. -->
    <progress
      aria-label="Starting"
      max={steps.length + 1}
      value={steps.indexOf(step) + 1}
    ></progress>
    {#if isOpenerSilent && onShowLobby}
      <button type="button" onclick={onShowLobby}>Go on without it</button>
    {/if}
    <a href="#/rooms">Cancel</a>
  </div>
</main>

<style>
  div {
    justify-items: center;
    max-width: 38em;
    padding: var(--s4);
    text-align: center;
  }
</style>
