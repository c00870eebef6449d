<script lang="ts">
  import type { GroupResult } from '#runtime/hall/group-messages.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeGroupResult } from './board-text.ts';

  /** What crashes and lies have done under the last protocol and under this one, side by side. */
  const { results }: { readonly results: readonly GroupResult[] } = $props();
</script>

{#if results.length > 0}
  <ul aria-label="What faults have done">
    {#each results as result, i (i)}
      {@const [verdict, ...details] = describeGroupResult(result)}
      {@const tone = result.broken > 0 ? 'wash-fail' : result.withLiar > 0 && 'wash-ok'}
      <li class={['number', tone || 'undecided']}>
        <b><Text value={verdict} /></b>
        {#if details.length > 0}<p><Text value={details.join(' ')} /></p>{/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16em), 1fr));
    gap: 0.25em;
  }

  li {
    padding: 0.35em 0.5em;
    line-height: 1.25;
    border-radius: var(--radius-l);
  }

  .undecided {
    background: var(--sunken);
  }

  b {
    font-size: 1.1em;
  }

  p {
    color: var(--ink);
    font-size: max(var(--t-s), 0.85em);
  }
</style>
