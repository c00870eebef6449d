<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** Names the third parties that entering a room contacts. */
  const { hosts }: { readonly hosts: readonly string[] } = $props();
</script>

<p class="small soft">
  <Text value="This room uses other servers, which learn your IP address when you enter:" />
  <span translate="no">{hosts.join(', ')}</span>
</p>

<style>
  span {
    overflow-wrap: anywhere;
  }
</style>
