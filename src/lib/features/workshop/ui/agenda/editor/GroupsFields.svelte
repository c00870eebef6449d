<script lang="ts">
  import { protocolNamed, protocolNames } from '#protocols/registry.ts';
  import type { GroupsItem } from '#features/workshop/lessons/agenda/agenda.ts';
  import { groupLimits } from '#runtime/groups/messages.ts';
  import TextField from '../TextField.svelte';

  /** The fields of a groups item: the protocol, and the first instruction on the phones. */
  const { item, onChange }: { item: GroupsItem; onChange: (item: GroupsItem) => void } = $props();
  const id = $props.id();
</script>

<div class="stack tight">
  <label for={id}>Protocol</label>
  <select
    {id}
    value={item.protocol}
    onchange={({ currentTarget }) => onChange({ ...item, protocol: currentTarget.value })}
  >
    {#each protocolNames as name (name)}
      <option value={name} translate="no">{protocolNamed(name).title}</option>
    {/each}
  </select>
</div>
<TextField
  label="Instruction for all phones"
  value={item.instruction}
  lengthMax={groupLimits.instructionCharactersMax}
  onChange={(instruction) => onChange({ ...item, instruction })}
/>
<p class="small soft">You can change it while the groups work. Keep further ones in your note.</p>
