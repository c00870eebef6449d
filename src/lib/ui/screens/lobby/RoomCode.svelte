<script lang="ts">
  /** A room's code in two halves, as large as the text around it. A screen reader spells it. */
  const { code }: { readonly code: string } = $props();
</script>

<span translate="no" role="img" aria-label="Room code {[...code].join(' ')}">
  {code.slice(0, 3)}<i></i>{code.slice(3)}
</span>

<style>
  span {
    font-family: var(--mono);
    font-weight: var(--bold);
    white-space: nowrap;
  }

  i {
    margin-left: 0.28em;
  }
</style>
