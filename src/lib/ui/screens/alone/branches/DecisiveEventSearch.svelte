<script lang="ts">
  import { onMount } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { findDecisiveEvent, type DecisiveEvent } from './decisive-event.ts';
  import type { SimulationTimeline } from '../frames/simulation-timeline.ts';
  import type { SimulatedCluster } from '../simulated-cluster.svelte.ts';

  /** Searches for the event that determined a branch's outcome, and offers a button that jumps to that event. */
  interface Props {
    readonly cluster: SimulatedCluster;
    readonly branch: number;
    readonly timeline: SimulationTimeline;
    /** The branch to compare with, or `null` to search for the cause of this branch's violation. */
    readonly other: SimulationTimeline | null;
    readonly onClose: () => void;
  }
  const { cluster, branch, timeline, other, onClose }: Props = $props();

  let decision = $state.raw<DecisiveEvent | null>(null);
  onMount(() => {
    const search = findDecisiveEvent(timeline, other);
    cluster.runWithProgress(search).then(
      (found) => (decision = found),
      (error: Error) => (decision = { at: null, text: error.message }),
    );
    return () => void search.return({ at: null, text: '' });
  });

  function show(at: number) {
    void cluster.goTo(branch, at);
    onClose();
  }
</script>

{#if decision}
  {const { at, text } = $derived(decision)}
  <p role="status"><Text value={text} /></p>
  <p class="small soft">
    Each tested future ends the faults, and lets another replica act first. This is a test, not a
    proof.
  </p>
  {#if at !== null}
    <button class="primary" type="button" onclick={() => show(at)}>Show that event</button>
  {/if}
{:else}
  <p class="soft">The simulator plays other futures from earlier moments.</p>
  <progress value={cluster.progress ?? 0} aria-label="Searching"></progress>
{/if}
