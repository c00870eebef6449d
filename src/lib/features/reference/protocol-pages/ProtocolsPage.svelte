<script lang="ts">
  import { protocolNamed, protocolNames } from '#protocols/registry.ts';
  import { comparisonFaults } from '#features/reference/explore/comparison/faults.ts';
  import {
    comparisonAddress,
    comparisonPresets,
  } from '#features/reference/explore/comparison/side-by-side.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { protocolAddress } from './groups.ts';
  import ProtocolCards from './ProtocolCards.svelte';

  /** All protocols, the ways to compare them, and the systems that use them. */
  async function usesOfAll() {
    const guides = await Promise.all(protocolNames.map((name) => protocolNamed(name).guide()));
    return protocolNames
      .map((name, i) => ({
        name,
        systems: guides[i]?.realWorldUses.map(({ system }) => system) ?? [],
      }))
      .filter(({ systems }) => systems.length > 0);
  }
</script>

<Page
  title="Protocols"
  section="protocols"
  lead="Each has a page: how it works, how it breaks, and where it is used."
>
  <h2 class="unseen">All protocols</h2>
  <ProtocolCards />

  <h2>Compare them</h2>
  <p class="soft">
    Each protocol gets the same commands and the same fault. Your browser measures what follows.
  </p>
  <ul class="presets">
    {#each comparisonPresets as { title, ...choice } (title)}
      <li>
        <a
          class="surface stack tight"
          href={comparisonAddress({ fault: comparisonFaults[0], ...choice })}
        >
          <strong class="row spread"><Text value={title} /><Icon name="right" size={18} /></strong>
          <span class="soft" translate="no">
            {choice.protocols.map((one) => one.title).join(', ')}
          </span>
        </a>
      </li>
    {/each}
  </ul>

  <h2>Where they are used</h2>
  <p class="soft">
    Many systems run a variant. The page of each protocol says which, and gives the sources.
  </p>
  {#await usesOfAll()}
    <p role="status">Loading…</p>
  {:then all}
    <dl translate="no">
      {#each all as { name, systems } (name)}
        <div>
          <dt><a href={protocolAddress(name)}>{protocolNamed(name).title}</a></dt>
          <dd>{systems.join(', ')}</dd>
        </div>
      {/each}
    </dl>
  {:catch}
    <p role="alert">The list did not load.</p>
  {/await}
</Page>

<style>
  h2:not(.unseen) {
    margin-block: var(--s6) var(--s1);
    font-size: 1.375rem;
  }

  p {
    margin-bottom: var(--s3);
  }

  .presets {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 18rem), 1fr));
    gap: var(--s4);
  }

  .presets a {
    align-content: start;
    height: 100%;
    padding: var(--s3) var(--s4);
    text-decoration: none;
  }

  .presets a:hover {
    border-color: var(--ink);
  }

  strong,
  dt {
    font-weight: var(--semibold);
  }

  dl div {
    display: grid;
    grid-template-columns: minmax(0, min(16rem, 38%)) minmax(0, 1fr);
    gap: var(--s3);
    align-items: center;
    min-height: var(--touch);
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
  }
</style>
