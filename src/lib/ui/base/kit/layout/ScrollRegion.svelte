<script lang="ts">
  import type { HTMLAttributes } from 'svelte/elements';

  /** A part of the screen that scrolls if its content is too large, also by keyboard. */
  interface Props extends Omit<HTMLAttributes<HTMLDivElement>, 'class'> {
    readonly label: string;
    /** A `region` is an ARIA landmark, in which the arrow keys scroll. In a `group` they move the time bar. */
    readonly role?: 'region' | 'group';
    /** Adds a border, and makes the region as high as its parent allows. */
    readonly framed?: boolean;
  }
  const { label, role = 'region', framed = false, children, ...rest }: Props = $props();
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reachable by keyboard) -->
<div class={{ framed }} {role} aria-label={label} tabindex="0" {...rest}>
  {@render children?.()}
</div>

<style>
  div {
    /* Contains the positioned screen-reader text, which would otherwise make the page wider. */
    position: relative;
    max-width: 100%;
    min-height: 0;
    overflow: auto;
  }

  .framed {
    flex: 1;
    overscroll-behavior-x: contain;
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
</style>
