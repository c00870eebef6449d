<script lang="ts">
  import SiteSearch from '#ui/base/search/SiteSearch.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import ScenarioGallery from './ScenarioGallery.svelte';
</script>

<Page
  title="Scenarios"
  section="learn"
  lead="Each scenario runs the real protocol in a simulated cluster, and stops where there is something to see. You can go back, and carry on differently."
>
  <SiteSearch><ScenarioGallery /></SiteSearch>
</Page>
