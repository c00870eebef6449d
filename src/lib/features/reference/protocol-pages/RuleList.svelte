<script lang="ts">
  import type { RuleSelection } from '#protocols/shared/contract/display/guide.ts';
  import { currentAnchor, scrollIfAnchor } from '#ui/base/site/anchor.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { loadProtocolRules } from '#ui/cluster/diagram/rule-text.ts';
  import type { ReadmeRule } from '#ui/cluster/diagram/readme-rules.ts';
  import ExpandableList from './ExpandableList.svelte';

  /** The rules of a protocol, each with the function that applies it. */
  const { choice }: { choice: RuleSelection } = $props();
  const sentence = (text: string): string =>
    `${text.replace(/(^|^§[^:]*: )[a-z]/, (start) => start.toUpperCase()).replace(/\.$/, '')}.`;
</script>

{#snippet row({ id, text, code }: ReadmeRule)}
  <div {id} class={{ 'wash-ok': id === currentAnchor() }} {@attach scrollIfAnchor}>
    <strong class="mono soft" translate="no">{id}</strong>
    <p><Text value={sentence(text)} /></p>
    {#if code}<code class="soft" translate="no">{code}</code>{/if}
  </div>
{/snippet}

{#await loadProtocolRules(choice)}
  <p role="status">Loading…</p>
{:then rules}
  {const startsOpen = $derived(rules.some(({ id }) => id === currentAnchor()))}
  <section class="surface">
    <ExpandableList items={rules} noun="rules" {row} {startsOpen} />
  </section>
{:catch}
  <p role="alert">The rules did not load.</p>
{/await}

<style>
  div {
    display: grid;
    grid-template-columns: 3.25em minmax(0, 1fr) 13em;
    gap: 0 var(--s3);
    align-items: baseline;
    padding: var(--s3) var(--s4);
    font-size: 0.875rem;
  }

  code {
    font-size: var(--t-xs);
    text-align: right;
  }

  @media (--narrow) {
    div {
      grid-template-columns: 3.25em minmax(0, 1fr);
      column-gap: var(--s1);
    }

    code {
      grid-column: 2;
      text-align: left;
    }
  }
</style>
