<script lang="ts">
  import { iconPaths, type IconName } from './icons.ts';

  interface Props {
    readonly name: IconName;
    /** In px, or relative to the type around it. */
    readonly size?: number | `${number}em`;
  }
  const { name, size = 20 }: Props = $props();
</script>

<svg viewBox="0 0 24 24" width={size} height={size} aria-hidden="true">
  <path d={iconPaths[name]} />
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
