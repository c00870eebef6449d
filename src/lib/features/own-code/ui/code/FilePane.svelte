<script lang="ts">
  import type { Snippet } from 'svelte';
  import declarations from '#protocols/own/api.d.ts?raw';
  import type { StageNumber } from '#features/own-code/judge/run-schema.ts';
  import CodeEditor from '#features/own-code/ui/editor/CodeEditor.svelte';
  import type { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import DraftNotices from '#features/own-code/ui/editor/DraftNotices.svelte';
  import FileMenu from '#features/own-code/ui/editor/FileMenu.svelte';
  import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
  import ScrollRegion from '#ui/base/kit/layout/ScrollRegion.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import ApiGuide from './course/ApiGuide.svelte';
  import ShareLinkSheet from './ShareLinkSheet.svelte';

  /** Shows the editor with the student's file, or the API guide. `children` are the buttons below. */
  interface Props {
    readonly draft: CodeDraft;
    readonly stage: StageNumber;
    readonly marks: readonly LineMark[];
    /** The step of the run that the marks are about, from 1. */
    readonly step: number | null;
    readonly onEdit: (source: string) => void;
    readonly onFile: (file: File) => void;
    readonly onCheck: () => void;
    readonly children: Snippet;
  }
  const { draft, stage, marks, step, onEdit, onFile, onCheck, children }: Props = $props();

  const fileName = 'raft.ts';
  const types = { name: 'synod.d.ts', text: declarations };
  let isGuide = $state(false);
  let showsLink = $state(false);
  const has = (kind: LineMark['kind']): boolean => marks.some((mark) => mark.kind === kind);
</script>

<section class="surface" aria-label="Your file">
  <div class="head row">
    <button class="tab" type="button" aria-pressed={!isGuide} onclick={() => (isGuide = false)}>
      <span translate="no">{fileName}</span>
    </button>
    <button class="tab" type="button" aria-pressed={isGuide} onclick={() => (isGuide = true)}>
      What you can call
    </button>
    <ul class="legend wrap soft">
      {#if !isGuide && step !== null}
        {#if has('ran')}
          <li>
            <Text value={step > 0 ? `ran in step ${step}` : 'ran at the start'} />
          </li>
        {/if}
        {#if has('changed')}<li class="changed">changed a variable</li>{/if}
      {/if}
    </ul>
    <FileMenu {draft} {fileName} {types} {onFile} onLink={() => (showsLink = true)} />
  </div>
  <DraftNotices {draft} />
  <div class="body">
    <!-- The editor stays mounted under the guide, so that it keeps its position and its undo history. -->
    <div class={{ covered: isGuide }}>
      <CodeEditor
        source={draft.source}
        label="Your Raft"
        declarations={draft.isForeign ? null : declarations}
        {marks}
        onChange={onEdit}
        onRun={onCheck}
      />
    </div>
    {#if isGuide}
      <ScrollRegion label="What you can call">
        <div class="guide"><ApiGuide /></div>
      </ScrollRegion>
    {/if}
  </div>
  <div class="actions row wrap">{@render children()}</div>
</section>

{#if showsLink}
  <ShareLinkSheet code={{ source: draft.source, stage }} onClose={() => (showsLink = false)} />
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    height: 100%;
  }

  .head {
    gap: 0;
    padding-inline: var(--s2);
    border-bottom: 1px solid var(--line);
  }

  .tab {
    align-self: stretch;
    padding-inline: var(--s3);
    color: var(--ink-soft);
    background: none;
    border: 0;
    border-radius: 0;
    outline-offset: -4px;
  }

  .tab:hover,
  .tab[aria-pressed='true'] {
    color: var(--ink);
  }

  .tab[aria-pressed='true'] {
    box-shadow: inset 0 -2px var(--ink);
  }

  .legend {
    flex: 1;
    gap: 1px var(--s3);
    justify-content: end;
    padding-inline: var(--s2);
    font-size: var(--t-xs);
    line-height: 1.3;
  }

  li {
    --mark: var(--line-strong);
    padding-inline: var(--s2) var(--s1);
    background: color-mix(in srgb, var(--mark) 13%, transparent);
    box-shadow: inset 3px 0 var(--mark);
  }

  .changed {
    --mark: var(--unknown);
  }

  .body {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }

  .body > :global(*) {
    grid-area: 1 / 1;
  }

  .covered {
    visibility: hidden;
  }

  .guide {
    padding: var(--s3) var(--s4);
  }

  .actions {
    padding: var(--s2) var(--s3);
    border-top: 1px solid var(--line);
  }

  @media (--very-narrow) {
    .tab {
      padding-inline: var(--s2);
    }

    .head {
      flex-wrap: wrap;
    }

    .tab + .tab {
      margin-right: auto;
    }

    .legend {
      flex-basis: 100%;
      justify-content: start;
      order: 1;
    }

    li {
      margin-block: var(--s1);
    }
  }
</style>
