<script lang="ts">
  import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The optional features of a protocol. Each says what it gives and what it costs. */
  interface Props {
    readonly protocol: RoomProtocolName;
    /** The names of the switches that are on. */
    readonly chosen: readonly string[];
    readonly onToggle: (name: string, on: boolean) => void;
    /** Makes the picker read-only, for guests: it shows only the switches that are on. */
    readonly fixed?: boolean;
  }
  const { protocol, chosen, onToggle, fixed = false }: Props = $props();

  const { title, switches } = $derived(protocolNamed(protocol));
  const notWith = (excluded: readonly string[]) => {
    const titles = switches.filter(({ name }) => excluded.includes(name)).map(({ title }) => title);
    return `Cannot be combined with: ${titles.join(', ')}.`;
  };
  /**
   * Reports the toggle and resets the checkbox. The parent decides the new state, because switches can exclude each
   * other.
   */
  function turn(name: string, box: HTMLInputElement) {
    const on = box.checked;
    box.checked = chosen.includes(name);
    onToggle(name, on);
  }
  const shown = $derived(fixed ? switches.filter(({ name }) => chosen.includes(name)) : switches);
</script>

{#if shown.length > 0}
  <fieldset class="cards">
    <legend><Text value="Options of {title}" /></legend>
    {#each shown as { name, title, benefit, costs, excludes = [] } (name)}
      <label class={{ chosen: chosen.includes(name) }}>
        {#if !fixed}
          <input
            type="checkbox"
            checked={chosen.includes(name)}
            onchange={({ currentTarget }) => turn(name, currentTarget)}
          />
        {/if}
        <span>
          <strong><Text value="{title}." /></strong>
          <Text value={benefit} />
          <span class="soft">
            <Text value="{costs}{!fixed && excludes.length > 0 ? ` ${notWith(excludes)}` : ''}" />
          </span>
        </span>
      </label>
    {/each}
  </fieldset>
{/if}
