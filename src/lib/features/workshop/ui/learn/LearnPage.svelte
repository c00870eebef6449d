<script lang="ts">
  import Page from '#ui/base/site/Page.svelte';
  import Course from './Course.svelte';
</script>

<Page
  title="Learn consensus"
  section="learn"
  lead="Guess what will happen, then try it. You can take every lesson alone."
>
  <Course />
</Page>
