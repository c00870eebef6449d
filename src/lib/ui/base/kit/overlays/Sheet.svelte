<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import Text from '#ui/base/translation/Text.svelte';
  import UnsavedWorkNote from '#ui/base/work/UnsavedWorkNote.svelte';
  import Icon from '../graphics/Icon.svelte';

  /** A dialog over the page. On a phone it slides up from below. Esc, the cross or a tap outside closes it. */
  interface Props {
    readonly title: string;
    readonly onClose: () => void;
    readonly children: Snippet;
    readonly wide?: boolean;
    /** Covers the whole page. */
    readonly full?: boolean;
  }
  const { title, onClose, children, wide = false, full = false }: Props = $props();

  const modal: Attachment<HTMLDialogElement> = (dialog) => {
    const opener = document.activeElement as HTMLElement | null;
    dialog.showModal();
    // The browser gives the focus back only when a dialog closes, not when it is removed.
    return () => opener?.focus({ preventScroll: true });
  };
</script>

<dialog
  {@attach modal}
  class={{ wide, full }}
  aria-label={title}
  oncancel={(event) => {
    event.preventDefault();
    onClose();
  }}
  onclick={(event) => {
    if (event.target === event.currentTarget) onClose();
  }}
>
  <div class="body">
    <div class="head">
      <div class="row loose spread">
        <h2><Text value={title} /></h2>
        <button class="icon quiet" type="button" aria-label="Close" onclick={onClose}>
          <Icon name="close" />
        </button>
      </div>
      <UnsavedWorkNote />
    </div>
    {@render children()}
  </div>
</dialog>

<style>
  dialog {
    width: min(560px, 100vw);
    max-width: none;
    max-height: min(92dvh, 860px);
    padding: 0;
    visibility: visible;
    color: inherit;
    background: var(--surface);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    box-shadow: var(--lift);
    overflow: auto;
    overscroll-behavior: contain;
  }

  dialog.wide {
    width: min(880px, 100vw - env(safe-area-inset-left) - env(safe-area-inset-right));
  }

  dialog.full {
    width: 100vw;
    height: 100dvh;
    max-height: none;
    border: 0;
    border-radius: 0;
    overflow: hidden;
  }

  /* Hides the page behind a full-page dialog, which the browser would otherwise keep painting. */
  :global(body):has(dialog.full) {
    visibility: hidden;
  }

  .full .body {
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }

  dialog::backdrop {
    background: rgb(8 14 18 / 45%);
  }

  .body {
    display: grid;
    gap: var(--s4);
    padding: 0 var(--s5) var(--s5);
  }

  .head {
    position: sticky;
    top: 0;
    z-index: 1;
    margin: 0 calc(-1 * var(--s5));
    padding: var(--s2) var(--s2) var(--s2) var(--s5);
    background: var(--surface);
    border-bottom: 1px solid var(--line);
  }

  h2 {
    font-size: var(--t-l);
  }

  @media (--narrow) {
    dialog {
      width: 100vw;
      margin: auto 0 0;
      border-width: 1px 0 0;
      border-radius: var(--radius-l) var(--radius-l) 0 0;
    }

    .body {
      padding: 0 var(--s4) calc(var(--s5) + env(safe-area-inset-bottom));
    }

    .head {
      margin: 0 calc(-1 * var(--s4));
      padding-left: var(--s4);
    }
  }
</style>
