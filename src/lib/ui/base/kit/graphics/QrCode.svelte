<script lang="ts">
  import { renderSVG } from 'uqr';

  /** `text` as a QR code, dark on white in every theme, because many phones cannot read light on dark. */
  interface Props {
    readonly text: string;
    readonly label: string;
  }
  const { text, label }: Props = $props();
  /** `$derived` skips equal values, so the QR code is redrawn only when the text changes. Drawing takes 3 ms. */
  const same = $derived(text);
  const svg = $derived(renderSVG(same, { border: 2, pixelSize: 8, ecc: 'M' }));
</script>

<div class="qr" role="img" aria-label={label}>
  <!-- eslint-disable-next-line svelte/no-at-html-tags -- drawn by uqr from our own URL, holds no untrusted text -->
  {@html svg}
</div>

<style>
  .qr {
    display: block;
    width: 100%;
    aspect-ratio: 1;
    padding: 2%;
    background: #fff;
    border-radius: var(--radius);
  }

  .qr :global(svg) {
    display: block;
    width: 100%;
    height: 100%;
  }
</style>
