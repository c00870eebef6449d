<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { elementToSvg, type SvgFile } from '#ui/base/svg-export/element-to-svg.ts';
  import type { PictureCaption } from './picture-caption.ts';

  /**
   * Lays a drawing out on a white page with its caption, out of sight, and turns that page into a file. The page has
   * its own width, font and colours, so a phone in the dark theme makes the same file as a laptop.
   */
  interface Props {
    readonly caption: PictureCaption;
    /** The width in px, unless the drawing would have to scroll. */
    readonly width: number;
    /** Called when the drawing has changed, perhaps many times in a row. */
    readonly onChange: () => void;
    readonly children: Snippet;
  }
  const { caption, width, onChange, children }: Props = $props();

  /** A file is at least as wide as a slide, and its smallest text has twice the pixels that it has on a screen. */
  const fileWidthMin = 1_920;
  const scaleMin = 2;

  let page: HTMLElement;
  let overflow = $state(0);

  function watch(node: HTMLElement) {
    const changes = new MutationObserver(onChange);
    changes.observe(node, {
      subtree: true,
      childList: true,
      characterData: true,
      attributes: true,
    });
    untrack(onChange);
    return () => changes.disconnect();
  }

  /** Drawings measure themselves in one frame, and follow in the next. */
  async function layOut(): Promise<void> {
    await tick();
    for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
  }

  /** Resolves to `null` if the page was removed meanwhile. */
  export async function capture(): Promise<SvgFile | null> {
    const root = page;
    await layOut();
    const hidden = [...root.querySelectorAll('[role=region], [role=group][tabindex]')].map(
      ({ scrollWidth, clientWidth }) => scrollWidth - clientWidth,
    );
    if (hidden.some((px) => px > 1)) {
      overflow += Math.max(...hidden);
      await layOut();
    }
    if (!root.isConnected) return null;
    const scale = Math.max(scaleMin, fileWidthMin / root.offsetWidth);
    return elementToSvg(root, `${caption.title} ${caption.text}`.trim(), scale);
  }
</script>

<div class="outside" inert aria-hidden="true">
  <figure
    bind:this={page}
    class="light"
    translate="no"
    style:width="{width + overflow}px"
    style:--unit="{(width + overflow) / 960}px"
    {@attach watch}
  >
    <figcaption>
      <p class="title">{caption.title}</p>
      <p>{caption.text}</p>
    </figcaption>
    <div>{@render children()}</div>
    <p class="source soft">{caption.source}</p>
  </figure>
</div>

<style>
  .outside {
    position: fixed;
    top: 0;
    right: 200vw;
  }

  /* Arial and its substitutes have the same widths on all systems, so the file's lines fit where it is opened. */
  figure {
    --sans: Arial, 'Liberation Sans', Helvetica, Arimo, sans-serif;
    --mono: var(--sans);
    --surface: #fff;
    --page: #f1f4f6;
    --touch: 32px;
    --t-xs: 12px;
    --t-s: 13px;
    --t-m: 15px;

    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
    padding: calc(24 * var(--unit)) calc(36 * var(--unit)) calc(16 * var(--unit));
    font: var(--t-m) / 1.3 var(--sans);
  }

  figure :global(*) {
    animation: none !important;
    transition: none !important;
  }

  /* The margin is room for a wider font. */
  figcaption {
    margin-right: 10%;
    font-size: calc(16 * var(--unit));
    overflow-wrap: anywhere;
  }

  .title {
    margin-bottom: 0.15em;
    font-size: 1.5em;
    font-weight: var(--bold);
    line-height: 1.2;
  }

  .source {
    font-size: calc(12 * var(--unit));
  }
</style>
