<script lang="ts">
  import { onMount } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { isAwaitingFirstReport } from '#runtime/cluster/seat-view.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import MenuGroup from '#ui/base/kit/overlays/MenuGroup.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import { keyAction } from '#ui/base/kit/shortcuts.ts';
  import { wallClockOf } from '#ui/base/kit/text/durations.ts';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Headline from '#ui/cluster/headline/Headline.svelte';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import Legend from '#ui/cluster/stage/legend/Legend.svelte';
  import Ring from '#ui/cluster/stage/ring/Ring.svelte';
  import {
    firstTimeMatching,
    type PastStagePicture,
    type ShownMoment,
  } from '#ui/cluster/time/stage-history.ts';
  import { setTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { TimeTravel } from '#ui/cluster/time/time-travel.svelte.ts';
  import Details from '#ui/panels/inspector/Details.svelte';
  import { InspectorState } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import BarMenu from '#ui/panels/layout/BarMenu.svelte';
  import ClusterStatus from '#ui/panels/layout/ClusterStatus.svelte';
  import RoomLayout from '#ui/panels/layout/RoomLayout.svelte';
  import TopBar from '#ui/panels/layout/TopBar.svelte';
  import PictureLoader from '#ui/panels/picture/PictureLoader.svelte';
  import SavePictureButton from '#ui/panels/picture/SavePictureButton.svelte';
  import type { SimulationSetup } from '#ui/screens/alone/simulated-cluster.svelte.ts';
  import SimulationPage from '#ui/screens/alone/SimulationPage.svelte';
  import type { SavedRoom } from './saved-room.svelte.ts';

  /** A saved run in the frame of a room, with the controls of a video player in place of the dock. */
  interface Props {
    readonly saved: SavedRoom;
    /** The moment to show first, in ms since 1970. */
    readonly at?: number;
    readonly onClose: () => void;
  }
  const { saved, at = 0, onClose }: Props = $props();
  const { run, source } = $derived(saved);

  const timeTravel = new TimeTravel({ run: () => run, broadcast: null });
  setTimeTravel(() => timeTravel);
  /** Where the player has opened, unless a link named a moment. */
  let beginning: number | null = null;
  onMount(() => {
    // At the very start no replica has reported yet, so there is nothing to see.
    const heardAt = firstTimeMatching(run, ({ seats }) => !seats.some(isAwaitingFirstReport));
    timeTravel.show(at > 0 ? at - wallClockOf(run, 0) : (heardAt ?? 0));
    if (at > 0) return;
    beginning = timeTravel.position;
    timeTravel.openTimeline();
  });
  $effect(() => timeTravel.publish());
  $effect(() => () => {
    timeTravel.close();
    source.close();
  });
  const picture = $derived(timeTravel.picture as PastStagePicture & ShownMoment);
  setRoomProtocol(() => picture.header.protocol);

  const inspector = new InspectorState();
  let layout = $state<RoomLayout>();
  const wide = new MediaQuery(media.wide);
  const phone = new MediaQuery(media.phone);
  let sheet = $state<'legend' | 'picture' | null>(null);

  /** At the beginning there is nothing to draw yet, so the picture is that of the end. */
  function onPicture() {
    if (timeTravel.position === beginning) timeTravel.live();
    sheet = 'picture';
  }

  /** The simulated cluster that replaces the player after *Carry on from here*, or `null`. */
  let setup = $state.raw<Promise<SimulationSetup> | null>(null);

  function continueFrom() {
    timeTravel.show(timeTravel.position);
    setup = source.continueFrom(wallClockOf(run, timeTravel.position));
  }

  function onkeydown(event: KeyboardEvent) {
    if (!setup && keyAction(event, event.target) === 'legend') sheet = 'legend';
  }
</script>

<svelte:window {onkeydown} />

{#snippet carryOn()}
  <button class="quiet" type="button" onclick={continueFrom}>
    <Icon name="branch" />Carry on from here
  </button>
{/snippet}

{#if setup}
  <SimulationPage {setup} onClose={() => (setup = null)} />
{:else}
  <DocumentTitle title="A saved run" />
  <RoomLayout bind:this={layout} {picture} {inspector} timeBar={{ header: null }}>
    {#snippet bar()}
      <TopBar>
        <div class="what">
          <h1 class="ellipsis">A saved run</h1>
          <ClusterStatus moment={picture}>
            {#if source.code !== ''}<li translate="no">{source.code}</li>{/if}
            {#if saved.share !== null}
              <li><progress value={saved.share} aria-label="Reading the run"></progress></li>
            {/if}
          </ClusterStatus>
        </div>
        {#snippet tools()}
          {#if !phone.current}{@render carryOn()}{/if}
          {#if wide.current}<SavePictureButton onclick={onPicture} />{/if}
          <BarMenu
            label="Menu"
            guide="leading-a-workshop#saving-a-run"
            onLegend={() => (sheet = 'legend')}
            onPicture={wide.current ? undefined : onPicture}
            onLeave={onClose}
          >
            {#if phone.current}<MenuGroup title="The run">{@render carryOn()}</MenuGroup>{/if}
          </BarMenu>
        {/snippet}
      </TopBar>
    {/snippet}
    {#snippet headline()}
      <Headline {picture} onProof={() => layout?.inspect('Lies')} />
      {#if saved.problem !== ''}
        <p class="small tone-fail" role="alert">
          <Text value={saved.problem} />
        </p>
      {/if}
    {/snippet}
    {#snippet ring()}
      <Ring {picture} onOpen={(seat) => layout?.inspectSeat(seat)} />
    {/snippet}
    {#snippet details()}
      {#each inspector.tab === 'Events' ? source.gaps : [] as gap (gap)}
        <p class="small soft"><Text value={gap} /></p>
      {/each}
      <Details {inspector} moment={picture} events={run.events} findStep={source.findStep} />
    {/snippet}
  </RoomLayout>
{/if}

{#if sheet === 'legend'}
  <Legend onClose={() => (sheet = null)} />
{:else if sheet === 'picture'}
  <PictureLoader moment={picture} tab={inspector.openTab} onClose={() => (sheet = null)} />
{/if}

<style>
  .what {
    --status-lines: 1;

    min-width: 0;
  }

  progress {
    width: 4em;
  }

  h1 {
    font-size: var(--t-m);
  }

  @media (--phone) {
    .what {
      padding-left: var(--s2);
    }
  }
</style>
