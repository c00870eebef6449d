<script lang="ts" generics="Name extends RoomProtocolName">
  import type { Family, RoomProtocolName } from '#protocols/registry.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The protocols by name, in groups by what they are for. The value of each is its first form. */
  interface Props {
    readonly families: readonly Family<Name>[];
    readonly chosen: Name;
    readonly onChoose: (name: Name) => void;
  }
  const { families, chosen, onChoose }: Props = $props();
  const group = $props.id();
  const logs = $derived(families.filter(({ hasLog }) => hasLog));
  const groups = $derived([
    { legend: 'For replicas that may crash', all: logs.filter(({ signed }) => !signed) },
    { legend: 'For replicas that may also lie', all: logs.filter(({ signed }) => signed) },
    { legend: 'For single decisions', all: families.filter(({ hasClients }) => !hasClients) },
    {
      legend: 'For data that needs no order',
      all: families.filter((one) => one.hasClients && !one.hasLog),
    },
  ]);
</script>

{#each groups as { legend, all } (legend)}
  <fieldset class="chips">
    <legend class="small soft"><Text value={legend} /></legend>
    {#each all as { title, forms: [{ name }] } (name)}
      <label>
        <input
          type="radio"
          name={group}
          value={name}
          checked={name === chosen}
          onchange={() => onChoose(name)}
        />
        <Text value={title} />
      </label>
    {/each}
  </fieldset>
{/each}

<style>
  legend {
    padding-bottom: 2px;
    font-weight: var(--regular);
  }
</style>
