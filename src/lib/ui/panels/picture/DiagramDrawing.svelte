<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import {
    diagramRowHeight,
    itemsInRowRange,
    layoutDiagramColumns,
  } from '#ui/cluster/diagram/layout.ts';
  import ReplicaColumns from '#ui/cluster/diagram/ReplicaColumns.svelte';
  import { describeStep, type StepSentence } from '#ui/cluster/diagram/step-text.ts';
  import StepList from '#ui/cluster/diagram/StepList.svelte';
  import { sentences } from '#ui/cluster/headline/phrases.ts';
  import type { SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import { getTextFilter } from '#ui/cluster/model/untrusted/text-filter-context.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';

  /** Some rows of the space–time diagram for a file, with a sentence beside each row. */
  interface Props {
    readonly picture: StagePicture;
    readonly steps: SpaceTimeView;
    /** The rows to draw, both included. */
    readonly first: number;
    readonly last: number;
    readonly hasRoutine: boolean;
  }
  const { picture, steps, first, last, hasRoutine }: Props = $props();
  const { header, seats } = $derived(picture);

  const sentencesPx = 340;
  /** The mean width of a character in a name. */
  const characterPx = 7;

  const room = getRoomProtocol();
  const people = getPeopleDirectory();
  const nameOf = (id: ReplicaId) => seats.find((seat) => seat.id === id)?.name ?? people.nameOf(id);
  const filterText = getTextFilter();
  const { protocol, quorum } = $derived(header);
  const context = $derived({ protocol, quorum, nameOf, filterText });
  const ids = $derived(seats.map(({ id }) => id));
  let width = $state(0);
  const columns = $derived(layoutDiagramColumns(ids, width - sentencesPx));
  const isUpright = $derived(
    columns.step < 10 * characterPx &&
      seats.some(({ name }) => (name.length + 1) * characterPx > columns.step),
  );
  const rows = $derived(Array.from({ length: last - first + 1 }, (_, i) => first + i));
  const legend = $derived.by(() => {
    const { terms, isUnordered } = room.screen;
    return sentences(
      'Time runs downwards. A dot is a step, a line a message, and a pale line an answer.',
      'A short dashed line has no known arrival, and a dotted replica does not run.',
      !isUnordered && `A column has the colour of its ${terms.era}.`,
      '(+2) counts the other steps in a row.',
      `Rows ${first + 1} to ${last + 1} of ${steps.end}${hasRoutine ? '' : ', without routine messages'}.`,
    );
  });
  const onChoose = () => undefined;

  /** A row has room for one sentence, so it gets the first that is more than plain, and the number of other steps. */
  function summaryOf(row: number): (StepSentence & { readonly more: number }) | undefined {
    const points = itemsInRowRange(steps.chart.points, row, row);
    const all = points.flatMap((point) => describeStep(point, context));
    const sentence = all.find(({ tone }) => tone !== 'plain') ?? all[0];
    return sentence && { ...sentence, more: points.length - 1 };
  }
</script>

<div class="diagram" bind:clientWidth={width} translate="no">
  <div class={['names', { upright: isUpright }]} style:--column="{columns.step}px">
    {#each seats as { id, name } (id)}
      <b style:left="{columns.x.get(id)}px">{name}</b>
    {/each}
  </div>
  <div class="rows" style:height="{rows.length * diagramRowHeight}px">
    <div class="all" style:top="{-first * diagramRowHeight}px">
      <ReplicaColumns
        {steps}
        seats={ids}
        {columns}
        {first}
        {last}
        chosen={null}
        answerNameMax={(columns.step - 16) / characterPx}
        {onChoose}
      />
      <StepList {steps} {context} {first} {last} chosen={null} left={null} {onChoose} />
    </div>
    {#each rows as row (row)}
      {const summary = $derived(summaryOf(row))}
      <p style:margin-left="{columns.width}px" style:height="{diagramRowHeight}px">
        <span class={summary?.tone}>
          {summary?.text}
          {#if summary?.more}<span class="more">(+{summary.more})</span>{/if}
        </span>
      </p>
    {/each}
  </div>
  <p class="legend soft">{legend}</p>
</div>

<style>
  .diagram {
    --t-s: 12px;
    --t-xs: 12px;
  }

  .names,
  .rows {
    position: relative;
  }

  .names {
    height: 20px;
  }

  .names b {
    position: absolute;
    max-width: calc(var(--column) - 4px);
    overflow: hidden;
    font-size: 13px;
    white-space: nowrap;
    translate: -50%;
  }

  .upright {
    height: 90px;
  }

  .upright b {
    bottom: var(--s1);
    max-height: 86px;
    writing-mode: vertical-rl;
    rotate: 180deg;
  }

  .all {
    position: absolute;
    width: 100%;
  }

  .rows p {
    display: flex;
    align-items: center;
    padding-left: var(--s2);
    color: var(--ink-soft);
    font-size: var(--t-s);
    line-height: 14px;
  }

  .rows p > span {
    max-height: 28px;
    overflow: hidden;
  }

  .election,
  .warning {
    color: var(--unknown);
  }

  .commit {
    color: var(--ok);
  }

  .fault {
    color: var(--fail);
  }

  .more {
    color: var(--ink-faint);
  }

  .legend {
    margin: var(--s2) 10% 0 0;
    font-size: var(--t-s);
  }
</style>
