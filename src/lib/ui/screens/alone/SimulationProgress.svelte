<script lang="ts">
  import { inputBudgets } from '#runtime/budget/limits.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The progress page shown while a run is being simulated. For a long run, it asks whether to continue. */
  interface Props {
    /** The fraction of the work that is done, from 0 to 1. */
    readonly share: number;
    /** Resumes the simulation. It is set only while the simulation waits for the user to confirm. */
    readonly onContinue: (() => void) | null;
    readonly onCancel: () => void;
  }
  const { share, onContinue, onCancel }: Props = $props();
  const percent = $derived(Math.floor(100 * share));
</script>

<main>
  <h1><Text value={onContinue ? 'This run is very long' : 'Opening the run'} /></h1>
  <p class="number" role="status">
    {#if onContinue}
      <Text
        value="It probably needs more than {inputBudgets.simulation.pageMs /
        1_000} seconds to simulate.
        So far, {percent} % is done."
      />
    {:else}
      <Text value="Simulating: {percent} %" />
    {/if}
  </p>
  <progress value={share} aria-label="Simulating"></progress>
  <div class="row">
    {#if onContinue}
      <button class="primary" type="button" onclick={onContinue}>Continue</button>
    {/if}
    <button type="button" onclick={onCancel}>Cancel</button>
  </div>
</main>

<style>
  main {
    display: grid;
    gap: var(--s4);
    align-content: center;
    max-width: 32rem;
    min-height: 100dvh;
    margin: auto;
    padding: var(--s5);
  }
</style>
