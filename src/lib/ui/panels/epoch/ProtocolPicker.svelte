<script lang="ts" generics="Name extends RoomProtocolName">
  import { type Family, type RoomProtocolName, protocolNamed } from '#protocols/registry.ts';
  import { protocolUiOf } from '#ui/cluster/protocols/registry.ts';
  import ProtocolFamilyPicker from '#ui/base/kit/ProtocolFamilyPicker.svelte';
  import Disclosure from '#ui/base/kit/Disclosure.svelte';
  import RadioCards from '#ui/base/kit/RadioCards.svelte';
  import FaultTolerance from './FaultTolerance.svelte';
  import ProtocolSwitchPicker from './ProtocolSwitchPicker.svelte';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Chooses the protocol, and its form and options behind one line. Shows how many faults these seats tolerate. */
  interface Props {
    /** What can be chosen here. */
    readonly families: readonly Family<Name>[];
    readonly chosen: Name;
    /** How many seats the cluster will have. */
    readonly seats: number;
    readonly onChoose: (protocol: Name) => void;
    /** The names of the options that are on. */
    readonly switches: readonly string[];
    readonly onToggle: (name: string, on: boolean) => void;
    /** For guests: shows only what was chosen. */
    readonly fixed?: boolean;
  }
  const { families, chosen, seats, onChoose, switches, onToggle, fixed = false }: Props = $props();

  const { title, promise, forms } = $derived(
    families.find(({ forms }) => forms.some(({ name }) => name === chosen)) as Family<Name>,
  );
  const { switches: offered, isDealt } = $derived(protocolNamed(chosen));
  const form = $derived(forms.length > 1 ? forms.find(({ name }) => name === chosen) : undefined);
  const on = $derived(offered.filter(({ name }) => switches.includes(name)));
  const details = $derived(
    on.length === 0
      ? 'no options'
      : formatShortList(
          on.map(({ title }) => title),
          9,
        ),
  );
</script>

<fieldset class="cards">
  <legend>Protocol</legend>
  {#if !fixed}<ProtocolFamilyPicker {families} chosen={forms[0].name} {onChoose} />{/if}
  <p class="small"><strong><Text value="{title}:" /></strong> <Text value={promise} /></p>
  {#if isDealt}
    <p class="small soft">
      The tab that starts the epoch deals the keys, encrypted to each seat, and forgets them. If it
      kept them, it could know all coins and read whatever is encrypted with these keys.
    </p>
  {/if}
</fieldset>
{#if form || (fixed ? on : offered).length > 0}
  <Disclosure title="Details" chosen="{form ? `${form.title}, ` : ''}{details}.">
    {#if form}
      <RadioCards legend="Which {title}" choices={forms} {chosen} {onChoose} {fixed} />
    {/if}
    <ProtocolSwitchPicker protocol={chosen} chosen={switches} {onToggle} {fixed} />
  </Disclosure>
{/if}
{#if seats > 0}<FaultTolerance size={protocolUiOf(chosen).terms.size(seats, switches)} />{/if}
