<script lang="ts">
  import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SignedStatementView } from '#ui/cluster/model/events/evidence-views.ts';

  /** The commands that a statement is about. If this screen never learned them, it shows their digest. */
  const { statement }: { readonly statement: SignedStatementView } = $props();
  const { subject, value } = $derived(statement);
</script>

{#if subject}
  <p class="soft"><Text value="For {subject.place}:" /></p>
  {#if value === null}
    <p>
      <Text value="commands that this screen has not seen (" /><code translate="no">
        {shortDigest(subject.digest)}
      </code>)
    </p>
  {:else}
    <p class="value"><Text {value} /></p>
  {/if}
{:else if value !== null}
  <p>
    <strong><Text {value} /></strong>
  </p>
{/if}

<style>
  .value {
    font: var(--bold) 1.25em / 1.25 var(--mono);
  }
</style>
