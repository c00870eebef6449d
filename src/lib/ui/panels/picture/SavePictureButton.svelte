<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';

  const { onclick }: { readonly onclick: () => void } = $props();
</script>

<button class="quiet" type="button" aria-haspopup="dialog" {onclick}>
  <Icon name="picture" />Save the picture
</button>
