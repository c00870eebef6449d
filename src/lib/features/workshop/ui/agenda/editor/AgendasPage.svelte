<script lang="ts">
  import Page from '#ui/base/site/Page.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import AgendaList from './AgendaList.svelte';
</script>

<Page
  title="Your agendas"
  section="learn"
  lead="Prepare your own hour from lessons, scenarios and your own questions. Lead it in a room, print it as a handout, or give it as homework."
>
  <AgendaList />
  <GuideLink to="leading-a-workshop#your-own-agenda" title="Your own agenda" />
</Page>
