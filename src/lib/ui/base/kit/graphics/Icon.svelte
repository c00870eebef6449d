<script lang="ts">
  import { iconPaths, type IconName } from './icons.ts';

  /** A shared icon by its name, or a feature's own by its strokes on the same grid. */
  type Props = ({ readonly name: IconName } | { readonly path: string }) & {
    /** In px, or relative to the type around it. */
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
