<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { protocolNamed } from '#protocols/registry.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { diagramExcerptOf } from '#ui/cluster/diagram/excerpt.ts';
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
  import DisputeNote from '#ui/cluster/stage/DisputeNote.svelte';
  import ProtocolDetail from '#ui/cluster/stage/ProtocolDetail.svelte';
  import type { ShownMoment } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import type { InspectorTab } from '#ui/panels/inspector/inspector-state.svelte.ts';
  import DiagramDrawing from './DiagramDrawing.svelte';
  import LogsDrawing from './LogsDrawing.svelte';
  import { pictureCaptionOf, pictureFileName, type PictureScenario } from './picture-caption.ts';
  import PicturePreview from './PicturePreview.svelte';
  import StageDrawing from './StageDrawing.svelte';

  /** The content of *Save the picture*: which drawing, its options, and its preview. */
  interface Props {
    /** The moment on the stage, after the filter of untrusted text. */
    readonly moment: ShownMoment;
    /** The inspector's open tab, whose drawing is offered first. */
    readonly tab?: InspectorTab | undefined;
    readonly scenario?: PictureScenario | undefined;
    /** More choices, such as a scenario's stops. */
    readonly children?: Snippet;
  }
  const { moment, tab, scenario, children }: Props = $props();
  const { isSubjective = false } = $derived(moment);
  const steps = $derived(isSubjective ? null : moment.steps);

  type Kind = 'stage' | 'logs' | 'closeUp' | 'messages' | 'timeline' | 'operation';
  /** The rows of the diagram: as many as one can read on a slide, and as many as a phone's canvas can hold. */
  const diagramRows = { usual: 16, min: 4, max: 120 };

  const timeTravel = getTimeTravel();
  const { protocol } = $derived(moment.header);
  setRoomProtocol(() => protocol);
  const { terms, closeUp, closeUpName, copies, instances } = $derived(protocolUiOf(protocol));
  const hasLog = $derived(!copies && !instances);
  // Whoever looks at the slide has no replica of their own.
  const picture = $derived({
    ...moment,
    seats: moment.seats.map((seat) => ({ ...seat, mine: false })),
  });
  const caption = $derived(
    pictureCaptionOf(moment, { history: timeTravel().history, scenario, isSubjective }),
  );

  const recorder = $derived(isSubjective ? undefined : timeTravel().run.timeline);
  const hasOperations = $derived(recorder?.operations.clients().some(({ kept }) => kept > 0));

  const names: Readonly<Record<Kind, string | undefined>> = $derived({
    stage: 'Stage',
    logs: hasLog ? 'Logs' : terms.logs,
    closeUp: closeUpName,
    messages: steps?.chart.points.length ? 'Messages' : undefined,
    timeline: hasOperations ? 'Timeline' : undefined,
    operation: hasOperations ? 'Operation' : undefined,
  });
  const kinds = $derived((Object.keys(names) as Kind[]).filter((one) => names[one]));
  let wanted = $state(untrack(firstKind));
  const kind = $derived(kinds.includes(wanted) ? wanted : 'stage');

  function firstKind(): Kind {
    if (tab === 'Steps') return 'messages';
    if (scenario?.showsLogRows) return 'logs';
    if (tab === 'Log') return closeUpName ? 'closeUp' : 'logs';
    return 'stage';
  }

  let isInRows = $state(untrack(() => scenario?.showsLogRows ?? false));

  let hasRoutine = $state(false);
  let rowCount = $state(diagramRows.usual);
  // The chart stays the same object while a room goes on, so the excerpt is not made again at each redraw.
  const chart = $derived(steps?.chart);
  const excerpt = $derived(
    chart &&
      diagramExcerptOf(chart, {
        protocol: protocolNamed(protocol),
        until: timeTravel().shownAt,
        routine: hasRoutine ? 'drawn' : 'left out',
      }),
  );
  let end = $derived(excerpt?.end ?? 0);

  /** More replicas need a wider page, on which all is smaller. */
  const width = $derived.by(() => {
    const { length } = picture.seats;
    if (kind === 'messages') return Math.max(960, 480 + 44 * length);
    if (kind === 'stage') return length > 16 ? 1_440 : length > 7 ? 1_200 : 960;
    if (length > 7) return 960;
    return kind === 'closeUp' ? 800 : 760;
  });
</script>

<div class="choices wrap spread">
  <SegmentedControl
    label="Picture"
    options={kinds.map((one) => names[one] ?? '')}
    chosen={kinds.indexOf(kind)}
    onChoose={(index) => (wanted = kinds[index] ?? 'stage')}
  />
  {@render children?.()}
</div>
{#if recorder && (kind === 'timeline' || kind === 'operation')}
  {#await import('#ui/panels/timeline/TimelinePicture.svelte') then { default: TimelinePicture }}
    {#key recorder}<TimelinePicture {kind} {recorder} />{/key}
  {:catch}
    <p role="alert">This did not load. Check your network, and reload.</p>
  {/await}
{:else}
  <PicturePreview
    {caption}
    {width}
    layoutKey="{kind} {isInRows}"
    loading={Promise.all([closeUp?.(), copies?.()])}
    fileName={pictureFileName(picture, scenario, names[kind] ?? '')}
  >
    {#if kind === 'stage'}
      <StageDrawing {picture} />
    {:else if kind === 'logs'}
      <LogsDrawing seats={picture.seats} isInRows={isInRows && hasLog} />
    {:else if kind === 'closeUp' && closeUp}
      <ProtocolDetail load={closeUp} of={picture} isSaved />
    {:else if excerpt && end > 0}
      {const first = $derived(Math.max(0, end - rowCount))}
      <DiagramDrawing {picture} steps={excerpt} {first} last={end - 1} {hasRoutine} />
    {/if}
    {#if kind === 'logs' || kind === 'closeUp'}<DisputeNote {moment} />{/if}
    {#snippet options()}
      {#if kind === 'logs' && hasLog}
        <label class="checkable">
          <input type="checkbox" bind:checked={isInRows} />A row for each replica
        </label>
      {:else if kind === 'messages' && excerpt}
        <label class="checkable">
          <input type="checkbox" bind:checked={hasRoutine} />Routine messages
        </label>
        <label class="slider">
          <Text value="Rows: {rowCount}" />
          <input type="range" min={diagramRows.min} max={diagramRows.max} bind:value={rowCount} />
        </label>
        <label class="slider">
          <Text value="Last row: {end}" />
          {#key excerpt}<input type="range" min="1" max={excerpt.end} bind:value={end} />{/key}
        </label>
      {/if}
    {/snippet}
  </PicturePreview>
{/if}
<div class="guide"><GuideLink to="pictures" title="Saving a picture" /></div>

<style>
  .choices {
    margin-top: calc(-1 * var(--s1));
  }

  .guide {
    margin-block: calc(-1 * var(--s4));
  }

  .slider {
    display: grid;
    flex: 1 1 7em;
    font-variant-numeric: tabular-nums;
  }

  .slider input {
    min-height: 24px;
  }
</style>
