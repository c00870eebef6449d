<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { RunFrame } from './frames.ts';
  import { isChangedIn } from './variables.ts';
  import VariableValue from './VariableValue.svelte';

  /** Shows the variables of one replica after a step. At each step, it first selects the replica that ran. */
  const { frame }: { readonly frame: RunFrame } = $props();
  let replica = $derived((frame.number > 0 && (frame.step.replica ?? frame.failure?.replica)) || 1);

  const all = $derived(frame.variables?.get(replica));
  const shown = $derived(
    [...(all?.values() ?? [])].filter((one) => one.value || isChangedIn(one, frame.number)),
  );
  const groups = $derived([
    { title: 'In memory', variables: shown.filter(({ isDurable }) => !isDurable) },
    { title: 'On disk', variables: shown.filter(({ isDurable }) => isDurable) },
  ]);
</script>

<div class="variables" role="group" aria-label="Variables">
  <select aria-label="Variables of" translate="no" bind:value={replica}>
    {#each frame.step.replicas as _, i (i)}<option value={i + 1}>S{i + 1}</option>{/each}
  </select>
  <div>
    {#each groups as { title, variables } (title)}
      {#if variables.length > 0}
        <p>
          <span class="soft"><Text value={title} /></span>
          {#each variables as variable (variable.name)}
            <VariableValue {variable} step={frame.number} />
          {/each}
        </p>
      {/if}
    {/each}
    {#if !frame.variables}
      <p class="soft">The variables could not be read in this step.</p>
    {:else if !all}
      <p class="soft">This replica has no variables of your file.</p>
    {/if}
  </div>
</div>

<style>
  .variables {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s2);
    align-items: start;
    padding: var(--s2) var(--s3);
    font-size: var(--t-s);
    line-height: 1.3;
    border-bottom: 1px solid var(--line);
  }

  select {
    width: auto;
    padding: 0 var(--s1);
  }

  p {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s3);
    align-items: baseline;
  }

  p + p {
    margin-top: 2px;
  }

  @media (pointer: fine) {
    select {
      min-height: 26px;
      font-size: inherit;
    }
  }
</style>
