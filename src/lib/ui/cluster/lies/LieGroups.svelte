<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { lieGroupsOf, type LieMenuItem } from './lie-and-bug-menus.ts';

  /** The lies behind *More lies*, grouped by what they attack. One group is open at a time. */
  interface Props {
    readonly lies: readonly LieMenuItem[];
    /** The id of the chosen lie. Its group is open at first, and names it while it is closed. */
    readonly chosen: string;
    readonly card: Snippet<[LieMenuItem]>;
  }
  const { lies, chosen, card }: Props = $props();
  const name = $props.id();
  const chosenAtFirst = untrack(() => chosen);
</script>

<p class="small soft">More lies, by what they attack:</p>
{#each lieGroupsOf(lies) as group (group.title)}
  {@const picked = group.lies.find(({ id }) => id === chosen)}
  <details {name} open={group.lies.some(({ id }) => id === chosenAtFirst)}>
    <summary>
      <Text value={group.title} />
      <span class="soft number"><Text value="({group.lies.length})" /></span>
      {#if picked}<span class="picked small"><Text value="Chosen: {picked.title}" /></span>{/if}
    </summary>
    <div class="cards">
      {#each group.lies as lie (lie.id)}{@render card(lie)}{/each}
    </div>
  </details>
{/each}

<style>
  p {
    margin-top: var(--s2);
  }

  summary {
    padding-inline: var(--s2);
    font-weight: var(--semibold);
  }

  .picked {
    display: block;
    font-weight: normal;
  }

  [open] .picked {
    display: none;
  }
</style>
