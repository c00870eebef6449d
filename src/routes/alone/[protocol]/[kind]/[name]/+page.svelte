<script lang="ts">
  import { goto } from '$app/navigation';
  import { page } from '$app/state';
  import { protocolNames } from '#protocols/registry.ts';
  import { withLie, withMistake } from '#ui/screens/alone/broken.ts';
  import WorldPage from '#ui/screens/alone/WorldPage.svelte';
  import Failed from '#ui/base/site/Failed.svelte';
  import NotFound from '#ui/base/site/NotFound.svelte';

  /** `#/alone/pbft/lie/PB1`, or `#/alone/raft/mistake/<name>`. */
  const opening = $derived.by(async () => {
    const { kind, name = '' } = page.params;
    const protocol = protocolNames.find((one) => one === page.params.protocol);
    if (protocol && kind === 'lie') return withLie(protocol, name);
    return protocol && kind === 'mistake' ? withMistake(protocol, name) : null;
  });
</script>

{#await opening}
  <p class="entering" role="status">Loading the cluster…</p>
{:then opening}
  {#if opening}
    <WorldPage {opening} onClose={() => void goto(`#/protocols/${page.params.protocol}`)} />
  {:else}
    <NotFound what="page" />
  {/if}
{:catch}
  <Failed />
{/await}
