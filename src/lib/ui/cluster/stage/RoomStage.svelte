<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import EventList from './EventList.svelte';
  import ForkNote from './ForkNote.svelte';
  import LogNotes from './log/LogNotes.svelte';
  import DecisionTable from './log/DecisionTable.svelte';
  import Panel from '#ui/base/kit/Panel.svelte';
  import { getRoomProtocol, setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import ProtocolDetail from './ProtocolDetail.svelte';
  import Ring from './ring/Ring.svelte';
  import type { PastStagePicture, StagePicture } from '#ui/cluster/time/stage-history.ts';
  import StorePanel from './StorePanel.svelte';
  import { committedSentence, storeSentence } from './captions.ts';
  import ErrorBoundary from '#ui/base/kit/ErrorBoundary.svelte';
  import type { EventLogLine } from '#ui/cluster/model/events/event-log.ts';

  /**
   * The stage draws one moment of a live, simulated or saved cluster: the ring (ring/) with the events below it, and the
   * logs (log/) with the state below them. legend/ explains their marks.
   */
  interface Props {
    readonly view: Omit<StagePicture, 'convictions' | 'isForked'>;
    readonly events: readonly EventLogLine[];
    /** The moment to show instead; `null`: the room as it is now. */
    readonly past: PastStagePicture | null;
    readonly onOpen: (seat: ReplicaId) => void;
  }
  const { view, events, past, onOpen }: Props = $props();
  // An earlier epoch may have run another protocol.
  setRoomProtocol(() => (past ?? view).header.protocol);
  const shown = $derived(past ?? view);
  const room = getRoomProtocol();
  const terms = $derived(room.screen.terms);
  const closeUp = $derived(room.screen.closeUp);
</script>

<div class="stage" class:close={closeUp !== null} class:bare={room.screen.instances}>
  <section class="ring surface" aria-label="Cluster">
    <ErrorBoundary>
      <Ring seats={shown.seats} flights={shown.flights} quorum={shown.header.quorum} {onOpen} />
    </ErrorBoundary>
  </section>
  <div class="events" data-panel="events">
    <Panel title="Events" fill><EventList {events} /></Panel>
  </div>
  <div class="log" data-panel="log">
    <Panel
      title={terms.logs}
      summary={room.screen.instances || room.screen.isUnordered
        ? ''
        : committedSentence(shown.seats, terms)}
      fill
    >
      <ForkNote seats={shown.seats} />
      {#if closeUp}<ProtocolDetail load={closeUp} of={shown} />{/if}
      <DecisionTable seats={shown.seats} removed={past?.removed} />
      <LogNotes seats={shown.seats} />
    </Panel>
  </div>
  {#if !room.screen.instances}<div class="store" data-panel="state">
      <Panel title="State" summary={storeSentence(shown.store)} fill>
        <StorePanel store={shown.store} now={past && past !== view ? view.store : undefined} />
      </Panel>
    </div>{/if}
</div>

<style>
  .stage {
    display: grid;
    flex: 1;
    grid-template-areas:
      'ring log'
      'events log'
      'events store';
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.2fr);
    grid-template-rows: minmax(0, 1.85fr) minmax(0, 0.3fr) minmax(0, 0.6fr);
    gap: var(--s3);
    min-width: 0;
    min-height: 0;
  }

  /* The picture of the current decisions needs more height than the state. */
  .stage.close {
    grid-template-rows: minmax(0, 1.85fr) minmax(0, 0.48fr) minmax(72px, 0.42fr);
  }

  .bare .log {
    grid-row-end: store;
  }

  .close .log :global(.content) {
    overflow: auto;
  }

  /* It takes what the picture leaves, and shows its newest rows there. */
  .close .log :global(.framed) {
    min-height: 116px;
  }

  .ring {
    grid-area: ring;
    min-width: 0;
    min-height: 0;
  }

  .events {
    grid-area: events;
    min-width: 0;
    min-height: 0;
  }

  .log {
    grid-area: log;
    min-width: 0;
    min-height: 0;
  }

  .store {
    grid-area: store;
    min-width: 0;
    min-height: 0;
  }

  @media (max-width: 1160px) {
    .stage,
    .stage.close {
      grid-template-areas: 'ring' 'log' 'events' 'store';
      grid-template-columns: minmax(0, 1fr);
      grid-template-rows: minmax(380px, 1.3fr) minmax(220px, 1fr) 220px 200px;
      overflow: auto;
    }

    .stage.close {
      grid-template-rows: minmax(380px, 1.3fr) minmax(440px, 1.6fr) 220px 200px;
    }
  }

  @media (max-width: 1160px) {
    .stage.bare {
      grid-template-areas: 'ring' 'log' 'events';
      grid-template-rows: minmax(380px, 1.3fr) minmax(440px, 1.6fr) 220px;
    }

    .bare .log {
      grid-row-end: log;
    }
  }

  /* A frame in a slide: ring and logs fill its height side by side, and the rest scrolls. */
  @media (900px <= width <= 1160px) and (--short) and (--not-phone) {
    .stage,
    .stage.close,
    .stage.bare {
      grid-template: 'ring log' max(200px, 100%) 'events store' 220px / minmax(0, 1fr) minmax(
          0,
          1fr
        );
    }
  }

  @media (--phone) {
    .stage {
      display: block;
      padding: 0;
      overflow: visible;
    }

    .ring {
      height: min(104vw, var(--ring));
      border-width: 0 0 1px;
      border-radius: 0;
    }

    .events,
    .log,
    .store {
      height: auto;
      padding: var(--s2);
    }

    .events :global(.box) {
      max-height: 60dvh;
    }

    .log :global(.framed) {
      max-height: 52dvh;
    }
  }

  @media (--phone-sideways) {
    .ring {
      position: fixed;
      inset: 0 auto var(--time-bar) 0;
      width: 48vw;
      height: auto;
      padding-left: env(safe-area-inset-left);
      border-width: 0 1px 0 0;
    }
  }
</style>
