<script lang="ts">
  import { includeNamesLabel } from '#runtime/replay/anonymous-run.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** The choice whether the workshop's file has names and typed values. */
  interface Props {
    checked: boolean;
    readonly disabled: boolean;
  }
  let { checked = $bindable(), disabled }: Props = $props();
</script>

<label class="checkable">
  <input type="checkbox" bind:checked {disabled} />
  <Text value="{includeNamesLabel}, also deleted ones. A replay needs them." />
</label>

<style>
  input {
    flex: none;
  }
</style>
