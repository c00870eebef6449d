<script lang="ts">
  import { flushSync, onMount, type Snippet } from 'svelte';
  import RoomTabs, { type PanelTabId } from './RoomTabs.svelte';

  /**
   * The layout that a running room and a simulated cluster share: pictures left, controls right. On a phone the ring
   * stays, and tabs switch the rest.
   */
  interface Props {
    /** The stage shows a room that runs, its past, or a simulated cluster. */
    readonly time: 'live' | 'past' | 'simulated';
    /** People deliver the messages. On a phone, those take the place of the ring. */
    readonly isByHand: boolean;
    /** The tabs that would be empty. */
    readonly without: readonly PanelTabId[];
    readonly bar: Snippet;
    /** Below the bar. */
    readonly notes: Snippet;
    /** The stage and the controls. */
    readonly children: Snippet;
  }
  const { time, isByHand, without, bar, notes, children }: Props = $props();
  let tab = $state<PanelTabId>('mine');

  // The page before, such as a long lobby, may have been scrolled.
  onMount(() => scrollTo(0, 0));

  /** Scrolls to the chosen panel if it begins out of sight. */
  function choose(next: PanelTabId) {
    flushSync(() => (tab = next));
    const top = document.querySelector(`[data-panel~='${next}']`)?.getBoundingClientRect().top ?? 0;
    if (top > 0.7 * innerHeight) scrollBy({ top: top - 0.4 * innerHeight });
  }

  export function showTab(next: PanelTabId) {
    tab = next;
  }

  export function focusCommand() {
    // Update the page at once, or the next letters typed would be lost.
    flushSync(() => (tab = 'write'));
    document.querySelector<HTMLElement>('[data-command]')?.focus();
  }
</script>

<div class="room {time}" class:hand={isByHand} data-tab={tab}>
  {@render bar()}
  <div class="notes">{@render notes()}</div>
  <main>{@render children()}</main>
  <RoomTabs chosen={tab} {without} onChoose={choose} />
</div>

<style>
  .room {
    display: flex;
    flex-direction: column;
    height: 100dvh;
  }

  main {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) clamp(320px, 27vw, 420px);
    min-height: 0;
  }

  @media (--phone) {
    .room {
      --tabs-below: 53px;
      --time-bar: 53px;
      --ring: 44dvh;
      /* How much of the lower end of the screen the bars cover. */
      --covered: calc(var(--tabs-below) + var(--time-bar) + env(safe-area-inset-bottom));

      height: auto;
      min-height: 100dvh;
      padding-bottom: var(--covered);
    }

    .past {
      --time-bar: 172px;
      --ring: 36dvh;
    }

    .simulated {
      --time-bar: 108px;
      --ring: 40dvh;
    }

    main {
      display: block;
    }

    /* Shows one tab; the others keep their state. A panel with an open dialog stays visible when a tablet is turned. */
    .room :global([data-panel]:where(:not(:has(dialog[open])))) {
      display: none;
    }

    .room[data-tab='mine'] :global([data-panel~='mine']),
    .room[data-tab='write'] :global([data-panel~='write']),
    .room[data-tab='log'] :global([data-panel~='log']),
    .room[data-tab='state'] :global([data-panel~='state']),
    .room[data-tab='events'] :global([data-panel~='events']),
    .room[data-tab='run'] :global([data-panel~='run']) {
      display: block;
    }
  }

  @media (--phone-upright) {
    .hand[data-tab='mine'] :global(.stage > .ring) {
      display: none;
    }

    /*
     * The six buttons stand right above the bars, and the ring takes the height that is left. The panels after the
     * buttons hang below the screen, and the page scrolls to them. In a simulated run by hand, the table of messages
     * scrolls in the place of the ring.
     */
    .room[data-tab='mine']:is(.simulated, :not(.hand)) {
      --time-bar: 53px;

      height: 100dvh;

      &.past {
        --time-bar: 172px;
      }

      .notes {
        flex: 0 1 auto;
        min-height: 0;
        overflow: auto;
      }

      main {
        display: flex;
        flex: 1 0 auto;
        flex-direction: column;
      }

      main > :global(.frame) {
        display: flex;
        flex: 1 1 0;
        gap: 0;
        min-height: 80px;
        overflow: hidden auto;
      }

      :global(.stage) {
        position: relative;
        flex: 1 0 auto;
        min-height: 200px;
      }

      :global(.stage > .ring) {
        position: absolute;
        inset: 0;
        height: auto;
      }

      :global(aside > .rest) {
        /* A tall phone shows the first row of the rest. */
        height: clamp(0px, 10 * (100dvh - 700px), 54px);
      }

      :global(aside > .rest)::after {
        flex: 0 0 var(--covered);
        content: '';
      }
    }

    /* The table of messages needs the height, and has most of these buttons too. */
    .simulated.hand :global(.my-replica > .buttons) {
      grid-template-columns: repeat(6, minmax(0, 1fr));
      gap: 2px;

      :global(button) {
        font-size: 0.75rem;
      }
    }

    /* Here the time bar has one row. */
    .room.simulated[data-tab='mine'] :global(.time-bar) {
      flex-wrap: nowrap;

      :global(.controls) {
        flex: none;
        order: 0;
      }

      :global(:is(.milestones, label)) {
        display: none;
      }
    }
  }

  /* A phone in landscape has little height: the ring stays at the left, and the rest scrolls at its right. */
  @media (--phone-sideways) {
    .room {
      --tabs-below: 0px;
      --tabs-beside: 64px;

      padding: 0 calc(64px + env(safe-area-inset-right)) var(--time-bar) 48vw;
    }

    .past {
      --time-bar: 120px;
    }

    .simulated {
      --time-bar: 53px;
    }
  }
</style>
