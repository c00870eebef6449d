<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
  import { ruleBreachesOf, describeConflictingReports } from './rule-breaches.ts';

  /** Lists the rules that students' replicas have broken since their last start. */
  const { seats }: ProtocolDetailProps = $props();
  const breaches = $derived(ruleBreachesOf(seats));
  const conflict = $derived(describeConflictingReports(seats));
</script>

<section class="small" aria-label="Broken rules" aria-live="polite">
  {#if breaches.length > 0 || conflict !== ''}
    <ul class="stack tight wash-fail">
      {#each breaches as { seat, sentence, rule } (seat.id)}
        <li>
          <strong><Text value={sentence} /></strong> <span><Text value={rule} /></span>
        </li>
      {/each}
      {#if conflict !== ''}
        <li>
          <strong><Text value={conflict} /></strong>
        </li>
      {/if}
      <li>
        <span>Each replica checks only its own messages. Nobody is blamed on another’s word.</span>
      </li>
    </ul>
  {:else}
    <p class="soft">No replica reports a broken rule.</p>
  {/if}
</section>

<style>
  section {
    flex: none;
    margin-bottom: var(--s2);
  }

  ul {
    padding: var(--s2) var(--s3);
    line-height: 1.3;
    border-radius: var(--radius);
  }

  span {
    color: var(--ink);
  }
</style>
