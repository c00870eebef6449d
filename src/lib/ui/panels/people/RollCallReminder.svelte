<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** A floating button that reopens the sheet of a running roll call. */
  const { label, onOpen }: { readonly label: string; readonly onOpen: () => void } = $props();
</script>

<button class="primary" type="button" aria-haspopup="dialog" onclick={onOpen}>
  <Text value={label} />
</button>

<style>
  button {
    position: fixed;
    top: var(--s2);
    left: 50%;
    z-index: 10;
    width: max-content;
    translate: -50%;
  }
</style>
