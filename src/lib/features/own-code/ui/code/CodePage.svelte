<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { parseCodeLink, type CodeLinkPayload } from '#features/own-code/judge/code-link.ts';
  import { judgeStageSchema, type StageNumber } from '#features/own-code/judge/run-schema.ts';
  import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import { readSourceFile } from '#features/own-code/ui/editor/file-io.ts';
  import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Header from '#ui/base/site/Header.svelte';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { givenStagesOf, stagePassStatusOf } from './course/given-stages.ts';
  import { codeSkeletonOf } from './course/skeleton.ts';
  import StageTask from './course/StageTask.svelte';
  import FilePane from './FilePane.svelte';
  import ShareLinkSheet from './ShareLinkSheet.svelte';
  import RoomButton, { type FileRooms } from './RoomButton.svelte';
  import RunPlaceholder from './RunPlaceholder.svelte';
  import JudgeStatusBar from './JudgeStatusBar.svelte';
  import { errorLineMarks, untestedLineMarks } from './run/line-marks.ts';
  import RunView from './run/RunView.svelte';
  import StageBar from './StageBar.svelte';
  import { JudgeController } from './judge-controller.svelte.ts';

  /** The page *Write code*. */
  interface Props {
    /** All that follows `#/code/` in the address. */
    readonly payload: string;
    /** Called when the editor's text no longer matches the opened link, so that a reload does not reopen the link. */
    readonly onLeaveLink: () => void;
    readonly rooms: FileRooms;
  }
  const { payload, onLeaveLink, rooms }: Props = $props();

  const draft = new CodeDraft('raft', codeSkeletonOf(1));
  const judge = new JudgeController(draft);
  const firstOpen = judgeStageSchema.options.find(
    (each) => each > givenStagesOf(draft.source) && stagePassStatusOf(draft, each) === 'open',
  );
  let stage = $state<StageNumber>(firstOpen ?? 5);
  let linkedSource = $state<string | null>(null);
  /** Why a link or a file could not be opened. */
  let refusal = $state('');
  let currentStep = $state.raw<{ marks: LineMark[]; step: number } | null>(null);
  let runToShare = $state.raw<CodeLinkPayload | null>(null);
  let main: HTMLElement;
  let result: HTMLElement;
  let task: StageTask;

  const isStale = $derived(judge.source !== draft.source);
  /**
   * The editor's line marks. The editor moves them with their lines, so a keystroke does not recompute them
   * (`untrack`). Marks for an older text are left out.
   */
  const marks = $derived.by((): LineMark[] => {
    const source = untrack(() => draft.source);
    const ofError = judge.source === source ? errorLineMarks(judge.failure) : [];
    if (judge.displayed?.source !== source) return ofError;
    return [...(currentStep?.marks ?? []), ...untestedLineMarks(judge.linesNeverRun)];
  });

  function openLink() {
    refusal = '';
    linkedSource = null;
    draft.endPreview();
    if (payload === '') return;
    try {
      const linked = parseCodeLink(payload);
      judge.reset(linked.run);
      draft.preview(linked.source);
      linkedSource = linked.source;
      stage = linked.stage;
    } catch (error) {
      refusal = `This link cannot be opened. ${(error as Error).message}`;
    }
  }

  async function openFile(file: File) {
    try {
      draft.replace(await readSourceFile(file), 'foreign');
      judge.reset(judge.run);
      refusal = '';
    } catch (error) {
      refusal = `This file cannot be opened. ${(error as Error).message}`;
    }
  }

  function edit(source: string) {
    draft.edit(source);
    judge.onEdited();
  }

  function takeSkeleton(source: string) {
    draft.replace(source, 'own');
    judge.reset();
  }

  /** Selects a stage. It keeps a running check or a failure, because the user may only want to read another task. */
  function choose(chosen: StageNumber) {
    stage = chosen;
    if (judge.outcome.type === 'checked' && !judge.failure) judge.reset();
  }

  /** Moves on to the next stage and shows its steps, which the student's file does not contain yet. */
  function advanceStage(next: StageNumber) {
    choose(next);
    task.showSteps();
  }

  function check() {
    void judge.check(stage);
    // In the one-column layout, the result may be outside the viewport.
    result.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }

  $effect.pre(() => {
    void payload;
    untrack(openLink);
  });
  $effect(() => {
    if (linkedSource !== null && draft.source !== linkedSource) untrack(onLeaveLink);
  });
  onDestroy(() => judge.reset());
</script>

<DocumentTitle title={payload === '' ? 'Write a Raft' : 'A Raft from a link'} />

<div class="page">
  <Header section="code" isWide onSkip={() => main.focus()} />
  <main tabindex="-1" bind:this={main}>
    <div class="top stack">
      <div class="row wrap loose">
        <div class="name">
          <h1><Text value="Write a Raft" /></h1>
          <a class="small soft" href="#/code/lie">Or write your own lie</a>
        </div>
        <StageBar
          chosen={stage}
          {draft}
          outcome={isStale ? { type: 'none' } : judge.outcome}
          onChoose={choose}
        />
      </div>
      {#if refusal !== ''}
        <p class="refusal surface wash-fail" role="alert">
          <Text value="{refusal} Your text is unchanged." />
        </p>
      {/if}
    </div>

    <div class="task surface">
      <StageTask
        bind:this={task}
        {stage}
        rule={judge.failure?.rule ?? null}
        source={draft.source}
        onEdit={edit}
        onReplace={takeSkeleton}
      />
    </div>

    <div class="file">
      <FilePane
        {draft}
        {stage}
        {marks}
        step={currentStep?.step ?? null}
        onEdit={edit}
        onFile={openFile}
        onCheck={check}
      >
        <button class="check primary" type="button" onclick={check}>
          <Icon name="play" size={16} />Check
        </button>
        <RoomButton {draft} {rooms} />
      </FilePane>
    </div>

    <section class="result" aria-label="Result" bind:this={result}>
      <JudgeStatusBar {judge} {isStale} {stage} onStage={advanceStage} />
      {#if judge.displayed}
        {const { trace, source } = $derived(judge.displayed)}
        <div class="run">
          <RunView
            {trace}
            {source}
            onMarks={(ofStep, step) => (currentStep = { marks: ofStep, step })}
            onLink={() => (runToShare = { source, stage: trace.run.stage, run: trace.run })}
          />
        </div>
      {:else}
        <RunPlaceholder />
      {/if}
    </section>
  </main>
</div>

{#if runToShare}<ShareLinkSheet code={runToShare} onClose={() => (runToShare = null)} />{/if}

<style>
  main {
    display: grid;
    grid-template: 'top' 'task' 'file' 'result' / minmax(0, 1fr);
    gap: var(--s2) 10px;
    padding: 10px var(--s3) var(--s3);
    outline: none;
  }

  .top {
    grid-area: top;
  }

  .name {
    display: grid;
    padding-inline: var(--s1) var(--s3);
  }

  h1 {
    font-size: 1.25rem;
  }

  .refusal {
    padding: var(--s2) var(--s3);
  }

  .task {
    grid-area: task;
    padding: 10px var(--s3);
  }

  .file {
    grid-area: file;
    height: max(20rem, 80svh);
  }

  .check {
    min-width: 7rem;
  }

  .result {
    display: flex;
    flex-direction: column;
    grid-area: result;
    gap: var(--s2);
  }

  /* When a check scrolls to the status bar, this margin also brings the top of the run into view. */
  .result > :global(:first-child) {
    scroll-margin-bottom: 12rem;
  }

  @media (--narrow) {
    .name {
      display: flex;
      flex: 100%;
      align-items: baseline;
      justify-content: space-between;
      padding: 0;
    }
  }

  /* Two columns fill the window, and each part scrolls by itself. */
  @media (min-width: 1000px) and (--not-phone) {
    .page {
      display: grid;
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
      height: var(--page-height);
    }

    main {
      grid-template:
        'top top' auto
        'file task' auto
        'file result' 1fr / minmax(0, 1fr) minmax(564px, 1.15fr);
    }

    .file {
      height: auto;
      min-height: 0;
    }

    .run {
      position: relative;
      flex: 1;
      min-height: 20rem;
      contain: size;
      overflow: auto;
    }
  }
</style>
