<script lang="ts">
  import type { VoteLabel } from './rounds.ts';

  /** One vote, or the name of a value. In a narrow column a value has only its letter. */
  const { vote, isNarrow = false }: { readonly vote: VoteLabel; readonly isNarrow?: boolean } =
    $props();
</script>

{#if vote === null}
  <span class="ballot none"><span class="unseen">no vote</span></span>
{:else if vote === 'nil'}
  <span class="ballot nil">nil</span>
{:else}
  <span class="ballot" translate="no" style:background={vote.colour} title={vote.text}>
    {isNarrow ? vote.letter : vote.name}
  </span>
{/if}

<style>
  .ballot {
    position: relative;
    display: inline-grid;
    place-items: center;
    width: var(--ballot-width, auto);
    min-height: var(--ballot-height, 0);
    padding: 0 var(--ballot-padding, 0.4em);
    color: var(--on-term);
    font-weight: var(--bold);
    vertical-align: var(--ballot-align, baseline);
    border: 1px solid transparent;
    border-radius: 4px;
  }

  .nil {
    color: var(--ink-soft);
    font-weight: var(--regular);
    background: var(--sunken);
    border-color: var(--line-strong);
  }

  .none {
    border: 1px dashed var(--line-strong);
  }
</style>
