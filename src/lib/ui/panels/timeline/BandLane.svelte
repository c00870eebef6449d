<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { textPxOf, type Band } from './chart-layout.ts';

  /** One lane of the timeline with named periods. A name that is too long for its band stands beside it. */
  interface Props {
    readonly bands: readonly Band[];
    readonly width: number;
    readonly label: string;
    /** Whether the bands have the colours of terms, on which text is always dark. */
    readonly isColoured?: boolean;
  }
  const { bands, width, label, isColoured = false }: Props = $props();
  const linePx = 22;
  const lines = $derived(1 + Math.max(0, ...bands.map(({ line }) => line)));

  /** Where the text of `bands[i]` stands: within the band, else after it, else before it. */
  function placeOf(band: Band, i: number): Pick<Band, 'left' | 'width'> {
    const needed = textPxOf(band);
    const end = band.left + band.width;
    const after = (bands.find((one, k) => k > i && one.line === band.line)?.left ?? width) - end;
    const last = bands.findLast((one, k) => k < i && one.line === band.line);
    const before = band.left - (last ? last.left + last.width + textPxOf(last) : 0);
    if (band.width >= needed || isColoured) return band;
    if (after >= needed) return { left: end, width: after };
    if (before >= needed) return { left: band.left - needed, width: needed };
    return { left: band.left, width: band.width + after };
  }
</script>

<ul aria-label={bands.length > 0 ? label : undefined} style:height="{lines * linePx + 2}px">
  {#each bands as band, i (i)}
    {const place = $derived(placeOf(band, i))}
    <li style:top="{band.line * linePx + 2}px" title={band.text}>
      <i
        class={{ edged: !isColoured }}
        style:left="{band.left}px"
        style:width="{band.width}px"
        style:background={band.background}
      ></i>
      <span
        class={['ellipsis', { coloured: isColoured, unseen: place.width < 24 }]}
        style:left="{place.left}px"
        style:max-width="{place.width}px"
      >
        <Text value={band.text} />
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    position: relative;
  }

  li,
  i,
  span {
    position: absolute;
  }

  i {
    height: 20px;
    border-radius: 3px;
  }

  .edged {
    border: 1px solid var(--line-strong);
  }

  span {
    padding-inline: 4px;
    font-weight: var(--semibold);
    line-height: 20px;
  }

  .coloured {
    color: var(--on-term);
  }
</style>
