<script lang="ts">
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { getPeopleSheetOpener } from './people-sheet-context.ts';

  /** Opens the sheet *People*. Only facilitators see it. */
  interface Props {
    /** Draws the button in the compact style of a toolbar. */
    readonly isTool?: boolean;
  }
  const { isTool = false }: Props = $props();
  const opener = getPeopleSheetOpener();
  const people = $derived(opener());
  const label = $derived(
    [
      'People',
      people?.waiting && people.hands && `${people.waiting + people.hands} in all`,
      people?.waiting && `${people.waiting} waiting`,
      people?.hands && `${pluralize(people.hands, 'hand')} raised`,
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
