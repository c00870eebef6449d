<script lang="ts" generics="Name extends RoomProtocolName">
  import type { Snippet } from 'svelte';
  import {
    type ProtocolFamily,
    type RoomProtocolName,
    protocolNamed,
  } from '#protocols/registry.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import RadioCards from '#ui/base/kit/controls/RadioCards.svelte';
  import { optionTitles } from './epoch-text.ts';
  import ProtocolSwitchPicker from './ProtocolSwitchPicker.svelte';

  /** The *Options* row: the screen's own options, then the variants and switches of the chosen protocol. */
  interface Props {
    readonly families: readonly ProtocolFamily<Name>[];
    readonly chosen: Name;
    readonly onChoose: (form: Name) => void;
    /** The names of the switches that are on. */
    readonly switches: readonly string[];
    readonly onToggle: (name: string, on: boolean) => void;
    /** The screen's own options, and the titles of those that are on. */
    readonly children?: Snippet;
    readonly alsoOn: readonly string[];
    /** Makes the row read-only, for guests: it shows only the selected options. */
    readonly fixed?: boolean;
  }
  const {
    families,
    chosen,
    onChoose,
    switches,
    onToggle,
    children,
    alsoOn,
    fixed = false,
  }: Props = $props();

  const { title, forms } = $derived(
    families.find(({ forms }) => forms.some(({ name }) => name === chosen)) as ProtocolFamily<Name>,
  );
  const summary = $derived([...optionTitles(chosen, switches), ...alsoOn].join(', '));
</script>

<Disclosure look="setting" title="Options" summary={summary || 'none'}>
  {@render children?.()}
  {#if forms.length > 1}
    <RadioCards legend="Which {title}" choices={forms} {chosen} {onChoose} {fixed} />
  {/if}
  <ProtocolSwitchPicker protocol={chosen} chosen={switches} {onToggle} {fixed} />
  {#if protocolNamed(chosen).needsDealer}
    <p class="small soft">
      The tab that starts the cluster deals the keys, encrypted to each replica, and forgets them.
      If it kept them, it could know all coins and read whatever is encrypted with these keys.
    </p>
  {/if}
</Disclosure>
