<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type RemoteComponent from './Remote.svelte';

  /** Loads the remote, which only a lecturer's phone needs. */
  const props: ComponentProps<typeof RemoteComponent> = $props();
</script>

{#await import('./Remote.svelte')}
  <p class="entering" role="status">Loading the remote…</p>
{:then { default: Remote }}
  <Remote {...props} />
{:catch}
  <p class="entering" role="alert">The remote did not load. Check your network, and reload.</p>
{/await}
