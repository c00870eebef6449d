<script lang="ts">
  import Page from './Page.svelte';

  /** Shown in place of a page whose code did not load, or threw an error. */
</script>

<Page title="This page did not load" lead="Check your network, and load the page again.">
  <button class="primary" type="button" onclick={() => location.reload()}>Load it again</button>
</Page>
