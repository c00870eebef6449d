<script lang="ts">
  import ClusterSketch from '#ui/base/kit/graphics/ClusterSketch.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { featuredScenarios } from './featured-scenarios.ts';
</script>

<ul>
  {#each featuredScenarios as { protocol, name, protocolTitle, title, sketch } (title)}
    <li>
      <a class="surface row" href="#/scenarios/{protocol}/{name}">
        <ClusterSketch {sketch} size={104} />
        <span class="stack tight">
          <span class="small soft" translate="no">{protocolTitle}</span>
          <strong><Text value={title} /></strong>
        </span>
      </a>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
    gap: var(--s4);
  }

  a {
    gap: var(--s4);
    height: 100%;
    padding: var(--s3) var(--s4);
    text-decoration: none;
  }

  a:hover {
    border-color: var(--ink);
  }

  strong {
    font-size: 1rem;
    line-height: 1.3;
  }
</style>
