<script lang="ts">
  import { untrack } from 'svelte';
  import { getTextFilter } from '#ui/cluster/model/untrusted/text-filter-context.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import type { TimelineRecorder } from '#ui/cluster/timeline/timeline-recorder.ts';
  import { findOperation, slowestOperationsOf, timelineOf } from '#ui/cluster/timeline/timeline.ts';
  import { wordingOf } from '#ui/cluster/timeline/wording.ts';
  import PicturePreview from '#ui/panels/picture/PicturePreview.svelte';
  import { figureOf } from './figures.ts';
  import TimelineDrawing from './TimelineDrawing.svelte';
  import type { TimelineState } from './timeline-state.svelte.ts';

  /** *Save the picture* for the timeline, or for one operation: the chosen one, or else the slowest. */
  interface Props {
    readonly kind: 'timeline' | 'operation';
    readonly recorder: TimelineRecorder;
    /** What the sheet *What happened* shows, if that is open. */
    readonly view?: TimelineState;
  }
  const { kind, recorder, view }: Props = $props();
  const wording = untrack(() => wordingOf(recorder, getTextFilter()));
  // The picture is that of the press, although a room goes on.
  const { timeline, period, verdicts, chosen } = untrack(() => {
    const whole = timelineOf(recorder, getTimeTravel()().end);
    return view ?? { timeline: whole, period: whole, verdicts: [], chosen: null };
  });
  const operation = findOperation(
    timeline,
    chosen ?? slowestOperationsOf(timeline, 1)[0]?.id ?? null,
  );
  const figure = $derived(figureOf(timeline, kind === 'operation' ? operation : null, wording));
</script>

<PicturePreview
  caption={figure.caption}
  width={figure.width}
  layoutKey={kind}
  loading={Promise.resolve()}
  fileName="synod-{kind}"
>
  <TimelineDrawing {figure} {wording} {period} {verdicts} />
  {#snippet options()}{/snippet}
</PicturePreview>
