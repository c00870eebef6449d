<script lang="ts">
  import { protocolNamed, protocolNames } from '#protocols/registry.ts';
  import type { GroupsItem } from '#features/workshop/lessons/agenda/agenda.ts';
  import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { groupLimits } from '#runtime/hall/group-messages.ts';
  import TextField from '../TextField.svelte';

  /** The fields of a groups item: the protocol, and the instruction on the phones. */
  const { item, onChange }: { item: GroupsItem; onChange: (item: GroupsItem) => void } = $props();
  const id = $props.id();
  const { alone, ...edited } = $derived(item);
  const replacement = $derived(lessonNamed(alone));
</script>

<div class="stack tight">
  <label for={id}>Protocol</label>
  <select
    {id}
    value={item.protocol}
    onchange={({ currentTarget }) => onChange({ ...edited, protocol: currentTarget.value })}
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
<p class="small soft">
  For a further instruction, add groups again. People then stay together, and their faults end.
</p>
{#if replacement}<p class="small soft">
    <Text
      value="A person who is alone plays “{replacement.title}” instead, unless you change the protocol."
    />
  </p>{/if}
