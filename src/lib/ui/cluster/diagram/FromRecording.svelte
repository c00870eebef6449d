<!-- @component A button that fetches a step from its replica's recording, and then gives way to what it shows of it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { RecordingAccessError, type FoundStep } from './recorded-steps.ts';

  interface Props {
    readonly label: string;
    readonly find: () => Promise<FoundStep | null>;
    readonly children: Snippet<[FoundStep]>;
  }
  const { label, find, children }: Props = $props();

  let found = $state.raw<Promise<FoundStep | null> | null>(null);
</script>

{#if found === null}
  <button type="button" onclick={() => (found = find())}><Text value={label} /></button>
{:else}
  {#await found}
    <p class="soft" role="status">Playing its recording up to this step.</p>
  {:then step}
    {#if step}
      {@render children(step)}
    {:else}
      <p class="soft" role="status">Unknown: nobody here has a recording of this step.</p>
    {/if}
  {:catch error}
    <p class="soft" role="status">
      <Text
        value={
          error instanceof RecordingAccessError
            ? 'Only a facilitator can read the recording of another replica. Choose a step of your own.'
            : 'Unknown: its recording cannot be read.'
        }
      />
    </p>
  {/await}
{/if}
