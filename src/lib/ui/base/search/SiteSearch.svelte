<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { goto } from '$app/navigation';
  import { navigating, page } from '$app/state';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import SearchHits from './SearchHits.svelte';
  import type { SearchIndex } from './search-index.ts';

  /** The search of the whole site. Its results take the place of `children`, and the address keeps its query. */
  interface Props {
    readonly autofocus?: boolean;
    readonly children: Snippet;
  }
  const { autofocus = false, children }: Props = $props();

  const queryLengthMax = 100;

  /** Reads `location`, because `page.url` does not follow `keepQuery`. */
  function queryInAddress(): string {
    const parameters = new URLSearchParams(location.hash.split('?')[1]);
    return (parameters.get('q') ?? '').slice(0, queryLengthMax);
  }

  let query = $derived(page.url && queryInAddress());
  const isSearching = $derived(query.trim() !== '');

  let index = $state.raw<SearchIndex | 'failed' | null>(null);
  const results = $derived(isSearching && index && index !== 'failed' ? index.search(query) : null);

  async function loadIndex(): Promise<void> {
    index = await import('./site-index.ts').then(
      ({ siteIndex }) => siteIndex,
      () => 'failed' as const,
    );
  }

  /** Puts the query into the address, so that Back returns to the results. */
  async function keepQuery(): Promise<void> {
    // The router decodes the address at each reload, so it must have none of these signs. The search ignores them.
    const q = query.replaceAll(/[%&#?+]/g, ' ');
    // `goto` would cancel the navigation to another page.
    if (q === queryInAddress() || navigating.to) return;
    const [path = ''] = location.hash.split('?');
    const address = q === '' ? path : `${path}?${new URLSearchParams({ q })}`;
    await goto(address, { shallow: true, replace: true });
  }

  $effect(() => {
    if (query !== '') void loadIndex();
    // Browsers limit how often a page may change its address.
    const timer = setTimeout(keepQuery, 400);
    return () => clearTimeout(timer);
  });

  let resultsBox = $state<HTMLElement>();

  /** A definition opens nothing. It takes the focus, so that a screen reader reads it, and a phone hides its keyboard. */
  async function openFirstHit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    await Promise.all([loadIndex(), keepQuery()]);
    const first = results?.hits[0];
    if (first && first.entry.kind !== 'Definition') return goto(first.entry.href);
    await tick();
    resultsBox?.querySelector<HTMLElement>('.definition')?.focus();
  }

  const status = $derived.by(() => {
    if (!isSearching) return '';
    if (index === 'failed') return 'The search did not load. Check your network, and reload.';
    if (!results) return 'Loading the search…';
    if (results.hits.length === 0) return 'Nothing was found.';
    return results.isExact ? 'The best matches:' : 'Nothing has all these words. The closest:';
  });
</script>

<form role="search" onsubmit={openFirstHit}>
  <Icon name="search" size={18} />
  <!-- svelte-ignore a11y_autofocus (only on the page that exists for this field) -->
  <input
    type="search"
    aria-label="Search terms, lessons, scenarios, protocols and guides"
    placeholder="Search: view change, etcd …"
    maxlength={queryLengthMax}
    autocapitalize="none"
    autocomplete="off"
    spellcheck="false"
    {autofocus}
    bind:value={query}
    onfocus={loadIndex}
    onchange={keepQuery}
  />
</form>
<!-- Keep the results tall during a search. If the page shrank, the field would move while the user types. -->
<div class={{ searching: isSearching }} bind:this={resultsBox}>
  <p class="small soft" role="status"><Text value={status} /></p>
  {#if results}<SearchHits hits={results.hits} />{/if}
  {#if !isSearching}{@render children()}{/if}
</div>

<style>
  form {
    position: relative;
    max-width: 46rem;
    margin-bottom: var(--s4);
  }

  form :global(svg) {
    position: absolute;
    inset: 50% auto auto var(--s3);
    translate: 0 -50%;
    color: var(--ink-soft);
  }

  input {
    min-height: 44px;
    padding-left: 38px;
  }

  .searching {
    min-height: 100vh;
  }
</style>
