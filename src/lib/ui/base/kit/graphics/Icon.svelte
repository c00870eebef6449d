<script lang="ts">
  import { iconPaths, type IconName } from './icons.ts';

  /** Draws an icon: a shared one given by `name`, or a custom one given as an SVG `path` on the 24 by 24 grid. */
  type Props = ({ readonly name: IconName } | { readonly path: string }) & {
    /** The width and height: a number of px, or a length relative to the font size. */
    readonly size?: number | `${number}em`;
  };
  const { size = 20, ...icon }: Props = $props();
</script>

<svg viewBox="0 0 24 24" width={size} height={size} aria-hidden="true">
  <path d={'path' in icon ? icon.path : iconPaths[icon.name]} />
</svg>

<style>
  svg {
    flex: none;
  }

  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
