<script lang="ts">
  import Zigzag from '#ui/cluster/signs/Zigzag.svelte';

  const { isPlanned }: { readonly isPlanned: boolean } = $props();
</script>

<!-- The line between two sides of a partition. Its label has the background colour `--ground`. -->
<div class="line">
  {#if isPlanned}
    <div class="dots"></div>
    <p class="planned">will be cut</p>
  {:else}
    <div class="zigzag"><Zigzag /></div>
    <p>cut off</p>
  {/if}
</div>

<style>
  .line {
    position: relative;
    display: grid;
    place-content: center;
  }

  .zigzag {
    position: absolute;
    inset: 0 calc(50% - 0.35em);
  }

  p {
    position: relative;
    padding-inline: 0.4em;
    font-weight: var(--bold);
    color: var(--fail);
    background: var(--ground, var(--surface));
    writing-mode: vertical-rl;
  }

  .dots {
    position: absolute;
    inset: 0 auto 0 calc(50% - 0.07em);
    border-left: 0.14em dotted var(--ink);
  }

  .planned {
    font-style: italic;
    font-weight: var(--regular);
    color: var(--ink);
  }
</style>
