<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import Page from './Page.svelte';
  import { siteSections } from './sections.ts';

  /** The page for an unknown address. It does not echo the address, which is untrusted input. */
  const { what }: { readonly what: 'page' | 'lesson' | 'protocol' | 'scenario' | 'guide' } =
    $props();
</script>

<Page
  title="There is no such {what}"
  lead="If you followed a link, check that it is complete. Or go on from here."
>
  <ul>
    {#each siteSections as { id, title, offer } (id)}
      <li>
        <a class="surface stack" href="#/{id}">
          <strong class="row spread"><Text value={title} /><Icon name="right" /></strong>
          <span class="soft"><Text value={offer} /></span>
        </a>
      </li>
    {/each}
  </ul>
</Page>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    gap: var(--s4);
  }

  a {
    align-content: start;
    height: 100%;
    padding: var(--s4);
    text-decoration: none;
  }

  a:hover {
    border-color: var(--ink);
  }

  strong {
    font-size: var(--t-l);
  }
</style>
