<script lang="ts">
  import type { Snippet } from 'svelte';
  import { botsOnlySentence, instanceSentence } from '#ui/cluster/model/instances.ts';
  import { headlineOf } from '#ui/cluster/model/story/folded.ts';
  import type { RoomView } from './view.ts';
  import { lyingOf } from '#ui/cluster/lies/budget.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { roomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { getLookBack } from '#ui/cluster/time/context.ts';
  import { outlook, vitalsSentence } from '#ui/cluster/status/words.ts';
  import { partitionOf } from '#ui/cluster/wall/layout.ts';
  import { plainHeadline } from '#ui/cluster/wall/words.ts';
  import Slide from '#ui/cluster/stage/Slide.svelte';

  /** The wall between lessons. Its caption is the last important event. */
  interface Props extends Record<'corner' | 'notes' | 'foot' | 'children', Snippet> {
    readonly view: RoomView;
  }
  const { view, corner, notes, foot, children }: Props = $props();
  const { header, seats, events } = $derived(view);
  const budget = $derived(view.forensics?.budget ?? null);
  const lookBack = getLookBack();
  const room = roomProtocol();
  const hope = $derived(outlook(header, room.screen.terms, lyingOf(budget, seats)));
  const sides = $derived(partitionOf(seats));
  const { instances } = $derived(room.screen);
  const until = $derived(lookBack().picture ? lookBack().position : Infinity);
  const news = $derived(events.filter(({ text }) => !text.includes(room.screen.terms.noop)));
  const event = $derived(headlineOf(news, seats, until));
  // Each replica reports its own decision, a liar too. The caption sums up those of the honest ones.
  const headline = $derived(
    instances && event?.tone === 'commit' && !lookBack().picture
      ? instanceSentence(seats, instances, room.screen.terms.entry)
      : plainHeadline(event?.text ?? ''),
  );
</script>

<Slide isWall {notes} {foot}>
  {#snippet head()}
    <h1><Text value={header.protocolTitle} /></h1>
    <p class="soft number"><Text value={vitalsSentence(header)} /></p>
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
          <Text value={botsOnlySentence(seats, instances)} />
        </span>{/if}
    </p>
  {/snippet}
</Slide>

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
