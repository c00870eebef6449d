<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import ReplicaRow from '#ui/panels/controls/by-hand/ReplicaRow.svelte';
  import ManualSteps from '#ui/panels/controls/by-hand/ManualSteps.svelte';
  import LinearizabilityCheckOffer from '#ui/cluster/measure/LinearizabilityCheckOffer.svelte';
  import FacilitatorTools from '#ui/panels/facilitator/FacilitatorTools.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import RoomBar from './RoomBar.svelte';
  import RoomControls from './RoomControls.svelte';
  import { setLieEditorOpener } from '#ui/cluster/lies/lie-editor-context.ts';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import RoomSheets, { type OpenSheet } from './RoomSheets.svelte';
  import RoomStage from '#ui/cluster/stage/RoomStage.svelte';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import TimeBarLayout from '#ui/cluster/time/TimeBarLayout.svelte';
  import type { RoomView, RoomActions } from './room-view.ts';
  import RoomLayout from '#ui/panels/layout/RoomLayout.svelte';
  import NewLeaderOverlay from './NewLeaderOverlay.svelte';

  /** The running room. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    /** Shown below the bar, for example the choice of a screen if this tab has several members. */
    readonly children?: Snippet | undefined;
    /** More buttons for the facilitator's menu *Room*. */
    readonly menuItems: Snippet;
    /** The panels for students' files. */
    readonly files: Snippet;
    /** The sheet in which a person writes a lie. */
    readonly lieEditor: Snippet<[onClose: () => void]>;
  }
  const { view, actions, children, menuItems, files, lieEditor }: Props = $props();

  const timeTravel = getTimeTravel();
  const past = $derived(timeTravel().picture);

  let layout: RoomLayout;
  let sheet = $state<OpenSheet | null>(null);
  const open = (seat: ReplicaId) => (sheet = { kind: 'seat', seat });

  let isWritingLie = $state(false);
  setLieEditorOpener(() => (isWritingLie = true));

  const pendingSteps = $derived(past ? null : view.pendingSteps);
  const isByHand = $derived(view.pendingSteps !== null);
  $effect(() => {
    if (isByHand) layout.showTab('mine');
  });

  function onkeydown(event: KeyboardEvent) {
    const action = keyAction(event, event.target);
    if (action === null || document.querySelector('dialog[open]')) return;
    if (action === 'legend' || action === 'measured' || action === 'steps') {
      sheet = { kind: action };
    }
    // In the past, the controls are closed.
    if (action === 'freeze' && view.header.facilitator && !past) {
      void actions.freeze(!view.header.frozen);
    }
    if (action === 'command' && !past) layout.focusCommand();
    event.preventDefault();
  }
</script>

<svelte:window {onkeydown} />

<RoomLayout
  bind:this={layout}
  time={past ? 'past' : 'live'}
  isByHand={pendingSteps !== null}
  without={['run']}
>
  {#snippet bar()}
    <RoomBar
      header={view.header}
      seats={view.seats}
      budget={view.forensics?.budget ?? null}
      onSheet={(kind) => (sheet = { kind })}
      onLeave={actions.leave}
    >
      {#if view.header.facilitator}
        {@const { header, members, seats, seatTransfers } = view}
        <div class="orders">
          <PeopleButton isTool />
          <fieldset disabled={past !== null}>
            <FacilitatorTools
              {header}
              {members}
              {seats}
              {seatTransfers}
              hall={view.hall}
              {actions}
              children={menuItems}
            />
          </fieldset>
        </div>
      {/if}
    </RoomBar>
  {/snippet}
  {#snippet notes()}
    <RoomNotes header={view.header} {actions} />
    {#key view.header.epoch}<LinearizabilityCheckOffer
        seats={view.seats}
        onCheck={() => (sheet = { kind: 'answers' })}
      />{/key}
    {@render children?.()}
  {/snippet}
  <TimeBarLayout header={view.header}>
    <RoomStage {view} events={view.events} {past} onOpen={open} />
  </TimeBarLayout>
  <div class="side">
    {#if pendingSteps}
      <div class="steps" data-panel="mine">
        <ReplicaRow seats={view.seats} quorum={view.header.quorum} onOpen={open} />
        <ManualSteps waiting={pendingSteps} seats={view.seats} onStep={actions.stepByHand} />
      </div>
    {/if}
    <RoomControls {view} {actions} {files} />
  </div>
</RoomLayout>

<NewLeaderOverlay seats={view.seats} quorum={view.header.quorum} />
<RoomSheets {sheet} {view} seats={(past ?? view).seats} {actions} onClose={() => (sheet = null)} />
{#if isWritingLie}{@render lieEditor(() => (isWritingLie = false))}{/if}

<style>
  .orders {
    display: flex;
  }

  /* Disables the facilitator's tools while their person looks back, and changes nothing else. */
  fieldset {
    display: contents;
  }

  @media (--wide) {
    .orders {
      margin-inline: var(--s1);
      padding-inline: var(--s1);
      border-inline: 1px solid var(--line);
    }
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

  @media (--phone) {
    .side {
      display: block;
      flex: none;
    }
  }
</style>
