<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import {
    tryAllLieutenantRules,
    orderCaseLabels,
    type LieutenantRuleResult,
  } from './simulations.ts';

  /** All rules that a lieutenant of three generals could follow, and how each fails. */
  let rules = $state.raw<readonly LieutenantRuleResult[]>([]);
  const failed = $derived(rules.filter(({ failures }) => failures > 0).length);
</script>

<section aria-label="All rules">
  <h2>Is there a better rule for three?</h2>
  <p>
    You can hear four different things, and do one of two in each case. That makes 16 rules. A good
    rule must work whatever the liar says.
  </p>
  <p>
    <button
      type="button"
      onclick={() => (rules = rules.length === 0 ? tryAllLieutenantRules() : [])}
    >
      <Text value={rules.length === 0 ? 'Try all 16 rules' : 'Hide the rules'} />
    </button>
    <strong role="status">
      <Text value={rules.length > 0 ? `${failed} of ${rules.length} fail.` : ''} />
    </strong>
  </p>
  {#if rules.length > 0}
    <table class="small ruled">
      <thead>
        {#each ['Ana says', 'Ben reports'] as who, k (who)}
          <tr>
            <th scope="row"><Text value={who} /></th>
            {#each orderCaseLabels as words, i (i)}
              <th scope="col">
                <Text value={words[k]} />
              </th>
            {/each}
          </tr>
        {/each}
      </thead>
      <tbody>
        {#each rules as { does, how }, i (i)}
          <tr>
            <th class="tone-fail how" scope="row"><Text value="✗ {how}" /></th>
            {#each does as word, k (k)}
              <td class={word}><Text value={word} /></td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>

<style>
  strong {
    margin-left: var(--s2);
  }

  table {
    line-height: 1.2;
  }

  thead {
    border-bottom: 2px solid var(--ink);
  }

  .attack {
    font-weight: var(--bold);
    background: var(--sunken);
  }

  .how {
    font-weight: var(--regular);
    font-size: var(--t-xs);
  }
</style>
