<script lang="ts">
  import SiteSearch from '#ui/base/search/SiteSearch.svelte';
  import { guideAddress } from '#ui/base/site/guide-address.ts';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { RenderedGuide } from './guide.ts';
  import GuideText from './GuideText.svelte';

  /** A guide with its table of contents, or the list of all guides with the search. */
  const { id, guide }: { readonly id: string; readonly guide: RenderedGuide } = $props();
</script>

<Page title={guide.title}>
  {#if id === ''}
    <SiteSearch><GuideText html={guide.html} /></SiteSearch>
  {:else}
    <div class="columns">
      <nav aria-label="Contents">
        <a class="soft" href={guideAddress('')}>All guides</a>
        {#each guide.headings as { anchor, title } (anchor)}
          <a href={guideAddress(id, anchor)}><Text value={title} /></a>
        {/each}
      </nav>
      <GuideText html={guide.html} />
    </div>
  {/if}
</Page>

<style>
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 14rem;
    gap: var(--s4) var(--s6);
    align-items: start;
  }

  nav {
    position: sticky;
    top: var(--s4);
    display: grid;
    order: 1;
    max-height: calc(100dvh - 2 * var(--s4));
    padding-left: var(--s4);
    overflow-y: auto;
    border-left: 1px solid var(--line);
  }

  a {
    align-content: center;
    min-height: var(--touch);
    padding-block: 6px;
    line-height: 1.25;
    text-decoration: none;
    outline-offset: -2px;
  }

  a:hover,
  a.soft {
    text-decoration: underline;
  }

  @media (--narrow) {
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }

    nav {
      position: static;
      grid-template-columns: repeat(2, minmax(0, 1fr));
      gap: 0 var(--s3);
      order: 0;
      max-height: none;
      font-size: var(--t-s);
    }
  }
</style>
