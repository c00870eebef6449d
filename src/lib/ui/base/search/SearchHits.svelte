<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { SearchHit } from './search-index.ts';

  const { hits }: { readonly hits: readonly SearchHit[] } = $props();
</script>

{#snippet texts({ entry, title, excerpt }: SearchHit)}
  <strong><Text value={title} /></strong>
  <span class="small soft">
    <Text value={[entry.kind, entry.context].filter(Boolean).join(' · ')} />
  </span>
  <span class="excerpt"><Text value={excerpt} /></span>
{/snippet}

{#if hits.length > 0}
  <ol class="surface" aria-label="Results">
    {#each hits as hit (hit.entry)}
      <li>
        {#if hit.entry.kind === 'Definition'}
          <div class="hit definition" tabindex="-1">{@render texts(hit)}</div>
        {:else}
          <a class="hit" href={hit.entry.href}>{@render texts(hit)}</a>
        {/if}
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

  .hit {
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
    font-size: 1.0625rem;
    font-weight: var(--semibold);
    line-height: 1.3;
  }

  a strong {
    color: var(--ok);
  }

  .excerpt {
    margin-top: var(--s1);
  }
</style>
