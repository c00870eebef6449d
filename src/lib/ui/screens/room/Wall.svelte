<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolNamed } from '#protocols/registry.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Headline from '#ui/cluster/headline/Headline.svelte';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';
  import { describeQuorumCounts, quorumCountsOf } from '#ui/cluster/status/status-text.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { fileRemediesOf } from './file-remedies.ts';
  import { shownMomentOf, type RoomActions, type RoomView } from './room-view.ts';

  /** The wall between lessons. Its caption is the headline that every screen of the room has. */
  interface Props extends Record<'notes' | 'foot' | 'children', Snippet> {
    readonly view: RoomView;
    readonly actions: RoomActions;
  }
  const { view, actions, notes, foot, children }: Props = $props();
  const { header } = $derived(view);
  const timeTravel = getTimeTravel();
  const picture = $derived(shownMomentOf(view, timeTravel()));
  const counts = $derived(quorumCountsOf(picture.seats, picture.header.quorum));
</script>

<SlideLayout isWall {notes} {foot}>
  {#snippet head()}
    <h1><Text value={protocolNamed(picture.header.protocol).title} /></h1>
    <p class="soft number"><Text value={describeQuorumCounts(counts)} /></p>
  {/snippet}
  {@render children()}
  {#snippet caption()}
    <Headline
      {picture}
      room={picture.header}
      isWall
      onNewCluster={
        header.facilitator ? () => actions.changeCluster({ state: 'empty' }) : undefined
      }
      onStartClocks={header.facilitator ? actions.startClocks : undefined}
      remediesFor={(blamed) => fileRemediesOf(view, blamed, actions, null)}
    />
  {/snippet}
</SlideLayout>

<style>
  .soft {
    margin-left: 0.5em;
  }
</style>
