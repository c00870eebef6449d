<script lang="ts">
  import type { SpaceTimePoint, SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
  import { itemsInRowRange, diagramRowHeight, timeColumnWidth } from './layout.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { formatClockTime, wallClockOf } from '#ui/base/kit/text/durations.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeRoutineRow, describeStep, type StepTextContext } from './step-text.ts';

  /** The diagram as a list: the time and the description of each visible row. */
  interface Props {
    readonly steps: SpaceTimeView;
    readonly context: StepTextContext;
    readonly first: number;
    readonly last: number;
    readonly chosen: SpaceTimePoint | null;
    /** The left offset of the descriptions, in px. If `null`, they do not fit, and only screen readers get them. */
    readonly left: number | null;
    readonly onChoose: (point: SpaceTimePoint) => void;
  }
  const { steps, context, first, last, chosen, left, onChoose }: Props = $props();

  const points = $derived(itemsInRowRange(steps.chart.points, first, last));
  const folds = $derived(itemsInRowRange(steps.chart.folds, first, last));
  /** The points, grouped by row. Each row becomes one line of the list. */
  const rows = $derived(
    points
      .filter(({ row }, i) => row !== points[i - 1]?.row)
      .map(({ row, at }) => ({ row, time: timeText(at), all: itemsInRowRange(points, row, row) })),
  );
  const timeTravel = getTimeTravel();
  const timeText = (at: number) => formatClockTime(wallClockOf(timeTravel().run, at));
</script>

<ol>
  {#each rows as { row, time, all }, i (row)}
    <li style:top="{row * diagramRowHeight}px">
      <time class="number small" style:width="{timeColumnWidth}px">
        <Text value={time === rows[i - 1]?.time ? '' : time} />
      </time>
      <span class={['words small', { unseen: left === null }]} style:left="{left ?? 0}px">
        {#each all as point (point.id)}
          <button type="button" aria-pressed={point === chosen} onclick={() => onChoose(point)}>
            {#each describeStep(point, context) as { text, tone }, i (i)}
              <span class={tone}><Text value={text} /></span>
            {/each}
          </button>
        {/each}
      </span>
    </li>
  {/each}
  {#each folds as fold (fold.row)}
    <li
      class="fold small"
      style:top="{fold.row * diagramRowHeight}px"
      style:left="{timeColumnWidth}px"
    >
      <Text value={describeRoutineRow(fold)} />
    </li>
  {/each}
</ol>

<style>
  li {
    position: absolute;
    right: 0;
    left: 0;
    display: flex;
    align-items: center;
    height: 28px;
    pointer-events: none;
  }

  time {
    color: var(--ink-faint);
  }

  .words {
    position: absolute;
    display: flex;
    gap: var(--s2);
    right: 0;
    overflow: hidden;
    white-space: nowrap;
  }

  button {
    min-height: 26px;
    padding: 0 6px;
    font: inherit;
    color: var(--ink-soft);
    background: none;
    border: 0;
    border-radius: var(--radius);
    pointer-events: auto;
  }

  span + span {
    margin-left: var(--s2);
  }

  button[aria-pressed='true'] {
    color: var(--surface);
    background: var(--ink);
  }

  button:not([aria-pressed='true']) :is(.election, .warning) {
    font-weight: var(--bold);
    color: var(--unknown);
  }

  button:not([aria-pressed='true']) .commit {
    color: var(--ok);
  }

  button:not([aria-pressed='true']) .fault {
    font-weight: var(--bold);
    color: var(--fail);
  }

  .fold {
    right: auto;
    padding: 0 var(--s3);
    color: var(--ink-faint);
    background: var(--sunken);
    border-radius: var(--radius);
  }
</style>
