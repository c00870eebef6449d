<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { keyAction } from '#ui/base/kit/keys.ts';
  import HandSeats from '#ui/panels/controls/hand/HandSeats.svelte';
  import HandSteps from '#ui/panels/controls/hand/HandSteps.svelte';
  import HealedNote from '#ui/cluster/measure/HealedNote.svelte';
  import FacilitatorTools from '#ui/panels/facilitator/FacilitatorTools.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import RoomBar from './RoomBar.svelte';
  import RoomDock from './RoomDock.svelte';
  import RoomLieWriter from './RoomLieWriter.svelte';
  import { setLieWriter } from '#ui/cluster/lies/writer.ts';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import RoomSheets, { type OpenSheet } from './RoomSheets.svelte';
  import RoomStage from '#ui/cluster/stage/RoomStage.svelte';
  import { getLookBack } from '#ui/cluster/time/context.ts';
  import TimeFrame from '#ui/cluster/time/TimeFrame.svelte';
  import type { RoomView, RoomActions } from './view.ts';
  import RoomLayout from '#ui/panels/layout/RoomLayout.svelte';
  import YouLead from './YouLead.svelte';

  /** The running room. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    /** Shown below the bar, for example the choice of a screen if this tab has several members. */
    readonly children?: Snippet | undefined;
    /** More buttons for the facilitator's menu *Room*. */
    readonly orders: Snippet;
    /** The panels for students' files. */
    readonly files: Snippet;
  }
  const { view, actions, children, orders, files }: Props = $props();

  const lookBack = getLookBack();
  const past = $derived(lookBack().picture);

  let layout: RoomLayout;
  let sheet = $state<OpenSheet | null>(null);
  const open = (seat: ReplicaId) => (sheet = { kind: 'seat', seat });

  let isWritingLie = $state(false);
  setLieWriter(() => (isWritingLie = true));

  const hand = $derived(past ? null : view.hand);
  const isByHand = $derived(view.hand !== null);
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
  isByHand={hand !== null}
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
        {@const { header, members, seats, gifts } = view}
        <div class="orders">
          <PeopleButton isTool />
          <fieldset disabled={past !== null}>
            <FacilitatorTools
              {header}
              {members}
              {seats}
              {gifts}
              hall={view.hall}
              {actions}
              children={orders}
            />
          </fieldset>
        </div>
      {/if}
    </RoomBar>
  {/snippet}
  {#snippet notes()}
    <RoomNotes header={view.header} {actions} />
    {#key view.header.epoch}<HealedNote
        seats={view.seats}
        onCheck={() => (sheet = { kind: 'answers' })}
      />{/key}
    {@render children?.()}
  {/snippet}
  <TimeFrame header={view.header}>
    <RoomStage {view} events={view.events} {past} onOpen={open} />
  </TimeFrame>
  <div class="side">
    {#if hand}
      <div class="steps" data-panel="mine">
        <HandSeats seats={view.seats} quorum={view.header.quorum} onOpen={open} />
        <HandSteps waiting={hand} seats={view.seats} onStep={actions.stepByHand} />
      </div>
    {/if}
    <RoomDock {view} {actions} {files} />
  </div>
</RoomLayout>

<YouLead seats={view.seats} quorum={view.header.quorum} />
<RoomSheets {sheet} {view} seats={(past ?? view).seats} {actions} onClose={() => (sheet = null)} />
{#if isWritingLie}<RoomLieWriter {view} {actions} onClose={() => (isWritingLie = false)} />{/if}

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
