<script lang="ts">
  import { onMount } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { SavedRoom } from './replay-file.ts';
  import { wallClockOf } from '#ui/base/kit/text/durations.ts';
  import { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
  import type { SimulationSetup } from '#ui/screens/alone/simulated-cluster.svelte.ts';
  import type { PastStagePicture } from '#ui/cluster/time/stage-history.ts';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import ConvictionList from '#ui/cluster/lies/ConvictionList.svelte';
  import ForkEvidence from '#ui/cluster/lies/ForkEvidence.svelte';
  import Panel from '#ui/base/kit/Panel.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import SpaceTimeDiagram from '#ui/cluster/diagram/SpaceTimeDiagram.svelte';
  import RoomStage from '#ui/cluster/stage/RoomStage.svelte';
  import { setTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import TimeBarLayout from '#ui/cluster/time/TimeBarLayout.svelte';
  import SimulationPage from '#ui/screens/alone/SimulationPage.svelte';
  import SeatSheet from '#ui/cluster/stage/SeatSheet.svelte';

  /** A saved run on the stage of a room, with the controls of a video player. */
  interface Props {
    readonly saved: SavedRoom;
    /** The moment to show first, in ms since 1970. */
    readonly at?: number;
    readonly onClose: () => void;
  }
  const { saved, at = 0, onClose }: Props = $props();
  const { run, findStep } = $derived(saved);

  const timeTravel = new TimeTravel({ run: () => run, broadcast: null });
  setTimeTravel(() => timeTravel);
  onMount(() => timeTravel.show(at - wallClockOf(run, 0)));
  const picture = $derived(timeTravel.picture as PastStagePicture);
  setRoomProtocol(() => picture.header.protocol);
  const steps = $derived(run.steps.get(picture.header.epoch));
  const fork = $derived(picture.isForked ? run.forks.get(picture.header.epoch) : null);
  /** The evidence has its place from the start, so that the time bar does not move while somebody drags it. */
  const hasEvidence = $derived(
    run.moments.some(({ picture }) => picture.isForked || picture.convictions.length > 0),
  );

  let sheet = $state<'steps' | ReplicaId | null>(null);
  const seat = $derived(picture.seats.find(({ id }) => id === sheet));
  const close = () => (sheet = null);

  /** The simulated cluster that is shown instead. */
  let setup = $state.raw<Promise<SimulationSetup> | null>(null);

  function continueFrom() {
    timeTravel.show(timeTravel.position);
    setup = saved.continueFrom(wallClockOf(run, timeTravel.position));
  }

  function onkeydown(event: KeyboardEvent) {
    if (!setup && sheet === null && keyAction(event, event.target) === 'steps') sheet = 'steps';
  }
  $effect(() => () => timeTravel.close());
</script>

<svelte:window {onkeydown} />

{#if setup}
  <SimulationPage {setup} onClose={() => (setup = null)} />
{:else}
  <DocumentTitle title="A saved run" />
  <main class="played" class:beside={hasEvidence}>
    <header class="row wrap">
      <h1 class="title">
        <strong class="mono" translate="no">{saved.code}</strong> <span>A saved run</span>
      </h1>
      <button type="button" onclick={continueFrom}>Carry on from here</button>
      <button type="button" onclick={() => (sheet = 'steps')}>Steps and messages</button>
      <button class="icon" type="button" aria-label="Close" onclick={onClose}>
        <Icon name="close" />
      </button>
    </header>
    <TimeBarLayout header={null}>
      <RoomStage
        view={picture}
        events={run.events}
        past={picture}
        onOpen={(seat) => (sheet = seat)}
      />
    </TimeBarLayout>
    {#if hasEvidence}
      <aside class="evidence stack loose" aria-label="Evidence">
        {#if fork}<Panel title="Fork" summary={fork.what}><ForkEvidence {fork} /></Panel>{/if}
        <Panel title="Caught" summary={picture.convictions.length === 0 ? 'nobody yet' : ''}>
          <ConvictionList convictions={picture.convictions} seats={picture.seats} />
        </Panel>
      </aside>
    {/if}
  </main>
{/if}

{#if sheet === 'steps' && steps}
  <Sheet title="Steps and messages" onClose={close} full>
    <SpaceTimeDiagram {steps} view={picture} {findStep} onClose={close} />
  </Sheet>
{:else if seat}
  <SeatSheet {seat} seats={picture.seats} quorum={picture.header.quorum} onClose={close} />
{/if}

<style>
  .played {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100dvh;
    padding-right: var(--s3);
  }

  .beside {
    grid-template-columns: minmax(0, 1fr) clamp(300px, 26vw, 400px);
    column-gap: var(--s3);
  }

  .beside header {
    grid-column: 1 / -1;
  }

  aside {
    min-height: 0;
    margin: var(--s3) 0;
    overflow: auto;
  }

  .evidence {
    align-content: start;
  }

  header {
    padding: var(--s2) 0 0 var(--s3);
  }

  .title {
    font: inherit;
    flex: 1 1 12rem;
  }

  @media (--phone) {
    .played {
      --time-bar: 172px;
      --ring: 46dvh;

      display: block;
      height: auto;
      padding: 0 0 calc(var(--time-bar) + env(safe-area-inset-bottom));
    }

    .evidence {
      margin: var(--s2);
    }

    header {
      padding-right: var(--s3);
      font-size: var(--t-s);
    }

    .title {
      flex-basis: 100%;
    }

    button:not(.icon) {
      flex: 1 1 0;
      padding-inline: var(--s2);
      font-size: inherit;
    }
  }

  /* A phone in landscape has little height: the ring stays at the left, and the rest scrolls at its right. */
  @media (--phone-sideways) {
    .played {
      --time-bar: 120px;

      padding-left: 48vw;
    }
  }
</style>
