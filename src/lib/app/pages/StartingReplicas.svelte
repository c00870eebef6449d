<script lang="ts">
  import Wordmark from '#ui/base/kit/Wordmark.svelte';
</script>

<!-- What every tab of a demo shows until its cluster runs. -->
<main class="entering">
  <div class="stack loose">
    <Wordmark />
    <h1>Starting the replicas…</h1>
    <p class="soft" role="status">Each makes its own key and disk, and connects to the others.</p>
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
