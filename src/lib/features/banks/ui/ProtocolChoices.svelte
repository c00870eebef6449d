<script lang="ts">
  import { banks } from '#features/banks/program/texts.ts';
  import { protocolNamed } from '#protocols/registry.ts';
  import Choice from '#ui/base/kit/Choice.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { bankNames, offered, type Offered } from './view.ts';

  /** Each bank may run another protocol. */
  interface Props {
    chosen: [Offered, Offered];
  }
  let { chosen = $bindable() }: Props = $props();
</script>

{#each banks as bank (bank)}
  <div class="row wrap">
    <span class="soft"><Text value="{bankNames[bank]} runs" /></span>
    <div translate="no">
      <Choice
        label="Protocol of {bankNames[bank]}"
        options={offered.map((name) => protocolNamed(name).title)}
        chosen={offered.indexOf(chosen[bank])}
        onChoose={(i) => (chosen[bank] = offered[i] ?? chosen[bank])}
      />
    </div>
  </div>
{/each}
