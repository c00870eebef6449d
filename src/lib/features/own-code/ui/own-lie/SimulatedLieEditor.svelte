<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { protocolNamed, protocolNames } from '#protocols/registry.ts';
  import { honestLie } from '#runtime/lie/examples.ts';
  import { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import { challengeFeedback, isChallengeSolved } from './challenges.ts';
  import ChallengeTask from './ChallengeTask.svelte';
  import LieWorkbench from './LieWorkbench.svelte';
  import LieRules from './LieRules.svelte';
  import { lieAddress, lieDraftName, type LiePageParams } from './lie-link.ts';
  import type { LieTrialResult } from './trial-runner.svelte.ts';
  import type { LieOutcome } from './trial-types.ts';

  /** The lie editor for one challenge, or for free experiments with one protocol. Each of these has its own draft. */
  const { params }: { readonly params: LiePageParams } = $props();
  const { subject, challenge, source, cluster: first } = untrack(() => params);
  const draft = new CodeDraft(lieDraftName(subject), honestLie);
  if (source !== null) draft.preview(source);

  let workbench: LieWorkbench;
  let liars = $state.raw(first.liars);
  const cluster = $derived({ ...first, liars });

  async function toggle(id: number) {
    liars = liars.includes(id) ? liars.filter((one) => one !== id) : [...liars, id];
    await tick();
    if (!draft.isForeign) void workbench.runTrial();
  }

  const feedbackOn = (outcome: LieOutcome): string =>
    challenge ? challengeFeedback(challenge, outcome) : '';

  function onTrialEnd({ trial, trace }: LieTrialResult) {
    if (!challenge || !trace || !isChallengeSolved(challenge, trace.outcome)) return;
    draft.pass(subject, trial.source);
  }
</script>

<LieWorkbench bind:this={workbench} {draft} {cluster} {subject} {feedbackOn} {onTrialEnd}>
  {#snippet children(trialResult)}
    {#if challenge}
      <ChallengeTask {challenge} outcome={trialResult?.trace?.outcome ?? null} />
    {:else}
      <div class="stack tight">
        <div class="row wrap small">
          <select
            aria-label="Protocol"
            value={subject}
            onchange={({ currentTarget }) => (location.hash = lieAddress(currentTarget.value))}
          >
            {#each protocolNames as name (name)}
              <option value={name} translate="no">{protocolNamed(name).title}</option>
            {/each}
          </select>
          <div class="row wrap" role="group" aria-label="Who lies">
            <strong>Who lies</strong>
            {#each first.names as name, i (name)}
              {const lies = $derived(liars.includes(i + 1))}
              <!-- At least one replica must lie, and at least one must stay honest. -->
              <label class="checkable" translate="no">
                <input
                  type="checkbox"
                  checked={lies}
                  disabled={liars.length === (lies ? 1 : first.names.length - 1)}
                  onchange={() => toggle(i + 1)}
                />{name}
              </label>
            {/each}
          </div>
        </div>
        <LieRules isSigned={protocolNamed(first.protocol).signed} />
      </div>
    {/if}
  {/snippet}
</LieWorkbench>

<style>
  select {
    width: auto;
  }
</style>
