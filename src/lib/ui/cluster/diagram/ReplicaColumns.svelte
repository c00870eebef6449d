<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import {
    couldCause,
    type SpaceTimePoint,
    type SpaceTimeView,
  } from '#ui/cluster/model/events/space-time-chart.ts';
  import {
    itemsInRowRange,
    firstIndexAtRow,
    diagramRowHeight,
    rowCentreY,
    type DiagramColumns,
  } from './layout.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import StepDots from './StepDots.svelte';

  /** Draws the columns, messages and steps of the visible rows. `StepList` gives the same content as text. */
  interface Props {
    readonly steps: SpaceTimeView;
    readonly seats: readonly ReplicaId[];
    readonly columns: DiagramColumns;
    /** The rows to draw, both included. */
    readonly first: number;
    readonly last: number;
    readonly chosen: SpaceTimePoint | null;
    /** Answers and votes get their names too, if those have at most this many characters. */
    readonly answerNameMax?: number;
    readonly onChoose: (point: SpaceTimePoint) => void;
  }
  const {
    steps,
    seats,
    columns,
    first,
    last,
    chosen,
    answerNameMax = 0,
    onChoose,
  }: Props = $props();
  const room = getRoomProtocol();

  const points = $derived(itemsInRowRange(steps.chart.points, first, last));
  const top = $derived(first * diagramRowHeight);
  const x = (seat: ReplicaId) => columns.x.get(seat) ?? 0;
  const y = (row: number) => rowCentreY(row) - top;

  let pointed = $state.raw<SpaceTimePoint | null>(null);

  /** The causal relation of `point` to the hovered point, or to the selected one if none is hovered, as a CSS class. */
  function relation(point: SpaceTimePoint): string {
    const other = pointed ?? chosen;
    if (!other) return '';
    if (point === other) return 'chosen';
    if (couldCause(point, other)) return 'before';
    return couldCause(other, point) ? 'after' : 'apart';
  }

  /** An arrow counts as a cause or an effect of the chosen step only if both of its ends do, or one is that step. */
  function relationOfArrow(from: SpaceTimePoint, to: SpaceTimePoint): string {
    const start = relation(from);
    const end = relation(to);
    if (start === 'chosen') return end;
    return end === 'chosen' || start === end ? start : 'apart';
  }

  /** The segments of the replicas' timelines. Each runs from a visible point to the next point of its replica. */
  const bands = $derived(
    seats.flatMap((seat) => {
      const all = steps.chart.of(seat);
      const start = Math.max(0, firstIndexAtRow(all, first) - 1);
      const end = firstIndexAtRow(all, last + 1);
      return all.slice(start, end).map((point, i) => ({
        point,
        until: all[start + i + 1]?.row ?? last + 1,
        isNewEra: point.era !== all[start + i - 1]?.era,
      }));
    }),
  );

  /** The diagram of a past moment ends before later arrivals. */
  const isKnown = (point: SpaceTimePoint | undefined): point is SpaceTimePoint =>
    point !== undefined && point.id <= (steps.chart.points.at(-1)?.id ?? 0);
  const arrows = $derived(
    points.flatMap((point) => [
      ...(point.cause && point.event?.cause.type === 'receive' ? [point] : []),
      ...point.sent.flatMap(({ arrived: to }) => (isKnown(to) && to.row > last ? to : [])),
    ]),
  );
  const answers = (point: SpaceTimePoint) =>
    point.event?.cause.type === 'receive' && point.event.cause.message.shape !== 'request';
  /** Messages that never arrived, as far as this screen knows. */
  const lost = $derived(
    points.flatMap((point) =>
      point.sent
        .filter(({ arrived, message }) => !isKnown(arrived) && message.heavy)
        .map(({ to }) => ({ point, to })),
    ),
  );
</script>

<svg
  width={columns.width}
  height={(last - first + 1) * diagramRowHeight}
  style:top="{top}px"
  aria-hidden="true"
>
  {#each bands as { point, until, isNewEra } (point.id)}
    <line
      class="band {point.condition}"
      x1={x(point.seat)}
      x2={x(point.seat)}
      y1={y(point.row)}
      y2={y(until)}
      style:stroke={
        point.condition === 'running' ? eraColour(point.era, room.screen.terms.firstEra) : undefined
      }
    />
    {#if isNewEra && point.era !== null}
      <text translate="no" x={x(point.seat) - 9} y={y(point.row) + 13}>
        {room.screen.terms.eraLabel(point.era)}
      </text>
    {/if}
  {/each}
  {#each lost as { point, to }, i (i)}
    <line
      class="lost"
      x1={x(point.seat)}
      x2={x(point.seat) + Math.sign(x(to) - x(point.seat)) * 0.4 * columns.step}
      y1={y(point.row)}
      y2={y(point.row) + 0.4 * diagramRowHeight}
    />
  {/each}
  {#each arrows as point (point.id)}
    {const cause = $derived(point.cause ?? point)}
    <line
      class={['arrow', relationOfArrow(cause, point), { answer: answers(point) }]}
      x1={x(cause.seat)}
      y1={y(cause.row)}
      x2={x(point.seat)}
      y2={y(point.row)}
    />
  {/each}
  <StepDots
    {points}
    {chosen}
    width={columns.width}
    {x}
    {y}
    {relation}
    {answerNameMax}
    {onChoose}
    bind:pointed
  />
</svg>

<style>
  svg {
    position: absolute;
    left: 0;
  }

  text {
    font-size: var(--t-xs);
    font-weight: var(--bold);
    fill: var(--ink);
    text-anchor: end;
  }

  .band {
    stroke: var(--line-strong);
    stroke-width: 12;
  }

  .band:not(.running) {
    stroke-width: 2;
    stroke-dasharray: 2 5;
  }

  /* Arrows are thin and solid, because wider or dashed lines make scrolling stutter without a GPU. */
  .arrow {
    stroke: var(--ink);
    stroke-width: 1;
    pointer-events: none;
  }

  .arrow.answer {
    stroke-opacity: 0.55;
  }

  .arrow.after {
    stroke: var(--ok);
    stroke-width: 2.2;
  }

  .arrow.before {
    stroke-width: 2.2;
  }

  .arrow.apart {
    stroke-opacity: 0.2;
  }

  .lost {
    stroke: var(--fail);
    stroke-width: 1.6;
    stroke-dasharray: 2 2;
  }
</style>
