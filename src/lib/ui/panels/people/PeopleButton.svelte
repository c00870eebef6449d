<script lang="ts">
  import { count } from '#ui/base/kit/words/amounts.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getPeopleOpener } from './context.ts';

  /** Opens the sheet *People*. Only facilitators see it. */
  interface Props {
    /** Smaller, for a bar of tools. */
    readonly isTool?: boolean;
  }
  const { isTool = false }: Props = $props();
  const opener = getPeopleOpener();
  const people = $derived(opener());
  const label = $derived(
    [
      'People',
      people?.waiting && `${people.waiting} waiting`,
      people?.hands && `${count(people.hands, 'hand')} raised`,
      people?.flooding && `${people.flooding} sent too much`,
    ]
      .filter(Boolean)
      .join(', '),
  );
</script>

{#if people}
  <button
    class={isTool ? 'tool' : 'quiet'}
    type="button"
    aria-label={label}
    aria-haspopup="dialog"
    aria-keyshortcuts="p"
    title="Rename, remove, hide a value, blank the wall (p)"
    onclick={people.open}
  >
    <Icon name="groups" /><Text value="People" />
    {#if people.flooding > 0}
      <b class="count flood">!</b>
    {:else if people.waiting + people.hands > 0}
      <b class="count number"><Text value={people.waiting + people.hands} /></b>
    {/if}
  </button>
{/if}

<style>
  .quiet {
    flex: none;
    padding-inline: var(--s2);
  }

  .flood {
    background: var(--fail);
  }
</style>
