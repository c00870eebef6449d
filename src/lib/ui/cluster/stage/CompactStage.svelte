<script lang="ts">
  import type { StageFocus } from '#ui/cluster/model/stage-focus.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import ConvictionList from '#ui/cluster/lies/ConvictionList.svelte';
  import { getRoomProtocol, setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import ProtocolDetail from './ProtocolDetail.svelte';
  import ForkNote from './ForkNote.svelte';
  import LogNotes from './log/LogNotes.svelte';
  import DecisionTable from './log/DecisionTable.svelte';
  import RingWithCaption from './RingWithCaption.svelte';
  import ErrorBoundary from '#ui/base/kit/ErrorBoundary.svelte';
  import { watchWidth } from '#ui/base/kit/watch-width.ts';

  /** The ring, and beside it what decides. A phone shows only one of them. */
  interface Props {
    readonly picture: Pick<StagePicture, 'header' | 'seats' | 'flights' | 'convictions' | 'lie'>;
    readonly look?: StageFocus | undefined;
  }
  const { picture, look }: Props = $props();
  const { header, seats, convictions } = $derived(picture);
  setRoomProtocol(() => header.protocol);
  const room = getRoomProtocol();
  const isEmpty = $derived(
    seats.every(({ summary }) => !summary?.lastIndex && !summary?.instances),
  );
  const closeUp = $derived(look === 'logs' || isEmpty ? null : room.screen.closeUp);
  let width = $state(0);
  const zoom = $derived(Math.max(1, width / 1_250));
</script>

<div class="board" class:beside={look} {@attach watchWidth((px) => (width = px))}>
  <section class="ring" aria-label="Cluster">
    <ErrorBoundary>
      <RingWithCaption {picture} />
    </ErrorBoundary>
  </section>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a region that scrolls must be reachable by keyboard) -->
  <section class="decides" aria-label="What decides" tabindex="0" style:zoom>
    {#if look === 'evidence' && convictions.length > 0}
      <ConvictionList {convictions} {seats} />
    {:else if closeUp}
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
      padding: 0;
    }

    .board {
      grid-template-columns: minmax(0, 1fr);
      min-height: 230px;
    }

    .beside {
      min-height: 150px;
    }

    .beside .ring,
    .board:not(.beside) .decides {
      display: none;
    }
  }
</style>
