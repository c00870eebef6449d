<script lang="ts">
  import { protocolNamed, protocolNames } from '#protocols/registry.ts';
  import type { GroupsItem } from '#features/workshop/lessons/agenda/agenda.ts';
  import { experimentItemOf } from '#features/workshop/lessons/agenda/experiments.ts';
  import { lessonNamed } from '#features/workshop/lessons/content/index.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { experimentTexts } from '#ui/screens/groups/experiments/experiment-text.ts';
  import { experimentNames } from '#runtime/hall/experiment-messages.ts';
  import { groupLimits } from '#runtime/hall/group-limits.ts';
  import TextField from '../TextField.svelte';

  /** The fields of a groups item: an experiment, or else a protocol and an instruction for the phones. */
  const { item, onChange }: { item: GroupsItem; onChange: (item: GroupsItem) => void } = $props();
  const id = $props.id();
  const { alone, experiment, ...edited } = $derived(item);
  const replacement = $derived(lessonNamed(alone));

  function chooseTask(value: string) {
    const chosen = experimentNames.find((name) => name === value);
    onChange(chosen ? { ...edited, ...experimentItemOf(chosen) } : edited);
  }
</script>

<div class="stack tight">
  <label for="{id}-task">Task</label>
  <select
    id="{id}-task"
    value={experiment ?? ''}
    onchange={({ currentTarget }) => chooseTask(currentTarget.value)}
  >
    <option value="">Free play</option>
    {#each experimentNames as name (name)}
      {const label = $derived(`Experiment: ${experimentTexts[name].title}`)}
      {#key label}<option value={name}>{label}</option>{/key}
    {/each}
  </select>
</div>
{#if experiment}
  <p class="small soft">An experiment deals out roles, and the wall counts its results.</p>
{:else}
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
{/if}
{#if replacement}
  <p class="small soft">
    <Text value="A person who is alone plays “{replacement.title}” instead." />
  </p>
{/if}
