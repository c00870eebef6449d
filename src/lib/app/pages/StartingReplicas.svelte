<script lang="ts">
  import Wordmark from '#ui/base/kit/graphics/Wordmark.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** `awaitedTabs`: how many tabs have not connected yet. */
  const { awaitedTabs = 0 }: { readonly awaitedTabs?: number } = $props();
  const status = $derived(
    awaitedTabs === 0
      ? 'Each makes its own key and disk, and connects to the others.'
      : `Waiting for ${awaitedTabs === 1 ? 'one tab' : `${awaitedTabs} tabs`}. If you close a tab that does not load, a bot takes its seat.`,
  );
</script>

<!-- What every tab of a demo shows until its cluster runs. -->
<main class="entering">
  <div class="stack loose">
    <Wordmark />
    <h1>Starting the replicas…</h1>
    <p class="soft" role="status"><Text value={status} /></p>
    <progress aria-label="Starting"></progress>
    <a href="#/rooms">Cancel</a>
  </div>
</main>

<style>
  div {
    justify-items: center;
    padding: var(--s4);
    text-align: center;
  }
</style>
