<script lang="ts">
  import type { FlightView } from '../../view/flights.ts';
  import type { EventLine, RoomHeader, SeatView } from '../../view/types.ts';
  import type { BudgetView } from '../../view/forensics-types.ts';
  import EventList from '../panels/EventList.svelte';
  import FaultBudget from '../panels/FaultBudget.svelte';
  import Icon from '../parts/Icon.svelte';
  import Invite from '../lobby/Invite.svelte';
  import Ring from './Ring.svelte';
  import RoomNotes from '../room/RoomNotes.svelte';
  import { roomProtocol } from '../protocol.ts';
  import { getLookBack } from '../time/context.ts';
  import TimeFrame from '../time/TimeFrame.svelte';
  import { lyingOf } from '../budget.ts';
  import { outlook, vitalsSentence } from '../words.ts';

  /** The screen for a projector, readable from the back of a room. Its only button opens the controls. */
  interface Props {
    readonly header: RoomHeader;
    readonly seats: readonly SeatView[];
    readonly budget: BudgetView | null;
    readonly flights: readonly FlightView[];
    readonly events: readonly EventLine[];
    /** Back to the facilitator's controls. */
    readonly onControls?: (() => void) | undefined;
  }
  const { header, seats, budget, flights, events, onControls }: Props = $props();
  const lookBack = getLookBack();
  const shown = $derived(lookBack().picture ?? { header, seats, flights });
  const room = roomProtocol();
  const hope = $derived(outlook(header, room.screen.terms, lyingOf(budget, seats)));
</script>

<main class:frozen={header.frozen} class:past={lookBack().picture !== null}>
  <TimeFrame {header}>
    <section class="stage" aria-label="Cluster">
      <Ring seats={shown.seats} flights={shown.flights} quorum={shown.header.quorum} large />
    </section>
  </TimeFrame>
  <aside>
    <Invite code={header.code} url={header.inviteUrl} bare />
    <div class="vitals number">
      <p class="sentence">{vitalsSentence(header)}</p>
      <p class="tone-{hope.tone} hope">{hope.text}</p>
      {#if budget}<p><FaultBudget {budget} {seats} title={header.protocolTitle} /></p>{/if}
      <p class="soft">Epoch {header.epoch}, {header.protocolTitle}</p>
      <RoomNotes {header} />
      {#if header.locked}<p class="soft"><Icon name="lock" size={18} /> The room is locked</p>{/if}
    </div>
    <div class="events"><EventList {events} bare linesMax={40} /></div>
    {#if onControls}
      <button class="quiet" type="button" onclick={onControls}>
        <Icon name="right" />Controls
      </button>
    {/if}
  </aside>
</main>

<style>
  main {
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(300px, 29vw, 620px);
    gap: var(--s3);
    height: 100dvh;
    background: var(--surface);
  }

  .stage {
    flex: 1;
    min-width: 0;
    min-height: 0;
    padding: var(--s4);
    background: var(--surface);
    border-radius: var(--radius-l);
  }

  aside {
    display: grid;
    grid-template-rows: auto auto minmax(0, 1fr) auto;
    gap: var(--s4);
    min-height: 0;
    padding: var(--s4);
    border-left: 1px solid var(--line);
    background: var(--paper);
    font-size: clamp(1rem, 0.6rem + 0.9vw, 1.6rem);
  }

  aside :global(.qr) {
    max-width: min(100%, 34dvh);
  }

  .vitals {
    display: grid;
    gap: 2px;
    line-height: 1.25;
  }

  .sentence {
    font-size: 1.35em;
    font-weight: 650;
  }

  .hope {
    font-size: 1.1em;
    font-weight: 600;
  }

  .events {
    display: flex;
    min-height: 0;
    --t-s: 0.75em;
  }

  @media (max-width: 760px), (max-height: 500px) and (orientation: landscape) {
    main {
      --time-bar: 57px;

      padding-bottom: var(--time-bar);
    }

    .stage {
      height: 100%;
    }

    .past {
      --time-bar: 172px;
    }
  }

  @media (max-height: 500px) {
    .past {
      --time-bar: 120px;
    }

    aside {
      grid-template-rows: none;
      overflow: auto;
    }
  }

  @media (max-width: 760px) and (orientation: portrait) {
    main {
      grid-template-columns: minmax(0, 1fr);
      grid-template-rows: 60dvh auto;
      height: auto;
    }
  }
</style>
