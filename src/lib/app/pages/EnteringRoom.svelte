<script lang="ts">
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import EntryProblem from '#ui/screens/entry/EntryProblem.svelte';

  /** What a tab shows while it enters a room and asks for no name. `problem` is empty while all is well. */
  const { problem, offersCheck }: { readonly problem: string; readonly offersCheck: boolean } =
    $props();
</script>

<DocumentTitle title="Entering the room" />
<p class="entering" role="status">
  {#if problem === ''}
    <span>Entering the room…</span>
  {:else}
    <EntryProblem text={problem} {offersCheck} />
  {/if}
</p>

<style>
  p {
    max-width: 35em;
    margin-inline: auto;
    padding-inline: var(--s4);
  }
</style>
