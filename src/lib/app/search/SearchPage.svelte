<script lang="ts">
  import SiteSearch from '#ui/base/search/SiteSearch.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  const examples = ['three-chain', 'Figure 8', 'view change', 'etcd', 'first workshop', 'Docker'];
</script>

<Page title="Search" lead="The papers’ terms, lessons, scenarios, protocols and guides.">
  <SiteSearch autofocus>
    <p class="wrap">
      {#each examples as q (q)}
        <a class="button compact" href="#/search?{new URLSearchParams({ q })}">
          <Text value={q} />
        </a>
      {/each}
    </p>
  </SiteSearch>
</Page>
