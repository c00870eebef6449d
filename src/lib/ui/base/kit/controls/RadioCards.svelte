<script lang="ts" generics="Name extends string">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A radio group drawn as cards. Each card has a title and says what the option is good for. */
  interface Props {
    readonly legend: string;
    readonly choices: readonly {
      readonly name: Name;
      readonly title: string;
      readonly description: string;
    }[];
    readonly chosen: Name;
    readonly onChoose: (name: Name) => void;
    /** Makes the control read-only, for guests: it shows only the selected choice. */
    readonly fixed: boolean;
    /** Extra content for the selected card. */
    readonly detail?: Snippet;
    /** Content shown below the cards. */
    readonly children?: Snippet;
  }
  const { legend, choices, chosen, onChoose, fixed, detail, children }: Props = $props();
  const group = $props.id();
  const shown = $derived(fixed ? choices.filter(({ name }) => name === chosen) : choices);
</script>

<fieldset class="cards">
  <legend><Text value={legend} /></legend>
  {#each shown as { name, title, description } (name)}
    <label class={{ chosen: name === chosen }}>
      {#if !fixed}
        <input
          type="radio"
          name={group}
          value={name}
          checked={name === chosen}
          onchange={() => onChoose(name)}
        />
      {/if}
      <span>
        <strong><Text value={title} /></strong>
        <Text value={description} />
        {#if name === chosen}{@render detail?.()}{/if}
      </span>
    </label>
  {/each}
  {@render children?.()}
</fieldset>

<style>
  strong {
    margin-right: var(--s1);
  }
</style>
