<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import WhyButton from '#ui/base/kit/glossary/WhyButton.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { media } from '#ui/base/kit/styles/media.ts';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { explainPendingCommand } from '#ui/cluster/model/explanations.ts';
  import { getTextFilter } from '#ui/cluster/model/untrusted/text-filter-context.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import { chaptersOf, formatRunTime } from '#ui/cluster/timeline/chapters.ts';
  import { explanationOf } from '#ui/cluster/timeline/explanation.ts';
  import { describeOperation } from '#ui/cluster/timeline/operation-text.ts';
  import type { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';
  import {
    findOperation,
    slowestOperationsOf,
    type TimedOperation,
  } from '#ui/cluster/timeline/timeline.ts';
  import { wordingOf } from '#ui/cluster/timeline/wording.ts';
  import ChapterList from './ChapterList.svelte';
  import { clientRowsOf, isInSight } from './chart-layout.ts';
  import OperationFigure from './OperationFigure.svelte';
  import SaveTimeline from './SaveTimeline.svelte';
  import { TimelineState } from './timeline-state.svelte.ts';
  import TimelineChart from './TimelineChart.svelte';
  import Verdicts from './Verdicts.svelte';

  /** The content of *What happened*. `picture` is the moment on the stage. */
  const { recorder, picture }: { recorder: TimelineRecorder; picture: StagePicture } = $props();
  const timeTravel = getTimeTravel()();
  const filter = getTextFilter();
  const wording = untrack(() => wordingOf(recorder, filter));
  const view = untrack(() => new TimelineState(recorder, timeTravel, wording));
  const { timeline, period } = $derived(view);

  /** A live room, and a saved run that is still being read, are drawn again this often, in ms. */
  const refreshMs = 500;

  const phone = new MediaQuery(media.phone);
  let showsAllRows = $state(false);
  let figure = $state<HTMLElement>();
  const chapters = $derived(chaptersOf(timeline, wording));
  const self = $derived(timeTravel.isOpen ? recorder.epochs.at(-1)?.cluster.self : null);
  const rows = $derived(clientRowsOf(timeline, self ?? picture.seats.find(({ mine }) => mine)?.id));
  const found = $derived(findOperation(timeline, view.chosen));
  const explanation = $derived(found && explanationOf(found.epoch, found.operation, wording));
  const shownRows = $derived.by(() => {
    if (showsAllRows || !phone.current || !rows[0]?.isOwn) return rows;
    const marked = new Set([view.chosen, ...view.verdicts.flatMap(({ witness }) => witness)]);
    return rows.filter((row) => row.isOwn || row.operations.some(({ id }) => marked.has(id)));
  });
  const spanMs = $derived(period.to - period.from);
  const centre = $derived(
    found && isInSight(period, found.operation)
      ? found.operation.calledAt
      : period.from + spanMs / 2,
  );
  const stageStart = $derived(timeTravel.run.moments[0]?.at ?? Infinity);

  onMount(() => {
    const { shownAt } = timeTravel;
    const waiting = rows.flatMap(({ operations }) =>
      operations.filter(
        ({ state, calledAt, endAt }) =>
          state === 'waiting' || (calledAt <= shownAt && shownAt <= endAt),
      ),
    );
    const first = waiting[0] ?? slowestOperationsOf(timeline, 1)[0];
    if (timeTravel.timeline?.first && first) void choose(first);
    void view.check();
    let { end } = timeTravel;
    let isGrowing = false;
    const timer = setInterval(() => {
      const hasGrown = timeTravel.end !== end;
      if (hasGrown) view.refresh();
      else if (isGrowing) void view.check();
      ({ end } = timeTravel);
      isGrowing = hasGrown;
    }, refreshMs);
    return () => {
      clearInterval(timer);
      view.cancel();
    };
  });

  async function choose(operation: TimedOperation, by: 'pointer' | 'key' = 'pointer') {
    view.chosen = operation.id;
    if (!isInSight(period, operation)) view.zoomTo(spanMs, operation.calledAt);
    await tick();
    if (by === 'pointer') figure?.scrollIntoView({ block: 'nearest' });
  }

  function showOnStage(at: number) {
    timeTravel.timeline = null;
    timeTravel.show(at);
  }
</script>

<div class="panel">
  <div class="main stack">
    <div class="row">
      <button
        class="icon"
        type="button"
        aria-label="Zoom in"
        onclick={() => view.zoomTo(spanMs / 2, centre)}
      >
        <Icon name="plus" />
      </button>
      <button
        class="icon"
        type="button"
        aria-label="Zoom out"
        onclick={() => view.zoomTo(spanMs * 2, centre)}
      >
        <Icon name="minus" />
      </button>
      <div class="pan row">
        {#if view.isZoomed}
          <input
            type="range"
            aria-label="Shown part of the run"
            aria-valuetext="from {formatRunTime(period.from - timeline.from)}"
            min={timeline.from}
            max={timeline.to - spanMs}
            step="any"
            value={period.from}
            oninput={({ currentTarget }) =>
              view.zoomTo(spanMs, currentTarget.valueAsNumber + spanMs / 2 + 1)
            }
          />
          <button class="quiet" type="button" onclick={() => view.zoomTo(Infinity, 0)}>All</button>
        {/if}
      </div>
      <SaveTimeline {view} {wording} />
    </div>
    <div>
      <TimelineChart
        {timeline}
        {chapters}
        {wording}
        {period}
        rows={shownRows}
        verdicts={view.verdicts}
        chosen={view.chosen}
        onChoose={choose}
      />
      {#if shownRows.length < rows.length}
        <button class="quiet" type="button" onclick={() => (showsAllRows = true)}>
          <Text value="Show all {rows.length} clients" />
        </button>
      {/if}
    </div>
    {#if recorder.lacksOperations}
      <p class="small soft">
        <Text
          value="An older Synod has recorded this run. It kept at most the commands that one person typed."
        />
      </p>
    {:else if rows.length === 0}
      <p class="small soft">No client has sent a command.</p>
    {/if}
    {#if explanation}
      {const { operation, title } = $derived(explanation)}
      {const { seats, header } = $derived(picture)}
      <section bind:this={figure} class="operation stack tight" aria-label="One operation">
        <div class="row wrap">
          <h3 class="number"><Text value="{title}." /></h3>
          {#if operation.state === 'waiting' && timeTravel.shownAt >= timeline.to}
            <WhyButton
              about={title}
              why={explainPendingCommand(seats, header.quorum, header.protocol)}
            />
          {/if}
          {#if operation.calledAt >= stageStart}
            <button class="quiet" type="button" onclick={() => showOnStage(operation.calledAt)}>
              Show on the stage
            </button>
          {/if}
        </div>
        <OperationFigure {explanation} {wording} />
      </section>
    {/if}
    {#if rows.length > 0}
      <section class="stack tight" aria-label="Slowest operations">
        <h3>Slowest operations</h3>
        <p class="small soft">Press one here, or any bar above, to see where its time went.</p>
        <ol class="wrap">
          {#each slowestOperationsOf(timeline, 3) as operation (operation.id)}
            <li>
              <button
                class="compact number"
                type="button"
                aria-pressed={operation.id === view.chosen}
                onclick={() => choose(operation)}
              >
                <Text value={describeOperation(operation, wording)} />
              </button>
            </li>
          {/each}
        </ol>
      </section>
    {/if}
  </div>
  <div class="side stack">
    <section class="stack tight">
      <h3>Chapters</h3>
      <ChapterList
        {chapters}
        {stageStart}
        start={timeline.from}
        onShow={({ from }) => showOnStage(from)}
        onZoom={({ from, to }) => view.zoomTo(2 * (to - from), (from + to) / 2)}
      />
    </section>
    {#if rows.length > 0}
      <Verdicts {view} {wording} isLive={timeTravel.isOpen} onChoose={choose} />
    {/if}
    <GuideLink to="timeline" title="What happened" />
  </div>
</div>

<style>
  .panel {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s5);
    align-content: start;
    margin: calc(-1 * var(--s1));
    padding: var(--s1);
    overflow: hidden auto;
  }

  .main,
  .side {
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
  }

  .pan,
  .pan input,
  .operation h3 {
    flex: 1;
    min-width: 0;
  }

  .operation {
    padding-top: var(--s2);
    border-top: 1px solid var(--line);
  }

  .operation h3 {
    flex-basis: 16em;
    overflow-wrap: anywhere;
  }

  li button {
    font-weight: var(--regular);
    text-align: left;
    white-space: normal;
  }

  @media (--wide) {
    .panel {
      grid-template: minmax(0, 1fr) / minmax(0, 1fr) clamp(300px, 25vw, 440px);
      align-content: stretch;
    }

    .main,
    .side {
      position: relative;
      margin: calc(-1 * var(--s1));
      padding: var(--s1);
      overflow: hidden auto;
    }
  }
</style>
