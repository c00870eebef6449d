<script lang="ts">
  import type { Attachment } from 'svelte/attachments';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { upgradeNotes, type UpgradeNoteKind } from './upgrade-notes.ts';

  /** A note that tells who must reload the page, and why. It overlays the page, so the layout does not shift. */
  const { kind, onClose }: { kind: UpgradeNoteKind; onClose: () => void } = $props();
  const { title, text, offersReload } = $derived(upgradeNotes[kind]);

  // A popover also appears above an open sheet whose code failed to load. Browsers without popovers (Safari before 17,
  // Firefox before 125) position the note by CSS alone.
  const showAsPopover: Attachment<HTMLElement> = (note) => note.showPopover?.();
</script>

{#key kind}
  <aside {@attach showAsPopover} popover="manual" aria-label="Version">
    <div role="alert">
      <strong><Text value={title} /></strong>
      <p class="small"><Text value={text} /></p>
    </div>
    <button class="icon quiet" type="button" aria-label="Close this note" onclick={onClose}>
      <Icon name="close" />
    </button>
    {#if offersReload}
      <button class="primary" type="button" onclick={() => location.reload()}>Reload</button>
    {/if}
  </aside>
{/key}

<style>
  aside {
    position: fixed;
    inset: 0 0 auto;
    z-index: 30;
    display: flex;
    gap: var(--s2) var(--s3);
    align-items: center;
    width: min(640px, 100vw - 2 * var(--s2));
    margin: max(var(--s2), env(safe-area-inset-top)) auto auto;
    padding: var(--s3) var(--s2) var(--s3) var(--s4);
    color: var(--ink);
    background: var(--unknown-wash);
    border: 1px solid var(--unknown);
    border-radius: var(--radius-l);
    box-shadow: var(--lift);
  }

  div {
    flex: 1;
  }

  button {
    flex: none;
  }

  @media (--not-narrow) {
    .icon {
      order: 1;
    }
  }

  @media (--narrow) {
    aside {
      flex-wrap: wrap;
      align-items: start;
    }

    .primary {
      width: calc(100% - var(--s2));
    }
  }
</style>
