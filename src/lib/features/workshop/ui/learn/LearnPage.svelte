<script lang="ts">
  import SiteSearch from '#ui/base/search/SiteSearch.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Course from './Course.svelte';
  import LearnTabs from './LearnTabs.svelte';
</script>

<Page title="Learn consensus" section="learn">
  <SiteSearch>
    <LearnTabs current="#/learn" />
    <Course />
  </SiteSearch>
</Page>
