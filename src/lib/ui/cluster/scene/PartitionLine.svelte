<script lang="ts">
  import Zigzag from '#ui/cluster/signs/Zigzag.svelte';
</script>

<!-- The line between two sides of a partition. Its words stand on `--ground`. -->
<div class="line">
  <div class="zigzag"><Zigzag /></div>
  <p>cut off</p>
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
</style>
