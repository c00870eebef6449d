<script lang="ts">
  import type { Snippet } from 'svelte';
  import { botsOnlyInputHint, instanceSentence } from '#ui/cluster/model/consensus-instances.ts';
  import { latestHeadlineEvent } from '#ui/cluster/model/events/collapse-events.ts';
  import type { RoomView } from './room-view.ts';
  import { countActiveLiars } from '#ui/cluster/lies/fault-budget.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { describeFaultMargin, describeQuorumCounts } from '#ui/cluster/status/status-text.ts';
  import { partitionSidesOf } from '#ui/cluster/model/partition.ts';
  import { stripCatalogueIds } from '#ui/cluster/wall/wall-text.ts';
  import SlideLayout from '#ui/cluster/stage/SlideLayout.svelte';

  /** The wall between lessons. Its caption is the last important event. */
  interface Props extends Record<'corner' | 'notes' | 'foot' | 'children', Snippet> {
    readonly view: RoomView;
  }
  const { view, corner, notes, foot, children }: Props = $props();
  const { header, seats, events } = $derived(view);
  const budget = $derived(view.forensics?.budget ?? null);
  const timeTravel = getTimeTravel();
  const room = getRoomProtocol();
  const hope = $derived(
    describeFaultMargin(header, room.screen.terms, countActiveLiars(budget, seats)),
  );
  const sides = $derived(partitionSidesOf(seats));
  const { instances } = $derived(room.screen);
  const until = $derived(timeTravel().picture ? timeTravel().position : Infinity);
  const relevantEvents = $derived(
    events.filter(({ text }) => !text.includes(room.screen.terms.noop)),
  );
  const event = $derived(latestHeadlineEvent(relevantEvents, seats, until));
  // Each replica reports its own decision, a liar too. The caption sums up those of the honest ones.
  const headline = $derived(
    instances && event?.tone === 'commit' && !timeTravel().picture
      ? instanceSentence(seats, instances, room.screen.terms.entry)
      : stripCatalogueIds(event?.text ?? ''),
  );
</script>

<SlideLayout isWall {notes} {foot}>
  {#snippet head()}
    <h1><Text value={header.protocolTitle} /></h1>
    <p class="soft number"><Text value={describeQuorumCounts(header)} /></p>
    {@render corner()}
  {/snippet}
  {@render children()}
  {#snippet caption()}
    <p class="event" role="status"><Explained text={headline} /></p>
    <p>
      {#if sides.length > 1}
        <span class="tone-unknown">
          <Text
            value="The network is split into {sides.length} sides. A side needs {header.quorum} to
            go on."
          />
        </span>
      {:else}<span class="tone-{hope.tone}"><Text value={hope.text} /></span>{/if}
      {#if budget && budget.declared.length > budget.f}<span class="tone-fail">
          <Text
            value="More faults than {header.protocolTitle} tolerates: errors are now possible."
          />
        </span>{/if}
      {#if instances}<span class="soft">
          <Text value={botsOnlyInputHint(seats, instances)} />
        </span>{/if}
    </p>
  {/snippet}
</SlideLayout>

<style>
  .event {
    min-height: 2.4em;
    font-size: 1.5em;
    font-weight: var(--bold);
    line-height: 1.2;
  }

  .soft,
  span + span {
    margin-left: 0.5em;
  }
</style>
