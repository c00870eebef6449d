<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ReplicaId } from '#protocols/contract/ids.ts';
  import type { RoomActions } from '../actions.ts';
  import { keyAction } from '../keys.ts';
  import RoomBar from './RoomBar.svelte';
  import RoomDock from './RoomDock.svelte';
  import RoomNotes from './RoomNotes.svelte';
  import RoomSheets, { type OpenSheet } from './RoomSheets.svelte';
  import RoomStage from '../stage/RoomStage.svelte';
  import { getLookBack } from '../time/context.ts';
  import TimeFrame from '../time/TimeFrame.svelte';
  import type { RoomView } from '../../view/types.ts';
  import RoomLayout from './RoomLayout.svelte';

  /** The running room. */
  interface Props {
    readonly view: RoomView;
    readonly actions: RoomActions;
    /** Shown below the bar, for example the choice of a screen if this tab has several members. */
    readonly children?: Snippet | undefined;
  }
  const { view, actions, children }: Props = $props();

  const lookBack = getLookBack();
  const past = $derived(lookBack().picture);

  const hasOrders = $derived(view.header.facilitator || view.header.facilitation.mayTakeBack);
  let layout: RoomLayout;
  let sheet = $state<OpenSheet | null>(null);
  const open = (seat: ReplicaId) => (sheet = { kind: 'seat', seat });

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
    if (action === 'command' && !past) layout.focusCommand();
    event.preventDefault();
  }
</script>

<svelte:window {onkeydown} />

<RoomLayout
  bind:this={layout}
  time={past ? 'past' : 'live'}
  without={hasOrders ? ['run'] : ['run', 'room']}
>
  {#snippet top()}
    <RoomBar
      header={view.header}
      seats={view.seats}
      budget={view.conduct?.budget ?? null}
      onSheet={(kind) => (sheet = { kind })}
      onLeave={actions.leave}
    />
    <RoomNotes header={view.header} onTakeOver={actions.takeOver} />
    {@render children?.()}
  {/snippet}
  <TimeFrame header={view.header}>
    <RoomStage {view} events={view.events} {past} onOpen={open} />
  </TimeFrame>
  <RoomDock {view} {actions} />
</RoomLayout>

<RoomSheets {sheet} {view} seats={(past ?? view).seats} {actions} onClose={() => (sheet = null)} />
