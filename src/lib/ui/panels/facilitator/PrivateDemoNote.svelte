<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { getPrivateDemo } from './private-demo-context.ts';

  /** Asks before a demo lets other devices in, and names whom it will then contact. In any other room it shows nothing. */
  const privateDemo = getPrivateDemo();
  const demo = $derived(privateDemo());
</script>

{#if demo}
  <div class="stack" role="group" aria-label="Other devices">
    <p>So far, this demo stays in this browser. No other device can enter it.</p>
    {#if demo.thirdParties === null}
      <p>Other devices need this site’s server, which does not answer now.</p>
    {:else}
      {#if demo.thirdParties.length > 0}
        <p>
          <Text
            value="To find other devices, it will contact these servers. They learn your IP address."
          />
        </p>
        <ul class="mono" translate="no">
          {#each demo.thirdParties as host (host)}<li>{host}</li>{/each}
        </ul>
      {/if}
      {#if demo.invite}
        <button class="primary" type="button" onclick={demo.invite}>
          <Text value="Let other devices in" />
        </button>
      {:else}
        <p class="soft">Press “Add your phone” in the demo’s first tab.</p>
      {/if}
    {/if}
  </div>
{/if}

<style>
  ul {
    padding-left: var(--s5);
    list-style: disc;
    overflow-wrap: anywhere;
  }
</style>
