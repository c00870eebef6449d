<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** An icon and the remaining seconds. `label` describes the icon for a screen reader. */
  const { icon, label, seconds }: { icon: 'bot' | 'clock'; label: string; seconds: number } =
    $props();
</script>

<span class="row tight" role="timer" aria-label={label}>
  <Icon name={icon} size="1.2em" />
  <Text value="{seconds}s" />
</span>
