<script lang="ts">
  import { familyOf, protocolNamed, type ProtocolName } from '#protocols/registry.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { loadProtocolArticle } from './article.ts';
  import { protocolAddress, protocolGroups } from './groups.ts';
  import ProtocolArticle from './ProtocolArticle.svelte';

  /** The page of one protocol, with a navigation list of all protocols beside it, or below it on a phone. */
  const { name }: { name: ProtocolName } = $props();
  const { title } = $derived(protocolNamed(name));
  const family = $derived(familyOf(name));
</script>

<Page {title} section="protocols">
  <!-- Suppress the page's default heading, because the article's column has its own. -->
  {#snippet heading()}{/snippet}
  <div class="columns">
    <article>
      <div class="head row wrap spread">
        <h1 translate="no">{title}</h1>
        <div class="actions row">
          <a class="button" href="#/rooms?protocol={name}">
            <Icon name="groups" size={18} />Start a room
          </a>
          <a class="button primary" href="#/alone/{name}">
            <Icon name="play" size={18} />Try alone
          </a>
        </div>
      </div>
      {#if family.forms.length > 1}
        <nav class="forms wrap tight" aria-label="Forms of {family.title}">
          {#each family.forms as form (form.name)}
            <a
              class="button quiet compact"
              href={protocolAddress(form.name)}
              aria-current={form.name === name ? 'page' : undefined}
              translate="no"
            >
              {form.title}
            </a>
          {/each}
        </nav>
      {/if}
      {#await loadProtocolArticle(name)}
        <p class="waiting soft" role="status">Loading…</p>
      {:then article}
        {#key article}<ProtocolArticle {article} />{/key}
      {:catch}
        <p class="waiting" role="alert">This page did not load.</p>
      {/await}
    </article>
    <nav class="all" aria-label="All protocols">
      {#each protocolGroups as group (group.title)}
        <div>
          <p class="small soft"><Text value={group.title} /></p>
          {#each group.families as one (one.title)}
            <a
              href={protocolAddress(one.forms[0].name)}
              aria-current={one === family ? 'true' : undefined}
              translate="no"
            >
              {one.title}
            </a>
          {/each}
        </div>
      {/each}
      <div>
        <p class="small soft">All together</p>
        <a href="#/compare">Side by side</a>
      </div>
    </nav>
  </div>
</Page>

<style>
  .columns {
    display: grid;
    grid-template: 'all article' / 12.5rem minmax(0, 1fr);
    gap: var(--s6);
    align-items: start;
  }

  article {
    grid-area: article;
  }

  .head {
    gap: var(--s3);
  }

  h1 {
    font-size: clamp(1.75rem, 1.4rem + 1.5vw, var(--t-2xl));
    letter-spacing: -0.025em;
  }

  .forms {
    margin-block: var(--s2) var(--s3);
    border-bottom: 1px solid var(--line);
  }

  .forms a {
    color: var(--ink-soft);
    border-radius: 0;
  }

  .forms [aria-current] {
    color: var(--ink);
    box-shadow: 0 2px var(--ink);
  }

  /* The placeholder is as high as the window, so that the content below does not flash into view during loading. */
  .waiting {
    min-height: 100dvh;
    margin-top: var(--s2);
  }

  .all {
    display: grid;
    grid-area: all;
    grid-template-columns: repeat(auto-fill, minmax(9.5rem, 1fr));
    gap: var(--s4) var(--s2);
    margin-left: calc(-1 * var(--s2));
    padding-top: var(--s2);
  }

  .all p {
    padding: 0 var(--s2) var(--s1);
    font-weight: var(--semibold);
  }

  .all a {
    display: block;
    align-content: center;
    min-height: var(--touch);
    padding-inline: var(--s2);
    border-radius: var(--radius);
    text-decoration: none;
  }

  .all a:hover {
    background: var(--sunken);
  }

  .all a[aria-current] {
    color: var(--surface);
    background: var(--ink);
    font-weight: var(--semibold);
  }

  @media (max-width: 1000px) {
    .columns {
      grid-template: 'article' 'all' / minmax(0, 1fr);
    }

    .all {
      margin-left: 0;
      padding-top: var(--s5);
      border-top: 1px solid var(--line);
    }
  }

  @media (--very-narrow) {
    .actions {
      width: 100%;
    }

    .actions a {
      flex: auto;
      padding-inline: var(--s2);
    }
  }
</style>
