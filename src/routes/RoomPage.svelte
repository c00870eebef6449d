<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LobbyActions, RoomActions } from '$lib/components/actions.ts';
  import GuestLobby from '#lib/components/lobby/GuestLobby.svelte';
  import Lobby from '#lib/components/lobby/Lobby.svelte';
  import ScreenNote from '#lib/components/room/ScreenNote.svelte';
  import { setRoomProtocol } from '$lib/components/protocol.ts';
  import Projector from '#lib/components/stage/Projector.svelte';
  import { setLookBack } from '#lib/components/time/context.ts';
  import Room from '#lib/components/room/Room.svelte';
  import { roomHash } from '#lib/view/page/addresses.ts';
  import { getApp } from '#lib/view/page/context.ts';
  // Loaded together with this page, not after it.
  import '#lib/view/page/app.svelte.ts';
  import { saveRun, saveTranscript } from '$lib/view/controls/export.ts';
  import { stepByHand } from '$lib/view/controls/hand.ts';
  import type { Orders } from '$lib/view/controls/orders.ts';
  import { recordedSteps } from '$lib/view/space-time/recorded-steps.ts';
  import type { RoomScreen } from '$lib/view/room-screen.svelte.ts';

  /** The screen of one member: the lobby, the running room or the projector. */
  interface Props {
    readonly screen: RoomScreen;
    readonly onLeave: () => void;
    /** `null` if this page cannot wipe the disk. */
    readonly onWipe: (() => void) | null;
    /** Opened by a link to watch: starts as a projector. */
    readonly watching?: boolean;
    readonly children?: Snippet;
  }
  const { screen, onLeave, onWipe, watching = false, children }: Props = $props();

  const app = getApp();
  const view = $derived(screen.view);
  setRoomProtocol(() => view?.header.protocol ?? 'raft');
  setLookBack(() => screen.lookBack);
  /** A watcher, or a facilitator without a seat, sees the projector until they ask for the controls. */
  let controls = $state(false);
  const seatless = $derived(view?.members.some(({ mine, wantsSeat }) => mine && !wantsSeat));
  const projecting = $derived(
    seatless && (watching || view?.header.facilitator) && !view?.header.seated && !controls,
  );

  const seated = $derived(view?.header.phase === 'running' && view.header.seated);
  $effect(() => {
    app.life.holdScreen(seated);
    return () => app.life.holdScreen(false);
  });

  const orders: Orders = $derived({
    ...screen.orders,
    takeOver: (home) => {
      controls = true;
      return screen.orders.takeOver(home);
    },
  });

  const room: RoomActions = $derived({
    ...orders,
    pull: (lever) => {
      if (lever === 'restartWiped') onWipe?.();
      else if (lever !== 'openAnother') screen.pull(lever);
    },
    operate: (operation) => screen.operate(operation),
    stepByHand: (step) => stepByHand(screen.session, step),
    setFault: (fault) => screen.setFault(fault),
    send: (command) => screen.send(command),
    inquire: (local) => screen.inquire(local),
    behave: (behaviours) => screen.session.forensics.behave(behaviours),
    saveTranscript: () => void saveTranscript(screen.session),
    findStep: recordedSteps(screen.session),
    saveRun: (options) => saveRun(screen.session, options),
    leave: () => onLeave(),
  });

  const lobby: LobbyActions = $derived({
    ...orders,
    takeSeat: () => screen.session.setWantsSeat(true),
    beScreen: () => screen.session.setWantsSeat(false),
    hrefOf: (code, route) => roomHash(code, app.rendezvous.place, route),
    leave: () => onLeave(),
  });
</script>

{#if view}
  {#if view.header.phase === 'running' && projecting}
    <Projector
      header={view.header}
      seats={view.seats}
      budget={view.forensics?.budget ?? null}
      flights={view.flights}
      events={view.events}
      onControls={() => (controls = true)}
    />
  {:else if view.header.phase === 'running'}
    <Room {view} actions={room}>
      {#if app.life.askForScreen}<ScreenNote onRead={() => app.life.screenNoteRead()} />{/if}
      {@render children?.()}
    </Room>
  {:else if !view.header.facilitator && !view.split.groups}
    <GuestLobby {view} actions={lobby} />
  {:else}
    <Lobby
      header={view.header}
      members={view.members}
      actions={lobby}
      startDisabledBecause={view.startDisabledBecause}
      split={view.split}
      bots={view.bots}
    />
  {/if}
{/if}
