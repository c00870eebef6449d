<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { protocolNamed, protocolNames } from '#protocols/registry.ts';
  import { honestLie } from '#runtime/lie/examples.ts';
  import { Draft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import { isSolved } from './challenges.ts';
  import ChallengeTask from './ChallengeTask.svelte';
  import LieBench from './LieBench.svelte';
  import LieRules from './LieRules.svelte';
  import { lieAddress, type LieOpening } from './link.ts';
  import type { TriedLie } from './trials.svelte.ts';

  /** One challenge, or a lie without a task in any protocol. Each has its own text. */
  interface Props {
    readonly opening: LieOpening;
    readonly onSolved: () => void;
  }
  const { opening, onSolved }: Props = $props();
  const { subject, challenge, source, cluster: first } = untrack(() => opening);
  const draft = new Draft(`lie-${subject}`, honestLie);
  if (source !== null) draft.visit(source);

  let bench: LieBench;
  let liars = $state.raw(first.liars);
  const cluster = $derived({ ...first, liars });

  async function toggle(id: number) {
    liars = liars.includes(id) ? liars.filter((one) => one !== id) : [...liars, id];
    await tick();
    if (!draft.isForeign) void bench.tryIt();
  }

  function onTried({ trial, film }: TriedLie) {
    if (!challenge || !film || !isSolved(challenge, film.outcome)) return;
    draft.pass(subject, trial.source);
    onSolved();
  }
</script>

<LieBench bind:this={bench} {draft} {cluster} {subject} {onTried}>
  {#snippet children(tried)}
    {#if challenge}
      <ChallengeTask {challenge} outcome={tried?.film?.outcome ?? null} />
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
              {@const lies = liars.includes(i + 1)}
              <!-- Somebody must lie, and somebody must not. -->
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
</LieBench>

<style>
  select {
    width: auto;
  }
</style>
