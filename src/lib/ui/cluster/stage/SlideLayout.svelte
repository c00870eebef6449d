<script lang="ts">
  import type { Snippet } from 'svelte';
  import { fitToHeight } from '#ui/base/kit/layout/fit-to-height.ts';

  /** A screen with one picture and one caption: a lesson, or a wall. */
  interface Props {
    /** Whether this is a wall, which must be readable from the last row of a classroom. */
    readonly isWall: boolean;
    readonly head?: Snippet;
    readonly notes?: Snippet | undefined;
    readonly children: Snippet;
    readonly caption?: Snippet;
    /** Puts the caption above the picture, so that a long text cannot push it out of view. Ignored on a wall. */
    readonly isCaptionFirst?: boolean;
    readonly foot: Snippet;
  }
  const { isWall, head, notes, children, caption, isCaptionFirst = false, foot }: Props = $props();
</script>

<div class={['slide', { wall: isWall }]}>
  {#if head}<header class="row wrap">{@render head()}</header>{/if}
  <main>
    {@render notes?.()}
    <div class="picture">{@render children()}</div>
    {#if caption}
      <section
        class={{ dark: isWall, first: isCaptionFirst && !isWall }}
        aria-label="Now"
        {@attach isWall && fitToHeight}
      >
        {@render caption()}
      </section>
    {/if}
  </main>
  <footer class="row wrap">{@render foot()}</footer>
</div>

<style>
  .slide {
    --edge: clamp(var(--s4), 2.4vw, var(--s7));
    display: flex;
    flex-direction: column;
    min-height: var(--page-height);
    font-size: clamp(1.07rem, 0.8rem + 0.45vw, 1.5rem);
    background: var(--surface);
  }

  /* At 1920 × 1080, the smallest font size is 24.6 px. */
  .wall {
    --type: max(1rem, min(1.6vw, 2.9dvh));
    --t-s: calc(0.8 * var(--type));
    --t-xs: var(--t-s);
    --t-m: var(--t-s);
    --t-l: var(--type);
    font-size: var(--type);
  }

  .wall :global(dialog) {
    font-size: var(--t-m);
  }

  header,
  footer {
    gap: var(--s1) var(--s2);
    padding: var(--s2) var(--edge);
  }

  header :global(h1) {
    font-size: 1.25em;
  }

  main {
    display: flex;
    flex: 1;
    flex-direction: column;
  }

  main > :global(.note) {
    margin: 0 var(--s3) var(--s1);
  }

  .picture {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
  }

  section {
    display: grid;
    padding: 0.8em var(--edge);
    background: var(--page);
    border-top: 1px solid var(--line);
  }

  .first {
    order: -1;
    border-bottom: 1px solid var(--line);
  }

  /* A lesson's picture keeps its size when the caption changes. On a wall, only a very long caption shrinks it. */
  .slide:not(.wall):has(:global(.lesson-picture)) {
    .picture {
      flex: none;
      min-height: var(--picture-height, 58dvh);
    }

    section {
      flex: 1;
    }
  }

  .wall:has(:global(.lesson-picture)) section {
    min-height: 24dvh;
  }

  footer {
    position: sticky;
    bottom: 0;
    /* The footer's menu must open on top of the picture. */
    z-index: 5;
    padding-block: var(--s1) max(var(--s1), env(safe-area-inset-bottom));
    font-size: max(1rem, 0.6em);
    background: var(--page);
    border-top: 1px solid var(--line);
  }

  /* A wall is projected and never scrolled, so the picture and the caption must share the screen's height. */
  @media (--not-phone) {
    .wall {
      height: var(--page-height);

      main {
        min-height: 0;
      }

      .picture {
        grid-template-rows: minmax(0, 1fr);
        min-height: 0;
      }

      section {
        flex: none;
        max-height: var(--caption-max, 36dvh);
        padding-block: 0.55em;
        overflow: hidden;
        font-size: max(var(--t-s), var(--fit, 1) * 1em);
      }

      footer {
        column-gap: 0;
        font-size: var(--t-s);
        line-height: 1.2;
      }

      header {
        flex-wrap: nowrap;
        line-height: 1.2;
      }
    }

    /* If the slide shows no cluster, the caption may be taller. */
    .wall:not(:has(:global(:is(.stage, .scene)))) {
      --caption-max: 50dvh;
    }
  }

  /* These screens have enough space to style the menu button like the buttons beside it. */
  footer > :global(.menu > .tool) {
    flex-direction: row;
    gap: var(--s2);
    padding-inline: var(--s3);
    font-size: inherit;
    font-weight: var(--semibold);
  }

  footer > :global(.menu > .tool > .count) {
    position: static;
  }

  @media (--phone) {
    footer {
      column-gap: 0;
      padding-inline: var(--s2);
    }

    footer > :global(.quiet) {
      padding-inline: var(--s2);
    }
  }

  @media (--phone-upright) {
    .slide {
      --picture-height: 47dvh;
    }
  }

  @media (--short) {
    .slide {
      font-size: 0.95rem;
    }
    header {
      padding-block: var(--s1);
    }
    footer {
      padding-block: 0;
    }
  }

  /* A phone held sideways: the picture takes the whole left half. */
  @media (--phone-sideways) {
    .slide {
      padding-left: 50%;
    }
    .picture {
      position: fixed;
      inset: 0 50% 0 0;
    }
    section {
      flex: 1;
      padding-block: var(--s1);
    }
  }
</style>
