<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import ThemeToggle from '#ui/base/kit/controls/ThemeToggle.svelte';
  import Wordmark from '#ui/base/kit/graphics/Wordmark.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { siteSections, type SiteSection } from './sections.ts';

  /** The header of all pages. */
  interface Props {
    readonly section: SiteSection | undefined;
    /** Stretches the header to the full width of the window, for a tool that fills the window. */
    readonly isWide?: boolean;
    readonly onSkip: () => void;
  }
  const { section, isWide = false, onSkip }: Props = $props();
</script>

<header>
  <!-- The skip link is a button, because the router uses the part of the URL after #. -->
  <button class="skip primary" type="button" onclick={onSkip}>Skip to the content</button>
  <div class={['page-width', { wide: isWide }]}>
    <a class="home" href="#/" translate="no"><Wordmark /></a>
    <nav aria-label="Site">
      {#each siteSections as { id, title } (id)}
        <a href="#/{id}" aria-current={id === section ? 'true' : undefined}>
          <Text value={title} />
        </a>
      {/each}
    </nav>
    <a class="search button quiet" href="#/search" aria-label="Search">
      <Icon name="search" /><span>Search</span>
    </a>
    <ThemeToggle />
    <a class="join button" href="#/rooms#code"><Icon name="qr" size={16} />Join a room</a>
  </div>
</header>

<style>
  header {
    background: var(--surface);
    border-bottom: 1px solid var(--line);
  }

  .skip {
    position: absolute;
    z-index: 1;
    inset: var(--s2) auto auto var(--s2);
  }

  .skip:not(:focus) {
    translate: 0 -200%;
  }

  div {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s2);
    align-items: center;
  }

  .wide {
    width: 100%;
  }

  .search {
    padding-inline: var(--s3);
  }

  .home,
  nav a {
    display: grid;
    place-items: center;
    min-height: 52px;
    text-decoration: none;
    outline-offset: -4px;
  }

  .home {
    margin-right: var(--s4);
    font-size: 1.25rem;
  }

  nav {
    display: flex;
    flex: auto;
  }

  nav a {
    padding-inline: var(--s4);
    color: var(--ink-soft);
    font-weight: var(--semibold);
  }

  nav a:hover,
  nav a[aria-current] {
    color: var(--ink);
  }

  nav a[aria-current] {
    box-shadow:
      0 1px var(--ink),
      inset 0 -1px var(--ink);
  }

  @media (--not-wide) {
    nav a {
      padding-inline: var(--s2);
    }

    .search span {
      display: none;
    }
  }

  /* The links get a line of their own, so that they also fit in a language with longer words. */
  @media (--narrow) {
    div {
      gap: 0;
    }

    .home {
      margin-right: auto;
    }

    .button {
      min-height: 40px;
      padding-inline: var(--s3);
    }

    nav {
      flex-basis: 100%;
      flex-wrap: wrap;
      order: 1;
    }

    nav a {
      flex: auto;
      min-height: var(--touch);
      padding-inline: var(--s1);
    }
  }

  @media (--very-narrow) {
    .join :global(svg) {
      display: none;
    }
  }
</style>
