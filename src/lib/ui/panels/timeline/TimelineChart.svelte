<script lang="ts">
  import { radioGroupStep } from '#ui/base/kit/shortcuts.ts';
  import { watchWidth } from '#ui/base/kit/layout/watch-width.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { timeToX, type TimeScale } from '#ui/cluster/time/time-scale.ts';
  import type { RunChapter } from '#ui/cluster/timeline/chapters.ts';
  import { describeOperation } from '#ui/cluster/timeline/operation-text.ts';
  import type { EpochVerdict } from '#ui/cluster/timeline/timeline-check.ts';
  import {
    durationOf,
    shownOperationsOf,
    type TimedOperation,
    type Timeline,
  } from '#ui/cluster/timeline/timeline.ts';
  import type { Wording } from '#ui/cluster/timeline/wording.ts';
  import BandLane from './BandLane.svelte';
  import {
    barShapeOf,
    extentOf,
    faultBandsOf,
    isInSight,
    leaderBandsOf,
    lookOf,
    outageBandsOf,
    pathsOf,
    ticksOf,
    WaitAxis,
    type ClientRow,
    type Look,
  } from './chart-layout.ts';
  import OperationMarks from './OperationMarks.svelte';

  /** The picture of a run: who led, which faults held, how long operations waited, and a row of bars for each client. */
  interface Props {
    readonly timeline: Timeline;
    readonly chapters: readonly RunChapter[];
    readonly rows: readonly ClientRow[];
    readonly wording: Wording;
    /** The part of the run that is drawn. */
    readonly period?: Omit<TimeScale, 'width'>;
    readonly verdicts?: readonly EpochVerdict[];
    readonly chosen?: string | null;
    readonly onChoose?: (operation: TimedOperation, by: 'pointer' | 'key') => void;
  }
  const {
    timeline,
    chapters,
    rows,
    wording,
    period = timeline,
    verdicts = [],
    chosen = null,
    onChoose,
  }: Props = $props();

  const rowPx = 24;
  /** A press picks an operation within this distance, in px. */
  const reachPx = 24;
  const lookLabels: Readonly<Record<Look, string>> = {
    done: 'answered',
    slow: 'slow',
    waiting: 'waits',
    unknown: 'no answer',
    refused: 'refused',
    lost: 'acknowledged, but lost',
  };

  let width = $state(0);
  const scale = $derived({ from: period.from, to: Math.max(period.to, period.from + 1), width });
  const operations = $derived(shownOperationsOf(timeline));
  const axis = $derived(new WaitAxis(operations));
  const outages = $derived(outageBandsOf(chapters, scale));
  const looks = $derived([...new Set(operations.map(lookOf))]);
  const witness = $derived(new Set(verdicts.flatMap((verdict) => verdict.witness)));
  const remarks = $derived(
    new Map(
      verdicts.flatMap(({ overtaken, unexplained }) => [
        [overtaken, 'had ended'] as const,
        [unexplained, overtaken ? 'began later' : 'unexplained'] as const,
      ]),
    ),
  );

  const dotXOf = ({ calledAt }: TimedOperation): number =>
    Math.round(Math.max(0, timeToX(scale, calledAt)));
  const dotOf = (operation: TimedOperation, r: number): string =>
    `M${dotXOf(operation) - r} ${axis.yOf(durationOf(operation))}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

  function frameOf({ calledAt, endAt }: TimedOperation): string {
    const { left, width: px } = extentOf(scale, calledAt, endAt);
    return `M${left - 4} 2h${px + 8}v20h${-px - 8}z`;
  }

  /** The marks of `some`, with an outline around those of the witness and around the chosen one. */
  function marksOf(
    some: readonly TimedOperation[],
    shapeOf: (operation: TimedOperation) => string,
    outlineOf: (operation: TimedOperation) => string,
  ) {
    const outlines = (has: (id: string) => boolean): string =>
      some.flatMap((one) => (has(one.id) && isInSight(scale, one) ? outlineOf(one) : [])).join('');
    return [
      ...pathsOf(some, scale, shapeOf),
      ['witness', outlines((id) => witness.has(id))] as const,
      ['chosen', outlines((id) => id === chosen)] as const,
    ];
  }

  /** Chooses the nearest of `some`. Of two that are as near, the longer one is meant. */
  function press(
    { clientX, clientY, currentTarget }: MouseEvent & { currentTarget: HTMLElement },
    some: readonly TimedOperation[],
    distanceOf: (operation: TimedOperation, x: number, y: number) => number,
  ) {
    const { left, top } = currentTarget.getBoundingClientRect();
    const near = some
      .filter((one) => isInSight(scale, one))
      .map((one) => ({ one, px: distanceOf(one, clientX - left, clientY - top) }))
      .filter(({ px }) => px <= reachPx)
      .sort((a, b) => a.px - b.px || durationOf(b.one) - durationOf(a.one));
    if (near[0]) onChoose?.(near[0].one, 'pointer');
  }

  const toDot = (one: TimedOperation, x: number, y: number): number =>
    Math.hypot(dotXOf(one) - x, axis.yOf(durationOf(one)) - y);

  function toBar({ calledAt, endAt }: TimedOperation, x: number): number {
    const { left, width: px } = extentOf(scale, calledAt, endAt);
    return Math.max(0, left - x, x - left - px);
  }

  function step(event: KeyboardEvent, some: readonly TimedOperation[]) {
    const { key, ctrlKey, metaKey, altKey } = event;
    const by = radioGroupStep({ key, ctrlKey, metaKey, altKey, repeat: false });
    const at = some.findIndex(({ id }) => id === chosen);
    const ends: Readonly<Record<string, number>> = { Home: 0, End: some.length - 1 };
    const next = some[by ? (at < 0 && by < 0 ? some.length - 1 : at + by) : (ends[key] ?? -1)];
    if (by || next) event.preventDefault();
    if (next) onChoose?.(next, 'key');
  }
</script>

<div class="chart">
  <span></span>
  <div
    class="ticks soft number"
    aria-hidden="true"
    translate="no"
    {@attach watchWidth((px) => (width = px))}
  >
    {#each ticksOf(scale, timeline.from) as { x, text } (text)}
      <span style:left="{x}px">{text}</span>
    {/each}
  </div>
  <span class="label">Leader</span>
  <BandLane bands={leaderBandsOf(timeline, scale, wording)} {width} label="Leaders" isColoured />
  <span class="label">Faults</span>
  <BandLane bands={faultBandsOf(timeline, scale, wording)} {width} label="Faults" />
  {#if outages.length > 0}
    <span class="label">Outage</span>
    <BandLane bands={outages} {width} label="Outages" />
  {/if}
  <div class="label waits">
    <span>Wait</span>
    {#each axis.lines as { y, text } (text)}
      <small class="number" style:top="{y - 8}px" translate="no">{text}</small>
    {/each}
  </div>
  <div class="plot" role="presentation" onclick={(event) => press(event, operations, toDot)}>
    {@render shades()}
    {#each axis.lines as { y } (y)}<i class="line" style:top="{y}px"></i>{/each}
    <OperationMarks
      {width}
      height={axis.height}
      paths={marksOf(
        operations,
        (one) => dotOf(one, 3),
        (one) => dotOf(one, 7),
      )}
    />
  </div>
  {#each rows as { member, isOwn, operations: own } (member)}
    {const name = $derived(wording.nameOf(member))}
    {const at = $derived(own.findIndex(({ id }) => id === chosen))}
    <span class={['label ellipsis', { own: isOwn }]} title={name}><Text value={name} /></span>
    <div
      class="plot bars"
      role="slider"
      tabindex="0"
      aria-label="Operations of {name}"
      aria-valuemin={0}
      aria-valuemax={own.length}
      aria-valuenow={at + 1}
      aria-valuetext={own[at] ? describeOperation(own[at], wording) : `none of ${own.length}`}
      onclick={(event) => press(event, own, toBar)}
      onkeydown={(event) => step(event, own)}
    >
      {@render shades()}
      <OperationMarks
        {width}
        height={rowPx}
        paths={marksOf(own, (one) => barShapeOf(scale, one), frameOf)}
      />
      {#each own.filter((one) => remarks.has(one.id) && isInSight(scale, one)) as one (one.id)}
        {const { left, width: px } = $derived(extentOf(scale, one.calledAt, one.endAt))}
        {const isBefore = $derived(
          remarks.get(one.id) === 'had ended' ? left > 80 : left + px > width - 90,
        )}
        <b
          class={['remark tone-fail', { before: isBefore }]}
          style:left="{isBefore ? left - 86 : left + px + 6}px"
        >
          <Text value={remarks.get(one.id) ?? ''} />
        </b>
      {/each}
    </div>
  {/each}
</div>
<ul class="legend wrap soft" aria-label="Legend">
  {#each looks as look (look)}
    <li class="row tight">
      <OperationMarks width={16} height={16} paths={[[look, 'M2 4h12v8h-12z']]} />
      <Text value={lookLabels[look]} />
    </li>
  {/each}
</ul>

{#snippet shades()}
  {#each outages as { left, width: px } (left)}
    <i class="shade" style:left="{left}px" style:width="{px}px"></i>
  {/each}
{/snippet}

<style>
  .chart,
  .legend {
    font-size: var(--t-xs);
  }

  .chart {
    display: grid;
    grid-template-columns: clamp(4.5rem, 9%, 8rem) minmax(0, 1fr);
    column-gap: var(--s2);
  }

  .label {
    line-height: 24px;
    color: var(--ink-soft);
  }

  .own {
    color: var(--ink);
    font-weight: var(--bold);
  }

  .ticks,
  .waits,
  .plot {
    position: relative;
  }

  .ticks {
    height: 18px;
  }

  .ticks span {
    position: absolute;
    padding-left: 3px;
    border-left: 1px solid var(--line-strong);
  }

  .waits small {
    position: absolute;
    right: 0;
    font-size: 11px;
    line-height: 16px;
  }

  .plot {
    cursor: pointer;
  }

  .bars {
    border-top: 1px solid var(--line);
  }

  i {
    position: absolute;
  }

  .line {
    width: 100%;
    border-top: 1px solid var(--line);
  }

  .shade {
    height: 100%;
    background: var(--unknown-wash);
  }

  .remark {
    position: absolute;
    top: 4px;
    min-width: 80px;
    line-height: 16px;
  }

  .remark :global(span) {
    background: var(--surface);
  }

  .before {
    text-align: right;
  }

  .legend {
    justify-content: flex-end;
    margin-top: var(--s1);
  }
</style>
