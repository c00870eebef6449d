<script lang="ts">
  import type { StageNumber } from '#features/own-code/judge/run-schema.ts';
  import {
    describeVerdictDetails,
    stagePartDone,
    verdictDetailsOf,
  } from '#features/own-code/judge/verdict.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { givenStagesOf } from './course/given-stages.ts';
  import StatusIcon from '#ui/base/kit/graphics/StatusIcon.svelte';
  import type { JudgeController } from './judge-controller.svelte.ts';
  import { describeJudgeState } from './judge-text.ts';

  /** Shows the judge's progress or result, with a button for the next action. */
  interface Props {
    readonly judge: JudgeController;
    /** Whether the text has been edited since the judge checked it. */
    readonly isStale: boolean;
    readonly onStage: (stage: StageNumber) => void;
    readonly stage: StageNumber;
  }
  const { judge, isStale, stage, onStage }: Props = $props();

  const outcome = $derived(judge.outcome);
  const given = $derived(givenStagesOf(judge.source));
  const { tone, title, text } = $derived(describeJudgeState(outcome, judge.run !== null, given));
  const details = $derived(
    outcome.type === 'checked' && !judge.failure
      ? describeVerdictDetails(verdictDetailsOf(outcome.verdict))
      : [],
  );
  const isSolved = $derived(
    outcome.type === 'checked' && !judge.failure && outcome.verdict.stages.length === stage,
  );
</script>

<div
  class="bar surface row wrap loose {tone === 'plain' || tone === 'given' ? '' : `wash-${tone}`}"
>
  <div class="said row loose" role="status">
    <StatusIcon status={tone} />
    <div>
      <p class="title">
        <strong><Text value={title} /></strong>
        {#if isStale && tone !== 'plain'}<span class="small">(before your last edit)</span>{/if}
      </p>
      <p class="small"><Text value={text} /></p>
      {#each details as detail (detail)}
        <p class="detail small soft"><Text value={detail} /></p>
      {/each}
    </div>
  </div>
  {#if outcome.type === 'checking'}
    {const done = $derived(outcome.progress ? stagePartDone(outcome.progress) : 0)}
    <progress aria-label="Checked part of this stage" value={done}></progress>
    <button type="button" onclick={() => judge.cancel()}>Cancel</button>
  {:else if isSolved && stage < 5}
    <button type="button" onclick={() => onStage((stage + 1) as StageNumber)}>
      <Text value="Go on to stage {stage + 1}" /><Icon name="right" size={16} />
    </button>
  {:else if judge.run}
    <button
      class={['compact', { primary: !judge.displayed }]}
      type="button"
      onclick={() => judge.playAgain()}
    >
      <Icon name={judge.displayed ? 'restart' : 'play'} size={16} />
      <Text value={judge.displayed ? 'Play this run again' : 'Play this run'} />
    </button>
  {/if}
</div>

<style>
  .bar {
    min-height: 58px;
    padding: var(--s2) var(--s3);
    color: var(--ink);
  }

  .said {
    flex: 1 1 15rem;
    min-width: 0;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }

  .detail {
    margin-top: 2px;
  }

  progress {
    width: 9rem;
  }
</style>
