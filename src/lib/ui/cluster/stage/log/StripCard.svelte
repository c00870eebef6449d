<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { copyCountText, describeStripCard, dotsMax, type StripCard } from './log-strip.ts';

  /** One entry of the log strip. It is dashed until it is committed. */
  interface Props {
    readonly card: StripCard;
    readonly seats: readonly SeatView[];
  }
  const { card, seats }: Props = $props();

  const tones = {
    committed: 'ok',
    decided: 'ok',
    equal: 'ok',
    waits: 'unknown',
    differs: 'unknown',
    fork: 'fail',
    'no news': 'none',
  } as const;
  const tone = $derived(tones[card.state]);
  const isConflict = $derived(card.versions.length > 1);
  const description = $derived(describeStripCard(card, seats));
</script>

<li class={[tone, { conflict: isConflict }]} title={description}>
  <span class="unseen"><Text value={description} /></span>
  <p class="what mono" aria-hidden="true" translate="no">
    <span class="place soft ellipsis">{card.place}</span>
    {#each card.versions as { text, colour, hasLost }, i (i)}
      {#if i > 0}<b class="tone-fail">≠</b>{/if}
      <span
        class={['version ellipsis', { lost: hasLost }]}
        style:background={isConflict ? colour : null}
      >
        {text}
      </span>
    {/each}
  </p>
  <p class="how" aria-hidden="true">
    {#if card.copies.length > dotsMax}
      <span class="soft number ellipsis"><Text value={copyCountText(card)} /></span>
    {:else}
      {#each card.copies as copy, i (i)}
        <i
          class={typeof copy === 'number' ? 'copy' : `no-copy-${copy}`}
          style:background={typeof copy === 'number' ? card.versions[copy]?.colour : null}
        ></i>
      {/each}
    {/if}
    <b class="tone-{tone}"><Text value={card.state} /></b>
  </p>
</li>

<style>
  li {
    position: relative;
    display: grid;
    flex: 1 1 0;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    min-width: 0;
    max-width: 11.5rem;
    height: var(--card-height);
    padding: 0 6px;
    font-size: var(--t-xs);
    line-height: calc(var(--card-height) / 2 - 3px);
    background: var(--raised);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius);
  }

  .ok,
  .fail {
    border-style: solid;
  }

  .conflict {
    border-color: var(--fail);
  }

  .none {
    color: var(--ink-soft);
    background: var(--sunken);
  }

  p {
    display: flex;
    align-items: center;
  }

  .what {
    gap: 5px;
    overflow: hidden;
    font-size: inherit;
  }

  .place {
    flex: none;
    max-width: 45%;
  }

  .conflict .what {
    gap: 3px;
  }

  .conflict .version {
    padding-inline: 2px;
    color: var(--on-term);
    line-height: 1.25;
    border-radius: 3px;
  }

  .lost {
    flex-shrink: 4;
    text-decoration: line-through 2px;
  }

  .how {
    gap: 2px;
  }

  .how b {
    margin-left: auto;
    padding-left: 2px;
    font-size: 11px;
    font-weight: var(--semibold);
    white-space: nowrap;
  }

  i {
    flex: 0 1 10px;
    min-width: 0;
    aspect-ratio: 1;
    border: 1px solid var(--line-strong);
    border-radius: 50%;
  }

  .copy {
    border-color: var(--ink);
  }

  .no-copy-unknown {
    background: var(--term-none);
    border-color: transparent;
  }
</style>
