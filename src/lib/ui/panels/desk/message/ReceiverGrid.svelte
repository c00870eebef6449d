<!-- @component Gives each receiver the original, the edit, both or nothing. -->
<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LieVersion } from '#ui/cluster/lies/told/lie-versions.ts';
  import { filteredValueColour } from '#ui/cluster/model/value-labels.ts';
  import type { Receivers, Version } from './draft.ts';

  interface Props {
    readonly peers: readonly ReplicaId[];
    readonly receivers: Receivers;
    /** The name of each version; the edit has none until something is changed. */
    readonly labels: Readonly<Record<Version, Omit<LieVersion, 'to'> | null>>;
    readonly nameOf: (id: ReplicaId) => string;
    readonly onChoose: (version: Version, to: readonly ReplicaId[]) => void;
  }
  const { peers, receivers, labels, nameOf, onChoose }: Props = $props();

  /** More receivers than this stand side by side, under each version. */
  const rowsMax = 4;
  const versions = ['original', 'edited'] as const;
  const titles = { original: 'The original', edited: 'The edit' } as const;

  function toggle(version: Version, some: readonly ReplicaId[], isOn: boolean) {
    const gets = (one: ReplicaId) => (some.includes(one) ? isOn : receivers[version].includes(one));
    onChoose(version, peers.filter(gets));
  }
</script>

{#snippet box(version: Version, some: readonly ReplicaId[], name: string, text: string)}
  {const label = $derived(labels[version])}
  {const isOn = $derived(some.every((one) => receivers[version].includes(one)))}
  <label
    class={{ chosen: isOn, coloured: isOn && label?.value !== undefined }}
    style:--colour={filteredValueColour(label?.value ?? null)}
  >
    <input
      type="checkbox"
      aria-label="{titles[version]} to {name}{text === name ? '' : `: ${text}`}"
      checked={isOn}
      disabled={!label}
      onchange={({ currentTarget }) => toggle(version, some, currentTarget.checked)}
    />
    <span class="ellipsis"><Text value={text} /></span>
  </label>
{/snippet}

{#if peers.length <= rowsMax}
  <fieldset class="rows small" aria-label="Receivers">
    {#each peers as peer (peer)}
      <strong class="ellipsis"><Text value="To {nameOf(peer)}" /></strong>
      {#each versions as version (version)}
        {@render box(version, [peer], nameOf(peer), labels[version]?.text ?? 'no edit yet')}
      {/each}
    {/each}
  </fieldset>
{:else}
  {#each versions.toReversed() as version (version)}
    {const label = $derived(labels[version])}
    {#if label}
      <fieldset class="many small">
        <legend>
          <Text value="{titles[version]}{label.isVerbatim ? `, “${label.text}”,` : ''} goes to" />
        </legend>
        {@render box(version, peers, 'all', 'all')}
        {#each peers as peer (peer)}
          {@render box(version, [peer], nameOf(peer), nameOf(peer))}
        {/each}
      </fieldset>
    {/if}
  {/each}
{/if}

<style>
  fieldset {
    display: grid;
    gap: 2px var(--s2);
    align-items: center;
  }

  .rows {
    grid-template-columns: var(--field-name-width) repeat(2, minmax(0, 1fr));
  }

  .many {
    grid-template-columns: repeat(auto-fill, minmax(76px, 1fr));
    gap: 2px;
  }

  label {
    display: flex;
    gap: var(--s2);
    align-items: center;
    min-height: var(--field-height);
    padding-inline: var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    cursor: pointer;
  }

  .many label {
    gap: var(--s1);
    padding-inline: var(--s1);
  }

  label:has(:disabled) {
    border-style: dashed;
    cursor: not-allowed;
  }

  .chosen {
    color: var(--ink);
    font-weight: var(--semibold);
    border-color: var(--ink);
  }

  .coloured {
    color: var(--on-term);
    background: var(--colour);
  }

  .coloured input {
    accent-color: var(--on-term);
  }
</style>
