<script lang="ts">
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { getRoomProtocol, setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import ProtocolDetail from './ProtocolDetail.svelte';
  import ForkNote from './ForkNote.svelte';
  import LogNotes from './log/LogNotes.svelte';
  import DecisionTable from './log/DecisionTable.svelte';
  import RingWithCaption from './RingWithCaption.svelte';
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';
  import { watchWidth } from '#ui/base/kit/layout/watch-width.ts';

  /** The ring, with the protocol's detailed picture or the logs beside it. A phone shows only the ring. */
  interface Props {
    readonly picture: Pick<StagePicture, 'header' | 'seats' | 'flights' | 'lie'>;
  }
  const { picture }: Props = $props();
  const { header, seats } = $derived(picture);
  setRoomProtocol(() => header.protocol);
  const room = getRoomProtocol();
  const isEmpty = $derived(
    seats.every(({ summary }) => !summary?.lastIndex && !summary?.instances),
  );
  const closeUp = $derived(isEmpty ? null : room.screen.closeUp);
  let width = $state(0);
  const zoom = $derived(Math.max(1, width / 1_250));
</script>

<div class="board" {@attach watchWidth((px) => (width = px))}>
  <section aria-label="Cluster">
    <ErrorBoundary>
      <RingWithCaption {picture} />
    </ErrorBoundary>
  </section>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reachable by keyboard) -->
  <section class="decides" aria-label="What decides" tabindex="0" style:zoom>
    {#if closeUp}
      <ProtocolDetail load={closeUp} of={picture} />
    {:else}
      <ErrorBoundary>
        <ForkNote {seats} />
        <DecisionTable {seats} rowsMax={8} />
        <LogNotes {seats} />
      </ErrorBoundary>
    {/if}
  </section>
</div>

<style>
  .board {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 1.25fr);
    gap: var(--s4);
    min-height: 270px;
    contain: size;
    background: var(--surface);
    border-radius: var(--radius-l);
  }

  .decides {
    contain: inline-size;
    display: flex;
    flex-direction: column;
    padding: var(--s2);
    overflow: auto;
  }

  @media (--phone) {
    .decides {
      display: none;
    }

    .board {
      grid-template-columns: minmax(0, 1fr);
      min-height: 230px;
    }
  }
</style>
