<script lang="ts">
  import type { MessageSummary } from '#protocols/shared/contract/display/summary.ts';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { SpaceTimePoint } from '#ui/cluster/model/events/space-time-chart.ts';
  import { diagramRowHeight, timeColumnWidth } from './layout.ts';
  import { getTextFilter } from '#ui/cluster/model/untrusted/text-filter-context.ts';

  /** Draws a dot for each step on its replica's column, and labels the messages that the steps send. */
  interface Props {
    readonly points: readonly SpaceTimePoint[];
    readonly chosen: SpaceTimePoint | null;
    /** The point under the mouse pointer. */
    pointed: SpaceTimePoint | null;
    readonly width: number;
    readonly x: (seat: ReplicaId) => number;
    readonly y: (row: number) => number;
    readonly relation: (point: SpaceTimePoint) => string;
    readonly answerNameMax: number;
    readonly onChoose: (point: SpaceTimePoint) => void;
  }
  let {
    points,
    chosen,
    pointed = $bindable(),
    width,
    x,
    y,
    relation,
    answerNameMax,
    onChoose,
  }: Props = $props();
  const filterText = getTextFilter();

  const isNamed = ({ shape, name }: MessageSummary): boolean =>
    shape === 'request' || name.length <= answerNameMax;
  /** The points that get a label. A row has space for one message name, so only its first one is labelled. */
  const named = $derived(
    points
      .filter(({ sent: [first] }) => first && isNamed(first.message))
      .filter(({ row }, i, all) => row !== all[i - 1]?.row),
  );
</script>

{#each named as { id, seat, row, sent } (id)}
  {const side = $derived(x(seat) > (width + timeColumnWidth) / 2 ? -1 : 1)}
  <text
    translate="no"
    x={x(seat) + 11 * side}
    y={y(row) - 3}
    text-anchor={side > 0 ? 'start' : 'end'}
  >
    {filterText(sent[0]?.message.name)}
  </text>
{/each}
{#each points as point (point.id)}
  <circle
    class={['point', relation(point), { machine: !point.event }]}
    cx={x(point.seat)}
    cy={y(point.row)}
    r={point === chosen ? 8 : 5.5}
  />
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the sentence beside it
       is a button that does the same) -->
  <circle
    class="target"
    cx={x(point.seat)}
    cy={y(point.row)}
    r={diagramRowHeight / 2}
    onclick={() => onChoose(point)}
    onpointerenter={() => (pointed = point)}
    onpointerleave={() => (pointed = null)}
  />
{/each}

<style>
  text {
    font-size: var(--t-xs);
    fill: var(--ink-soft);
    stroke: var(--surface);
    stroke-width: 3;
    stroke-linejoin: round;
    paint-order: stroke;
  }

  .target {
    cursor: pointer;
    fill: transparent;
  }

  .point {
    fill: var(--surface);
    stroke: var(--ink);
    stroke-width: 2;
  }

  .point.machine {
    fill: var(--fail);
  }

  .point.after {
    stroke: var(--ok);
  }

  .point.chosen {
    fill: var(--ink);
  }

  .point.apart {
    opacity: 0.25;
  }
</style>
