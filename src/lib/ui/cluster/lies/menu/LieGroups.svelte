<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import { lieGroupsOf, type LieMenuItem } from './lie-and-bug-menus.ts';

  /** The lies behind *More lies*, grouped by what they attack. One group is open at a time. */
  interface Props {
    readonly lies: readonly LieMenuItem[];
    /** The id of the chosen lie. Its group names it. */
    readonly chosen: string;
    /** Draws a lie with the name of its radio group. Each group has its own, so that the Tab key enters it. */
    readonly card: Snippet<[LieMenuItem, string]>;
  }
  const { lies, chosen, card }: Props = $props();
  const group = $props.id();
  let openTitle = $state(
    untrack(
      () =>
        lieGroupsOf(lies).find((one) => one.lies.some(({ id }) => id === chosen))?.title ?? null,
    ),
  );

  const reveal = (groups: HTMLElement) => groups.scrollIntoView({ block: 'start' });
</script>

<section aria-labelledby="{group}-heading" {@attach reveal}>
  <p id="{group}-heading" class="small soft">Lies by their target</p>
  {#each lieGroupsOf(lies) as { title, lies: members } (title)}
    <Disclosure
      look="setting"
      {title}
      summary={members.find(({ id }) => id === chosen)?.title ?? pluralize(members.length, 'lie')}
      bind:isOpen={() => openTitle === title, (isOpen) => (openTitle = isOpen ? title : null)}
    >
      <div class="cards">
        {#each members as lie (lie.id)}{@render card(lie, group)}{/each}
      </div>
    </Disclosure>
  {/each}
</section>

<style>
  p {
    padding: var(--s2) var(--s1) var(--s1);
  }
</style>
