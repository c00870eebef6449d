<script lang="ts">
  import { flushSync, type Snippet } from 'svelte';
  import type { ReplicaId } from '#protocols/contract/ids.ts';
  import type { RoomActions } from '../actions.ts';
  import { keyAction } from '../keys.ts';
  import HandSeats from '../panels/HandSeats.svelte';
  import HandSteps from '../panels/HandSteps.svelte';
  import RoomBar from './RoomBar.svelte';
  import RoomDock from './RoomDock.svelte';
  import RoomNotes from './RoomNotes.svelte';
  import RoomSheets, { type OpenSheet } from './RoomSheets.svelte';
  import RoomStage from '../stage/RoomStage.svelte';
  import { getLookBack } from '../time/context.ts';
  import TimeFrame from '../time/TimeFrame.svelte';
  import type { RoomView } from '../../view/types.ts';
  import RoomTabs, { type TabId } from './RoomTabs.svelte';

  /** The running room: pictures left, controls right. On a phone the ring stays, and tabs switch the rest. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    /** Shown below the bar, for example the choice of a screen if this tab has several members. */
    readonly children?: Snippet | undefined;
  }
  const { view, actions, children }: Props = $props();

  const lookBack = getLookBack();
  const past = $derived(lookBack().picture);

  let tab = $state<TabId>('mine');
  let sheet = $state<OpenSheet | null>(null);
  const open = (seat: ReplicaId) => (sheet = { kind: 'seat', seat });

  const hand = $derived(past ? null : view.hand);
  const isByHand = $derived(view.hand !== null);
  $effect(() => {
    if (isByHand) tab = 'mine';
  });

  function onkeydown(event: KeyboardEvent) {
    const action = keyAction(event, event.target);
    if (action === null || sheet !== null) return;
    if (action === 'legend' || action === 'measured' || action === 'steps') {
      sheet = { kind: action };
    }
    // In the past, the controls are closed.
    if (action === 'freeze' && view.header.facilitator && !past) {
      void actions.freeze(!view.header.frozen);
    }
    if (action === 'command' && !past) {
      // Update the page at once, or the next letters typed would be lost.
      flushSync(() => (tab = 'write'));
      document.querySelector<HTMLElement>('[data-command]')?.focus();
    }
    event.preventDefault();
  }
</script>

<svelte:window {onkeydown} />

<div class="room" class:past class:hand data-tab={tab}>
  <RoomBar
    header={view.header}
    seats={view.seats}
    budget={view.conduct?.budget ?? null}
    onSheet={(kind) => (sheet = { kind })}
    onLeave={actions.leave}
  />
  <RoomNotes header={view.header} onTakeOver={actions.takeOver} />
  {@render children?.()}
  <main>
    <TimeFrame header={view.header}>
      <RoomStage {view} events={view.events} {past} onOpen={open} />
    </TimeFrame>
    <div class="side">
      {#if hand}
        <div class="steps" data-panel="mine">
          <HandSeats seats={view.seats} quorum={view.header.quorum} onOpen={open} />
          <HandSteps {hand} {view} onStep={actions.stepByHand} />
        </div>
      {/if}
      <RoomDock {view} {actions} />
    </div>
  </main>
  <RoomTabs
    chosen={tab}
    room={view.header.facilitator || view.header.facilitation.mayTakeBack}
    onChoose={(next) => (tab = next)}
  />
</div>

<RoomSheets {sheet} {view} seats={(past ?? view).seats} {actions} onClose={() => (sheet = null)} />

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

  .side {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }

  /* Its height is fixed, so that the controls below do not move when a message arrives. */
  .steps {
    flex: 0 0 58%;
    overflow: auto;
    border-bottom: 1px solid var(--line-strong);
    scrollbar-width: thin;
  }

  @media (max-width: 760px) and (orientation: portrait) {
    .hand[data-tab='mine'] :global([aria-label='Cluster']) {
      display: none;
    }
  }

  @media (max-width: 760px), (max-height: 500px) and (orientation: landscape) {
    .room {
      --tabs-below: 61px;
      --time-bar: 57px;
      --ring: 52dvh;

      height: auto;
      min-height: 100dvh;
      padding-bottom: calc(64px + var(--time-bar) + env(safe-area-inset-bottom));
    }

    .past {
      --time-bar: 172px;
      --ring: 36dvh;
    }

    main,
    .side {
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
    .room[data-tab='room'] :global([data-panel~='room']) {
      display: block;
    }
  }

  /* A phone in landscape has little height: the ring stays at the left, and the rest scrolls at its right. */
  @media (max-height: 500px) and (orientation: landscape) {
    .room {
      --tabs-below: 0px;
      --tabs-beside: 64px;

      padding: 0 calc(64px + env(safe-area-inset-right)) var(--time-bar) 48vw;
    }

    .past {
      --time-bar: 120px;
    }
  }
</style>
