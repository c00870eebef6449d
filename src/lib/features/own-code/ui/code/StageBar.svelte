<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { judgeStageSchema, type StageNumber } from '#features/own-code/judge/run-schema.ts';
  import type { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import { givenStagesOf, stagePassStatusOf } from './course/given-stages.ts';
  import { stageTexts } from './course/stage-texts.ts';
  import StatusIcon from '#ui/base/kit/graphics/StatusIcon.svelte';
  import type { JudgeState } from './judge-controller.svelte.ts';
  import { describeStageStatus } from './judge-text.ts';

  /** The five stages, each with the file's status in it. The user can choose any stage. */
  interface Props {
    readonly chosen: StageNumber;
    readonly draft: CodeDraft;
    readonly outcome: JudgeState;
    readonly onChoose: (stage: StageNumber) => void;
  }
  const { chosen, draft, outcome, onChoose }: Props = $props();
  const given = $derived(givenStagesOf(draft.source));
</script>

<ol aria-label="Stages">
  {#each judgeStageSchema.options as stage (stage)}
    {const passStatus = $derived(stagePassStatusOf(draft, stage))}
    {const { tone, text } = $derived(describeStageStatus(stage, passStatus, outcome, given))}
    {const isSoft = $derived(tone !== 'ok' && tone !== 'fail')}
    <li>
      <button
        type="button"
        aria-current={stage === chosen ? 'step' : undefined}
        onclick={() => onChoose(stage)}
      >
        <StatusIcon status={tone} />
        <span class="words">
          <span>
            <Text value={stage} />
            <span class="long"><Text value={stageTexts[stage].title} /></span>
          </span>
          <span class="long state number {isSoft ? 'soft' : `tone-${tone}`}">
            <Text value={text} />
          </span>
        </span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    flex: 1 1 20rem;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 6px;
    container-type: inline-size;
  }

  button {
    position: relative;
    justify-content: start;
    width: 100%;
    height: 100%;
    padding: 6px var(--s3);
    font-size: var(--t-s);
    line-height: 1.3;
    text-align: left;
    background: transparent;
    border-radius: var(--radius-l);
  }

  button:not(:hover) {
    border-color: var(--line);
  }

  button[aria-current] {
    background: var(--raised);
    border-color: var(--ink);
  }

  .words {
    display: grid;
    min-width: 0;
  }

  .state {
    font-size: var(--t-xs);
    font-weight: var(--regular);
  }

  /* A narrow bar hides the labels, except from screen readers. The task below still shows the title. */
  @container (max-width: 700px) {
    button {
      justify-content: center;
      padding-inline: 0;
      font-size: var(--t-m);
    }

    .long {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
