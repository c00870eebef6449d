<script lang="ts">
  import { untrack } from 'svelte';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import type { SpaceTimePoint, SpaceTimeView } from '#ui/cluster/model/events/space-time-chart.ts';
  import { layoutDiagramColumns, diagramRowHeight, rowCentreY } from './layout.ts';
  import type { RecordedStepFinder } from './recorded-steps.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { getTextFilter } from '#ui/cluster/model/untrusted/text-filter-context.ts';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import ReplicaColumns from './ReplicaColumns.svelte';
  import { pointAfterKeyPress } from './keyboard-navigation.ts';
  import StepDetails from './StepDetails.svelte';
  import StepList from './StepList.svelte';

  /** The space–time diagram: a column for each replica, time downwards, an arrow for each message. */
  interface Props {
    readonly steps: SpaceTimeView;
    readonly view: Pick<StagePicture, 'header' | 'seats'>;
    readonly findStep: RecordedStepFinder;
    /** Closes the sheet that contains the diagram. Absent if the diagram is in the inspector. */
    readonly onClose?: () => void;
  }
  const { steps, view, findStep, onClose }: Props = $props();
  const { seats, header } = $derived(view);

  /** Extra rows drawn above and below the visible ones, so that scrolling does not redraw on every frame. */
  const spareRows = 24;

  let box: HTMLElement | undefined = $state();
  let width = $state(800);
  let height = $state(600);
  let scrolled = $state(0);
  let follows = $state(true);
  let pressed = $state.raw<SpaceTimePoint | null>(null);
  /** The diagram of another moment or epoch may lack the step. */
  const chosen = $derived(pressed && steps.chart.points.includes(pressed) ? pressed : null);

  const ids = $derived(seats.map(({ id }) => id));
  const timeTravel = getTimeTravel();
  const people = getPeopleDirectory();
  const nameOf = (id: ReplicaId) => seats.find((seat) => seat.id === id)?.name ?? people.nameOf(id);
  const filterText = getTextFilter();
  const context = $derived({
    protocol: header.protocol,
    quorum: header.quorum,
    nameOf,
    filterText,
  });
  const beside = $derived(width >= 720 ? Math.min(460, width * 0.42) : 0);
  const columns = $derived(layoutDiagramColumns(ids, width - beside));
  const start = $derived(steps.chart.points[0]?.row ?? 0);
  const rows = $derived(Math.max(1, steps.end - start));
  /** The first row to draw. It moves in steps of `spareRows`, so a short scroll does not change it. */
  const first = $derived(
    start +
      Math.max(0, Math.floor(scrolled / diagramRowHeight / spareRows) * spareRows - spareRows),
  );
  const last = $derived(
    Math.min(steps.end - 1, first + Math.ceil(height / diagramRowHeight) + 3 * spareRows),
  );

  // Auto-scroll to the newest step until the user scrolls up. Skip it while the dialog is closed (height 0).
  $effect(() => {
    if (follows && box && height > 0) box.scrollTop = rows * diagramRowHeight;
  });

  function onscroll() {
    if (!box) return;
    scrolled = box.scrollTop;
    follows = box.scrollHeight - box.scrollTop - box.clientHeight < 2 * diagramRowHeight;
  }

  function choose(point: SpaceTimePoint) {
    pressed = point;
    follows = false;
    // An effect may lie after the shown moment.
    if (point.shownAt > timeTravel().shownAt) timeTravel().show(point.shownAt);
  }

  // The chosen step stays in sight, also when its details take half of a phone's screen.
  $effect(() => {
    if (!chosen || !box) return;
    const y = rowCentreY(chosen.row - untrack(() => start));
    if (
      y < box.scrollTop + 2 * diagramRowHeight ||
      y > box.scrollTop + height - 2 * diagramRowHeight
    ) {
      box.scrollTop = y - height / 2;
    }
  });

  function onkeydown(event: KeyboardEvent) {
    const next = pointAfterKeyPress(steps.chart, chosen, event.key, ids);
    if (!next) return;
    event.preventDefault();
    choose(next);
  }
</script>

<div class={['diagram', { panel: !onClose, details: chosen !== null }]}>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions (a region that
           scrolls must be reachable by keyboard; its keys move between steps) -->
  <section
    class="box"
    aria-label="Steps, the newest last. Arrow keys move from step to step"
    tabindex="0"
    bind:this={box}
    bind:clientWidth={width}
    bind:clientHeight={height}
    {onscroll}
    {onkeydown}
  >
    <div class="names" style:width="{columns.width}px" style:--column="{columns.step}px">
      {#each seats as seat (seat.id)}
        <span
          class={['small ellipsis', { mine: seat.mine }]}
          translate="no"
          style:left="{columns.x.get(seat.id)}px"
        >
          {seat.name}
        </span>
      {/each}
    </div>
    <div
      class="rows"
      style:height="{rows * diagramRowHeight}px"
      style:min-width="{columns.width}px"
    >
      <div class="moving" style:transform="translateY({-start * diagramRowHeight}px)">
        <ReplicaColumns {steps} seats={ids} {columns} {first} {last} {chosen} onChoose={choose} />
        <StepList
          {steps}
          {context}
          {first}
          {last}
          {chosen}
          left={beside > 0 ? columns.width : null}
          onChoose={choose}
        />
      </div>
    </div>
  </section>
  {#if chosen}
    {#key chosen}
      <StepDetails
        point={chosen}
        {context}
        {findStep}
        onChoose={choose}
        onClose={() => onClose?.()}
      />
    {/key}
  {:else}
    <p class="small soft">Choose a step to see its messages, its causes and its effects.</p>
  {/if}
</div>

<style>
  .diagram {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--s2) var(--s4);
    min-height: 0;
  }

  .names {
    position: sticky;
    top: 0;
    z-index: 1;
    min-width: 100%;
    height: 28px;
    font-weight: var(--bold);
    background: var(--surface);
  }

  .names span {
    position: absolute;
    max-width: var(--column);
    transform: translateX(-50%);
  }

  .mine {
    padding: 0 8px;
    color: var(--surface);
    background: var(--ink);
    border-radius: 99px;
  }

  .box {
    min-width: 0;
    min-height: 0;
    overflow: auto;
    overscroll-behavior: contain;
  }

  .rows {
    position: relative;
    overflow: hidden;
  }

  @media (min-width: 1000px) {
    .details {
      grid-template-columns: minmax(0, 1fr) 320px;
    }
  }

  @media (max-width: 999px) {
    .details {
      grid-template-rows: minmax(0, 1.4fr) minmax(0, 1fr);
    }
  }

  .diagram.panel {
    flex: 1 0 14rem;
    grid-template-columns: minmax(0, 1fr);
  }

  .panel.details {
    grid-template-rows: minmax(0, 1fr) minmax(0, 1fr);
  }
</style>
