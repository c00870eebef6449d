<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { JudgeRuleId } from '#features/own-code/judge/rules.ts';
  import type { StageNumber } from '#features/own-code/judge/run-schema.ts';
  import HintPager from './HintPager.svelte';
  import { ruleHints } from './rule-hints.ts';
  import { raftPaperUrl, stageTexts } from './stage-texts.ts';
  import StageStepsSheet from './StageStepsSheet.svelte';
  import TextWithCode from './TextWithCode.svelte';

  /** The task of a stage, with its steps and its hints on request. */
  interface Props {
    readonly stage: StageNumber;
    /** The rule that the file has just broken. Its hint comes first. */
    readonly rule: JudgeRuleId | null;
    readonly source: string;
    /** Called with `source` after the stage's steps have been inserted as comments. */
    readonly onEdit: (text: string) => void;
    /** Called with a skeleton that replaces the file. The page must keep a copy of the old text. */
    readonly onReplace: (text: string) => void;
  }
  const { stage, rule, source, onEdit, onReplace }: Props = $props();
  const { task, section, hints } = $derived(stageTexts[stage]);
  let hasSteps = $state(false);
  let hasHints = $state(false);

  export function showSteps() {
    hasSteps = true;
  }
</script>

<section aria-label="Task">
  <div class="task">
    <p>
      <strong><Text value="Stage {stage}." /></strong>
      <TextWithCode text={task} />
      <a class="soft" href={raftPaperUrl} target="_blank" rel="noreferrer">
        <Text value="Raft paper, {section}" />
      </a>
    </p>
    <div class="help">
      <button class="compact" type="button" aria-haspopup="dialog" onclick={showSteps}>
        What to write
      </button>
      <button
        class="compact"
        type="button"
        aria-expanded={hasHints}
        onclick={() => (hasHints = !hasHints)}
      >
        <Text value={hasHints ? 'Hide hints' : 'Give me a hint'} />
      </button>
    </div>
    {#if hasHints}
      {#key `${stage} ${rule}`}
        <HintPager ofFailure={rule && ruleHints[rule]} ofStage={hints} />
      {/key}
    {/if}
  </div>
</section>

{#if hasSteps}
  <StageStepsSheet {stage} {source} {onEdit} {onReplace} onClose={() => (hasSteps = false)} />
{/if}

<style>
  section {
    container-type: inline-size;
  }

  .task {
    display: grid;
    gap: var(--s2) var(--s3);
    align-items: start;
  }

  p {
    line-height: 1.35;
  }

  .help {
    display: flex;
    gap: var(--s1);
  }

  @container (min-width: 520px) {
    .task {
      grid-template-columns: minmax(0, 1fr) minmax(8.5em, auto);
    }

    .help {
      flex-direction: column;
    }
  }
</style>
