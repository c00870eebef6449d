<script lang="ts">
  import { untrack } from 'svelte';
  import type { RunTrace } from '#features/own-code/judge/run-trace.ts';
  import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import type { IconName } from '#ui/base/kit/graphics/icons.ts';
  import { timeBarAction } from '#ui/base/kit/shortcuts.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import DecidingState from './DecidingState.svelte';
  import { runFramesOf } from './frames.ts';
  import { errorLineMarks, lineMarksOf } from './line-marks.ts';
  import RunLogs from './RunLogs.svelte';
  import RunRing from './RunRing.svelte';
  import RunSteps from './RunSteps.svelte';
  import RunSlider from './RunSlider.svelte';
  import StepDetails from './StepDetails.svelte';
  import { describePace, describeRunStep } from './step-text.ts';

  /** Steps through a trace. It opens at the failure, or at the start if there is none. It runs no code. */
  interface Props {
    readonly trace: RunTrace;
    /** The text of the file whose lines the trace names. */
    readonly source: string;
    /** Called with the line marks of the displayed step, and with its number. Step 0 is the start. */
    readonly onMarks: (marks: LineMark[], step: number) => void;
    readonly onLink: () => void;
  }
  const { trace, source, onMarks, onLink }: Props = $props();

  /** How long automatic playback shows each step. */
  const playStepMs = 1_600;

  const frames = $derived(runFramesOf(trace));
  const last = $derived(frames.length - 1);
  const hasLogs = $derived(
    frames.some(({ step }) => step.replicas.some(({ log }) => log.length > 0)),
  );
  let current = $derived(trace.failure ? Math.max(0, last) : 0);
  const frame = $derived(frames[current]);
  /** The frames that are being played. Unlike a boolean, this makes playback stop when a new trace arrives. */
  let playing = $state.raw<readonly unknown[] | null>(null);
  const isPlaying = $derived(playing === frames && current < last);

  $effect(() => {
    const marks = frame ? lineMarksOf(frame, trace.decision) : errorLineMarks(trace.failure);
    untrack(() => onMarks(marks, current));
  });

  $effect(() => {
    if (!isPlaying) return undefined;
    const timer = setInterval(() => (current += 1), playStepMs);
    return () => clearInterval(timer);
  });

  function show(number: number) {
    playing = null;
    current = Math.max(0, Math.min(last, number));
  }

  function togglePlaying() {
    playing = isPlaying ? null : frames;
    if (current === last) current = 0;
  }

  function onkeydown(event: KeyboardEvent) {
    const target = event.target as Element;
    const inList = { ArrowUp: 'earlier', ArrowDown: 'later' }[event.key];
    const action = (target.matches('li > button') && inList) || timeBarAction(event, target);
    if (action === null || event.key === 'Escape') return;
    event.preventDefault();
    if (action === 'play') togglePlaying();
    if (action === 'start') show(0);
    if (action === 'earlier') show(current - 1);
    if (action === 'later') show(current + 1);
    if (action === 'live') show(last);
  }
</script>

{#snippet tool(icon: IconName, word: string, key: string, onclick: () => void)}
  <button class="tool" type="button" title={key} {onclick}>
    <Icon name={icon} /><Text value={word} />
  </button>
{/snippet}

{#if frame}
  {const { cause, effect } = $derived(describeRunStep(frame))}
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions (it hears the keys of the buttons inside) -->
  <section aria-label="The run" tabindex="-1" {onkeydown}>
    <div class="run surface">
      {#if trace.decision}
        {const { step, line } = $derived(trace.decision)}
        <div class="deciding">
          <DecidingState
            decision={trace.decision}
            frame={frames[step + 1] ?? frame}
            code={source.split('\n')[line - 1]?.trim() ?? ''}
            onShow={show}
          />
        </div>
      {/if}
      <div class="picture">
        {#if trace.run.pace}
          <div class="pace small"><Text value={describePace(trace.run.pace)} /></div>
        {/if}
        <RunRing {frame} />
        {#if hasLogs}<RunLogs {frame} />{/if}
      </div>
      <div class="controls row">
        <div class="buttons">
          {@render tool('first', 'Start', 'Home', () => show(0))}
          {@render tool('earlier', 'Back', '←', () => show(current - 1))}
          {@render tool(
            isPlaying ? 'pause' : 'play',
            isPlaying ? 'Pause' : 'Play',
            'Space',
            togglePlaying,
          )}
          {@render tool('later', 'Next', '→', () => show(current + 1))}
          {@render tool('last', 'End', 'End', () => show(last))}
        </div>
        <p class="small number" role="status">
          <strong><Text value="Step {current}" /></strong>
          <Text value="of {last}" />
          <span class="unseen"><Text value="{cause} {effect}" /></span>
        </p>
        <RunSlider {frames} {current} onShow={show} />
        <button class="quiet compact" type="button" onclick={onLink}>
          <Icon name="link" size={16} />Link to this run
        </button>
      </div>
      <div class="steps"><RunSteps {frames} {current} onShow={show} /></div>
      <div class="details">
        <ScrollRegion label="This step in detail"><StepDetails {frame} /></ScrollRegion>
      </div>
    </div>
  </section>
{/if}

<style>
  section {
    container-type: inline-size;
    height: 100%;
    min-height: 0;
    outline: none;
  }

  .run {
    display: grid;
    grid-template: 'deciding' 'picture' 'controls' 'steps' 170px 'details' / minmax(0, 1fr);
    overflow: hidden;
  }

  .deciding {
    grid-area: deciding;
  }

  .picture {
    --ring-height: 260px;

    display: flex;
    flex-direction: column;
    grid-area: picture;
  }

  .pace {
    padding: var(--s1) var(--s3);
    border-bottom: 1px solid var(--line);
  }

  .controls {
    flex-wrap: wrap;
    grid-area: controls;
    gap: 0 var(--s3);
    padding: var(--s1) var(--s2);
    border-block: 1px solid var(--line);
  }

  .buttons {
    display: flex;
  }

  .tool {
    min-width: 44px;
  }

  p {
    position: relative;
    min-width: 6.6em;
  }

  .steps {
    display: grid;
    grid-area: steps;
    min-height: 0;
  }

  .details {
    display: grid;
    grid-area: details;
    min-height: 0;
    border-top: 1px solid var(--line);
  }

  @container (min-width: 560px) {
    .run {
      grid-template:
        'picture deciding' auto
        'picture steps' minmax(70px, 0.75fr)
        'picture details' minmax(90px, 1fr)
        'controls controls' auto / minmax(0, 0.65fr) minmax(0, 1fr);
      height: 100%;
    }

    .picture {
      --ring-height: 200px;

      overflow: auto;
      border-right: 1px solid var(--line);
    }

    .controls {
      border-bottom: 0;
    }
  }
</style>
