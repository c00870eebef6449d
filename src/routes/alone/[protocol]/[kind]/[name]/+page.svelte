<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import { protocolNames } from '#protocols/registry.ts';
  import { setupWithLie, setupWithBug } from '#ui/screens/alone/setups/faulty-setups.ts';
  import SimulationPage from '#ui/screens/alone/SimulationPage.svelte';
  import LoadErrorPage from '#ui/base/site/LoadErrorPage.svelte';
  import NotFound from '#ui/base/site/NotFound.svelte';

  /** The simulation for the lie or bug in the URL, such as `#/alone/pbft/lie/PB1` or `#/alone/raft/mistake/<name>`. */
  const setup = $derived.by(async () => {
    const { kind, name = '' } = page.params;
    const protocol = protocolNames.find((one) => one === page.params.protocol);
    if (protocol && kind === 'lie') return setupWithLie(protocol, name);
    return protocol && kind === 'mistake' ? setupWithBug(protocol, name) : null;
  });
</script>

{#await setup}
  <p class="entering" role="status">Loading the cluster…</p>
{:then setup}
  {#if setup}
    <SimulationPage {setup} onClose={() => void goto(`#/protocols/${page.params.protocol}`)} />
  {:else}
    <NotFound what="page" />
  {/if}
{:catch}
  <LoadErrorPage />
{/await}
