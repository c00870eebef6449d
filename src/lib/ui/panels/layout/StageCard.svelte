<script lang="ts" module>
  import type { Snippet } from 'svelte';

  /** What a screen puts on the stage. */
  export interface StageParts {
    readonly headline: Snippet;
    /**
     * Notices below the headline, most urgent first. Of those with a button only the first is shown, except for the
     * classes `.choices` and `.always`.
     */
    readonly notices?: Snippet;
    readonly ring: Snippet;
  }
</script>

<script lang="ts">
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import UnstoredWrites, {
    showsUnstoredWrites,
  } from '#ui/panels/controls/device/UnstoredWrites.svelte';

  /** The stage's card: the headline, the ring, and below them the row with the log and the time bar. */
  interface Props extends StageParts {
    /** The replica that has the dock. Its lying disk is drawn beside the ring. */
    readonly mine: SeatView | undefined;
    /** A button beside the headline. */
    readonly corner: Snippet | undefined;
    readonly isTimeBarOpen: boolean;
    /** Whether the stage shows a past moment of a live room. */
    readonly isPast: boolean;
    readonly isBesideDesk: boolean;
    /** The row below the ring. */
    readonly children: Snippet;
  }
  const {
    headline,
    notices,
    ring,
    mine,
    corner,
    isTimeBarOpen,
    isPast,
    isBesideDesk,
    children,
  }: Props = $props();
</script>

<div
  data-stage
  class={['stage surface', { past: isPast, timed: isTimeBarOpen, 'small-stage': isBesideDesk }]}
>
  <div class="head">
    <div class="sentence"><ErrorBoundary>{@render headline()}</ErrorBoundary></div>
    {#if corner}<div class="corner">{@render corner()}</div>{/if}
    <div class="notices">{@render notices?.()}</div>
  </div>
  <div class="middle">
    <div class="drawing">
      <section aria-label="Cluster"><ErrorBoundary>{@render ring()}</ErrorBoundary></section>
      {#if mine && showsUnstoredWrites(mine)}
        <div class="tray"><UnstoredWrites seat={mine} /></div>
      {/if}
    </div>
  </div>
  <div class="below">{@render children()}</div>
</div>

<style>
  .stage {
    display: grid;
    grid-template: 'head' fit-content(55%) 'middle' minmax(0, 1fr) 'below' auto / minmax(0, 1fr);
  }

  /* Beside the desk, a long headline takes room from the ring instead of shrinking. */
  .small-stage {
    --reason-min: 12px;
  }

  .past {
    border-color: var(--ink);
    box-shadow: 0 0 0 2px var(--ink);
  }

  .head {
    position: relative;
    display: grid;
    grid-area: head;
    grid-template-columns: minmax(0, 1fr) auto;
    align-content: start;
    min-height: 0;
    padding: var(--s3) var(--s4) 0;
    overflow: hidden auto;
    scrollbar-width: thin;
  }

  .corner {
    padding-left: var(--s3);
  }

  .notices {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s1);
  }

  /* Of the notices with a button, show only the first, which is the most urgent. */
  .notices > :global(:not(.choices):has(button) ~ :not(.choices, .always):has(button)) {
    display: none;
  }

  /* A low window has room for only one notice. */
  .notices > :global(.always) {
    order: -1;
  }

  .middle {
    grid-area: middle;
    min-height: 0;
    container-type: inline-size;
  }

  .drawing {
    display: flex;
    gap: var(--s3);
    height: 100%;
    padding: var(--s1) var(--s4) var(--s2);
  }

  section {
    position: relative;
    flex: 1 1 0;
    min-width: 0;
    min-height: 0;
  }

  .tray {
    flex: 0 0 14rem;
    align-self: end;
  }

  .below {
    grid-area: below;
    border-radius: inherit;
  }

  @container (max-width: 640px) {
    .drawing {
      flex-direction: column;
      gap: var(--s1);
    }

    .tray {
      --tray-padding: 0 var(--s2);

      flex: none;
      align-self: stretch;
    }
  }

  @media (--phone) {
    .stage {
      border: 0;
      border-radius: 0;
      box-shadow: none;
    }

    .head {
      padding: var(--s2) var(--s3) 0;
    }

    .drawing {
      padding: 2px var(--s1);
    }
  }

  /* The desk leaves a phone room for the headline and a small ring. */
  @media (--phone) {
    .small-stage:not(.timed) .below {
      display: none;
    }
  }

  @media (--phone-upright) {
    .small-stage {
      grid-template-rows: fit-content(24dvh) max(100px, 70dvh - 350px) auto;
    }

    .small-stage .head :global(.headline:not([data-overflowing])) {
      height: 3.5rem;
    }
  }

  /* A phone in landscape mode has little height, so give the ring all of it and put the rest on its left. */
  @media (--phone-sideways) {
    .stage {
      grid-template:
        'head middle' minmax(0, 1fr)
        'below middle' auto / minmax(0, 3fr) minmax(0, 4fr);
    }

    .timed {
      grid-template-areas: 'head middle' 'below below';
    }

    .head {
      --headline-height: 5.5rem;

      padding: var(--s1) 0 0 var(--s2);
    }

    /* Beside the desk, the stage is too narrow for two columns. */
    .small-stage:not(.timed) {
      grid-template: 'head' fit-content(45%) 'middle' minmax(0, 1fr) / minmax(0, 1fr);
    }

    .small-stage .head {
      --headline-height: 3rem;
    }

    .corner {
      padding-left: var(--s1);
    }

    .corner :global(button) {
      flex-direction: column;
      gap: 0;
      padding: 2px var(--s1);
      font-size: 11px;
    }
  }
</style>
