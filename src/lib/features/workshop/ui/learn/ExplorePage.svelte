<script lang="ts">
  import ClusterSketch from '#ui/base/kit/graphics/ClusterSketch.svelte';
  import SiteSearch from '#ui/base/search/SiteSearch.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { explorations } from './explorations.ts';
  import LearnTabs from './LearnTabs.svelte';
</script>

<Page title="Explore consensus" section="learn">
  <SiteSearch>
    <LearnTabs current="#/explore" />
    <ul>
      {#each Object.values(explorations) as { title, subject, text, href, sketch } (href)}
        <li>
          <a class="surface row loose" {href}>
            <ClusterSketch {sketch} size={80} />
            <span class="words">
              <strong><Text value={title} /></strong>
              <span class="small"><Text value={subject} /></span>
              <span class="small soft"><Text value={text} /></span>
            </span>
          </a>
        </li>
      {/each}
    </ul>
    <GuideLink to="things-to-try" title="Things to try" />
  </SiteSearch>
</Page>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 21rem), 1fr));
    gap: var(--s3);
  }

  a {
    height: 100%;
    padding: var(--s3);
    text-decoration: none;
  }

  a:hover {
    background: var(--raised);
    border-color: var(--ink);
  }

  .words {
    display: grid;
    flex: 1;
    gap: 2px;
  }

  strong {
    font-weight: var(--semibold);
  }
</style>
