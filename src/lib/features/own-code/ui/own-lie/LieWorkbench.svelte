<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { lieCharactersMax } from '#protocols/shared/checking/behaviour.ts';
  import { formatFailure, type FileFailure } from '#protocols/shared/contract/sandbox.ts';
  import { isSame } from '#protocols/shared/kit/same.ts';
  import { formatThousands } from '#runtime/budget/limits.ts';
  import type { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import ErrorBoundary from '#ui/base/kit/layout/ErrorBoundary.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import LieTrialView from './LieTrialView.svelte';
  import LieSourcePane from './LieSourcePane.svelte';
  import { lieLineMarks } from './line-marks.ts';
  import MessageComparison from './MessageComparison.svelte';
  import type {
    LieTrialCluster,
    LieMessageSample,
    LieOutcome,
    MessageTypeSamples,
  } from './trial-types.ts';
  import { LieTrialRunner, type LieTrialResult } from './trial-runner.svelte.ts';

  /**
   * The workspace for writing a lie: the editor, a comparison of honest and sent messages, and the simulated run. Both
   * `LiePage` and a room's `LieSheet` use it.
   */
  interface Props {
    readonly draft: CodeDraft;
    readonly cluster: LieTrialCluster;
    readonly subject: string;
    /** In a room, the replica's latest lie: its source, the messages that it sent, and any error that stopped it. */
    readonly live?: {
      readonly source: string;
      readonly messages: readonly MessageTypeSamples[];
      readonly failure: FileFailure | null;
    } | null;
    /** Returns the feedback on a trial of the current text. It appears at the button, where a phone's user can see it. */
    readonly feedbackOn?: (outcome: LieOutcome) => string;
    readonly onTrialEnd?: (trialResult: LieTrialResult) => void;
    /** Renders the caller's primary buttons. Without it, *Try it* is the primary button. */
    readonly actions?: Snippet;
    /** Renders the task or the rules. It gets the trial result for the current text, if there is one. */
    readonly children: Snippet<[LieTrialResult | null]>;
  }
  const {
    draft,
    cluster,
    subject,
    live = null,
    feedbackOn,
    onTrialEnd,
    actions,
    children,
  }: Props = $props();

  const id = $props.id();
  const trialRunner = new LieTrialRunner();
  const trial = $derived({ ...cluster, source: draft.source });
  const trialResult = $derived(isSame(trialRunner.last?.trial, trial) ? trialRunner.last : null);
  const trace = $derived(trialRunner.last?.trace ?? null);
  const isTooLong = $derived(draft.source.length > lieCharactersMax);
  const isLive = $derived(live?.source === draft.source);
  const failure = $derived(
    isTooLong
      ? { text: `A lie may have ${formatThousands(lieCharactersMax)} characters.`, line: null }
      : ((isLive ? live?.failure : null) ?? trialResult?.failure ?? null),
  );
  const feedback = $derived(trialResult?.trace ? feedbackOn?.(trialResult.trace.outcome) : '');
  let prefersRoom = $state(true);
  const sent = $derived(live && live.messages.length > 0 ? live.messages : null);
  const showsRoom = $derived(sent !== null && prefersRoom);
  const messages = $derived(showsRoom ? sent : trace?.messages);
  let sample = $state.raw<LieMessageSample | null>(null);
  const isCurrent = $derived(showsRoom ? isLive : trialResult !== null);
  // Compare the marks as JSON. A room creates new samples at each render, and new marks would scroll the editor.
  const marksText = $derived(
    JSON.stringify(lieLineMarks(failure, isCurrent ? sample : null, cluster.names)),
  );
  const marks = $derived(JSON.parse(marksText) as LineMark[]);
  let run = $state<LieTrialView>();

  /**
   * Runs the lie in the simulator. For untrusted text, call it only on a user's action. Resolves to `null` if the text
   * is too long or the trial is cancelled.
   */
  export async function runTrial(): Promise<LieTrialResult | null> {
    if (isTooLong) return null;
    draft.allowRun();
    const result = await trialRunner.run($state.snapshot(trial));
    if (result) onTrialEnd?.(result);
    return result;
  }

  function onRun() {
    prefersRoom = false;
    void runTrial();
  }

  function onShow(next: LieMessageSample | null, by: 'person' | 'page') {
    sample = next;
    if (by === 'person' && next && next.at !== null) run?.show(next.at);
  }

  onMount(() => {
    if (!draft.isForeign) void runTrial();
    return () => trialRunner.cancel();
  });
</script>

<div class="bench">
  <div class="left">
    <section class="task surface" aria-label="Task">{@render children(trialResult)}</section>
    <LieSourcePane {draft} {cluster} {subject} {marks} {onRun}>
      {#if failure}
        <p class="small tone-fail" role="alert" translate="no">{formatFailure(failure)}</p>
      {/if}
      <p class={['small', { unseen: !feedback }]} role="status"><Text value={feedback ?? ''} /></p>
      <div class="row wrap">
        {@render actions?.()}
        <button class={{ primary: !actions }} type="button" onclick={onRun}>
          <Icon name="play" /><Text value={actions ? 'Try it alone' : 'Try it'} />
        </button>
        {#if trialRunner.progress !== null}<p class="small soft" role="status">Trying…</p>{/if}
        {#if trialRunner.last && !trialResult && trialRunner.progress === null}
          <p class="small soft">Not tried since your change.</p>
        {/if}
      </div>
    </LieSourcePane>
  </div>
  <section class="result surface" aria-label="Messages">
    <div class="row wrap spread">
      <h2>
        <Text value={showsRoom ? 'What your replica has sent' : 'Your lie in a simulated run'} />
      </h2>
      {#if sent}
        <SegmentedControl
          label="Messages of"
          options={['This room', 'The trial']}
          chosen={showsRoom ? 0 : 1}
          onChoose={(index) => (prefersRoom = index === 0)}
        />
      {/if}
    </div>
    {#if messages}
      {#key showsRoom || trace}<MessageComparison {messages} names={cluster.names} {onShow} />{/key}
    {:else}
      <p class="soft">When the lie has run, each message stands here beside the honest one.</p>
    {/if}
  </section>
  <section class="result surface" aria-label="The simulated run">
    {#if trialRunner.progress !== null}
      <div class="row small">
        <span id="{id}-progress">The simulator runs your lie…</span>
        <progress aria-labelledby="{id}-progress" value={trialRunner.progress}></progress>
        <button class="compact" type="button" onclick={() => trialRunner.cancel()}>Cancel</button>
      </div>
    {:else if trace && trialRunner.last}
      {#key trace}
        <ErrorBoundary>
          <LieTrialView bind:this={run} {trace} cluster={trialRunner.last.trial} />
        </ErrorBoundary>
      {/key}
    {:else}
      <p class="soft">Here you will see what the cluster makes of it, step by step.</p>
    {/if}
  </section>
</div>

<style>
  .bench {
    display: grid;
    grid-template: minmax(0, 1fr) minmax(0, 1.2fr) / minmax(0, 5fr) minmax(0, 6fr);
    gap: var(--s2);
    height: 100%;
    min-height: 0;
  }

  .left {
    display: grid;
    grid-row: span 2;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: var(--s2);
  }

  .task,
  .result {
    padding: var(--s2) var(--s3);
  }

  .result {
    display: flex;
    flex-direction: column;
    gap: var(--s1);
    min-height: 0;
  }

  h2 {
    font-size: var(--t-m);
  }

  progress {
    flex: 1;
    width: 60px;
  }

  [role='alert'] {
    font-weight: var(--semibold);
    overflow-wrap: anywhere;
  }

  @media (max-width: 1000px), (--short) {
    .bench {
      grid-template: none / minmax(0, 1fr);
      height: auto;
    }

    .left {
      grid-row: auto;
      grid-template-rows: auto 460px;
    }

    .result {
      min-height: 120px;
    }
  }
</style>
