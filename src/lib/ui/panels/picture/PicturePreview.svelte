<script lang="ts">
  import type { Snippet } from 'svelte';
  import { downloadFile } from '#ui/base/kit/download.ts';
  import type { SvgFile } from '#ui/base/svg-export/element-to-svg.ts';
  import { svgDataUrl, svgToPng } from '#ui/base/svg-export/png.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { PictureCaption } from './picture-caption.ts';
  import PicturePage from './PicturePage.svelte';

  /** Shows the file that a drawing gives, and saves it. */
  interface Props {
    readonly caption: PictureCaption;
    readonly width: number;
    /** Changes with the kind of drawing, which then gets a fresh page. */
    readonly layoutKey: string;
    /** Resolves when the code of the drawings is there. */
    readonly loading: Promise<unknown>;
    readonly fileName: string;
    /** The drawing. */
    readonly children: Snippet;
    /** The controls beside the buttons. */
    readonly options: Snippet;
  }
  const { caption, width, layoutKey, loading, fileName, children, options }: Props = $props();

  const guardedCanvasText =
    'This browser guards its canvas against fingerprinting, so a PNG would not show the picture. Save it as SVG, or allow this site to read canvas data.';

  let page = $state<PicturePage>();
  let preview = $state.raw<SvgFile | null>(null);
  let isDrawing = $state(false);
  let problem = $state('');

  async function capture(): Promise<SvgFile | null> {
    await loading;
    return (await page?.capture()) ?? null;
  }

  /** Changes during a capture are in its result, because it reads the page only at its end. */
  async function refresh(): Promise<void> {
    if (isDrawing) return;
    isDrawing = true;
    try {
      // A page that was replaced meanwhile gives no file.
      let file = await capture();
      while (page && !file) file = await capture();
      preview = file;
    } catch {
      problem = 'The picture could not be drawn. Check your network, and reload.';
    }
    isDrawing = false;
  }

  /** Captures the page again, because the preview may be a moment behind a choice, or behind a text that was hidden. */
  async function save(format: 'svg' | 'png'): Promise<void> {
    problem = '';
    try {
      const file = await capture();
      if (!file) return;
      const svg = new Blob([file.markup], { type: 'image/svg+xml' });
      const blob = format === 'svg' ? svg : await svgToPng(file);
      if (blob) downloadFile(blob, `${fileName}.${format}`);
      else problem = guardedCanvasText;
    } catch {
      problem = `This browser could not make the ${format.toUpperCase()}. Try the other format, or fewer rows.`;
    }
  }
</script>

<div class="preview" aria-busy={isDrawing}>
  {#if preview}<img src={svgDataUrl(preview)} alt="{caption.title} {caption.text}" />{/if}
</div>
{#if problem}
  <p class="tone-fail" role="alert"><Text value={problem} /></p>
{/if}
<div class="foot wrap loose">
  {@render options()}
  <div class="buttons row">
    <button type="button" onclick={() => save('svg')}><Text value="Save as SVG" /></button>
    <button class="primary" type="button" onclick={() => save('png')}>
      <Text value="Save as PNG" />
    </button>
  </div>
</div>
{#key layoutKey}
  <PicturePage bind:this={page} {caption} {width} onChange={refresh} {children} />
{/key}

<style>
  /* The frame keeps its size, so that the controls stay in place while the picture changes. */
  .preview {
    position: relative;
    width: 100%;
    max-height: max(130px, 92dvh - 250px);
    aspect-ratio: 16 / 9;
    background: var(--sunken);
    outline: 1px solid var(--line);
  }

  img {
    position: absolute;
    width: 100%;
    height: 100%;
    object-fit: contain;
  }

  .foot {
    align-items: center;
  }

  .buttons {
    margin-left: auto;
  }

  @media (--narrow) {
    .buttons,
    button {
      flex: 1 1 100%;
    }
  }
</style>
