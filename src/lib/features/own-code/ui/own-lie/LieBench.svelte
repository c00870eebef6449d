<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { lieCharactersMax } from '#protocols/shared/checking/behaviour.ts';
  import { failureInWords, type FileFailure } from '#protocols/shared/contract/sandbox.ts';
  import { isSame } from '#protocols/shared/kit/same.ts';
  import { grouped } from '#runtime/budget/limits.ts';
  import type { Draft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import type { LineMark } from '#features/own-code/ui/editor/marks.ts';
  import Choice from '#ui/base/kit/Choice.svelte';
  import Guarded from '#ui/base/kit/Guarded.svelte';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import LieRun from './LieRun.svelte';
  import LieSource from './LieSource.svelte';
  import { lieMarks } from './marks.ts';
  import MessagePairs from './MessagePairs.svelte';
  import type { LieCluster, LieSample, SamplesOfType } from './outcome.ts';
  import { LieTrials, type TriedLie } from './trials.svelte.ts';

  /** The editor, the honest and the sent messages, and the run. The page and the room share it. */
  interface Props {
    readonly draft: Draft;
    readonly cluster: LieCluster;
    readonly subject: string;
    /** The newest lie of a live replica: what it has really sent, and why it has ended. */
    readonly live?: {
      readonly source: string;
      readonly messages: readonly SamplesOfType[];
      readonly failure: FileFailure | null;
    } | null;
    readonly onTried?: (tried: TriedLie) => void;
    /** The main buttons, if *Try it* is not the main one. */
    readonly actions?: Snippet;
    /** The task or the rules. It gets the trial of the present text, if there is one. */
    readonly children: Snippet<[TriedLie | null]>;
  }
  const { draft, cluster, subject, live = null, onTried, actions, children }: Props = $props();

  const id = $props.id();
  const trials = new LieTrials();
  const trial = $derived({ ...cluster, source: draft.source });
  const tried = $derived(isSame(trials.last?.trial, trial) ? trials.last : null);
  const film = $derived(trials.last?.film ?? null);
  const isTooLong = $derived(draft.source.length > lieCharactersMax);
  const isLive = $derived(live?.source === draft.source);
  const failure = $derived(
    isTooLong
      ? { text: `A lie may have ${grouped(lieCharactersMax)} characters.`, line: null }
      : ((isLive ? live?.failure : null) ?? tried?.failure ?? null),
  );
  let prefersRoom = $state(true);
  const sent = $derived(live && live.messages.length > 0 ? live.messages : null);
  const showsRoom = $derived(sent !== null && prefersRoom);
  const messages = $derived(showsRoom ? sent : film?.messages);
  let sample = $state.raw<LieSample | null>(null);
  const isCurrent = $derived(showsRoom ? isLive : tried !== null);
  // A room makes its samples anew with each drawing, and the editor scrolls whenever it gets other marks.
  const marksText = $derived(
    JSON.stringify(lieMarks(failure, isCurrent ? sample : null, cluster.names)),
  );
  const marks = $derived(JSON.parse(marksText) as LineMark[]);
  let run = $state<LieRun>();

  /** Call it only for a press, or for a text that is not foreign. Resolves to `null` if no trial has ended. */
  export async function tryIt(): Promise<TriedLie | null> {
    if (isTooLong) return null;
    draft.allow();
    const result = await trials.run($state.snapshot(trial));
    if (result) onTried?.(result);
    return result;
  }

  function onRun() {
    prefersRoom = false;
    void tryIt();
  }

  function onShow(next: LieSample | null, by: 'person' | 'page') {
    sample = next;
    if (by === 'person' && next && next.at !== null) run?.show(next.at);
  }

  onMount(() => {
    if (!draft.isForeign) void tryIt();
    return () => trials.cancel();
  });
</script>

<div class="bench">
  <div class="left">
    <section class="task surface" aria-label="Task">{@render children(tried)}</section>
    <LieSource {draft} {cluster} {subject} {marks} {onRun}>
      {#if failure}
        <p class="small tone-fail" role="alert" translate="no">{failureInWords(failure)}</p>
      {/if}
      <div class="row wrap">
        {@render actions?.()}
        <button class:primary={!actions} type="button" onclick={onRun}>
          <Icon name="play" /><Text value={actions ? 'Try it alone' : 'Try it'} />
        </button>
        {#if trials.progress !== null}<p class="small soft" role="status">Trying…</p>{/if}
        {#if trials.last && !tried && trials.progress === null}
          <p class="small soft">Not tried since your change.</p>
        {/if}
      </div>
    </LieSource>
  </div>
  <section class="result surface" aria-label="Messages">
    <div class="row wrap spread">
      <h2>
        <Text value={showsRoom ? 'What your replica has sent' : 'Your lie in a simulated run'} />
      </h2>
      {#if sent}
        <Choice
          label="Messages of"
          options={['This room', 'The trial']}
          chosen={showsRoom ? 0 : 1}
          onChoose={(index) => (prefersRoom = index === 0)}
        />
      {/if}
    </div>
    {#if messages}
      {#key showsRoom || film}<MessagePairs {messages} names={cluster.names} {onShow} />{/key}
    {:else}
      <p class="soft">When the lie has run, each message stands here beside the honest one.</p>
    {/if}
  </section>
  <section class="result surface" aria-label="The simulated run">
    {#if trials.progress !== null}
      <div class="row small">
        <span id="{id}-progress">The simulator runs your lie…</span>
        <progress aria-labelledby="{id}-progress" value={trials.progress}></progress>
        <button class="compact" type="button" onclick={() => trials.cancel()}>Cancel</button>
      </div>
    {:else if film && trials.last}
      {#key film}
        <Guarded><LieRun bind:this={run} {film} cluster={trials.last.trial} /></Guarded>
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
