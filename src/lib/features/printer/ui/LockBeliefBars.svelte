<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { printingLimits, type PrinterStatusBoard } from '#features/printer/device/messages.ts';
  import { userColourOf, overlappingSpansOf, type PrinterUsers } from './view.ts';

  /** One bar for each person who has lately believed that they hold the lock. Time runs to the right. */
  interface Props {
    readonly beliefs: PrinterStatusBoard['beliefs'];
    readonly people: PrinterUsers;
  }
  const { beliefs, people }: Props = $props();
  const { barMs } = printingLimits;

  const rows = $derived(
    beliefs.map(({ member, spans }) => {
      const others = beliefs.flatMap((one) => (one.member === member ? [] : one.spans));
      return { member, spans, overlaps: spans.flatMap((span) => overlappingSpansOf(span, others)) };
    }),
  );
  const place = ([from, to]: readonly [number, number]): string =>
    `right: ${(100 * to) / barMs}%; width: ${(100 * (from - to)) / barMs}%`;
</script>

<section aria-label="Who believes that they hold the lock">
  <h2>
    <Text value="Who believes that they hold the lock" />
    <span class="soft"><Text value="last {barMs / 1_000} s" /></span>
    {#if rows.some(({ overlaps }) => overlaps.length > 0)}
      <span class="tone-fail">Striped: two at once</span>
    {/if}
  </h2>
  {#each rows as { member, spans, overlaps }, row (row)}
    <bdi class="ellipsis" translate="no">{people.nameOf(member)}</bdi>
    <span class="track" style:--colour={userColourOf(people, member)}>
      {#each spans as span, i (i)}<span style={place(span)}></span>{/each}
      {#each overlaps as span, i (i)}<span class="overlap" style={place(span)}></span>{/each}
      <span class="unseen">
        <Text
          value="{spans.at(-1)?.[1] === 0 ? 'now' : 'earlier'}{overlaps.length > 0
            ? ', not alone'
            : ''}"
        />
      </span>
    </span>
  {:else}
    <p class="soft">Nobody.</p>
  {/each}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: fit-content(8em) minmax(0, 1fr);
    gap: 0.15em 0.6em;
    align-content: start;
    align-items: center;
  }

  h2 {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    column-gap: 0.5em;
    font-size: 1em;
  }

  h2 .soft {
    font-weight: var(--regular);
  }

  .track {
    position: relative;
    height: 0.9em;
    background: var(--sunken);
  }

  .track > :not(.unseen) {
    position: absolute;
    inset-block: 0;
    min-width: 2px;
    background-color: var(--colour);
    outline: 1px solid var(--line-strong);
  }

  .overlap {
    background-image: repeating-linear-gradient(45deg, var(--on-term) 0 3px, transparent 0 9px);
  }
</style>
