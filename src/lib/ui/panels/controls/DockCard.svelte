<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import DockLineText from './DockLineText.svelte';
  import type { DockLine } from './dock-line.ts';

  /** One of the dock's two cards: a title and a status line above a row of controls. The dock sets both row heights. */
  interface Props {
    readonly title: string;
    /** Whether a phone shows the title too. */
    readonly isTitleNeeded?: boolean;
    readonly line: DockLine;
    /** Whether a screen reader reads the line when it changes. */
    readonly isAnnounced: boolean;
    /** A button beside the title. Both then get the colour with which the ring marks the replica that has the dock. */
    readonly afterTitle?: Snippet | undefined;
    readonly afterLine?: Snippet | undefined;
    readonly children: Snippet;
  }
  const {
    title,
    isTitleNeeded = false,
    line,
    isAnnounced,
    afterTitle,
    afterLine,
    children,
  }: Props = $props();
</script>

<div class={['head', { titled: isTitleNeeded }]}>
  <div class={['title', { marked: afterTitle }]}>
    <h2 class="ellipsis"><Text value={title} /></h2>
    {@render afterTitle?.()}
  </div>
  <div class="line">
    <div role="status">
      {#if isAnnounced}<DockLineText {line} />{/if}
    </div>
    {#if !isAnnounced}<DockLineText {line} />{/if}
  </div>
  {#if afterLine}<div class="after-line row">{@render afterLine()}</div>{/if}
</div>
<div class="controls">{@render children()}</div>

<style>
  .head {
    --lines: 2;
    /* The buttons in this row are smaller than usual. */
    --touch: 28px;

    position: relative;
    display: flex;
    gap: 0 var(--s2);
    align-items: center;
    height: var(--dock-head);
  }

  .title {
    display: flex;
    flex: none;
    align-items: center;
    max-width: 45%;
  }

  .marked {
    padding-left: var(--s3);
    color: var(--surface);
    background: var(--ok);
    border-radius: 1em;
  }

  h2 {
    font-size: var(--t-m);
  }

  .after-line {
    flex: none;
  }

  .head > :not(.title) :global(button) {
    padding: 0 var(--s2);
    font-size: var(--t-s);
    white-space: nowrap;
  }

  .line {
    flex: 1 1 0;
    min-width: 0;
    text-align: right;
  }

  .controls {
    display: flex;
    gap: var(--s2);
    height: var(--dock-controls);
  }

  @media (--phone) {
    .head {
      --line-size: var(--t-xs);
    }

    .marked {
      --touch: 24px;
      padding-left: var(--s2);
    }

    .marked h2 {
      font-size: var(--t-s);
    }

    .head:not(.titled) .title {
      position: absolute;
      width: 1px;
      clip-path: inset(50%);
    }

    .head:not(.titled) .line {
      text-align: left;
    }

    .controls {
      gap: 6px;
    }
  }

  @media (--phone-sideways) {
    .head {
      --touch: 24px;
      --line-size: 11px;
    }

    h2 {
      font-size: var(--t-xs);
    }
  }
</style>
