<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { SearchHit } from './search-index.ts';

  const { hits }: { readonly hits: readonly SearchHit[] } = $props();
</script>

{#if hits.length > 0}
  <ol class="surface" aria-label="Results">
    {#each hits as { entry, title, excerpt } (entry)}
      <li>
        <a href={entry.href}>
          <strong><Text value={title} /></strong>
          <span class="small soft">
            <Text value={[entry.kind, entry.context].filter(Boolean).join(' · ')} />
          </span>
          <span class="excerpt"><Text value={excerpt} /></span>
        </a>
      </li>
    {/each}
  </ol>
{/if}

<style>
  ol {
    max-width: 46rem;
    margin-top: var(--s2);
    overflow: hidden;
  }

  li + li {
    border-top: 1px solid var(--line);
  }

  a {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: var(--s3) var(--s4);
    text-decoration: none;
    outline-offset: -3px;
  }

  a:hover {
    background: var(--raised);
  }

  strong {
    color: var(--ok);
    font-size: 1.0625rem;
    font-weight: var(--semibold);
    line-height: 1.3;
  }

  .excerpt {
    margin-top: var(--s1);
  }
</style>
