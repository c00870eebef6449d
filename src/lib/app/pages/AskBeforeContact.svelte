<script lang="ts">
  import type { Snippet } from 'svelte';
  import { page } from '$app/state';
  import { tabStorage } from '#runtime/platform/site-data.ts';
  import { peerServerHostsOf, peerServerNamedBy } from '#ui/base/addresses/peer-server-params.ts';
  import Page from '#ui/base/site/Page.svelte';
  import ContactedHosts from '#ui/screens/entry/ContactedHosts.svelte';

  /**
   * A link for a watcher or a remote enters its room without a name. If it names other servers, it waits for a press.
   * The tab remembers the answer, so that a wall returns by itself after a reload.
   */
  interface Props {
    readonly entersAtOnce: boolean;
    readonly children: Snippet;
  }
  const { entersAtOnce, children }: Props = $props();
  const key = 'synod-accepted-hosts';
  const hosts = $derived(peerServerHostsOf(peerServerNamedBy(page.url.hash), page.url.href));
  let accepted = $state(tabStorage.get(key));

  function accept(): void {
    accepted = hosts.join();
    tabStorage.set(key, accepted);
  }
</script>

{#if entersAtOnce && hosts.length > 0 && accepted !== hosts.join()}
  <Page title="Enter the room?" section="rooms">
    <div class="stack loose">
      <ContactedHosts {hosts} />
      <p><button class="primary" type="button" onclick={accept}>Enter the room</button></p>
    </div>
  </Page>
{:else}
  {@render children()}
{/if}
