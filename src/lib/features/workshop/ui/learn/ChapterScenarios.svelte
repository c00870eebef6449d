<script lang="ts">
  import { protocolNamed, type ProtocolName } from '#protocols/registry.ts';
  import { scenarioLinks } from '#ui/screens/alone/scenarios.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** A button that lists the scenarios of `protocols`. Their code is large, so it loads only then. */
  const { protocols, chapter }: { protocols: readonly ProtocolName[]; chapter: string } = $props();
  let isOpen = $state(false);

  async function load() {
    const harnesses = await Promise.all(protocols.map((name) => protocolNamed(name).harness()));
    return harnesses.flatMap(scenarioLinks);
  }
</script>

<button
  class="quiet compact"
  type="button"
  aria-expanded={isOpen}
  onclick={() => (isOpen = !isOpen)}
>
  <span>Scenarios<span class="unseen"><Text value="&nbsp;of the chapter {chapter}" /></span></span>
  <span class="turn" class:open={isOpen}><Icon name="down" size={14} /></span>
</button>
{#if isOpen}
  {#await load()}
    <p role="status">Loading…</p>
  {:then links}
    <ul>
      {#each links as { href, title } (href)}
        <li>
          <a class="row" {href}>
            <Icon name="play" size={14} /><span><Text value={title} /></span>
          </a>
        </li>
      {:else}
        <li>This chapter has no scenario yet.</li>
      {/each}
    </ul>
  {:catch}
    <p role="alert">The scenarios did not load.</p>
  {/await}
{/if}

<style>
  button {
    gap: var(--s1);
    margin-left: auto;
    padding-inline: var(--s2);
  }

  .turn {
    display: grid;
  }

  .open {
    rotate: 180deg;
  }

  p,
  ul {
    width: 100%;
    padding-bottom: var(--s2);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 22rem), 1fr));
    gap: 0 var(--s4);
    color: var(--ink);
  }

  a {
    min-height: var(--touch);
  }

  @media (--narrow) {
    button {
      margin-left: 0;
      padding-inline: 0;
    }
  }
</style>
