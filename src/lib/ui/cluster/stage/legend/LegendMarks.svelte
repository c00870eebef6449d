<script lang="ts">
  import { eraColour, eraColours } from '#ui/base/kit/graphics/colours.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Badge from '#ui/cluster/signs/Badge.svelte';
  import CutMark from '#ui/cluster/signs/CutMark.svelte';
  import Zigzag from '#ui/cluster/signs/Zigzag.svelte';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { capitalized } from '#ui/base/kit/text/names.ts';
  import type { LegendFilter, LegendMark } from './legend-filter.ts';

  /** The part of the legend that explains links, log entries, term colours and unlabelled message dots. */
  const { only }: LegendFilter = $props();
  const shows = (mark: LegendMark): boolean => only?.has(mark) ?? true;
  const room = getRoomProtocol();
  const { terms, instances, isUnordered } = $derived(room.screen);
  const cuts = [
    { mark: 'cut', x: 24, words: 'Link cut both ways' },
    { mark: 'one way', x: 28, words: 'Link cut in this direction only' },
  ] as const;
</script>

{#snippet entry(decision: string | null | undefined, border: 'solid' | 'dashed')}
  <span
    class={['entry', border, { filled: !instances }]}
    style:--era={eraColour(3, terms.firstEra)}
  >
    <b><Text value={terms.eraLabel(3)} /></b><Text value={decision} />
  </span>
{/snippet}

<ul class="small">
  {#each
    terms.dotLegend.filter(({ shape, heavy }) =>
      shows(`dot ${shape} ${heavy}`),
    ) as dot (dot.meaning)
  }
    <li>
      <svg viewBox="-12 -12 24 24" class="dot {dot.shape}" aria-hidden="true">
        {#if dot.heavy}
          <rect
            x="-8"
            y="-6.4"
            width="16"
            height="12.8"
            rx="2.5"
            fill={eraColour(3, terms.firstEra)}
          />
        {:else}
          <circle r={dot.shape === 'request' ? 5 : 7} fill={eraColour(3, terms.firstEra)} />
        {/if}
        {#if dot.shape === 'granted'}<path d="M-3.5 0H3.5M0-3.5V3.5" />{/if}
        {#if dot.shape === 'refused'}<path d="M-3.5 0H3.5" />{/if}
      </svg>
      <Text value={dot.meaning} />
    </li>
  {/each}
  {#each cuts.filter(({ mark }) => shows(mark)) as { mark, x, words } (mark)}
    <li>
      <svg viewBox="0 0 48 24" aria-hidden="true">
        <path class="cut" d="M2 12H46" />
        <g transform="translate({x} 12)"><CutMark isOneWay={mark === 'one way'} /></g>
      </svg>
      <Text value={words} />
    </li>
  {/each}
  {#if shows('disturbed')}
    <li>
      <svg viewBox="0 0 48 24" aria-hidden="true"><path class="disturbed" d="M3 12H46" /></svg>
      Link with delay or loss
    </li>
  {/if}
  {#if shows('partition')}
    <li>
      <span class="sample">
        <span class="zigzag"><Zigzag isHorizontal /></span>
      </span><Text value="Partition: no message gets across" />
    </li>
  {/if}
  {#if shows('compared')}
    <li>
      <span class="sample"><Badge symbol="compared" tone="fail" /></span>
      <Text value="Replicas compared what a liar had told them. Its cards show who was told what" />
    </li>
  {/if}
  {#if !isUnordered && shows('entries')}
    <li>
      {@render entry(instances?.values[1], 'solid')}
      <Text value="{capitalized(terms.committedWord)}, as this replica reports" />
    </li>
    <li>
      {@render entry(instances && 'open', 'dashed')}
      <Text value="{instances ? 'Begun' : `In the ${terms.log}`}, not yet {terms.committedWord}" />
    </li>
  {/if}
  {#if !isUnordered && shows('eras')}
    <li>
      <span class="terms">
        {#each { length: eraColours } as _, i (i)}
          <i style:background={eraColour(terms.firstEra + i, terms.firstEra)}>
            <Text value={terms.firstEra + i} />
          </i>
        {/each}
      </span>
      <Text value="{capitalized(terms.eras)}; the colours repeat after six" />
    </li>
  {/if}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(230px, 1fr));
    gap: var(--s1) var(--s4);
  }

  li {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: 36px;
    line-height: 1.3;
  }

  svg {
    flex: none;
    width: 48px;
    height: 24px;
  }

  circle,
  rect {
    stroke: var(--ink);
    stroke-width: 1.2;
  }

  .dot path {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.8;
  }

  .granted circle,
  .refused circle {
    fill: var(--surface);
  }

  .refused circle,
  .refused path {
    stroke: var(--fail);
  }

  .sample {
    display: grid;
    flex: none;
    place-items: center;
    width: 48px;
  }

  .zigzag {
    width: 100%;
    height: 6px;
    font-size: 6px;
  }

  .cut {
    fill: none;
    stroke: var(--fail);
    stroke-width: 2.2;
    stroke-linecap: round;
    stroke-dasharray: 5 5;
  }

  .disturbed {
    stroke: var(--unknown);
    stroke-width: 2.5;
    stroke-linecap: round;
    stroke-dasharray: 0.1 7;
  }

  .entry {
    display: flex;
    flex: none;
    gap: var(--s1);
    min-width: 48px;
    padding-right: var(--s1);
    overflow: hidden;
    font-size: var(--t-xs);
    line-height: 1.7;
    color: var(--ink-soft);
    border: 1.5px dashed var(--line-strong);
    border-radius: 4px;
  }

  .entry.solid {
    color: var(--ink);
    border: 1.5px solid var(--ink-soft);
  }

  .entry b {
    padding: 0 2px;
    color: var(--on-term);
  }

  .entry b,
  .solid.filled {
    background: var(--era);
  }

  .terms {
    display: flex;
    flex: none;
  }

  .terms i {
    width: 1.5em;
    font-style: normal;
    font-weight: var(--bold);
    text-align: center;
    color: var(--on-term);
  }
</style>
