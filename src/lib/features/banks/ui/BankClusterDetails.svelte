<script lang="ts">
  import {
    bankIndices,
    bankNames,
    type BankIndex,
  } from '#features/banks/program/account-encoding.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SimulatedBanksModel } from './simulated-model.svelte.ts';

  /** Shows the replicas and the log of one simulated bank, with a button that crashes its leader. */
  interface Props {
    readonly model: SimulatedBanksModel;
  }
  const { model }: Props = $props();

  let bank = $state<BankIndex>(0);
  const { replicas, lines } = $derived(model.detailsOf(bank));
</script>

<section class="surface" aria-label="Inside a bank">
  <div class="stack">
    <div class="row wrap">
      <h2>Inside</h2>
      <SegmentedControl
        label="Which bank"
        options={bankNames}
        chosen={bank}
        onChoose={(i) => (bank = bankIndices[i] ?? bank)}
      />
    </div>
    <ul class="small" aria-label="Replicas">
      {#each replicas as { isLeader, committed }, i (i)}
        <li>
          <Text value="Replica {i + 1}" />{#if isLeader}, <strong>leader</strong>{/if}:
          {#if committed === null}
            <span class="tone-fail">crashed</span>
          {:else}
            <span class="soft number"><Text value="committed up to {committed}" /></span>
          {/if}
        </li>
      {/each}
    </ul>
    <div class="wrap">
      <button type="button" onclick={() => model.crashLeader(bank)}>Crash its leader</button>
      <button type="button" onclick={() => model.heal()}>Restart all</button>
    </div>
  </div>
  <div class="stack tight">
    <p class="soft small">The last writes in its log. The entries between them are mostly reads.</p>
    <ul class="log small" aria-label="Last writes">
      {#each lines as { index, text }, i (i)}
        <li>
          <span class="soft number"><Text value={index} /></span> <Text value={text} />
        </li>
      {:else}
        <li>Nobody has written to these accounts yet.</li>
      {/each}
    </ul>
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(20rem, 100%), 1fr));
    gap: var(--s4);
    align-items: start;
    padding: var(--s4);
  }

  h2 {
    font-size: var(--t-l);
  }

  .log {
    min-height: 6lh;
  }

  .log span {
    display: inline-block;
    min-width: 2.5em;
  }
</style>
