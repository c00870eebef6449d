<script lang="ts">
  import { flushSync, onMount, type ComponentProps, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import { media } from '#ui/base/kit/styles/media.ts';
  import { setConvictions } from '#ui/cluster/lies/evidence/convictions-context.ts';
  import ProtocolScope from '#ui/cluster/protocols/ProtocolScope.svelte';
  import LookBackButton from '#ui/cluster/time/LookBackButton.svelte';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import TimelineButton from '#ui/cluster/time/TimelineButton.svelte';
  import TimeRow from '#ui/cluster/time/TimeRow.svelte';
  import Inspector from '#ui/panels/inspector/Inspector.svelte';
  import type {
    InspectorState,
    InspectorTab,
  } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import TimelineLoader from '#ui/panels/timeline/TimelineLoader.svelte';
  import StageCard, { type StageParts } from './StageCard.svelte';

  /**
   * The frame of a live, a simulated and a saved cluster. It fills the window and never scrolls: the ring gets the space
   * that the rest leaves. The desk and the inspector stand beside the stage. On a phone, the desk stands below a small
   * stage, and the inspector covers both.
   */
  interface Props extends StageParts {
    /** The cluster's state at the moment that the stage shows. */
    readonly picture: StagePicture;
    readonly inspector: InspectorState;
    readonly timeBar: Omit<ComponentProps<typeof TimeRow>, 'picture'>;
    readonly bar: Snippet;
    /** The chosen tab of the inspector. */
    readonly details: Snippet;
    readonly dock?: Snippet;
    /** The message desk, while it is open. */
    readonly desk?: Snippet | undefined;
    /** The replica that has the dock, if that is not the person's own. */
    readonly docked?: ReplicaId | undefined;
  }
  const { picture, inspector, timeBar, bar, details, dock, desk, docked, ...stage }: Props =
    $props();
  const upright = new MediaQuery(media['phone-upright']);
  const timeTravel = getTimeTravel();
  setConvictions(() => picture.convictions);
  const convicted = $derived(picture.seats.filter(({ liar }) => liar === 'convicted').length);
  let panel = $state<Inspector>();
  let detailsButton = $state<HTMLElement>();

  // Only a wide window has room for both, so the inspector must not cover a desk that has just opened.
  const hasDesk = $derived(desk !== undefined);
  $effect(() => {
    if (hasDesk && !matchMedia(media.wide).matches) inspector.isOpen = false;
  });

  // Reset the scroll position that the previous page may have left.
  onMount(() => scrollTo(0, 0));

  /** Opens the inspector, and moves the focus into it. */
  export function inspect(tab?: InspectorTab) {
    flushSync(() => inspector.open(tab));
    panel?.focus();
  }

  export function inspectSeat(seat: ReplicaId) {
    inspector.seat = seat;
    inspect('Replica');
  }

  function close() {
    flushSync(() => inspector.close());
    detailsButton?.focus();
  }

  function onkeydown(event: KeyboardEvent) {
    const action = keyAction(event, event.target);
    if ((action !== 'steps' && action !== 'measured') || document.querySelector('dialog[open]')) {
      return;
    }
    event.preventDefault();
    inspect(action === 'steps' ? 'Steps' : 'Measured');
  }
</script>

<svelte:window {onkeydown} />

{#snippet opener()}
  <button
    bind:this={detailsButton}
    class={{ quiet: upright.current }}
    type="button"
    aria-expanded={inspector.isOpen}
    onclick={() => (inspector.isOpen ? close() : inspect())}
  >
    <Icon name={!upright.current ? 'details' : inspector.isOpen ? 'down' : 'up'} size={18} />Details
  </button>
{/snippet}

<div class="room">
  {@render bar()}
  <main class={{ inspecting: inspector.isOpen, 'with-desk': hasDesk }}>
    <ProtocolScope protocol={picture.header.protocol}>
      <div class="card">
        <StageCard
          {...stage}
          mine={picture.seats.find(({ id, mine }) => (docked ? id === docked : mine))}
          corner={upright.current || inspector.isOpen ? undefined : opener}
          isTimeBarOpen={timeTravel().isBarOpen}
          isPast={timeTravel().isOpen && timeTravel().picture !== null}
          isBesideDesk={hasDesk}
        >
          <TimeRow {picture} {...timeBar} />
        </StageCard>
      </div>
      {#if desk}
        <div class="desk"><ErrorBoundary>{@render desk()}</ErrorBoundary></div>
      {/if}
      {#if inspector.isOpen}
        <div class="details">
          <Inspector bind:this={panel} {inspector} {convicted} onClose={close}>
            {@render details()}
          </Inspector>
        </div>
      {/if}
    </ProtocolScope>
    {#if dock}
      <div class="dock"><ErrorBoundary>{@render dock()}</ErrorBoundary></div>
    {/if}
    {#if upright.current}
      <div class="foot"><TimelineButton /><LookBackButton />{@render opener()}</div>
    {/if}
  </main>
</div>
{#if timeTravel().timeline}<TimelineLoader {picture} />{/if}

<style>
  .room {
    display: flex;
    flex-direction: column;
    height: var(--page-height);
    overflow: clip;
  }

  main {
    position: relative;
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--s3);
    min-height: 0;
    padding: var(--s3);
  }

  .inspecting {
    grid-template-columns: minmax(0, 1fr) clamp(340px, 35vw, 640px);
  }

  .with-desk {
    grid-template-columns: minmax(0, 1fr) min(54%, 56rem);
  }

  .card,
  .desk,
  .details {
    display: grid;
    grid-row: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }

  .dock {
    z-index: 4;
    grid-column: 1 / -1;
  }

  .foot {
    display: flex;
    padding-bottom: env(safe-area-inset-bottom);
    background: var(--surface);
    border-top: 1px solid var(--line);
  }

  .foot > :global(button) {
    flex: 1 1 auto;
    min-height: 40px;
    gap: var(--s1);
    padding-inline: var(--s1);
    font-size: var(--t-s);
    border-radius: 0;
  }

  @media (--wide) {
    .with-desk.inspecting {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) clamp(340px, 30vw, 640px);
    }
  }

  @media (--not-wide) {
    .inspecting .desk {
      display: none;
    }
  }

  @media (--phone) {
    main,
    .with-desk,
    .inspecting {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
      padding: 0;
    }

    .card,
    .details {
      grid-column: 1;
      border-bottom: 1px solid var(--line);
    }

    .inspecting .card {
      visibility: hidden;
    }
  }

  @media (--phone-upright) {
    .with-desk:not(.inspecting) {
      grid-template-rows: auto minmax(0, 1fr);
    }

    .desk {
      grid-row: 2;
      border-bottom: 1px solid var(--line);
    }
  }

  /* An open message needs the height of the dock. The list has the dock below it, so that one can write. */
  @media (--phone) {
    main:not(.inspecting):has(:global([data-open-message])) :is(.dock, .foot) {
      display: none;
    }

    .with-desk .dock {
      padding-top: var(--s1);
    }

    /* The desk's title names the replica too. */
    .with-desk .dock :global(.mine .head:not(:has(button, [role='status'] *))) {
      display: none;
    }
  }

  /* The inspector also covers the dock, because only three lines would fit above it. */
  @media (--phone-sideways) {
    .with-desk:not(.inspecting) {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    }

    .details {
      position: absolute;
      inset: 0;
      grid-area: auto;
    }

    .inspecting .dock {
      visibility: hidden;
    }
  }
</style>
