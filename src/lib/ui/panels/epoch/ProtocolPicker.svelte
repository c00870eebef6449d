<script lang="ts" generics="Name extends RoomProtocolName">
  import type { ProtocolFamily, RoomProtocolName } from '#protocols/registry.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { taglines } from './epoch-text.ts';
  import MoreProtocolsSheet from './MoreProtocolsSheet.svelte';

  /** Chooses the protocol. It shows three common protocols and the selected one; a sheet lists the others. */
  interface Props {
    /** The protocol families on offer. */
    readonly families: readonly ProtocolFamily<Name>[];
    readonly chosen: Name;
    /** Called with the first variant of the selected family. */
    readonly onChoose: (protocol: Name) => void;
  }
  const { families, chosen, onChoose }: Props = $props();
  const group = $props.id();
  let isOpen = $state(false);

  const isChosen = ({ forms }: ProtocolFamily<Name>) => forms.some(({ name }) => name === chosen);
  const first = $derived(families.filter(({ forms }) => forms[0].name in taglines));
  const shown = $derived([...new Set([...first, ...families.filter(isChosen)])]);
  const others = $derived(families.filter((family) => !shown.includes(family)));
  const examples = $derived(others.slice(0, 2).map(({ title }) => title));
</script>

<fieldset class="cards">
  <legend>Protocol</legend>
  {#each shown as family (family.title)}
    {const { name } = $derived(family.forms[0])}
    <label class={{ chosen: isChosen(family) }}>
      <input
        type="radio"
        name={group}
        value={name}
        checked={isChosen(family)}
        onchange={() => onChoose(name)}
      />
      <span>
        <strong><Text value={family.title} /></strong>
        <span class="soft"><Text value={taglines[name] ?? family.promise} /></span>
      </span>
    </label>
  {/each}
  <button type="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
    <Icon name="down" />
    <Text value="{others.length} more" />
    <span class="small soft ellipsis"><Text value="{examples.join(', ')}…" /></span>
  </button>
</fieldset>

{#if isOpen}
  <MoreProtocolsSheet
    families={others}
    onClose={() => (isOpen = false)}
    onChoose={(protocol) => {
      isOpen = false;
      onChoose(protocol);
    }}
  />
{/if}

<style>
  fieldset {
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
  }

  legend {
    font-size: var(--t-l);
    font-weight: var(--bold);
  }

  label {
    padding-block: 6px;
    line-height: 1.35;
    background: var(--raised);
    cursor: pointer;
  }

  .chosen {
    box-shadow: inset 0 0 0 1px var(--ink);
  }

  strong {
    display: block;
    font-size: var(--t-m);
  }

  button {
    gap: var(--s3);
    justify-content: start;
    padding-inline: var(--s3);
    white-space: nowrap;
    border-color: var(--line);
  }

  button .soft {
    font-weight: var(--regular);
  }
</style>
