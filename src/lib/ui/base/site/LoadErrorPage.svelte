<script lang="ts">
  import Page from './Page.svelte';

  /** Stands for a page whose code did not load, or failed. */
</script>

<Page title="This page did not load" lead="Check your network, and load the page again.">
  <button class="primary" type="button" onclick={() => location.reload()}>Load it again</button>
</Page>
