<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Footer from './Footer.svelte';
  import Header from './Header.svelte';
  import type { SiteSection } from './sections.ts';
  import DocumentTitle from './DocumentTitle.svelte';

  /** The frame of every page that is not a tool or a room: the header, one width, a title and the footer. */
  interface Props {
    /** The page's title, shown in the browser's tab and as the heading. */
    readonly title: string;
    /** The link of the header that this page belongs to. */
    readonly section?: SiteSection;
    /** One or two sentences below the heading. */
    readonly lead?: string;
    /** Replaces the heading and its sentences. It must contain the `h1`. */
    readonly heading?: Snippet;
    /** Called after “Forget me”. */
    readonly onForgotten?: () => void;
    readonly children?: Snippet;
  }
  const { title, section, lead, heading, onForgotten, children }: Props = $props();

  let main: HTMLElement;
  /** A key that re-creates the page after “Forget me”, so that the page reads the browser's storage again. */
  let timesForgotten = $state(0);

  function forgotten() {
    timesForgotten++;
    onForgotten?.();
  }
</script>

<DocumentTitle {title} />

<div class="page">
  <Header {section} onSkip={() => main.focus()} />
  <main class="page-width" tabindex="-1" bind:this={main}>
    {#key timesForgotten}
      {#if heading}
        {@render heading()}
      {:else}
        <div class="heading stack">
          <h1><Text value={title} /></h1>
          {#if lead}
            <p class="soft"><Text value={lead} /></p>
          {/if}
        </div>
      {/if}
      {@render children?.()}
    {/key}
  </main>
  <Footer onForgotten={forgotten} />
</div>

<style>
  .page {
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr);
    min-height: 100dvh;
  }

  main {
    padding-block: var(--s5) var(--s7);
    outline: none;
  }

  .heading {
    margin-block: var(--s3) var(--s5);
  }

  h1 {
    font-size: clamp(1.75rem, 1.4rem + 1.5vw, var(--t-2xl));
    letter-spacing: -0.025em;
  }

  p {
    max-width: 46em;
    font-size: var(--t-l);
    text-wrap: pretty;
  }

  @media (--narrow) {
    main {
      padding-block: var(--s4) var(--s6);
    }

    .heading {
      margin-top: var(--s1);
    }

    p {
      font-size: var(--t-m);
    }
  }
</style>
