<script lang="ts">
  import AskBeforeContact from '#app/pages/AskBeforeContact.svelte';
  import WatchPage from '#app/pages/WatchPage.svelte';
</script>

<AskBeforeContact entersAtOnce><WatchPage /></AskBeforeContact>
