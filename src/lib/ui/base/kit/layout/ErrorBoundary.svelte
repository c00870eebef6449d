<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Attachment } from 'svelte/attachments';

  /** Wraps a part of a screen that renders data from other tabs. If it throws, the rest of the screen keeps working. */
  const { children }: { readonly children: Snippet } = $props();

  const retryMs = 2_000;

  /** Renders again after a pause, because newer traces may not cause the error. */
  function retry(reset: () => void): Attachment {
    return () => {
      const timer = setTimeout(reset, retryMs);
      return () => clearTimeout(timer);
    };
  }
</script>

<svelte:boundary onerror={(error) => reportError(error)}>
  {@render children()}
  {#snippet failed(_, reset)}
    <p class="small soft" {@attach retry(reset)}>
      This part cannot be drawn now. The room goes on.
    </p>
  {/snippet}
</svelte:boundary>
