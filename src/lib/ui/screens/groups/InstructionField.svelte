<script lang="ts">
  import { protocolNamed, type RoomProtocolName } from '#protocols/registry.ts';
  import { groupLimits } from '#runtime/hall/group-limits.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The field for the instruction that all phones show, with suggestions that suit the protocol. */
  interface Props {
    value: string;
    readonly protocol: RoomProtocolName;
    readonly allowsLies: boolean;
  }
  let { value = $bindable(), protocol, allowsLies }: Props = $props();
  const id = $props.id();
  const { terms } = $derived(protocolNamed(protocol));
  const suggestions = $derived([
    terms.roles.leader === terms.roles.follower
      ? 'Crash one replica'
      : `Crash your ${terms.roles.leader}`,
    allowsLies ? 'Let one replica lie' : 'Cut one replica off',
    'How many crashes stop you?',
  ]);
</script>

<div class="stack tight">
  <label for={id}>Instruction for all phones (optional)</label>
  <input
    {id}
    dir="auto"
    autocomplete="off"
    maxlength={groupLimits.instructionCharactersMax}
    bind:value
  />
  <div class="wrap tight" role="group" aria-label="Suggestions">
    {#each suggestions as suggestion (suggestion)}
      <button class="compact" type="button" onclick={() => (value = suggestion)}>
        <Text value={suggestion} />
      </button>
    {/each}
  </div>
</div>

<style>
  button {
    font-weight: var(--regular);
    border-color: var(--line);
  }
</style>
