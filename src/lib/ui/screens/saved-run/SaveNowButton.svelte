<script lang="ts">
  import type { SaveRunTask } from './save-run-task.svelte.ts';

  /** Ends the wait for slow tabs. It shows only during that wait. */
  interface Props {
    readonly task: SaveRunTask;
  }
  const { task }: Props = $props();
</script>

{#if task.isWaiting}
  <button type="button" onclick={() => task.hurry()}>Save without the rest</button>
{/if}

<style>
  button {
    justify-self: start;
  }
</style>
