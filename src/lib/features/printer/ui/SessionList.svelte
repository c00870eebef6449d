<script lang="ts">
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { userColourOf, type PrinterUsers } from './view.ts';

  /** Lists the seated members: first those with a live session, then those who are away. */
  interface Props {
    readonly title: string;
    readonly here: readonly MemberId[];
    readonly people: PrinterUsers;
  }
  const { title, here, people }: Props = $props();
  const gone = $derived(people.seats.filter((member) => !here.includes(member)));
</script>

<section aria-label={title}>
  <h2>
    <Text value={title} />
    <span class="soft"><Text value="{here.length} of {people.seats.length}" /></span>
  </h2>
  <ul class="wrap tight">
    {#each here as member, i (i)}
      <li style:background={userColourOf(people, member)} data-spare={100 - i}>
        <bdi class="ellipsis" translate="no">{people.nameOf(member)}</bdi>
      </li>
    {/each}
    {#each gone as member, i (i)}
      <li class="gone" data-spare={200 - i}>
        <bdi class="ellipsis" translate="no">{people.nameOf(member)}</bdi>
        <Text value="away" />
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    gap: 0.2em;
    align-content: start;
  }

  h2 {
    font-size: 1em;
  }

  h2 .soft {
    margin-left: 0.3em;
    font-weight: var(--regular);
  }

  li {
    display: flex;
    gap: 0.35em;
    padding: 0.05em 0.5em;
    color: var(--on-term);
    border-radius: 1em;
  }

  bdi {
    max-width: 7em;
  }

  .gone {
    color: var(--ink-soft);
    outline: 1px dashed var(--line-strong);
    outline-offset: -1px;
  }
</style>
