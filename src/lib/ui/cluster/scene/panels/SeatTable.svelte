<script lang="ts">
  import type { SceneSeat, SceneTable } from '#runtime/hall/cluster-scene.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { IconName } from '#ui/base/kit/graphics/icons.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import Badge from '#ui/cluster/signs/Badge.svelte';
  import Cell from '../Cell.svelte';
  import { seatsBySide } from '../layout.ts';
  import { getOwnSeatId } from '../own-seat-context.ts';
  import SceneSeatName from '../SceneSeatName.svelte';
  import { sceneSeatStatusText } from '../scene-text.ts';
  import { nameWidthMax } from '../sizes.ts';
  import { hasSeatColumns, rowLabelSizeOf, type PanelContext } from './panel-sizes.ts';

  /** A table of the seats' states: a column per seat, or a row per seat if there are many. Stopped replicas are grey. */
  const { table, context }: { readonly table: SceneTable; readonly context: PanelContext } =
    $props();
  const ownSeatId = getOwnSeatId();
  const { scene, hasFacts, hasStatuses } = $derived(context);
  const { rows } = $derived(table);
  const isByColumn = $derived(hasSeatColumns(table, context));
  /** In a conflict, liars move to the outer edges, so that the sign ≠ stands between honest seats. */
  const sides = $derived(
    seatsBySide(scene).map((side, i) => {
      if (!rows.some(({ isConflict }) => isConflict)) return side;
      const liars = side.filter(({ seat }) => seat.liar);
      const honest = side.filter(({ seat }) => !seat.liar);
      return i === 0 ? [...liars, ...honest] : [...honest, ...liars];
    }),
  );
  /** The seats in display order, with `null` for the divider between two sides of a partition. */
  const tracks = $derived(
    sides.flatMap((side, i) => (i > 0 && !scene.distance ? [null, ...side] : side)),
  );
  const trackSizes = $derived(
    tracks.map((one) => (one ? (isByColumn ? 'minmax(0, 1fr)' : 'auto') : '0.2em')).join(' '),
  );

  /** The CSS grid area for a table row and a seat, in either orientation. Grid line 1 has the labels. */
  const area = (row: string | number, track: string | number): string =>
    isByColumn
      ? `grid-row: ${row}; grid-column: ${track}`
      : `grid-row: ${track}; grid-column: ${row}`;

  function iconOf({ condition, lead, liar }: SceneSeat): IconName | null {
    if (condition === 'paused') return 'pause';
    if (condition !== 'running') return condition === 'unknown' ? 'unknown' : 'crash';
    return liar ? 'mask' : lead && 'crown';
  }

  /** Whether this cell's text differs from that of the previous honest seat with an entry in its row. */
  function differs({ cells }: SceneTable['rows'][number], track: number): boolean {
    const texts = tracks
      .slice(0, track + 1)
      .flatMap((one) => (one && !one.seat.liar && cells[one.place]) || [])
      .filter(({ state }) => state !== 'missing')
      .map(({ text }) => text);
    return texts.length > 1 && texts.at(-1) !== texts.at(-2);
  }
</script>

<div
  class={['table', { lines: !isByColumn }]}
  style:--head="{nameWidthMax + 1}em"
  style:grid-template-columns={
    isByColumn ? `auto ${trackSizes}` : `auto repeat(${Math.max(1, rows.length)}, 1fr) auto`
  }
  style:grid-template-rows={isByColumn ? undefined : `auto ${trackSizes}`}
>
  {#each rows as { label, isConflict }, r (r)}
    {#if isConflict}
      <span class="conflict" style={area(r + 2, `1 / ${tracks.length + 2}`)}></span>
    {/if}
    <span
      class="label"
      style={area(r + 2, 1)}
      style:--label="{(rowLabelSizeOf(label).width + 0.2).toFixed(2)}em"
    >
      <Text value={label} />
    </span>
  {/each}
  {#each tracks as one, t (t)}
    {#if one}
      {const { seat, place } = $derived(one)}
      {const icon = $derived(iconOf(seat))}
      {const isStopped = $derived(seat.condition !== 'running')}
      <div class="head" style={area(1, t + 2)}>
        <span class={['who', { fault: seat.liar || isStopped }]}>
          {#if icon}<Icon name={icon} />{/if}<SceneSeatName {seat} />
        </span>
        {#if hasStatuses}
          <small>
            <Text value={sceneSeatStatusText(seat, ownSeatId())} />
          </small>
        {/if}
      </div>
      {#each rows as row, r (r)}
        {const cell = $derived(row.cells[place])}
        <div class={['place', { none: !cell }]} style={area(r + 2, t + 2)}>
          {#if cell}
            <span class="held"><Cell {cell} isOld={isStopped && !cell.isMarked} /></span>
            {#if row.isConflict && !seat.liar && cell.state !== 'missing' && differs(row, t)}
              <span class="unequal"><Badge symbol="unequal" tone="fail" /></span>
            {/if}
          {/if}
        </div>
      {:else}
        <div class="place none" style={area(2, t + 2)}></div>
      {/each}
      {#if hasFacts && seat.facts.length > 0}
        <div class="facts" style={area(Math.max(1, rows.length) + 2, t + 2)}>
          {#each seat.facts as cell, i (i)}<Cell {cell} isSaid={isByColumn} />{/each}
        </div>
      {/if}
    {:else}
      <div class="apart" style={area(`1 / ${Math.max(1, rows.length) + 2}`, t + 2)}></div>
    {/if}
  {/each}
</div>

<style>
  .table {
    display: grid;
    gap: 0.4em;
    padding-right: 0.25em;
  }

  .lines {
    row-gap: 0.2em;
  }

  .label {
    align-self: center;
    max-width: var(--label);
    overflow: hidden;
    text-overflow: ellipsis;
    overflow-wrap: normal;
    font-size: 0.8em;
    font-weight: var(--bold);
    z-index: 1;
  }

  .lines .label {
    max-width: none;
    text-align: center;
  }

  .conflict {
    margin: -0.2em;
    background: var(--fail-wash);
    border: 0.08em solid var(--fail);
    border-radius: 0.4em;
  }

  .head {
    text-align: center;
  }

  .who {
    display: flex;
    align-items: center;
    justify-content: center;

    :global(svg) {
      width: 1em;
      height: 1em;
    }
  }

  .lines .head {
    place-self: center end;
    max-width: var(--head);
    text-align: right;
  }

  .lines .who {
    justify-content: end;
  }

  .fault {
    color: var(--fail);
  }

  small {
    display: block;
    font-size: 0.8em;
  }

  .place,
  .held {
    position: relative;
    display: grid;
    min-height: 1.6em;
  }

  .none {
    border-bottom: 0.06em solid var(--line);
  }

  .unequal {
    --badge: 1.1em;

    position: absolute;
    top: 50%;
    left: -0.2em;
    z-index: 1;
    translate: -50% -50%;
  }

  /* Keep the ≠ badge inside its column. Between two columns, it would seem to compare them. */
  .lines .unequal {
    top: -0.1em;
    left: calc(100% - 0.35em);
  }

  .facts {
    display: flex;
    flex-direction: column;
    gap: 0.45em;
    padding-top: 0.1em;
  }

  .lines .facts {
    flex-direction: row;
    padding: 0;
    white-space: nowrap;
  }

  .apart {
    border-left: 0.2em dashed var(--fail);
  }

  .lines .apart {
    border-top: 0.2em dashed var(--fail);
    border-left: none;
  }
</style>
