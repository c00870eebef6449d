<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Seconds that run down, behind an icon. `label` stands for the icon, for a screen reader. */
  const { icon, label, seconds }: { icon: 'bot' | 'clock'; label: string; seconds: number } =
    $props();
</script>

<span class="row tight" role="timer" aria-label={label}>
  <Icon name={icon} size="1.2em" />
  <Text value="{seconds}s" />
</span>
