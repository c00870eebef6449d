<script lang="ts">
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import { loadScenarioGalleries, type ScenarioLink } from '#ui/screens/alone/setups/scenarios.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The scenarios of all protocols, and the schedules of their planted bugs. */
  const all = loadScenarioGalleries();
</script>

{#snippet list(links: readonly ScenarioLink[])}
  <ul>
    {#each links as { href, title } (href)}
      <li>
        <a class="row spread" {href}><Text value={title} /><Icon name="later" size={16} /></a>
      </li>
    {/each}
  </ul>
{/snippet}

{#await all}
  <p role="status">Loading…</p>
{:then protocols}
  <div class="gallery">
    {#each protocols as { title, scenarios, bugs } (title)}
      <section class="surface" aria-label="Scenarios of {title}">
        <h2 translate="no">{title}</h2>
        {@render list(scenarios)}
        {#if bugs.length > 0}
          <Disclosure title="{pluralize(bugs.length, 'classic mistake')} to watch">
            {@render list(bugs)}
          </Disclosure>
        {/if}
      </section>
    {/each}
  </div>
{:catch}
  <p role="alert">The scenarios did not load.</p>
{/await}

<style>
  .gallery {
    columns: 20rem;
    gap: var(--s4);
  }

  section {
    margin-bottom: var(--s4);
    overflow: hidden;
    break-inside: avoid;
  }

  h2 {
    padding: var(--s3) var(--s4);
    font-size: var(--t-l);
  }

  a,
  section :global(.toggle) {
    min-height: 44px;
    padding: var(--s2) var(--s3) var(--s2) var(--s4);
    border-top: 1px solid var(--line);
    text-decoration: none;
    outline-offset: -2px;
  }

  section :global(.toggle) {
    color: var(--ink-soft);
    border-radius: 0;
  }

  a:hover {
    background: var(--raised);
  }
</style>
