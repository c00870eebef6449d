<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { backButtonLabel, type BackButtonTarget } from './select-screen.ts';

  /** Outside a running room, whose bar has this button: leads back to an activity. */
  const { back, onBack }: { back: BackButtonTarget | null; onBack: () => void } = $props();
</script>

{#if back}
  <nav class="toolbar" aria-label="Other screens">
    <button class="primary" type="button" onclick={onBack}>
      <Text value={backButtonLabel(back)} />
    </button>
  </nav>
{/if}
