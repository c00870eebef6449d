<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import type { RealWorldCase } from '#features/workshop/lessons/real-world-case.ts';

  /** Shows a lesson's real-world case: what happened, how the lesson's model differs, and the sources. */
  const { realCase }: { readonly realCase: RealWorldCase } = $props();
</script>

<div class="surface" role="group" aria-label="The real case">
  <h3>The real case</h3>
  <p><Text value={realCase.text} /></p>
  <h3>What changes the outcome</h3>
  <dl>
    {#each realCase.systems as { product, version, setting }, i (i)}
      <div>
        <dt translate="no">{product} ({version})</dt>
        <dd><Text value={setting} /></dd>
      </div>
    {/each}
  </dl>
  <h3>Where our model differs</h3>
  <p><Text value={realCase.model} /></p>
  <ul class="soft" aria-label="Sources">
    {#each realCase.sources as { title, href }, i (i)}
      <li>
        <a {href} target="_blank" rel="noreferrer">
          <Text value={title} />
        </a>
        <span translate="no">({new URL(href).hostname})</span>
      </li>
    {/each}
  </ul>
  <GuideLink to="incidents" title="Real incidents" />
</div>

<style>
  .surface {
    flex: 1.4 1 22em;
    padding: 0.6em 0.9em 0;
    font-size: max(var(--t-s), 0.9em);
    overflow-wrap: anywhere;
  }

  h3 {
    font-size: 1em;
    font-weight: var(--bold);
  }

  p,
  dl {
    margin: 0 0 0.7em;
  }

  dl {
    display: grid;
    gap: 0.4em;
  }

  dl div {
    padding-inline-start: 0.6em;
    border-inline-start: 2px solid var(--line);
  }

  dt {
    font-weight: var(--semibold);
  }

  dd {
    margin: 0;
  }

  ul {
    display: grid;
    gap: 0.3em;
    margin-bottom: 0.8em;
    font-size: max(var(--t-s), 0.85em);
  }
</style>
