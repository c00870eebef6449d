<script lang="ts">
  import { histogramBarsMax, type PhaseDistribution } from './phases.ts';

  /** A histogram of the phases in which the room's instances ended, beside the expected distribution. */
  const { histogram }: { readonly histogram: PhaseDistribution } = $props();
  const { instances, mean, expectedMean, bars } = $derived(histogram);
  const top = $derived(Math.max(...bars.flatMap(({ seen, expected }) => [seen, expected])));
</script>

<figure class="small" translate="no">
  <figcaption>
    {instances === 1 ? 'One instance ended' : `${instances} instances ended on average`} in phase
    <strong>{mean.toFixed(instances === 1 ? 0 : 1)}</strong> (bars).
    <span class="soft">
      With these inputs and a random order of messages, {expectedMean.toFixed(1)} is expected
      (lines).
    </span>
  </figcaption>
  <ol class="number" aria-label="Instances by their last phase">
    {#each bars as { phase, seen, expected } (phase)}
      <li>
        <span class="column">
          <span class="seen" style:height="{(100 * seen) / top}%"></span>
          <span class="expected" style:bottom="{(100 * expected) / top}%"></span>
        </span>
        <span class="unseen">Phase</span>
        {phase}{phase === histogramBarsMax ? '+' : ''}<span class="unseen">
          : {seen}, expected {expected.toFixed(1)}
        </span>
      </li>
    {/each}
  </ol>
</figure>

<style>
  ol {
    display: flex;
    gap: var(--s1);
    margin-top: var(--s2);
    text-align: center;
  }

  li {
    position: relative;
    flex: 1;
  }

  .column {
    position: relative;
    display: flex;
    align-items: end;
    justify-content: center;
    height: 3.2em;
    border-bottom: 1px solid var(--line-strong);
  }

  .seen {
    width: 60%;
    background: var(--line-strong);
  }

  .expected {
    position: absolute;
    inset-inline: 0;
    border-top: 2px solid var(--ink);
  }
</style>
