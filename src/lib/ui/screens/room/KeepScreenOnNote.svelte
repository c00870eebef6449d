<script lang="ts">
  import Note from '#ui/base/kit/Note.svelte';

  /** Asks a person once to keep the screen on, when the browser gives no wake lock. */
  const { onRead }: { readonly onRead: () => void } = $props();
</script>

<Note
  text="Keep the screen on, or your replica may fall asleep."
  label="Keep the screen on"
  icon="clock"
  tone="unknown"
  action={{ label: 'Got it', onPress: onRead }}
/>
