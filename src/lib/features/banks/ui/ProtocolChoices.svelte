<script lang="ts">
  import { bankIndices, bankNames } from '#features/banks/program/account-encoding.ts';
  import { protocolNamed } from '#protocols/registry.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { bankProtocols, type BankProtocolName } from './view.ts';

  /** Lets the user choose a protocol for each bank. */
  interface Props {
    chosen: [BankProtocolName, BankProtocolName];
  }
  let { chosen = $bindable() }: Props = $props();
</script>

{#each bankIndices as bank (bank)}
  <div class="row wrap">
    <span class="soft"><Text value="{bankNames[bank]} runs" /></span>
    <div translate="no">
      <SegmentedControl
        label="Protocol of {bankNames[bank]}"
        options={bankProtocols.map((name) => protocolNamed(name).title)}
        chosen={bankProtocols.indexOf(chosen[bank])}
        onChoose={(i) => (chosen[bank] = bankProtocols[i] ?? chosen[bank])}
      />
    </div>
  </div>
{/each}
