<script lang="ts">
  import { onMount } from 'svelte';
  import type { ProtocolName } from '#protocols/registry.ts';
  import { describeBugEffect } from '#protocols/shared/checking/bug-effect.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { loadBugChoices, type BugChoice } from '#ui/cluster/lies/menu/lie-and-bug-menus.ts';

  /** Lets the user plant a classic bug in all replicas of an epoch (a *lab*). The list of bugs is loaded on demand. */
  interface Props {
    readonly protocol: ProtocolName;
    readonly chosen: string | null;
    /** Called with the chosen bug, and the switches that must be on for the bug to appear. */
    readonly onChoose: (bug: string | null, needs: readonly string[]) => void;
  }
  const { protocol, chosen, onChoose }: Props = $props();
  const id = $props.id();

  let choices = $state.raw<readonly BugChoice[] | null>(null);
  let problem = $state('');
  const bug = $derived(choices?.find(({ name }) => name === chosen) ?? null);

  function choose(name: string) {
    const needs = choices?.find((choice) => choice.name === name)?.switches ?? [];
    onChoose(name || null, needs);
  }

  // If a bug is already chosen (the options row was closed and reopened), load the list at once.
  onMount(() => void (chosen !== null && open()));

  async function open() {
    try {
      choices = await loadBugChoices(protocol);
    } catch {
      problem = 'The list of bugs could not be loaded.';
    }
  }
</script>

<fieldset>
  <legend>Lab</legend>
  {#if choices === null}
    <button type="button" onclick={open}>Plant a bug in every replica…</button>
    {#if problem}
      <p class="small" role="status"><Text value={problem} /></p>
    {/if}
  {:else}
    <label class="small" for="{id}-bug">The mistake that every replica makes</label>
    <select
      id="{id}-bug"
      value={chosen ?? ''}
      onchange={({ currentTarget }) => choose(currentTarget.value)}
    >
      <option value="">None: honest replicas</option>
      {#each choices as { name, title } (name)}
        {#key title}<option value={name}>{title}</option>{/key}
      {/each}
    </select>
    <p class="small soft" role="status">
      {#if bug}
        <Text
          value="{describeBugEffect(bug)}. Seen in: {bug.seenIn}. Everybody sees that this room is a
          lab."
        />
      {:else}
        <Text value="No bug is planted." />
      {/if}
    </p>
  {/if}
</fieldset>

<style>
  select {
    width: 100%;
  }
</style>
