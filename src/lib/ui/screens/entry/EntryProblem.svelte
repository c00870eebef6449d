<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** Why this tab is not in its room yet. */
  interface Props {
    readonly text: string;
    /** Whether the check of the device can say more about it. */
    readonly offersCheck: boolean;
  }
  const { text, offersCheck }: Props = $props();
</script>

<span>
  <Text value={text} />
  {#if offersCheck}<a href="#/preflight">Check this device</a>{/if}
</span>

<style>
  a {
    white-space: nowrap;
  }
</style>
