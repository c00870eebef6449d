<script lang="ts">
  import type { StageNumber } from '#features/own-code/judge/run.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import ToneMark from './ToneMark.svelte';
  import type { FileTrial } from './trial.svelte.ts';
  import { trialWords } from './words.ts';

  /** What the judge does or has found, and the next thing to do. */
  interface Props {
    readonly trial: FileTrial;
    /** The text has changed since. */
    readonly isStale: boolean;
    readonly onStage: (stage: StageNumber) => void;
    readonly stage: StageNumber;
  }
  const { trial, isStale, stage, onStage }: Props = $props();

  const outcome = $derived(trial.outcome);
  const { tone, title, text } = $derived(trialWords(outcome, trial.run !== null));
  const isPassed = $derived(
    outcome.type === 'checked' && tone === 'ok' && outcome.verdict.stages.length === stage,
  );
</script>

<div class="bar surface row wrap loose {tone === 'plain' ? '' : `wash-${tone}`}">
  <div class="said row loose" role="status">
    <ToneMark {tone} />
    <div>
      <p class="title">
        <strong><Text value={title} /></strong>
        {#if isStale && tone !== 'plain'}<span class="small">(before your last edit)</span>{/if}
      </p>
      <p class="small"><Text value={text} /></p>
    </div>
  </div>
  {#if outcome.type === 'checking'}
    {@const { passed = 0, runs = 1 } = outcome.progress ?? {}}
    <progress aria-label="Runs of this stage" value={passed} max={runs}></progress>
    <button type="button" onclick={() => trial.cancel()}>Cancel</button>
  {:else if isPassed && stage < 5}
    <button type="button" onclick={() => onStage((stage + 1) as StageNumber)}>
      <Text value="Go on to stage {stage + 1}" /><Icon name="right" size={16} />
    </button>
  {:else if trial.run}
    <button
      class="compact"
      class:primary={!trial.shown}
      type="button"
      onclick={() => trial.playAgain()}
    >
      <Icon name={trial.shown ? 'restart' : 'play'} size={16} />
      <Text value={trial.shown ? 'Play this run again' : 'Play this run'} />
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

  progress {
    width: 9rem;
  }
</style>
