<script lang="ts">
  import type { Snippet } from 'svelte';
  import { lightDismiss, type PopoverFocus } from '#ui/base/kit/overlays/popover.ts';
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A popover that opens above the dock. Esc, its close button, and a press or focus outside its parent close it. */
  interface Props {
    readonly title: string;
    /** A closed popover is only hidden, so its content keeps its state. */
    readonly isOpen: boolean;
    /** The edge of the dock to which the popover is aligned. */
    readonly side: 'left' | 'right';
    /** Whether the popover takes the keyboard focus when it opens. */
    readonly takesFocus?: boolean;
    /** Whether it keeps the ring in sight: it is narrow, and on an upright phone it covers the dock. */
    readonly sparesRing?: boolean;
    readonly onClose: (focus: PopoverFocus) => void;
    readonly children: Snippet;
  }
  const {
    title,
    isOpen,
    side,
    takesFocus = false,
    sparesRing,
    onClose,
    children,
  }: Props = $props();
  let popover: HTMLElement;

  $effect(() => {
    if (isOpen && takesFocus) popover.focus({ preventScroll: true });
  });
</script>

<div
  bind:this={popover}
  {@attach isOpen && lightDismiss(onClose)}
  class={['popover', side, { sparing: sparesRing }]}
  hidden={!isOpen}
  role="group"
  aria-label={title}
  tabindex="-1"
>
  <div class="title row spread">
    <h3><Text value={title} /></h3>
    <button class="icon quiet" type="button" aria-label="Close" onclick={() => onClose('inside')}>
      <Icon name="close" />
    </button>
  </div>
  <div class="body stack"><ErrorBoundary>{@render children()}</ErrorBoundary></div>
</div>

<style>
  .popover {
    position: absolute;
    bottom: calc(100% + var(--s1));
    z-index: 6;
    width: min(33rem, 100%);
    max-height: min(40rem, 100dvh - var(--popover-floor));
    padding: 0 var(--s3) var(--s3);
    background: var(--surface);
    scrollbar-width: thin;
  }

  .left {
    left: 0;
  }

  .right {
    right: 0;
  }

  /* Aligns the popover with the command field, which starts in the middle of the dock. */
  @media (--wide) {
    .right {
      right: auto;
      left: calc(50% + var(--s3) / 2);
    }
  }

  .sparing {
    width: min(25rem, 100%);
  }

  @media (--phone-upright) {
    .sparing {
      position: fixed;
      bottom: 0;
      width: 100%;
      border-radius: var(--radius-l) var(--radius-l) 0 0;
    }
  }

  .title {
    margin-right: calc(-1 * var(--s3));
  }

  h3 {
    font-size: var(--t-m);
  }

  .body {
    grid-template-columns: minmax(0, 1fr);
  }
</style>
